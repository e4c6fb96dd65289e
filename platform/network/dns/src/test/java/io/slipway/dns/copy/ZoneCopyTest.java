package io.slipway.dns.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.dns.Directory;
import io.slipway.dns.names.Answer;
import io.slipway.dns.names.Entry;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ZoneCopyTest {
    private final Directory follower = directory();
    private final ZoneCopy copy = new ZoneCopy(follower, () -> true);
    private Directory leader = directory();
    private ZoneChanges changes = new ZoneChanges(leader, "first");
    private int bytes;

    private static Directory directory() {
        return new Directory(name -> List.of("10.0.0.9"), Runnable::run);
    }

    private void update() {
        byte[] page =
                Json.bytes(changes.since(copy.request().query().first("since").orElse("")));
        bytes = page.length;
        copy.accept(page);
    }

    private static Entry task(int number) {
        return new Entry.Task(
                        "f",
                        "t" + number,
                        "marathon",
                        "web",
                        "S1",
                        number % 2 == 0 ? null : List.of(new Entry.Port(1, "http", "tcp")),
                        List.of(1))
                .with(Entry.Listed.values()[number % 3]);
    }

    @Test
    void aLargeZoneArrivesInPagesAndThenOnlyItsChanges() {
        leader.change(zone -> zone.with(new Entry.Master("a", "name", 1, true, true))
                .with(new Entry.Agent("S1", "10.0.0.1", 2))
                .with(new Entry.Backend(
                        "f",
                        "t",
                        "S1",
                        "marathon",
                        "/web",
                        "/web",
                        "READY",
                        List.of(new Entry.Port(1, "/web:80", "tcp")),
                        Optional.of(new Entry.Container("10.200.0.2", List.of("web"), Map.of("/web:80", 80)))))
                .with(new Entry.Framework("f", "marathon", "", 7070)));
        IntStream.range(0, ZoneChanges.PAGE).forEach(number -> leader.change(zone -> zone.with(task(number))));
        leader.markComplete();

        update();
        assertThat(follower.zone().entries()).as("half a zone is not used").isEmpty();
        leader.change(zone -> zone.without(task(1).key()));
        update();
        assertThat(follower.zone().entries().equals(leader.zone().entries())).isTrue();
        assertThat(follower.isComplete()).isTrue();

        leader.change(zone -> zone.without(task(2).key()).with(task(1)));
        update();
        assertThat(bytes).isLessThan(500);
        assertThat(follower.zone().entries().equals(leader.zone().entries())).isTrue();
    }

    @Test
    void aNewLeaderThatKnowsLessReplacesNothingUntilItIsComplete() {
        leader.change(zone -> zone.with(task(1)));
        leader.markComplete();
        update();
        leader = directory();
        changes = new ZoneChanges(leader, "second");
        leader.change(zone -> zone.with(task(2)));

        update();
        assertThat(follower.zone().entries().values()).containsExactly(task(1));
        leader.markComplete();
        update();
        assertThat(follower.zone().entries().values()).containsExactly(task(2));
    }

    private static HttpResponse.Full page(ZoneFeed feed, SavedZone agent) {
        feed.update(true);
        return (HttpResponse.Full) feed.answer(agent.request(), Runnable::run).join();
    }

    @Test
    void anAgentGetsCompleteZonesAndKeepsThemForItsNextProcess(@TempDir Path home) throws IOException {
        Path file = Files.writeString(home.resolve("names.gz"), "damaged");
        ZoneFeed feed = new ZoneFeed(leader, "first");
        Entry db = new Entry.Task("f", "db", "marathon", "db", "S1", null, List.of());
        leader.change(zone -> zone.with(new Entry.Agent("S1", "name", 2)).with(db));
        try (SavedZone agent = new SavedZone(file, Clock.system())) {
            assertThat(agent.find("db.marathon")).isCompletedExceptionally();
            assertThat(page(feed, agent).status()).isEqualTo(503);
            leader.markComplete();
            agent.accept(page(feed, agent).body());
            assertThat(agent.find("db.marathon").join().exists()).isTrue();
            leader.change(zone -> zone.without(db.key()).with(task(0)));
            agent.accept(page(feed, agent).body());
        }

        try (SavedZone next = new SavedZone(file, Clock.system())) {
            assertThat(next.find("web.marathon").join().answers()).containsExactly(new Answer.Address("10.0.0.9"));
            assertThat(next.find("db.marathon").join().exists()).isFalse();
        }
    }
}
