package io.slipway.runtime.jdk;

import java.nio.file.Path;
import java.util.Optional;

/** How this JVM starts programs. By default it uses a helper in its JDK's folder, which fails after an update. */
public final class LaunchMechanism {
    private static final String PROPERTY = "jdk.lang.Process.launchMechanism";
    private static final int LAST_WITH_VFORK = 23;

    private LaunchMechanism() {}

    /** Chooses one, unless the user has. It has no effect after the first start of a program. */
    public static void choose() {
        if (System.getProperty(PROPERTY) == null) {
            boolean copied =
                    JdkCopy.at(Path.of(System.getProperty("java.home"))).isPresent();
            of(System.getProperty("os.name"), Runtime.version().feature(), copied)
                    .ifPresent(name -> System.setProperty(PROPERTY, name));
        }
    }

    /** VFORK takes half the helper's time, but only Linux has it, and later versions warn. FORK is the slowest. */
    static Optional<String> of(String system, int major, boolean copied) {
        if (!system.equals("Linux")) {
            return Optional.empty();
        }
        if (major <= LAST_WITH_VFORK) {
            return Optional.of("VFORK");
        }
        return copied ? Optional.empty() : Optional.of("FORK");
    }
}
