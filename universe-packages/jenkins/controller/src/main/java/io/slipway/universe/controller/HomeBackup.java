package io.slipway.universe.controller;

import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.time.Clock;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Backs up a controller's home while it runs, as a zip file with the SHA-256 of every file in its last entry. Jenkins
 * replaces files atomically, and a file that changes while it is read is read again, so each file is consistent.
 * Workspaces, caches and unpacked plugins are excluded.
 */
public final class HomeBackup {
    /** The entry with the checksums, in the format of {@code sha256sum --check}. */
    static final String SUMS = "SHA256SUMS";

    /** Only excluded at the top level: jobs may have these names. */
    private static final Set<String> EXCLUDED =
            Set.of("workspace", "caches", "war", "tmp", ".cache", ".restoring", "lost+found");

    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);
    private static final int MAX_IN_MEMORY = 16 << 20;
    private static final int MAX_READS = 5;
    private static final String PARTIAL = ".partial";

    /** A partial file that was not written to for this time belongs to an interrupted backup. */
    private static final Duration ABANDONED = Duration.ofHours(1);

    private final Path home;
    private final Path folder;
    private final String name;
    private final Clock clock;

    /**
     * @param folder the folder for backups
     * @param name the name of the service, the prefix of the file names, with {@code _} for {@code /}
     */
    HomeBackup(Path home, Path folder, String name, Clock clock) {
        this.home = home;
        this.folder = folder;
        this.name = name.replace('/', '_');
        this.clock = clock;
    }

    /**
     * The program, run in a controller's sandbox: {@code HomeBackup FOLDER NAME [HOURS KEEP]}. With HOURS it does
     * nothing if the newest backup is younger, and deletes all but the newest KEEP. Exit codes: 0 done or not due, 1
     * failed, 2 usage error.
     */
    public static void main(String[] args) {
        if (args.length != 2 && (args.length != 4 || !(args[2] + args[3]).matches("[0-9]{2,9}"))) {
            System.err.println("Usage: HomeBackup FOLDER NAME [HOURS KEEP], in the sandbox of a controller");
            System.exit(2);
        }
        String name = args.length == 4 ? ownName(System.getenv(), args[1]) : args[1];
        HomeBackup backup = new HomeBackup(Path.of("home"), Path.of(args[0]), name, Clock.system());
        System.exit(backup.run(args.length == 4 ? List.of(args[2], args[3]) : List.of(), System.err));
    }

    /** The id of the task's app. Two controllers can have one service name, and would delete each other's backups. */
    static String ownName(Map<String, String> environment, String service) {
        return environment.getOrDefault("MARATHON_APP_ID", service).replaceFirst("^/", "");
    }

    private int run(List<String> schedule, PrintStream progress) {
        try {
            if (schedule.isEmpty() || isDue(Duration.ofHours(Long.parseLong(schedule.get(0))))) {
                progress.println("saved a backup of the home as " + save());
            }
            if (!schedule.isEmpty()) {
                prune(Integer.parseInt(schedule.get(1)));
            }
            return 0;
        } catch (IOException e) {
            progress.println("cannot back up " + home.toAbsolutePath() + " to " + folder + ": " + e);
            return 1;
        }
    }

    boolean isDue(Duration every) throws IOException {
        List<Path> all = all();
        if (all.isEmpty()) {
            return true;
        }
        Instant newest = Files.getLastModifiedTime(all.get(all.size() - 1)).toInstant();
        return !newest.plus(every).isAfter(clock.now());
    }

    /** Deletes the oldest backups. */
    void prune(int keep) throws IOException {
        List<Path> all = all();
        for (Path old : all.subList(0, Math.max(0, all.size() - Math.max(1, keep)))) {
            Files.delete(old);
        }
    }

    /** All backups, the oldest first. */
    private List<Path> all() throws IOException {
        Files.createDirectories(folder);
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().matches(pattern()))
                    .sorted()
                    .toList();
        }
    }

    /** Creates a backup and returns its file. */
    Path save() throws IOException {
        Files.createDirectories(folder);
        Path root = home.toRealPath(); // in a sandbox the home is a link to the volume
        Path target = folder.resolve(name + "-" + STAMP.format(clock.now()) + ".zip");
        removePartial(); // from a backup that was interrupted with its task
        Path partial = folder.resolve(target.getFileName() + PARTIAL);
        try {
            write(root, partial);
            WholeFile.commit(partial, target);
            return target;
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    private void removePartial() throws IOException {
        List<Path> partial;
        try (Stream<Path> files = Files.list(folder)) {
            partial = files.filter(file -> file.getFileName().toString().matches(pattern() + "\\Q" + PARTIAL + "\\E"))
                    .toList();
        }
        for (Path file : partial) {
            Instant written = Files.getLastModifiedTime(file).toInstant();
            if (written.plus(ABANDONED).isBefore(clock.now())) { // otherwise another backup may be writing it
                Files.deleteIfExists(file);
            }
        }
    }

    /** The pattern for the file names of this service's backups. */
    private String pattern() {
        return "\\Q" + name + "\\E-[0-9]{8}-[0-9]{6}\\.zip";
    }

    private static void write(Path root, Path partial) throws IOException {
        StringBuilder sums = new StringBuilder();
        // It contains the controller's keys and the passwords of jobs.
        Files.createFile(partial, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try (OutputStream out = Files.newOutputStream(partial);
                ZipOutputStream zip = new ZipOutputStream(out)) {
            Files.walkFileTree(root, new Saving(root, zip, sums));
            zip.putNextEntry(new ZipEntry(SUMS));
            zip.write(sums.toString().getBytes(StandardCharsets.UTF_8));
            zip.closeEntry();
        }
    }

    /** Adds all files; builds and jobs may be deleted in the meantime. */
    private static final class Saving extends SimpleFileVisitor<Path> {
        private final Path root;
        private final ZipOutputStream zip;
        private final StringBuilder sums;

        Saving(Path root, ZipOutputStream zip, StringBuilder sums) {
            this.root = root;
            this.zip = zip;
            this.sums = sums;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
            if (isIncluded(root, file)) {
                String entry = root.relativize(file).toString();
                String sum = add(file, entry, zip);
                sums.append(sum.isEmpty() ? "" : sum + "  " + entry + "\n");
            }
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
            if (failure instanceof NoSuchFileException) {
                return FileVisitResult.CONTINUE;
            }
            throw failure;
        }

        @Override
        public FileVisitResult postVisitDirectory(Path folder, @Nullable IOException failure) throws IOException {
            return failure == null ? FileVisitResult.CONTINUE : visitFileFailed(folder, failure);
        }
    }

    private static boolean isIncluded(Path root, Path file) {
        Path inside = root.relativize(file);
        if (EXCLUDED.contains(inside.getName(0).toString())) {
            return false;
        }
        // Jenkins unpacks plugins/git.jpi to plugins/git.
        boolean unpacked = inside.getNameCount() > 2 && inside.startsWith("plugins");
        return !unpacked && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS);
    }

    /** Adds a file and returns its SHA-256; empty if it was deleted in the meantime. */
    private static String add(Path file, String entry, ZipOutputStream zip) throws IOException {
        try {
            long size = Files.size(file);
            byte[] whole = size <= MAX_IN_MEMORY ? readConsistently(file) : new byte[0];
            InputStream in = size <= MAX_IN_MEMORY ? new ByteArrayInputStream(whole) : Files.newInputStream(file);
            try (in) {
                zip.putNextEntry(new ZipEntry(entry));
                String sum = copy(in, size <= MAX_IN_MEMORY ? whole.length : size, zip);
                zip.closeEntry();
                return sum;
            }
        } catch (NoSuchFileException e) {
            return "";
        }
    }

    private static byte[] readConsistently(Path file) throws IOException {
        for (int i = 1; ; i++) {
            FileTime before = Files.getLastModifiedTime(file);
            byte[] bytes = Files.readAllBytes(file);
            boolean unchanged = before.equals(Files.getLastModifiedTime(file)) && bytes.length == Files.size(file);
            if (unchanged || i == MAX_READS) {
                return bytes;
            }
        }
    }

    /** Ignores data that is appended during the copy, such as the log of a running build. */
    private static String copy(InputStream in, long length, OutputStream out) throws IOException {
        MessageDigest digest = War.digest();
        byte[] buffer = new byte[1 << 16];
        for (long left = length; left > 0; ) {
            int n = in.read(buffer, 0, (int) Math.min(left, buffer.length));
            if (n < 0) {
                break;
            }
            digest.update(buffer, 0, n);
            out.write(buffer, 0, n);
            left -= n;
        }
        return HexFormat.of().formatHex(digest.digest());
    }
}
