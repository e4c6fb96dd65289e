package io.slipway.pipeline.timeseries.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.pipeline.timeseries.http.ProgramStatus;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.http.WebServer;
import io.slipway.pipeline.timeseries.ingest.files.FilesApi;
import io.slipway.pipeline.timeseries.model.Layouts;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.StoredPoint;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Value;
import io.slipway.pipeline.timeseries.query.kairos.QueryApi;
import io.slipway.pipeline.timeseries.query.rollups.RollupsApi;
import io.slipway.pipeline.timeseries.testing.MemoryStore;
import io.slipway.pipeline.timeseries.testing.SampleRollups;
import io.slipway.testing.Checkout;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the page in a real browser, with the real API and points in memory. */
@Needs(Need.CHROMIUM)
@SystemTest(part = Part.SERVICES, shares = "timeseries-servers")
class PageTest {
    private static final int MAX_POINTS = 100;
    private static final long MINUTE = Duration.ofMinutes(1).toMillis();

    @TempDir
    private Path folder;

    private final MemoryStore store = new MemoryStore();
    private final ProgramStatus status = new ProgramStatus("query", InstantSource.system());
    private final QueryApi api = new QueryApi(store, InstantSource.system(), status, MAX_POINTS);
    private final WebServer server =
            WebServer.start(new WebServer.Address("127.0.0.1", 0, List.of()), status, api::counters, this::respond);

    private FilesApi files;
    private volatile boolean storeIsDown;

    @BeforeEach
    void start() {
        files = new FilesApi(store, InstantSource.system(), folder);
    }

    private Response respond(Request request) {
        if (request.path().startsWith(FilesApi.PREFIX)) {
            return files.respond(request);
        }
        if (storeIsDown && request.path().startsWith("/api/")) {
            return Response.error(503, "no node responds");
        }
        return switch (request.path()) {
            case RollupsApi.PATH -> new RollupsApi(new SampleRollups("counted")).respond(request);
            case "/" ->
                new Response(200, "text/html", out -> {
                    api.respond(request).body().writeTo(out);
                    out.write("<script src=viewer.js></script>".getBytes(StandardCharsets.UTF_8));
                });
            case "/viewer.js" ->
                new Response(200, "text/javascript", out -> {
                    try (InputStream script = PageTest.class.getResourceAsStream("viewer.js")) {
                        script.transferTo(out);
                    }
                });
            default -> api.respond(request);
        };
    }

    /** One point a day of 2025, but none from April to October. */
    private void measureWithAnOutage(String metric) {
        long first = Instant.parse("2025-01-01T12:00:00Z").toEpochMilli();
        for (int day = 0; day < 365; day = day == 89 ? 304 : day + 1) {
            Point point = new Point(
                    metric, Tags.of(Map.of("site", "north")), first + day * 1440 * MINUTE, Value.of(2.5 + day));
            store.write(List.of(StoredPoint.of(point, Layouts.DEFAULTS)));
        }
    }

    @AfterEach
    void stop() {
        server.close();
        files.close();
    }

    /** Returns the DOM of the page at {@code address} when it has finished. A query has steps of viewer.js. */
    private String page(String address) throws IOException, InterruptedException {
        Path output = folder.resolve("page.html");
        Process browser = new ProcessBuilder(
                        Checkout.path("platform/test/testing/browser/chromium").toString(),
                        "--headless",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--disable-dev-shm-usage",
                        "--no-first-run",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--disable-sync",
                        "--no-proxy-server",
                        "--user-data-dir=" + folder.resolve("profile"),
                        "--virtual-time-budget=20000",
                        "--dump-dom",
                        "http://127.0.0.1:" + server.port() + "/" + address)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .redirectOutput(output.toFile())
                .start();
        boolean ended = browser.waitFor(120, TimeUnit.SECONDS);
        browser.descendants().forEach(ProcessHandle::destroyForcibly);
        browser.destroyForcibly();
        assertThat(ended).as("chromium ends within two minutes").isTrue();
        return Files.readString(output);
    }

