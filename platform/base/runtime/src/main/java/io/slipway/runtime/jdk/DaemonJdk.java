package io.slipway.runtime.jdk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** The program by which the launcher gets one of the {@link JdkCopies} for a daemon. */
public final class DaemonJdk {
    private DaemonJdk() {}

    /**
     * Prints the home of a copy of the JDK that runs this program, or nothing.
     *
     * @param arguments the process id of the daemon
     */
    public static void main(String[] arguments) {
        Path own = Path.of(System.getProperty("java.home"));
        Optional<JdkCopies> copies = JdkCopies.of(System.getenv());
        if (copies.isPresent() && !hasFileCapabilities()) {
            try {
                System.out.println(copies.get().provide(own, new JdkUser(arguments[0])));
            } catch (IOException e) {
                System.err.println("slipway: " + copies.get().explain(own, e));
            }
        }
    }

    /** A copy would lack what {@code setcap} has given to the program {@code java}. */
    private static boolean hasFileCapabilities() {
        if ("root".equals(System.getProperty("user.name"))) {
            return false;
        }
        try (Stream<String> status = Files.lines(Path.of("/proc/self/status"))) {
            return status.filter(line -> line.startsWith("CapEff:") || line.startsWith("CapAmb:"))
                            .map(line -> line.substring(line.indexOf(':')))
                            .distinct()
                            .count()
                    > 1;
        } catch (IOException e) {
            return false; // not Linux
        }
    }
}
