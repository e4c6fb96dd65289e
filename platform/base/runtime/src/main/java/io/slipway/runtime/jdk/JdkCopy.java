package io.slipway.runtime.jdk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One of the {@link JdkCopies}. Its folder has the JDK in {@code home}, the file {@code copy-of}, and a file in
 * {@code users} for each process or task that needs it. Blocks.
 *
 * @param origin the folder of the installed JDK
 * @param build of that JDK when it was copied
 */
public record JdkCopy(Path folder, Path origin, String build) {
    static final String HOME = "home";
    private static final String DESCRIPTION = "copy-of";

    /** Empty if the JDK in this folder is no copy. */
    public static Optional<JdkCopy> at(Path home) {
        try {
            List<String> lines = Files.readAllLines(home.resolveSibling(DESCRIPTION));
            return lines.size() < 2
                    ? Optional.empty()
                    : Optional.of(new JdkCopy(home.resolveSibling(""), Path.of(lines.get(0)), lines.get(1)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** A text that changes when the JDK in this folder is updated, moved or removed. */
    public static String buildOf(Path home) {
        return JdkFiles.build(home);
    }

    /** For {@code JAVA_HOME}. */
    public Path home() {
        return folder.resolve(HOME);
    }

    /** Whether the installed JDK has since been updated, moved or removed. */
    public boolean isReplaced() {
        return !build.equals(buildOf(origin));
    }

    /** Whether it was given to this user. */
    public boolean isHeldBy(JdkUser user) {
        return Files.exists(users().resolve(user.fileName()));
    }

    void describe() throws IOException {
        Files.createDirectory(users());
        Files.write(folder.resolve(DESCRIPTION), List.of(origin.toString(), build));
    }

    /** Does not wait for the disk: a power cut ends all users. */
    void hold(JdkUser user) throws IOException {
        Files.writeString(users().resolve(user.fileName()), user.id());
    }

    /** Forgets the users that have ended, and returns whether any is left. */
    boolean retainUsers() throws IOException {
        boolean used = false;
        try (Stream<Path> files = Files.list(users())) {
            for (Path file : files.toList()) {
                if (new JdkUser(Files.readString(file)).exists()) {
                    used = true;
                } else {
                    Files.delete(file);
                }
            }
        }
        return used;
    }

    private Path users() {
        return folder.resolve("users");
    }

    /** The JDK of this process as it is installed, also if the process runs from a copy. */
    public static Path installed() {
        Path own = Path.of(System.getProperty("java.home"));
        return at(own).map(JdkCopy::origin).orElse(own);
    }
}
