package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands with a scripted cluster and a scripted pipeline, whose detection has its own tests. */
class PipelineTest {
    private static final String FILE = "/api/v1/files/f1";

    private final FakeDoor door = new FakeDoor();
    private final FakeDoor query = new FakeDoor();
    private String state = "uploading";
    private int polls;
    private volatile String guesses = "[]";

    @TempDir
    private Path folder;

    private Path file;

    @BeforeEach
    void script() throws IOException {
        file = Files.writeString(folder.resolve("power.csv"), "time,kw\n2024-03-05 14:30,12.5\n2024-03-05 14:45,x\n");
        door.on(
                "GET /v2/apps/timeseries/query",
                200,
                "{\"app\":{\"id\":\"/timeseries/query\",\"cmd\":\"java Endpoints /store cql\","
                        + "\"tasks\":[{\"id\":\"t\",\"state\":\"TASK_RUNNING\"," + "\"host\":\"127.0.0.1\",\"ports\":["
                        + query.url().replaceFirst(".*:", "") + "]}]}}");
        query.on("POST /api/v1/files", 200, "{\"id\":\"f1\"}");
        query.on(
                "POST " + FILE + "/check",
                http -> start(http.query().first("zone").isPresent() ? "checked" : "asking"));
        query.on("POST " + FILE + "/load", http -> start("loaded"));
        query.on("GET " + FILE, http -> HttpResponse.json(200, status(polls++ == 0 ? "checking" : state)));
        query.on("DELETE " + FILE, http -> HttpResponse.empty(204));
    }

    /** Starts work that is done at the second poll. */
    private HttpResponse start(String result) {
        state = result;
        polls = 0;
        return HttpResponse.json(202, "{}");
    }

    private String status(String state) {
        return """
            {"name": "power.csv", "state": "STATE", "kind": "CSV", "deleted": 1,
                 "bytes": 62, "bytesRead": 31, "remarks": [],
             "columns": [{"name": "kw", "use": "value", "examples": ["12.5", "x"]}],
             "questions": [{"option": "zone", "text": "where were they written?", "choices": []}],
             "assumptions": GUESSES,
             "options": {"zone": "UTC", "time-format": "M/d/yyyy h:mm a"},
             "result": {
               "rows": 2, "points": 1, "rejected": 1, "metrics": ["power"], "warnings": [],
               "rejections": [{"line": 3, "reason": "kw is 'x', expected a number"}],
               "start": "2024-03-05T14:30:00Z", "end": "2024-03-05T14:30:00Z",
               "first": [{"metric": "power", "time": "2024-03-05T14:30:00Z", "value": 12.5,
                          "tags": {"file": "power.csv"}}]}}
            """.replace("STATE", state).replace("GUESSES", guesses);
    }

    @AfterEach
    void close() {
        door.close();
        query.close();
    }

    private List<String> requests() {
        return query.asked.stream()
                .map(http -> http.method() + " " + http.path())
                .distinct()
                .toList();
    }

    private CommandRun run(String... options) {
        String[] args = new String[options.length + 2];
        args[0] = "pipeline";
        System.arraycopy(options, 0, args, 1, options.length);
        args[args.length - 1] = file.toString();
        return CommandRun.of(door, args);
    }

    @Test
    void showsAFileAndStoresNothing() {
        CommandRun run = run("preview", "--zone", "UTC");

        assertThat(run.out()).isEqualTo("""
            power.csv: CSV, 2 rows

            COLUMN  USE    EXAMPLES
            kw      value  12.5 | x

            1 point of power, from 2024-03-05T14:30:00Z to 2024-03-05T14:30:00Z. The first ones:
            TIME                  METRIC  VALUE  TAGS
            2024-03-05T14:30:00Z  power   12.5   file=power.csv

            1 row does not fit and will be left out:
              line 3: kw is 'x', expected a number

            Options: --zone UTC --time-format 'M/d/yyyy h:mm a'
            """);
        assertThat(requests()).doesNotContain("POST " + FILE + "/load").endsWith("DELETE " + FILE);
    }

    @Test
    void storesNothingOnAGuessOfThePipeline() {
        guesses = "[{\"option\": \"duplicates\", \"text\": \"the last row?\", \"choices\": [\"last\"]}]";

        CommandRun run = run("load", "--zone", "UTC", "--yes");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("the last row?", "Set --duplicates.");
        assertThat(requests()).doesNotContain("POST " + FILE + "/load");
    }

    @Test
    void loadsAfterConfirmation() {
        CommandRun unconfirmed = run("load", "--zone", "UTC");
        assertThat(unconfirmed.exitCode()).isEqualTo(2);
        assertThat(unconfirmed.err()).contains("nothing was stored, because there is no terminal");
        assertThat(run("load", "--zone", "UTC", "--dry-run").exitCode()).isZero();
        assertThat(requests()).doesNotContain("POST " + FILE + "/load");

        CommandRun loaded = run("load", "--zone", "UTC", "--yes");

        assertThat(loaded.out()).contains("Stored 1 point. The page is at " + query.url() + "/");
        HttpRequest load = query.asked.stream()
                .filter(http -> http.path().endsWith("/load"))
                .findFirst()
                .orElseThrow();
        assertThat(load.query().first("zone")).contains("UTC");
        assertThat(Json.parse(run("load", "--zone", "UTC", "--yes", "--json").out())
                        .at("result", "points")
                        .number(0))
                .isEqualTo(1);
    }

