package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.artifacts.image.ImageArchive;
import io.slipway.artifacts.image.ImageName;
import io.slipway.json.Json;
import io.slipway.mesosapi.TaskInfo;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An image that the engine builds from the Dockerfile of one of Slipway's packages, such as {@code
 * localhost/slipway/postgresql:debian-13}. The tag names the release of Debian, which fixes the major versions of its
 * programs. A build is not confined, so a task can only choose among the Dockerfiles of the distribution.
 *
 * @param base the image that the Dockerfile gets as its argument {@code BASE}
 */
record PackageImage(ImageName name, Path dockerfile, String base) {
    private static final Pattern NAME = Pattern.compile(TaskInfo.BUILT_IMAGES + "([a-z-]+):debian-([0-9]{2})");
    private static final Pattern COMPLAINT = Pattern.compile("(W: Failed to fetch|E:) .*");
    private static final Duration TIMEOUT = Duration.ofHours(1);

    static boolean isOne(ImageName name) {
        return name.toString().startsWith(TaskInfo.BUILT_IMAGES);
    }

    /** @throws IOException if the distribution has no Dockerfile for it; the message is for users */
    static PackageImage of(ImageName name) throws IOException {
        Matcher parts = NAME.matcher(name.toString());
        IOException unknown = new IOException(
                "Slipway cannot build this image; expected a name such as localhost/slipway/postgresql:debian-13");
        if (!parts.matches()) {
            throw unknown;
        }
        String letter = parts.group(1).substring(0, 1).toUpperCase(Locale.ROOT);
        Path folder = Path.of(System.getProperty("slipway.dist", "."), "universe", letter, parts.group(1));
        try (Stream<Path> releases = Files.isDirectory(folder) ? Files.list(folder) : Stream.empty()) {
            return releases.max(Comparator.comparing(release -> Long.valueOf(String.valueOf(release.getFileName()))))
                    .map(newest -> newest.resolve("files/Dockerfile"))
                    .filter(Files::exists)
                    .map(file -> new PackageImage(name, file, "debian:" + parts.group(2) + "-slim"))
                    .orElseThrow(() -> unknown);
        }
    }

    /** Blocks. The steps get the agent's proxy, and the host's network because that proxy may be on loopback. */
    void build(Engine engine, Consumer<String> progress) throws IOException {
        ObjectNode arguments = Json.object().put("BASE", base);
        for (String variable : List.of("http_proxy", "https_proxy", "no_proxy")) {
            String upper = System.getenv().getOrDefault(variable.toUpperCase(Locale.ROOT), "");
            arguments.put(variable, System.getenv().getOrDefault(variable, upper));
        }
        Engine.Call call = new Engine.Call(
                "POST",
                "/build?nocache=1&forcerm=1&networkmode=host&t=" + Engine.encode(name) + "&buildargs="
                        + Engine.encode(arguments),
                Map.of("Content-Type", "application/x-tar"),
                null,
                new ByteArrayInputStream(ImageArchive.ofProgram("Dockerfile", Files.readAllBytes(dockerfile))));
        Runnable report = () -> progress.accept("building the image " + name + ", which takes a few minutes");
        String failure = engine.within(TIMEOUT, call, body -> failure(body, report));
        if (!failure.isEmpty()) {
            throw new IOException("its build failed: " + failure + ". The engine must be able to pull " + base
                    + ", and this machine to reach Debian's packages, directly or through the agent's proxy");
        }
    }

    /** Reads the output of a build. Returns the first complaint of apt, else the engine's error; empty for success. */
    static String failure(InputStream body, Runnable onEachLine) throws IOException {
        BufferedReader lines = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
        String complaint = "";
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            onEachLine.run();
            JsonNode message = line.isBlank() ? Json.object() : Json.parse(line);
            if (message.has("errorDetail")) {
                return complaint.isEmpty() ? message.at("/errorDetail/message").asText("no reason") : complaint;
            }
            if (complaint.isEmpty()) {
                Matcher found = COMPLAINT.matcher(message.path("stream").asText());
                complaint =
                        found.find() ? found.group().replaceAll("//\\S*@", "//").strip() : "";
            }
        }
        return "";
    }
}
