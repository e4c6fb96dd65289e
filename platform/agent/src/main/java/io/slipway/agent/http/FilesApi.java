package io.slipway.agent.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.agent.sandbox.Sandboxes;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.json.Json;
import io.slipway.json.JsonPart;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.json.OperatorJson;
import io.slipway.mesoswire.Refusal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * {@code /files/browse}, {@code /files/read} and {@code /files/download} as in Mesos. Every method blocks; thread-safe.
 *
 * @see <a href="https://mesos.apache.org/documentation/latest/endpoints/files/read/">Mesos: /files/read</a>
 */
public final class FilesApi {
    /** The most that one request can read: 16 pages. */
    static final int MAX_READ = 16 * 4096;

    private final ServedFiles files;
    private final Sandboxes sandboxes;

    /**
     * @param log the agent's log; null when there is none
     * @param agentId the agent's id; null before it has one
     */
    public FilesApi(Sandboxes sandboxes, @Nullable Path log, Supplier<@Nullable AgentId> agentId) {
        this.sandboxes = sandboxes;
        this.files = new ServedFiles(sandboxes, log, agentId);
    }

    /** For a process without tasks. */
    public static FilesApi ofLog(Path log) {
        return new FilesApi(new Sandboxes(log.resolveSibling("no-tasks")), log, () -> null);
    }

    /** Adds its routes. */
    public void register(Router router, Executor blocking) {
        Map.<String, Function<HttpRequest, HttpResponse>>of(
                        "browse", this::browse, "read", this::read, "download", this::download)
                .forEach((name, answer) -> router.on("GET", "/files/" + name, (request, path) -> {
                    try {
                        return CompletableFuture.supplyAsync(() -> answer.apply(request), blocking);
                    } catch (RejectedExecutionException e) {
                        return CompletableFuture.completedFuture(
                                HttpResponse.message(503, "the node is busy; try again"));
                    }
                }));
    }

    /** The response to {@code LIST_FILES} or {@code READ_FILE} of the operator API. */
    public ObjectNode call(String type, JsonPart call) {
        JsonPart asked = call.get(type.toLowerCase(Locale.ROOT));
        String path = asked.get("path").text();
        return OperatorJson.typed(type, member -> {
            if (type.equals("LIST_FILES")) {
                member.set("file_infos", infos(path));
            } else {
                read(path, asked.get("offset", JsonPart::whole, 0L), asked.get("length", JsonPart::whole, -1L), member);
            }
        });
    }

    /** What can be read: the log, and the sandboxes of running and ended tasks. */
    HttpResponse debug() {
        ObjectNode paths = Json.object().put("/slave/log", "/slave/log");
        sandboxes.all().forEach(sandbox -> paths.put(sandbox.toString(), sandbox.toString()));
        return HttpResponse.json(200, Json.bytes(paths));
    }

    /** Lists a folder. */
    HttpResponse browse(HttpRequest request) {
        Optional<String> asked = request.query().first("path").filter(path -> !path.isEmpty());
        if (asked.isEmpty()) {
            return pathMissing();
        }
        Optional<Path> folder = files.resolve(asked.get());
        if (folder.isEmpty() || !Files.isDirectory(folder.get())) {
            return notFound(asked.get());
        }
        try {
            String base = asked.get().endsWith("/") ? asked.get() : asked.get() + "/";
            ArrayNode list = Json.array();
            for (Path child : children(folder.get())) {
                entry(base, child).ifPresent(list::add);
            }
            return HttpResponse.json(200, Json.bytes(list));
        } catch (IOException e) {
            return failed("cannot list " + asked.get(), e);
        }
    }

    /** Reads a part of a file. */
    HttpResponse read(HttpRequest request) {
        Optional<String> asked = request.query().first("path").filter(path -> !path.isEmpty());
        if (asked.isEmpty()) {
            return pathMissing();
        }
        long offset;
        long length;
        try {
            offset = number(request, "offset");
            length = number(request, "length");
        } catch (IllegalArgumentException e) {
            return HttpResponse.text(400, e.getMessage() + "\n");
        }
        Optional<Path> file = files.resolve(asked.get());
        if (file.isEmpty()) {
            return notFound(asked.get());
        }
        if (Files.isDirectory(file.get())) {
            return HttpResponse.text(400, "'" + asked.get() + "' is a directory; use /files/browse\n");
        }
        if (!Files.isRegularFile(file.get(), LinkOption.NOFOLLOW_LINKS)) {
            return HttpResponse.text(400, "'" + asked.get() + "' is not a file but a pipe, a socket or a device\n");
        }
        try (SeekableByteChannel channel = files.open(file.get())) {
            long size = channel.size();
            if (offset == -1) {
                return piece(size, new byte[0]);
            }
            int wanted = (int) Math.min(length == -1 ? MAX_READ : length, MAX_READ);
            byte[] bytes = offset >= size ? new byte[0] : bytes(channel, offset, wanted);
            return piece(offset, bytes);
        } catch (NoSuchFileException e) {
            return notFound(asked.get());
        } catch (IOException e) {
            return failed("cannot read " + asked.get(), e);
        }
    }

