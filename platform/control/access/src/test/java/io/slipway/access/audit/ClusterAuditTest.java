package io.slipway.access.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.access.teams.TeamsView;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.http.Router;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.ThreadEventLoop;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterAuditTest {
    private static final Instant LONG_AGO = Instant.parse("2020-01-01T00:00:00Z");

    private final MemoryDisk disk = new MemoryDisk();

    @TempDir
    Path folder;

    /** One master at a time leads the log on the disk. */
    private final class Leader implements AutoCloseable {
        final ThreadEventLoop loop = new ThreadEventLoop("audit", Clock.system(), ThreadEventLoop.DEFAULT_MAILBOX);
        final MemoryLog log = MemoryLog.single(disk);
        final ClusterAudit audit;

        Leader(String id, String home) {
            audit = new ClusterAudit(
                    new ComponentContext(loop, Ids.secure(), new Metrics()),
                    log,
                    id,
                    folder.resolve(home),
                    new LoopbackTransport(new Router()));
            log.start();
        }

        HttpResponse.Full send(String method, String path, String body) {
            return (HttpResponse.Full) audit.api(() -> TeamsView.EMPTY)
                    .handle(HttpRequest.json(method, path, body))
                    .toCompletableFuture()
                    .join();
        }

        JsonNode read(String query) {
            return Json.parse(send("GET", "/system/v1/audit" + query, "").body())
                    .path("audit");
        }

        void awaitCopied(String who) {
            Await.until("the line of " + who, () -> read("?who=" + who).path(0).has("master"));
        }

        void call(String who) {
            audit.log("call", "who", who, "outcome", "done");
            awaitCopied(who);
        }

        @Override
        public void close() {
            audit.close();
            log.close();
            loop.close();
        }
    }

    private static JsonNode line(int id, String kind, String outcome) {
        return Json.object()
                .put("id", id)
                .put("time", LONG_AGO.plusSeconds(id).toString())
                .put("kind", kind)
                .put("who", "u" + id)
                .put("path", "/x".repeat(100))
                .put("outcome", outcome);
    }

    private static List<String> calls(int first, int last) {
        return IntStream.rangeClosed(first, last)
                .mapToObj(id -> line(id, "call", "done").toString())
                .toList();
    }

    private void earlierFile(String home, String name, List<String> lines) throws IOException {
        Files.write(Files.createDirectories(folder.resolve(home)).resolve(name), lines);
    }

    private static AuditQuery last(int count) {
        return new AuditQuery(count, "", "", Instant.MIN, Instant.MAX, Map.of());
    }

    @Test
    void hasTheLinesOfEveryLeaderAndOfEarlierFilesOnce() throws IOException {
        earlierFile("b", "audit.log.1", calls(1, 2));
        earlierFile("b", "audit.log", List.of(calls(3, 3).get(0), "{\"id\":4,\"ti"));
        try (Leader first = new Leader("m1", "a")) {
            first.call("ann");
        }
        try (Leader second = new Leader("m2", "b")) {
            second.call("bob");
        }
        try (Leader replaced = new Leader("m1", "new disk")) {
            replaced.call("cy");
        }
        try (Leader restarted = new Leader("m2", "b")) {
            restarted.call("dee");
            assertThat(restarted.read("").findValuesAsText("who"))
                    .containsExactly("u1", "u2", "u3", "ann", "bob", "cy", "dee");
            assertThat(restarted.read("").findValuesAsText("id")).doesNotHaveDuplicates();
        }
    }

    @Test
    void failedLoginsHaveTheirOwnFile() {
        try (Leader leader = new Leader("m1", "a")) {
            leader.call("ann");
            leader.audit.log("login", "who", "stranger", "outcome", "refused");
            assertThat(leader.read("").findValuesAsText("who")).containsExactly("ann", "stranger");
            assertThat(folder.resolve("a/audit.log")).content().doesNotContain("stranger");
        }
    }

    @Test
    void failedLoginsDisplaceOnlyEachOther() {
        AuditCore core = new AuditCore();
        core.apply(new AuditRecord.Copied(
                "m1",
                "f",
                AuditRecord.Mark.START,
                IntStream.rangeClosed(1, 8000)
                        .mapToObj(id -> line(id, "login", id == 1 ? "done" : "refused"))
                        .toList()));
        AuditCore restored = new AuditCore();
        restored.restore(core.snapshot());

        assertThat(last(3).select(restored.state().find(last(3))))
                .extracting(AuditLine::id)
                .containsExactly(1L, 7999L, 8000L);
        assertThat(restored.state().find(last(8000))).hasSizeBetween(3000, 5000);
    }

    @Test
    void lateLinesDoNotDisplaceNewerOnes() {
        AuditBlocks blocks = AuditBlocks.EMPTY.with(calls(10_001, 11_000), 3).with(calls(1, 6000), 3);
        assertThat(blocks.full()).hasSize(3);
        assertThat(blocks.find(last(1001)))
                .extracting(AuditLine::id)
                .startsWith(6000L, 10_001L)
                .endsWith(11_000L);
    }

    @Test
    void aRepeatedDeliveryAddsNothing() {
        AuditCore core = new AuditCore();
        AuditRecord.Copied copied =
                new AuditRecord.Copied("m2", "f", AuditRecord.Mark.START, List.of(line(1, "call", "done")));
        core.copy(copied).records().forEach(core::apply);
        assertThat(core.copy(copied).records()).isEmpty();
        assertThat(core.state().lastId()).isEqualTo(1);
    }

    @Test
    void theApiFiltersAndTakesLinesOnlyFromMasters() throws IOException {
        earlierFile("a", "audit.log", calls(1, 3500));
        try (Leader leader = new Leader("m1", "a")) {
            leader.awaitCopied("u3500");
            Map.of(
                            "",
                            100,
                            "?last=7",
                            7,
                            "?last=5000",
                            1000,
                            "?who=u1",
                            1,
                            "?outcome=failed",
                            0,
                            "?since=2020-01-01T00:00:10Z&until=2020-01-01T00:00:15Z",
                            5)
                    .forEach((query, count) ->
                            assertThat(leader.read(query)).as(query).hasSize(count));
            assertThat(List.of("last=0", "last=-1", "last=x", "since=monday", "outcome=ok"))
                    .allMatch(query ->
                            leader.send("GET", "/system/v1/audit?" + query, "").status() == 400);
            assertThat(leader.send("POST", "/system/v1/audit", "").status()).isEqualTo(405);
            var delivery = new ClusterAudit.Delivery(
                    "", new AuditRecord.Copied("m2", "f", AuditRecord.Mark.START, List.of(line(1, "call", "done"))));
            assertThat(leader.send(
                                    "POST",
                                    "/system/v1/audit/lines",
                                    JsonCodec.PLAIN.tree(delivery).toString())
                            .status())
                    .isEqualTo(403);
        }
    }
}
