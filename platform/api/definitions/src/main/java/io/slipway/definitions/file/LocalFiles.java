package io.slipway.definitions.file;

import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.Finding;
import io.slipway.marathonapi.ConfigFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Puts the content of local files into a definition, in place of the {@code from} of its config files. */
public final class LocalFiles {

    private static final Set<String> HOLDERS = Set.of("apps", "groups", "pods", "containers", "run", "releaseJobs");
    private static final String FROM = "from";
    private static final String TEMPLATE_FROM = "templateFrom";

    private final Source source;
    private final Function<String, String> places;

    /** Finds what a {@code from} names. */
    public interface Source {
        /** Returns at least one file, or throws an {@link IllegalArgumentException} with the reason. */
        List<Found> find(String from) throws IOException;
    }

    /** One file. Its content may be cut off beyond the limit. */
    public static final class Found {
        private final String name;
        private final String below;
        private final byte[] content;
        private final boolean executable;

        /**
         * @param name for messages
         * @param below its path within the folder that was named; empty if it was named itself
         */
        public Found(String name, String below, byte[] content, boolean executable) {
            this.name = name;
            this.below = below;
            this.content = content;
            this.executable = executable;
        }
    }

    LocalFiles(Source source, Function<String, String> places) {
        this.source = source;
        this.places = places;
    }

    /** The files of this machine. Relative paths begin beside the definition. */
    static Source beside(Path definition) {
        return from -> {
            Path named = definition.resolveSibling(from);
            if (!Files.isDirectory(named)) {
                require(
                        Files.exists(named),
                        "there is no file " + named.toAbsolutePath().normalize());
                return List.of(read(named, ""));
            }
            List<Found> files = new ArrayList<>();
            try (Stream<Path> all = Files.walk(named, FileVisitOption.FOLLOW_LINKS)) {
                List<Path> found = all.filter(Files::isRegularFile)
                        .limit(ConfigFile.MAX_FILES + 1L)
                        .sorted()
                        .toList();
                require(
                        !found.isEmpty() && found.size() <= ConfigFile.MAX_FILES,
                        "expected a folder with 1 to " + ConfigFile.MAX_FILES + " files");
                for (Path file : found) {
                    files.add(read(file, named.relativize(file).toString()));
                }
            }
            return files;
        };
    }

    private static Found read(Path file, String below) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new Found(file.toString(), below, in.readNBytes(ConfigFile.MAX_BYTES + 1), Files.isExecutable(file));
        }
    }

    /** @throws DeployException with the line of a file that cannot be included */
    Json include(Json json, String at) {
        List<Json> items = json.items();
        if (json.isArray()) {
            return Json.array(IntStream.range(0, items.size())
                    .mapToObj(i -> include(items.get(i), at + "(" + i + ")"))
                    .toList());
        }
        Json result = json;
        for (String field : json.fields().keySet()) {
            if (HOLDERS.contains(field)) {
                result = result.with(field, include(json.get(field), at + "/" + field));
            } else if (field.equals(ConfigFile.FIELD) && json.get(field).isArray()) {
                result = result.with(field, files(json.get(field).items(), at + "/" + field));
            }
        }
        return result;
    }

    /** The further files of folders come last, so that the cluster's errors lead to the right lines. */
    private Json files(List<Json> written, String at) {
        List<Json> files = new ArrayList<>(written);
        for (int i = 0; i < written.size(); i++) {
            Json entry = written.get(i);
            String field = entry.get(FROM).isMissing() ? TEMPLATE_FROM : FROM;
            if (entry.get(field).isMissing()) {
                continue;
            }
            try {
                List<Json> found = expand(entry, field);
                files.set(i, found.get(0));
                files.addAll(found.subList(1, found.size()));
            } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
                String why = e instanceof IllegalArgumentException ? e.getMessage() : "cannot read it: " + e;
                String path = at + "(" + i + ")/" + field;
                Finding finding = Finding.at(
                        places.apply(path),
                        Finding.Code.LOCAL_FILE,
                        path,
                        field + " " + entry.get(field) + ": " + why + ".");
                throw DeployException.invalid(finding.placed()).with(List.of(finding));
            }
        }
        return Json.array(files);
    }

    private List<Json> expand(Json entry, String field) throws IOException {
        Json rest = entry.with(field, Json.MISSING);
        require(
                Stream.of("content", "base64", "secret", "template", TEMPLATE_FROM)
                        .allMatch(other -> rest.get(other).isMissing()),
                "the file has other content too; keep one");
        require(!entry.get(field).text("").isEmpty(), "expected the path of a file or a folder");
        require(entry.get("path").text().isPresent(), "the field path is missing; it says where the task gets it");
        Path target = Path.of(entry.get("path").text(""));
        return source.find(entry.get(field).text("")).stream()
                .map(file -> filled(
                        file.below.isEmpty()
                                ? rest
                                : rest.with(
                                        "path",
                                        target.resolve(file.below).normalize().toString()),
                        file,
                        field))
                .toList();
    }

    private static Json filled(Json entry, Found file, String field) {
        byte[] bytes = file.content;
        require(
                bytes.length <= ConfigFile.MAX_BYTES,
                file.name + " has more than " + ConfigFile.MAX_BYTES + " bytes; put it into the image, or fetch it");
        String text = new String(bytes, StandardCharsets.UTF_8);
        boolean isText = text.indexOf('\0') < 0 && Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes);
        boolean isTemplate = field.equals(TEMPLATE_FROM);
        require(isText || !isTemplate, file.name + " is not text in UTF-8; include it with " + FROM);
        Json filled = isText
                ? entry.with(isTemplate ? "template" : "content", text)
                : entry.with("base64", Base64.getEncoder().encodeToString(bytes));
        return entry.get("mode").isMissing() && file.executable
                ? filled.with("mode", isTemplate ? "0700" : "0755")
                : filled;
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
