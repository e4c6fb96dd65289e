package io.slipway.agent.http;

import io.slipway.agent.sandbox.Sandboxes;
import io.slipway.mesosapi.AgentId;
import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides which files the API serves: those of sandboxes, by their path or as {@code
 * /framework/ID/executor/ID/latest}, and the process's log as {@code /slave/log} or {@code /master/log}. Links are
 * followed only within the sandboxes of one task, because permissions to read a task's files are checked by the
 * requested path. Blocks; thread-safe.
 */
final class ServedFiles {
    private static final Pattern VIRTUAL = Pattern.compile("/framework/([^/]+)/executor/([^/]+)/latest(/.*)?");
    private static final Set<String> LOG_NAMES = Set.of("/slave/log", "/agent/log", "/master/log");
    private static final Set<OpenOption> READ = Set.of(StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS);

    private final Sandboxes sandboxes;
    private final @Nullable Path log;
    private final Supplier<@Nullable AgentId> agentId;

    ServedFiles(Sandboxes sandboxes, @Nullable Path log, Supplier<@Nullable AgentId> agentId) {
        this.sandboxes = sandboxes;
        this.log = log;
        this.agentId = agentId;
    }

    /** The real path of the {@code requested} one; empty when it does not exist or is not served. */
    Optional<Path> resolve(String requested) {
        try {
            Path path = named(requested);
            if (path == null) {
                return Optional.empty();
            }
            Path real = path.toRealPath();
            boolean isLog = LOG_NAMES.contains(requested);
            Path root = root();
            boolean isSandbox = real.startsWith(root)
                    && !real.equals(root)
                    && owner(real).equals(owner(path.toAbsolutePath().normalize()));
            return isLog || isSandbox ? Optional.of(real) : Optional.empty();
        } catch (IOException | InvalidPathException e) {
            return Optional.empty(); // it does not exist
        }
    }

    /**
     * Opens a file that {@link #resolve} has returned. It follows no link in the path: a task may have replaced a
     * folder by one in the meantime.
     */
    SeekableByteChannel open(Path real) throws IOException {
        if (!real.startsWith(root())) {
            return Files.newByteChannel(real, READ);
        }
        try (DirectoryStream<Path> folder = list(real.resolveSibling(""))) {
            return folder instanceof SecureDirectoryStream<Path> secure
                    ? secure.newByteChannel(real.getFileName(), READ)
                    : Files.newByteChannel(real, READ);
        }
    }

    /** Opens a folder in the same way, on systems that can open one relative to another. */
    @SuppressWarnings("StreamResourceLeak") // the caller closes it
    DirectoryStream<Path> list(Path real) throws IOException {
        if (real.equals(root())) {
            return Files.newDirectoryStream(real);
        }
        try (DirectoryStream<Path> parent = list(Objects.requireNonNull(real.getParent()))) {
            return parent instanceof SecureDirectoryStream<Path> secure
                    ? secure.newDirectoryStream(real.getFileName(), LinkOption.NOFOLLOW_LINKS)
                    : Files.newDirectoryStream(real);
        }
    }

    /** The task that a path belongs to, as {@code frameworks/FRAMEWORK/executors/TASK}; empty for folders above it. */
    private static Optional<Path> owner(Path path) {
        for (int i = 0; i + 4 <= path.getNameCount(); i++) {
            boolean found = path.getName(i).toString().equals("frameworks")
                    && path.getName(i + 2).toString().equals("executors");
            if (found) {
                return Optional.of(path.subpath(i, i + 4));
            }
        }
        return Optional.empty();
    }

    /** The folder of all sandboxes. Before the first task it does not exist, but the log is served all the same. */
    private Path root() throws IOException {
        Path root = sandboxes.root();
        return Files.exists(root) ? root.toRealPath() : root.toAbsolutePath().normalize();
    }

    private @Nullable Path named(String requested) throws IOException {
        if (LOG_NAMES.contains(requested)) {
            return log;
        }
        Matcher virtual = VIRTUAL.matcher(requested);
        AgentId id = agentId.get();
        if (virtual.matches() && id != null) {
            Path latest = sandboxes.latest(id, virtual.group(1), virtual.group(2));
            String rest = virtual.group(3);
            return rest == null ? latest : Path.of(latest + rest);
        }
        Path path = Path.of(requested);
        return path.startsWith(sandboxes.root()) || path.startsWith(root()) ? path : null;
    }
}
