package io.slipway.runtime.jdk;

import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.process.Subprocess;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Unchanging copies of installed JDKs, from which daemons and tasks run. A JVM reads its folder for as long as it runs:
 * the helper that starts programs, native libraries, time zones, authorities, the policy for ciphers. So it breaks some
 * time after an update of that folder.
 *
 * <p>All processes of one account share the copies. Thread-safe; blocks.
 */
public record JdkCopies(Path folder) {
    /** Names another folder, or is {@code none}. */
    public static final String VARIABLE = "SLIPWAY_JDK_COPIES";

    /** A copy must not be what fills a disk. */
    private static final long RESERVE_BYTES = 1L << 30;

    private static final long TRIAL_SECONDS = 60;
    private static final String PARTIAL = "copy.partial";

    /** Those of this process's account; empty if they are switched off. */
    public static Optional<JdkCopies> of(Map<String, String> environment) {
        String given = environment.getOrDefault(VARIABLE, "");
        return given.equals("none")
                ? Optional.empty()
                : Optional.of(
                        new JdkCopies((given.isEmpty() ? usualFolder(environment) : Path.of(given)).toAbsolutePath()));
    }

    /** No cache, which people clear. Root's are not in its home, because its tasks run as other users. */
    private static Path usualFolder(Map<String, String> environment) {
        Path system = Path.of("/var/lib");
        return "root".equals(System.getProperty("user.name")) && Files.isWritable(system)
                ? system.resolve("slipway-jdk")
                : Path.of(
                        environment.getOrDefault("HOME", System.getProperty("user.home")), ".local/state/slipway/jdk");
    }

    /**
     * Returns the home of a copy of this JDK as it is now. A new copy takes the place of outdated ones without users.
     *
     * @param home of an installed JDK, or of a copy
     * @throws IOException with the reason why there is none
     */
    public Path provide(Path home, JdkUser user) throws IOException {
        createOpen(folder);
        // A process cannot wait for a file lock that another of its threads has.
        synchronized (JdkCopies.class) {
            try (FileChannel file = FileChannel.open(lock(), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                FileLock unused = file.lock();
                Path real = home.toRealPath();
                Optional<JdkCopy> own = real.startsWith(folder.toRealPath()) ? JdkCopy.at(real) : Optional.empty();
                JdkCopy copy = own.isPresent() ? own.get() : copyOf(real);
                copy.retainUsers();
                copy.hold(user);
                return copy.home();
            }
        }
    }

    /** The complete ones, newest first. */
    public List<JdkCopy> all() {
        try (Stream<Path> folders = Files.list(folder)) {
            return folders.filter(one -> !one.endsWith(PARTIAL))
                    .sorted(Comparator.comparingLong(one -> -one.toFile().lastModified()))
                    .flatMap(one -> JdkCopy.at(one.resolve(JdkCopy.HOME)).stream())
                    .toList();
        } catch (IOException e) {
            return List.of(); // none was made yet
        }
    }

    private Path lock() {
        return folder.resolve("lock");
    }

    private JdkCopy copyOf(Path home) throws IOException {
        if (Stream.of("lib/modules", "lib/rt.jar", "jre/lib/rt.jar")
                .map(home::resolve)
                .noneMatch(Files::isRegularFile)) {
            throw new IOException("it has neither lib/modules nor rt.jar");
        }
        String build = JdkFiles.build(home);
        JdkFiles files = JdkFiles.of(home);
        JdkCopy copy = new JdkCopy(folder.resolve(files.fingerprint()), home, build);
        if (JdkCopy.at(copy.home()).isEmpty() || !Files.isExecutable(copy.home().resolve("bin/java"))) {
            prune(home);
            requireRoom(files.bytes());
            create(files, copy);
        }
        return copy;
    }

    private void prune(Path changed) throws IOException {
        Path partial = folder.resolve(PARTIAL);
        FileTree.delete(partial);
        for (JdkCopy copy : all()) {
            if ((copy.origin().equals(changed) || copy.isReplaced()) && !copy.retainUsers()) {
                WholeFile.commit(copy.folder(), partial); // so that half a copy is never taken for a whole one
                FileTree.delete(partial);
            }
        }
    }

    private void requireRoom(long bytes) throws IOException {
        if (!Files.isExecutable(Files.setPosixFilePermissions(lock(), PosixFilePermissions.fromString("rwx------")))) {
            throw new IOException("the file system allows no programs (noexec)");
        }
        if (folder.toFile().getUsableSpace() < bytes + RESERVE_BYTES) {
            throw new IOException("the disk has less than " + ((bytes + RESERVE_BYTES) >> 20) + " MiB free");
        }
    }

    private void create(JdkFiles files, JdkCopy copy) throws IOException {
        JdkCopy partial = new JdkCopy(folder.resolve(PARTIAL), copy.origin(), copy.build());
        try {
            createOpen(partial.folder());
            files.copyTo(partial.home());
            requireStart(partial.home());
            if (!JdkFiles.of(files.home()).fingerprint().equals(files.fingerprint())) {
                throw new IOException("it is being updated");
            }
            partial.describe();
            FileTree.delete(copy.folder());
            WholeFile.commit(partial.folder(), copy.folder());
        } finally {
            FileTree.delete(partial.folder());
        }
    }

    private static void requireStart(Path home) throws IOException {
        Subprocess java = Subprocess.of(home.resolve("bin/java").toString(), "-Xmx16m", "-version")
                .environment(variables -> variables.keySet().removeIf(name -> name.matches(".*JAVA.*_OPTIONS")))
                .timeout(Duration.ofSeconds(TRIAL_SECONDS));
        if (!java.run().ok()) {
            throw new IOException("its copy does not start");
        }
    }

    /** Whatever the umask is, the users of tasks must get through. */
    private static void createOpen(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            createOpen(Objects.requireNonNull(path.getParent()));
            Files.setPosixFilePermissions(Files.createDirectories(path), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    /** Describes a failure of {@link #provide}, with its remedy. */
    public String explain(Path home, IOException failure) {
        return "the JDK " + home + " cannot be copied to " + folder + ": "
                + (failure.getClass() == IOException.class ? failure.getMessage() : failure.toString())
                + ". Programs run from the JDK itself, and need a restart after its update. Set " + VARIABLE
                + " to another folder, or to none";
    }
}
