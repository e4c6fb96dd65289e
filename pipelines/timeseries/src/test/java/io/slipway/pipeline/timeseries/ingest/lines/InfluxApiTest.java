package io.slipway.pipeline.timeseries.ingest.lines;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.model.Layouts;
import io.slipway.pipeline.timeseries.model.Store;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.testing.MemoryStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InfluxApiTest {
    private static final Instant NOW = Instant.parse("2026-01-31T00:00:00Z");

    private final MemoryStore store = new MemoryStore();
    private final LongAdder written = new LongAdder();
    private final InfluxApi api = new InfluxApi(store, () -> NOW, written);

    private static Response write(InfluxApi api, String path, String precision, byte[] body) {
        return api.respond(new Request("POST", path, Map.of("precision", precision), body));
    }

    private String write(String lines) throws IOException {
        return text(write(api, "/write", "s", lines.getBytes(StandardCharsets.UTF_8)));
    }

    private static String text(Response response) throws IOException {
        var out = new ByteArrayOutputStream();
        response.body().writeTo(out);
        return response.status() + " " + out.toString(StandardCharsets.UTF_8);
    }

    private TreeSet<String> points() {
        var points = new TreeSet<String>();
        for (String metric : store.metricNames()) {
            store.read(
                    metric,
                    Long.MIN_VALUE / 2,
                    Long.MAX_VALUE / 2,
                    tags -> true,
                    (series, detail, atMs, value) ->
                            points.add(metric + "{" + series + "}" + detail + " " + atMs + " " + value));
        }
        return points;
    }

    private void post(String path, Map<String, String> parameters, String lines) {
        Response response = api.respond(new Request("POST", path, parameters, lines.getBytes(StandardCharsets.UTF_8)));
        assertThat(response.status()).isEqualTo(204);
    }

    @Test
    void keepsPointsWithinAMillisecondAlsoAfterARetry() {
        long startNs = NOW.toEpochMilli() * 1_000_000;
        String lines = IntStream.range(0, 1000)
                .mapToObj(i -> "shake,axis=x value=" + i + " " + (startNs + i * 100_000L))
                .collect(Collectors.joining("\n"));

        post("/write", Map.of(), lines);
        store.compact();
        post("/write", Map.of(), lines);
        post("/write", Map.of(), "shake,axis=x value=-1 " + (startNs + 7));

        assertThat(points())
                .hasSize(1001)
                .contains("shake{axis=x} 1769817600000 0", "shake{axis=x}_nanos=000007 1769817600000 -1");
    }

    @Test
    void keepsEachLineWithoutATime() {
        post("/write", Map.of(), "hit,a=1 value=1\nother,a=1 value=1");
        assertThat(points()).containsExactly("hit{a=1} 1769817600000 1", "other{a=1} 1769817600000 1");

        post("/write", Map.of(), "hit,a=1 value=1\nhit,a=1 value=1\nhit,a=1 value=1");

        assertThat(points()).hasSize(5);
    }

    @Test
    void reportsAValueThatReplacesAnotherOfItsRequest() throws IOException {
        String others = IntStream.range(0, 30_000)
                .mapToObj(i -> "y,h=a b=1 " + i + "\n")
                .collect(Collectors.joining());

        assertThat(write("x,h=a a=1 60\nx,h=a a=1 60\n" + others + "x.a,h=a value=2 60"))
                .contains("400 ", "line 30003: x.a{h=a} at 1970-01-01T00:01:00Z replaces another value", "dropped=1");
        assertThat(write("x,h=a a=3 60")).as("a later request corrects").isEqualTo("204 ");
    }

    @Test
    void keepsDatabasesApart() {
        String line = "cpu,db=own idle=1 60000000000";
        post("/write", Map.of("db", "prod", "rp", "autogen"), line);
        post("/write", Map.of("db", "prod", "rp", "week"), line);
        post("/api/v2/write", Map.of("bucket", "staging", "org", "shop"), line);
        post("/api/v2/write", Map.of("bucket", "unused", "org", "unused"), line);

        assertThat(points())
                .containsExactlyInAnyOrder(
                        "cpu.idle{_db=prod,db=own} 60000 1",
                        "cpu.idle{_db=prod/week,db=own} 60000 1",
                        "cpu.idle{_db=staging/shop,db=own} 60000 1",
                        "cpu.idle{db=own} 60000 1");
    }

    @Test
    void keepsTheTextsOfTelegrafInOneSeries() throws IOException {
        assertThat(write("""
                system,host=a load1=0.5,n_cpus=2i 60
                system,host=a uptime=86460i 60
                system,host=a uptime_format="1 day,  0:01" 60
                system,host=a uptime_format="" 120
                """)).isEqualTo("204 ");

        assertThat(points())
                .hasSize(5)
                .contains(
                        "system.uptime_format.text{host=a}_text=1 day\\,  0:01 60000 1",
                        "system.uptime_format.text{host=a} 120000 1");
    }

    @ParameterizedTest
    @CsvSource({"'', 1769817600", "ns, 1769817600000", "ns, 1769817600000000", "us, 1769817600000", "ms, 1769817600"})
    void refusesTimesInAnotherUnit(String precision, String time) throws IOException {
        assertThat(text(write(api, "/write", precision, ("m,t=1 v=1 " + time).getBytes(StandardCharsets.UTF_8))))
                .contains("400 ", "the timestamp " + time + " is 1970-", "set the parameter precision");
        assertThat(points()).isEmpty();
    }

    @Test
    void refusesATagThatSwallowsTheNext() throws IOException {
        assertThat(write("m,a=b x=1,x=2")).contains("400 ", "field x occurs twice");
        assertThat(write("m,_text=b x=\"c\"")).contains("400 ", "tag _text would be overwritten");
        assertThat(write("disk,path=C:\\,host=c free=1")).contains("400 ", "the value of tag path is 'C:,host=c'");
        assertThat(points()).isEmpty();
    }

    @Test
    void keepsNamesBeyondAscii() throws IOException {
        assertThat(write("wärme,ort=東京 grad°=1 1\nm v=½")).contains("line 2: field v is '½'");
        assertThat(points()).containsExactly("wärme.grad°{ort=東京} 1000 1");
    }

    @Test
    void storesNumbersAndBooleans() throws IOException {
        assertThat(write("# a comment\n"
                        + "cpu,host=a\\ b,dc=x\\,y\\=z usage=0.5,cores=4i,up=true,text=\"a, \\\"b\\\" \nc=1\" 100\r\n"
                        + "\n"
                        + "power,host=a value=-1.5e3 200\n"
                        + "alone value=18446744073709551615u"))
                .isEqualTo("204 ");

        assertThat(points())
                .containsExactly(
                        "alone{} " + NOW.toEpochMilli() + " 1.8446744073709552E19",
                        "cpu.cores{dc=x\\,y\\=z,host=a b} 100000 4",
                        "cpu.text.text{dc=x\\,y\\=z,host=a b}_text=a\\, \"b\" \nc\\=1 100000 1",
                        "cpu.up{dc=x\\,y\\=z,host=a b} 100000 1",
                        "cpu.usage{dc=x\\,y\\=z,host=a b} 100000 0.5",
                        "power{host=a} 200000 -1500");
        assertThat(written.sum()).isEqualTo(6);
    }

    @Test
    void storesValidLinesAndReportsTheOthers() throws IOException {
        String answer =
                write("a,t=1 v=1 1\nb,t=1 v=one 1\nc,t=1 text=\"x\ny\" 1\nd,t v=1\ne,t=1 v=1 soon\nf,t=1 v=1 1\n");

        assertThat(answer)
                .startsWith("400 {\"error\":\"partial write: line 2: field v is 'one', expected a number")
                .contains("line 5: expected '=' after tag t, found ' '")
                .contains("line 6: the timestamp is 'soon', expected a whole number; dropped=3");
        assertThat(points()).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({
        "'', 1700000000123456789, _nanos=456789",
        "ns, 1700000000123456789, _nanos=456789",
        "us, 1700000000123456, _nanos=456000",
        "u, 1700000000123456, _nanos=456000",
        "ms, 1700000000123, ''"
    })
    void convertsTimes(String precision, String time, String detail) {
        write(api, "/api/v2/write", precision, ("m,t=1 v=1 " + time).getBytes(StandardCharsets.UTF_8));

        assertThat(points()).containsExactly("m.v{t=1}" + detail + " 1700000000123 1");
    }

    @Test
    void acceptsGzip() throws IOException {
        var packed = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(packed)) {
            gzip.write("m,t=1 v=1 1".getBytes(StandardCharsets.UTF_8));
        }

        assertThat(write(api, "/api/v2/write", "s", packed.toByteArray()).status())
                .isEqualTo(204);
        assertThat(points()).hasSize(1);
    }

    /** Clients repeat a request after 503, and drop it after 400. */
    @Test
    void tellsClientsWhetherToRetry() throws IOException {
        Store down = (Store) Proxy.newProxyInstance(
                Store.class.getClassLoader(), new Class<?>[] {Store.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("layouts")) {
                        return Layouts.DEFAULTS;
                    }
                    assertThat(method.getName()).isEqualTo("writeSamples");
                    return CompletableFuture.failedFuture(
                            new StoreException(StoreException.Kind.RETRY, "no node responds", new IOException()));
                });
        byte[] line = "m,t=1 v=1 1".getBytes(StandardCharsets.UTF_8);

        assertThat(text(write(new InfluxApi(down, () -> NOW, written), "/api/v2/write", "s", line)))
                .startsWith("503 ")
                .contains("\"code\":\"unavailable\"", "\"message\":\"no node responds\"");
        assertThat(write(api, "/api/v2/write", "days", line).status()).isEqualTo(400);
        assertThat(write(api, "/write", "s", new byte[] {(byte) 0xC3, 0}).status())
                .isEqualTo(400);
    }

    @Test
    void answersWhatClientsAskFirst() {
        assertThat(api.respond(new Request("HEAD", "/ping", Map.of(), new byte[0]))
                        .status())
                .isEqualTo(204);
        assertThat(api.respond(new Request("POST", "/query", Map.of("q", "CREATE DATABASE \"telegraf\""), new byte[0]))
                        .status())
                .isEqualTo(200);
        assertThat(api.respond(new Request("POST", "/query", Map.of("q", "DROP DATABASE x"), new byte[0]))
                        .status())
                .isEqualTo(400);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "m,c=1,c=2 value=1",
                "m value=9223372036854775808i",
                "m value=-1u",
                "m value=18446744073709551616u"
            })
    void refusesRepeatedTagsAndIntegersBeyond64Bits(String line) {
        assertThat(write(api, "/write", "s", line.getBytes(StandardCharsets.UTF_8))
                        .status())
                .isEqualTo(400);
        assertThat(points()).isEmpty();
    }
}