    @Test
    void showsMorePointsThanOneQueryCanRead() throws Exception {
        long first = Instant.parse("2021-03-01T12:00:00Z").toEpochMilli();
        for (int i = 0; i < 720; i++) {
            // Days apart, then all within two hours.
            long at = i < 360 ? first + i * 1000 * MINUTE : first + 500_000 * MINUTE + i * 10_000L;
            String type = i % 24 == 7 ? "<b id=bold>7</b>" : "type " + i % 24;
            store.add("crimes", at, Map.of("type", type, "id", "" + i, "latitude", "41." + i, "longitude", "-87.5"));
        }

        String page = page("");

        assertThat(page)
                .contains(">720</span>points", "720 points with coordinates")
                .contains("20 of 24 values of type; the other 4: 120")
                .contains("&lt;b id=bold&gt;7&lt;/b&gt;")
                .doesNotContain("<b id=\"bold\"");
    }

    @Test
    void showsTheResultOfTheBatchProgramWhereThereIsOne() throws Exception {
        Map<String, String> tags = Map.of("type", "live", "latitude", "41.755", "longitude", "-87.735");
        store.add("counted", Instant.parse("2025-10-18T05:00:00Z").toEpochMilli(), tags);
        store.add("other", Instant.parse("2025-10-18T05:00:00Z").toEpochMilli(), tags);

        assertThat(page("#metric=counted"))
                .contains("By day and type", "7 points counted by the batch job", "|Jul 21|")
                .contains("Framed: 1 hot spot of", "&lt;b&gt;THEFT&lt;/b&gt;")
                .containsPattern("id=\"batch-card\"[^>]*aria-label=\"Batch result\">");
        assertThat(page("#metric=other"))
                .contains(">1</span>points")
                .doesNotContain("batch job")
                .containsPattern("id=\"batch-card\"[^>]*hidden");
    }

    @Test
    void showsTheAverageOfMeasurements() throws Exception {
        long at = Instant.parse("2025-10-18T05:00:00Z").toEpochMilli();
        for (int i = 0; i < 10; i++) {
            Tags tags = Tags.of(Map.of("site", i % 2 == 0 ? "north" : "south"));
            store.write(List.of(
                    StoredPoint.of(new Point("power", tags, at + i * MINUTE, Value.of(10.5 * i)), Layouts.DEFAULTS)));
        }

        assertThat(page("#metric=power"))
                .contains("power: average by", "By site", ">2</span>", "north", "south", ">42<", ">52.5<");
    }

    @Test
    void showsAnOutageAsAGapAndZoomsInAndOut() throws Exception {
        measureWithAnOutage("temp");
        String year = ": temp: average by day; 151 points; ###_______##";

        assertThat(page("?drag,back,drag,reset#zone=UTC"))
                .contains("open" + year, "back" + year, "reset" + year, "No points from Apr 1, 2025 to Oct 31, 2025")
                .containsPattern("drag: temp: average by 3 hours; 3. points; #{12};.*start=2025-02-0.*end=2025-03-1");
    }

    @Test
    void leavesOutStrayPointsWithARemark() throws Exception {
        measureWithAnOutage("temp");
        store.add("temp", Instant.parse("2099-06-01T12:00:00Z").toEpochMilli(), Map.of("other", "tag"));
        store.add("temp", Instant.parse("2025-06-01T12:00:00Z").getEpochSecond(), Map.of("site", "north"));

        assertThat(page("?stray,reset#zone=UTC&aggregator=sum"))
                .contains("open: temp: sum by week; 151 points; ###_______##", "stray: temp: sum by hour; 1 points")
                .contains("1 point of temp on Jun 1, 2099", "1 point of temp on Jan 21, 1970", "By site");
    }

    @Test
    void comparesMetricsInTheZoomOfItsUrl() throws Exception {
        measureWithAnOutage("temp");
        measureWithAnOutage("power");
        store.add("alarms", Instant.parse("2025-01-05T12:00:00Z").toEpochMilli(), Map.of("type", "smoke"));

        assertThat(page("?add,remove#metric=temp&metric=power&zone=UTC&start=2025-01-01T00:00Z&end=2025-01-10T23:00Z"))
                .contains("open: temp: average by hour + power: average by hour; 10 points", "smoke")
                .containsPattern("add: .*#metric=temp&amp;metric=power&amp;metric=alarms&")
                .contains("remove: temp: average by 3 hours + alarms: count by 3 hours;");
    }