    /** With a service name, the master forwards the requests, so that agents need not be reachable. */
    @Test
    void usesTheServiceOfTheMaster() {
        door.on(
                "GET /v2/apps/timeseries/query",
                200,
                "{\"app\":{\"id\":\"/timeseries/query\",\"instances\":1,\"labels\":{\"DCOS_SERVICE_NAME\":\"timeseries\","
                        + "\"DCOS_SERVICE_SCHEME\":\"http\",\"DCOS_SERVICE_PORT_INDEX\":\"0\"},\"tasks\":[{\"id\":\"t\","
                        + "\"state\":\"TASK_RUNNING\",\"host\":\"203.0.113.1\",\"ports\":[1]}]}}");
        door.on("GET /service/timeseries/api/v1/export", http -> HttpResponse.text(200, "metric,time,value\r\n"));
        door.on("POST /service/timeseries/api/v1/files", 403, "{\"message\":\"ann may not write\"}");

        assertThat(CommandRun.of(door, "pipeline", "export").out()).isEqualTo("metric,time,value\r\n");
        assertThat(run("load").err()).isEqualTo("slipway: ann may not write\n");
    }

    @Test
    void namesTheOptionThatAnswersAQuestion() {
        CommandRun run = run("load", "--yes");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("where were they written?\nSet --zone.");
    }

    @Test
    void exportsToAFileOrStandardOutput() throws IOException {
        String csv = "metric,time,value,site\r\npower,2024-03-05T14:30:00Z,1,a\r\n";
        query.on("GET /api/v1/export", http -> HttpResponse.text(200, csv));

        assertThat(CommandRun.of(door, "pipeline", "export", "power", "--tag", "site=a")
                        .out())
                .isEqualTo(csv);
        assertThat(query.asked.get(0).query().values())
                .isEqualTo(Map.of("metric", List.of("power"), "tag.site", List.of("a")));

        assertThat(run("export", "--output").out()).startsWith("Wrote " + file + ", 56 bytes");
        assertThat(file).hasContent(csv);
        Path link = Files.createSymbolicLink(folder.resolve("link.csv"), file);
        assertThat(CommandRun.of(door, "pipeline", "export", "--output", link.toString())
                        .exitCode())
                .isZero();
        assertThat(link).isSymbolicLink().hasContent(csv);

        query.on("GET /api/v1/export", 404, "{\"errors\":[\"there is no metric x\"]}");
        assertThat(run("export", "x", "--output").err()).isEqualTo("slipway: there is no metric x\n");
        assertThat(file).hasContent(csv);
    }

    @Test
    void reportsErrors() {
        assertThat(run("load", "--service", "other").err())
                .contains("there is no pipeline /other; install one with 'slipway package install timeseries'");
        file = folder.resolve("none.csv");
        assertThat(run("preview", "--service", "other").err())
                .contains("cannot read the file '" + file + "': it does not exist");
        file = folder;
        assertThat(run("load").err()).contains("it is a folder");
    }

    @Test
    void deletesOnlyAfterConfirmation() {
        query.on("POST " + FILE + "/unload", http -> start("unloaded"));
        query.on("GET /extent", 200, "{\"start\":0,\"end\":1}");
        query.on("POST /api/v1/datapoints/delete", http -> HttpResponse.empty(204));
        door.on("GET /slipway/v1/volumes", 200, """
    {"volumes": [{"id": "v", "app": "/store", "state": "in-use", "host": "node-1"}]}""");

        assertThat(run("unload", "--zone", "UTC").err())
                .contains("on node-1, last backup: none", "nothing was deleted");
        assertThat(CommandRun.of(door, "pipeline", "delete", "power").err())
                .contains("on node-1, last backup: none", "nothing was deleted");
        assertThat(requests()).noneMatch(request -> request.endsWith("/unload") || request.endsWith("/delete"));

        assertThat(run("unload", "--zone", "UTC", "--yes").exitCode()).isZero();
        assertThat(requests()).contains("POST " + FILE + "/unload");
        CommandRun.of(door, "pipeline", "delete", "power", "--start", "1970-01-01T00:00:01Z", "--tag", "a=b", "--yes");
        assertThat(Json.parse(query.asked.get(query.asked.size() - 1).body()))
                .isEqualTo(Json.parse("{\"start_absolute\":1000,\"end_absolute\":253402300799999,"
                        + "\"metrics\":[{\"name\":\"power\",\"tags\":{\"a\":[\"b\"]}}]}"));
    }

    @Test
    void setsALayout() {
        query.on(
                "PUT /api/v1/layout",
                http -> HttpResponse.json(200, Json.parse(http.body()).toString()));

        assertThat(CommandRun.of(door, "pipeline", "layout", "orders", "--series-tags", "a,b", "--identity", "id")
                        .out())
                .isEqualTo("Series tags: a, b\nIdentity: id\n");
    }
}
