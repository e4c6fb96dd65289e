package io.slipway.universe.edge;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the programs of the agent that edge uses. */
public final class Programs {
    private static final String SETSID = "/usr/bin/setsid";
    private static final String SETPRIV = "/usr/bin/setpriv";
    private static final String SYSTEM_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    private Programs() {}

    /** On the path, or in a folder of the system. */
    public static Optional<String> find(String name) {
        return Stream.of((System.getenv().getOrDefault("PATH", "") + ":" + SYSTEM_PATH).split(File.pathSeparator))
                .filter(folder -> folder.startsWith("/"))
                .map(folder -> folder + "/" + name)
                .filter(program -> Files.isExecutable(Path.of(program)))
                .findFirst();
    }

    /** A sentence about a program that is not found. */
    public static String missing(String name, String debianPackage) {
        return "this agent lacks the program " + name + "; run 'slipway install' with 'haproxy: true' in cluster.yaml,"
                + " or 'apt-get install " + debianPackage + "' there";
    }

    /**
     * The command for a daemon that gets no signal for the task's process group, so that edge decides when it stops. It
     * still ends with the thread that starts it.
     */
    public static List<String> daemon(List<String> command) {
        return Stream.of(SETSID, SETPRIV).map(Path::of).allMatch(Files::isExecutable)
                ? Stream.concat(Stream.of(SETSID, SETPRIV, "--pdeathsig", "TERM"), command.stream())
                        .toList()
                : command;
    }
}