    @Test
    void keepsAFilterThatTheNewestPointsLackAndExportsWhatItShows() throws Exception {
        long march = Instant.parse("2025-03-01T12:00:00Z").toEpochMilli();
        store.add("flow", march, Map.of("pump", "p1", "site", "=a, b"));
        store.add("flow", march + 1, Map.of("pump", "p1", "site", "=a, b"));
        store.add("flow", march, Map.of("pump", "p2", "site", "c"));
        store.add("flow", march + 700 * 1440 * MINUTE, Map.of("other", "tag"));

        assertThat(page("?save#metric=flow&zone=UTC&filter-tag=pump&filter-value=p1&group=site&interval=1+day"))
                .contains("open: flow: count by day, only pump p1; 2 points")
                .contains("saved: metric,time,value,aggregator,interval,pump,site|"
                        + "flow,2025-03-01T00:00:00.000Z,2,count,1 day,p1,\"'=a, b\"|\n");
    }

    @Test
    void saysWhatItCannotShowAsAsked() throws Exception {
        measureWithAnOutage("temp");

        assertThat(page("#metric=tmep")).contains("There is no metric “tmep”", "no chart");
        assertThat(page("#metric=temp&zone=Mars&interval=1+second&filter-tag=pump&filter-value=p1&gruop=site"))
                .contains("zone=Mars, which is ignored", "gruop=site, which is ignored", "“1 second” gives more than")
                .contains("No point of temp in this time has the tag “pump”", "only pump p1; 0 points");
    }

    @Test
    void saysWhenDataHasStoppedOrTheStoreIsDown() throws Exception {
        long now = InstantSource.system().millis();
        for (int i = 0; i < 20; i++) {
            store.add("stopped", now - 5 * MINUTE - i * 10_000L, Map.of("site", "a"));
            store.add("slow", now - 5 * MINUTE - i * 10 * MINUTE, Map.of("site", "a"));
        }

        assertThat(page("#metric=stopped")).contains("status: no data since");
        assertThat(page("#metric=slow")).contains("status: live");
        store.add("stopped", now + 120 * MINUTE, Map.of("site", "a"));
        assertThat(page("#metric=stopped")).contains("status: data in the future");
        storeIsDown = true;
        assertThat(page("")).contains("its Cassandra is down, so the charts are not up to date: no node responds");
    }

    @Test
    void loadsADroppedFileAfterItsQuestions() throws Exception {
        assertThat(page("?drop#zone=UTC"))
                .contains("have no clear time zone", "1 row does not fit (line 7: time is 'broken'")
                .contains("5 points of meter, from 2025-03-01T12:00:00Z", "--invalid-rows skip", "Stored 5 points.")
                .containsPattern("drop: meter: average by .*; 5 points")
                .doesNotContain("<i>north");
    }

    @Test
    void appliesDaysAndTimeZoneOfItsUrl() throws Exception {
        store.add("crimes", Instant.parse("2025-10-18T04:59:00Z").toEpochMilli(), Map.of("type", "the day before"));
        store.add("crimes", Instant.parse("2025-10-18T05:00:00Z").toEpochMilli(), Map.of("type", "first minute"));
        store.add("crimes", Instant.parse("2025-10-20T04:59:00Z").toEpochMilli(), Map.of("type", "last minute"));
        store.add("crimes", Instant.parse("2025-10-20T05:00:00Z").toEpochMilli(), Map.of("type", "the day after"));

        String page = page("#range=dates&from=2025-10-18&to=2025-10-19&zone=America%2FChicago&interval=1+day");

        assertThat(page)
                .contains(">2</span>points", "time in America/Chicago", "first minute", "last minute")
                .contains("|Oct 18", "|Oct 19")
                .doesNotContain("the day before", "the day after", "Oct 17", "Oct 20");
    }
}
