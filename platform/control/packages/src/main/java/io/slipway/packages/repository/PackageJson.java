package io.slipway.packages.repository;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.PackageDefinition;
import io.slipway.runtime.files.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Parses the JSON of repositories and package sources, with the original precision of numbers. If a field occurs twice
 * the last one is used, like in the Universe's own tools: several of its packages have such fields.
 */
final class PackageJson {
    private static final Logger LOG = LoggerFactory.getLogger(PackageJson.class);
    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION)
            .build();

    /** Parses single values within a document. */
    private static final ObjectMapper PARTS = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION)
            .build();

    private static final String NO_PACKAGES = "field 'packages' must be an array";

    private PackageJson() {}

    /** The text is not valid JSON, or is incomplete. */
    static final class NotJson extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        NotJson(JsonProcessingException cause) {
            super(CosmosError.words(cause), cause);
        }
    }

    static ObjectMapper mapper() {
        return MAPPER;
    }

    /** @throws IllegalArgumentException with position and reason, if it is not a JSON object */
    static ObjectNode object(byte[] bytes) {
        try {
            JsonNode json = MAPPER.readTree(bytes);
            if (json instanceof ObjectNode object) {
                return object;
            }
            throw new IllegalArgumentException("expected a JSON object, found " + json.getNodeType());
        } catch (JsonProcessingException e) {
            throw new NotJson(e);
        } catch (IOException e) {
            throw new IllegalArgumentException(e.toString(), e);
        }
    }

    /**
     * The packages of a repository.
     *
     * @param locks its lock files, by the SHA-256 of their content
     */
    record Content(List<StoredPackage> packages, Map<String, byte[]> locks) {}

    /**
     * Parses a repository that is served as one JSON object, package by package. Packages that are not valid are
     * skipped, with a log message. The field {@code locks} is an extension: the texts of lock files by their SHA-256.
     *
     * @param sizes gets the size in memory of each package and lock file; can throw an exception to stop
     * @throws IllegalArgumentException if the document has another structure, or none of its packages is valid
     * @throws IOException if the stream fails
     */
    static Content repository(InputStream in, LongConsumer sizes) throws IOException {
        List<StoredPackage> packages = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        Map<String, byte[]> locks = new HashMap<>();
        boolean found = false;
        try (JsonParser parser = PARTS.createParser(in)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw new IllegalArgumentException(NO_PACKAGES);
            }
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                String name = parser.currentName();
                JsonToken value = parser.nextToken();
                if (name.equals("packages")) {
                    if (value != JsonToken.START_ARRAY) {
                        throw new IllegalArgumentException(NO_PACKAGES);
                    }
                    found = true;
                    for (int i = 0; parser.nextToken() != JsonToken.END_ARRAY; i++) {
                        Optional<JsonNode> one = PackageParser.next(parser, PARTS);
                        if (one.isEmpty()) {
                            problems.add("packages[" + i + "]: it has more than the " + (PackageParser.BYTES_MAX >> 20)
                                    + " MiB that a package may have");
                        } else if (add(one.get(), i, packages, problems)) {
                            sizes.accept(packages.get(packages.size() - 1).size());
                        }
                    }
                } else if (name.equals("locks") && value == JsonToken.START_OBJECT) {
                    readLocks(parser, locks, sizes);
                } else {
                    parser.skipChildren();
                }
            }
            if (parser.nextToken() != null) {
                throw new IllegalArgumentException("there is more text after the object with the packages");
            }
        } catch (JsonProcessingException e) {
            throw new NotJson(e);
        }
        if (!found) {
            throw new IllegalArgumentException(NO_PACKAGES);
        }
        if (packages.isEmpty() && !problems.isEmpty()) {
            throw new IllegalArgumentException(problems.get(0));
        }
        problems.forEach(problem -> LOG.warn("a package is left out: {}", problem));
        return new Content(packages, locks);
    }

    private static void readLocks(JsonParser parser, Map<String, byte[]> locks, LongConsumer sizes) throws IOException {
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String sha256 = parser.currentName();
            parser.nextToken();
            byte[] text = parser.getValueAsString("").getBytes(StandardCharsets.UTF_8);
            parser.skipChildren();
            if (Sha256.of(text).equals(sha256)) {
                sizes.accept(text.length);
                locks.put(sha256, text);
            } else {
                LOG.warn("lock file {} is left out: its content has another SHA-256", sha256);
            }
        }
    }

    /** Whether the package is valid and was added. */
    private static boolean add(JsonNode json, int index, List<StoredPackage> packages, List<String> problems) {
        String place = "packages[" + index + "] (" + json.path("name").asText("no name") + "): ";
        if (!(json instanceof ObjectNode one)) {
            problems.add(place + "it must be an object");
            return false;
        }
        try {
            return packages.add(StoredPackage.of(new PackageDefinition(one)));
        } catch (IllegalArgumentException e) {
            problems.add(place + e.getMessage());
            return false;
        }
    }
}
