package io.slipway.universe.edge;

import io.slipway.runtime.process.Subprocess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the program {@code haproxy}. */
final class HaproxyLocation {
    /** The default of the option {@code service.haproxy}: where Linux distributions install it. */
    static final String USUAL = "/usr/sbin/haproxy";

    private static final Pattern OLD = Pattern.compile("HA-?Proxy version (1[.]\\d+|2[.][0-5])\\b");

    private HaproxyLocation() {}

    /**
     * The configured program. If that is the default and missing, the one on the path, as from Homebrew.
     *
     * @param path the variable {@code PATH}
     */
    static Optional<String> find(String configured, String path, Predicate<Path> executable) {
        Stream<String> onPath = Stream.of(path.split(":"))
                .filter(folder -> folder.startsWith("/"))
                .map(folder -> folder + "/haproxy");
        return Stream.concat(Stream.of(configured), configured.equals(USUAL) ? onPath : Stream.empty())
                .filter(program -> executable.test(Path.of(program)))
                .findFirst();
    }

    /** Why an earlier version than 2.6 cannot be used; its own messages would be about single lines. */
    static Optional<String> tooOld(String program) throws IOException {
        Matcher old = OLD.matcher(Subprocess.of(program, "-v")
                .mergeErrors()
                .timeout(Duration.ofMinutes(1))
                .run()
                .output());
        return old.find()
                ? Optional.of(program + " is HAProxy " + old.group(1) + "; install 2.6 or later on this agent, or name"
                        + " such a program in the option service.haproxy")
                : Optional.empty();
    }
}
