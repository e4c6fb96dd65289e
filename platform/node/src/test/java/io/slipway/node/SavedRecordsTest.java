package io.slipway.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.json.Json;
import io.slipway.replication.Core;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Records and snapshots of format level 1, with and without their optional fields, are read and written unchanged. */
class SavedRecordsTest {
    static Stream<String> saved() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/level-1-records.jsonl")).stream();
    }

    @ParameterizedTest(name = "line {index}")
    @MethodSource("saved")
    void writesWhatItHasRead(String line) throws ReflectiveOperationException {
        JsonNode saved = Json.parse(line);
        Constructor<?> create = Class.forName(saved.path("core").asText()).getDeclaredConstructor();
        create.setAccessible(true);
        Core<?> core = (Core<?>) create.newInstance();

        if (saved.has("record")) {
            assertThat(rewritten(core, saved.get("record"))).isEqualTo(saved.get("record"));
        } else {
            core.restore(Json.bytes(saved.get("snapshot")));
            assertThat(Json.parse(core.snapshot())).isEqualTo(saved.get("snapshot"));
        }
    }

    private static <R> JsonNode rewritten(Core<R> core, JsonNode record) {
        return Json.parse(core.encode(core.decode(Json.bytes(record))));
    }
}
