package io.slipway.agent.container.docker;

import io.slipway.resources.Attributes;
import io.slipway.resources.Value;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** What is known about the machine of an engine, also while that does not run. Blocks. */
public final class EngineMachine {
    /** The sockets of Lima, and of Colima and Rancher Desktop, which are built on it. */
    private static final Pattern LIMA = Pattern.compile("/((\\.|\\.config/)colima|\\.lima|\\.rd)/");

    /** The same, and those of Docker Desktop and Podman's machine on Linux. */
    private static final Pattern FORWARDED = Pattern.compile(LIMA + "|/(\\.docker/desktop|podman/machine)/");

    private EngineMachine() {}

    /** Adds the attributes {@code container-platform} and {@code container-vm}, unless the operator has set them. */
    public static Attributes describe(Attributes given, Path socket) {
        String processor =
                System.getProperty("os.arch").replace("x86_64", "amd64").replace("aarch64", "arm64");
        Map<String, Value> all = new TreeMap<>(given.values());
        all.putIfAbsent("container-platform", new Value.Text("linux/" + processor));
        if (isVirtual(System.getProperty("os.name"), socket)) {
            boolean lima = LIMA.matcher(withoutLinks(socket).toString()).find();
            all.putIfAbsent("container-vm", new Value.Text(lima ? "lima" : "other"));
        }
        return new Attributes(all);
    }

    /** @param os the name of the agent's operating system */
    static boolean isVirtual(String os, Path socket) {
        return !os.equals("Linux")
                || FORWARDED.matcher(withoutLinks(socket).toString()).find();
    }

    private static Path withoutLinks(Path socket) {
        try {
            return socket.toRealPath();
        } catch (IOException e) {
            return socket; // its engine is down
        }
    }
}
