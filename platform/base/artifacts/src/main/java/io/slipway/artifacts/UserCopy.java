package io.slipway.artifacts;

import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.ArtifactException.Code;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Copies local files with the access rights of another user. A process of that user opens them, so the kernel checks
 * every folder and link, and nothing can be replaced between a check and the copy.
 *
 * @param asUser a command prefix that runs a program as that user
 */
record UserCopy(List<String> asUser, Job job) {
    private static final long TICK_MS = 50;

    private static final int NOT_A_REGULAR_FILE = 64;

    /** Refuses pipes and devices, which might never end. */
    private static final String SCRIPT =
            "if [ -e \"$1\" ] && [ ! -f \"$1\" ]; then exit " + NOT_A_REGULAR_FILE + "; fi; exec cat -- \"$1\"";

    /** @throws ArtifactException REFUSED when the user may not read it, NOT_FOUND, DISK_FULL, LOCAL_IO, CANCELLED */
    void copy(Path source, Path target) {
        List<String> line = new ArrayList<>(asUser);
        line.addAll(List.of("/bin/sh", "-c", SCRIPT, "fetch", source.toString()));
        ProcessBuilder builder = new ProcessBuilder(line);
        builder.directory(Path.of("/").toFile());
        builder.environment().clear(); // ours is none of that user's business
        builder.environment().put("PATH", "/usr/bin:/bin");
        builder.redirectInput(Path.of("/dev/null").toFile());
        builder.redirectOutput(target.toFile());
        try {
            Files.deleteIfExists(target);
            Files.createFile(
                    target, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Process process = builder.start();
            try {
                await(process, target);
                String said = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8).trim();
                if (process.exitValue() == NOT_A_REGULAR_FILE) {
                    throw new ArtifactException(
                            Code.NOT_FOUND, "cannot fetch '" + source + "': it is not a regular file");
                }
                if (process.exitValue() != 0) {
                    throw failure(
                            source,
                            target,
                            said.substring(said.lastIndexOf(": ") + 1).trim());
                }
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException e) {
            throw ArtifactException.local("copy " + source + " to", target, e);
        }
    }

    private void await(Process process, Path target) throws IOException {
        long reported = 0;
        boolean ended = false;
        while (!ended) {
            job.cancellation().check();
            try {
                ended = process.waitFor(TICK_MS, TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            long size = Files.size(target);
            job.meter().expectBytes(size - reported);
            job.meter().bytes(size - reported);
            reported = size;
        }
    }

    private static ArtifactException failure(Path source, Path target, String why) {
        String what = "cannot fetch '" + source + "': ";
        return switch (why) {
            case "Permission denied" ->
                new ArtifactException(
                        Code.REFUSED,
                        what + "the task's user may not read it on this agent; open the file and the folders"
                                + " above it to that user, or run the task as a user who may read it");
            case "No such file or directory" ->
                new ArtifactException(Code.NOT_FOUND, what + "it does not exist on this agent");
            default ->
                ArtifactException.local("copy " + source + " to", target, new IOException(why.isEmpty() ? "?" : why));
        };
    }
}