    /** {@code LIST_FILES} of the operator API: as {@link #browse}, with a number for the mode and exact times. */
    private ArrayNode infos(String path) {
        Path folder = files.resolve(path)
                .filter(Files::isDirectory)
                .orElseThrow(() -> new Refusal(404, "there is no folder '" + path + "'"));
        try {
            ArrayNode list = Json.array();
            for (Path child : children(folder)) {
                entry(path.endsWith("/") ? path : path + "/", child).ifPresent(entry -> list.add(info(entry)));
            }
            return list;
        } catch (IOException e) {
            throw new Refusal(500, "cannot list " + path + ": " + e);
        }
    }

    private static ObjectNode info(ObjectNode entry) {
        String text = entry.path("mode").asText();
        int mode = switch (text.charAt(0)) {
            case 'd' -> 0040000;
            case 'l' -> 0120000;
            case 'p' -> 0010000;
            default -> 0100000;
        };
        for (int i = 1; i < text.length(); i++) {
            mode |= text.charAt(i) == '-' ? 0 : 1 << (text.length() - 1 - i);
        }
        return entry.put("mode", mode)
                .set(
                        "mtime",
                        OperatorJson.time(
                                Instant.ofEpochSecond(entry.path("mtime").asLong())));
    }

    /**
     * {@code READ_FILE} of the operator API.
     *
     * @param length negative for as much as one request can read
     */
    private void read(String path, long offset, long length, ObjectNode result) {
        Path file = files.resolve(path).orElseThrow(() -> new Refusal(404, "there is no file '" + path + "'"));
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) || offset < 0) {
            throw new Refusal(400, "expected a file and an offset of 0 or more, got '" + path + "' and " + offset);
        }
        try (SeekableByteChannel channel = files.open(file)) {
            ByteBuffer buffer = ByteBuffer.allocate((int) (length < 0 ? MAX_READ : Math.min(length, MAX_READ)));
            channel.position(Math.min(offset, channel.size())).read(buffer);
            result.put("size", channel.size())
                    .put("data", Base64.getEncoder().encodeToString(Arrays.copyOf(buffer.array(), buffer.position())));
        } catch (IOException e) {
            throw new Refusal(500, "cannot read " + path + ": " + e);
        }
    }

    /** Downloads a whole file. */
    HttpResponse download(HttpRequest request) {
        Optional<String> asked = request.query().first("path").filter(path -> !path.isEmpty());
        if (asked.isEmpty()) {
            return pathMissing();
        }
        Optional<Path> file = files.resolve(asked.get());
        if (file.isEmpty()) {
            return notFound(asked.get());
        }
        if (!Files.isRegularFile(file.get(), LinkOption.NOFOLLOW_LINKS)) {
            return HttpResponse.text(400, "'" + asked.get() + "' is not a file; use /files/browse for a directory\n");
        }
        String name = String.valueOf(file.get().getFileName()).replaceAll("[\"\\\\\\p{Cntrl}]", "_");
        return new HttpResponse.File(
                200,
                Headers.of(
                        "Content-Type",
                        "application/octet-stream",
                        "Content-Disposition",
                        "attachment; filename=\"" + name + "\""),
                file.get(),
                () -> files.open(file.get()));
    }

    private static byte[] bytes(SeekableByteChannel channel, long offset, int wanted) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(wanted);
        channel.position(offset);
        int got = 0;
        while (buffer.hasRemaining() && got >= 0) {
            got = channel.read(buffer);
        }
        return java.util.Arrays.copyOf(buffer.array(), whole(buffer.array(), buffer.position()));
    }

    /** The length without an incomplete UTF-8 character at the end; {@code length} when the bytes are not UTF-8. */
    static int whole(byte[] bytes, int length) {
        int start = length - 1;
        while (start >= 0 && start > length - 4 && (bytes[start] & 0xC0) == 0x80) {
            start--;
        }
        if (start <= 0) {
            return length;
        }
        int first = bytes[start] & 0xFF;
        int needed = first >= 0xF0 && first < 0xF8 ? 4 : first >= 0xE0 ? 3 : first >= 0xC0 ? 2 : 1;
        return first < 0xF8 && length - start < needed ? start : length;
    }

    /** The response has the file's bytes unchanged, except for JSON escapes, so that clients can count offsets. */
    private static HttpResponse piece(long offset, byte[] bytes) {
        ByteArrayOutputStream json = new ByteArrayOutputStream(bytes.length + 64);
        json.writeBytes("{\"data\":\"".getBytes(StandardCharsets.US_ASCII));
        for (byte b : bytes) {
            int c = b & 0xFF;
            if (c == '"' || c == '\\') {
                json.write('\\');
                json.write(c);
            } else if (c < 0x20 || c == 0x7F) {
                json.writeBytes(String.format("\\u%04x", c).getBytes(StandardCharsets.US_ASCII));
            } else {
                json.write(c);
            }
        }
        json.writeBytes(("\",\"offset\":" + offset + "}").getBytes(StandardCharsets.US_ASCII));
        return HttpResponse.json(200, json.toByteArray());
    }

    private List<Path> children(Path folder) throws IOException {
        List<Path> children = new ArrayList<>();
        try (DirectoryStream<Path> stream = files.list(folder)) {
            stream.forEach(children::add);
        }
        children.sort(null);
        return children;
    }

    /** The entry of a file; empty when it has been deleted. A symbolic link is listed as itself. */
    private static Optional<ObjectNode> entry(String base, Path file) {
        try {
            Map<String, Object> attributes = Files.readAttributes(
                    file, "unix:mode,permissions,nlink,owner,group,size,lastModifiedTime", LinkOption.NOFOLLOW_LINKS);
            ObjectNode json = Json.object();
            json.put("path", base + file.getFileName());
            json.put("mode", mode(attributes));
            json.put("nlink", ((Number) attribute(attributes, "nlink")).longValue());
            json.put("uid", String.valueOf(attributes.get("owner")));
            json.put("gid", String.valueOf(attributes.get("group")));
            json.put("size", ((Number) attribute(attributes, "size")).longValue());
            json.put("mtime", ((FileTime) attribute(attributes, "lastModifiedTime")).toMillis() / 1000);
            return Optional.of(json);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Object attribute(Map<String, Object> attributes, String name) {
        Object value = attributes.get(name);
        if (value == null) {
            throw new IllegalStateException("the file system has no attribute " + name);
        }
        return value;
    }

    @SuppressWarnings("unchecked") // guaranteed by the attribute view
    private static String mode(Map<String, Object> attributes) {
        int type = ((Integer) attribute(attributes, "mode")) & 0170000;
        String letter = switch (type) {
            case 0040000 -> "d";
            case 0120000 -> "l";
            case 0010000 -> "p";
            case 0140000 -> "s";
            case 0020000 -> "c";
            case 0060000 -> "b";
            default -> "-";
        };
        return letter
                + PosixFilePermissions.toString(
                        (Set<java.nio.file.attribute.PosixFilePermission>) attribute(attributes, "permissions"));
    }

    /** The parameter {@code name}; -1 when it is absent. @throws IllegalArgumentException for anything below -1 */
    private static long number(HttpRequest request, String name) {
        Optional<String> text = request.query().first(name);
        if (text.isEmpty()) {
            return -1;
        }
        try {
            long value = Long.parseLong(text.get());
            if (value >= -1) {
                return value;
            }
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(name + " '" + text.get() + "': expected a whole number", e);
        }
        throw new IllegalArgumentException(name + " " + text.get() + ": expected 0 or more, or -1");
    }

    private static HttpResponse pathMissing() {
        return HttpResponse.text(400, "expected 'path=...' in the query\n");
    }

    private static HttpResponse notFound(String path) {
        return HttpResponse.text(404, "no such file or directory in a sandbox of this agent: " + path + "\n");
    }

    private static HttpResponse failed(String what, IOException e) {
        return HttpResponse.text(500, what + ": " + (e instanceof JsonProcessingException ? "JSON" : e) + "\n");
    }
}
