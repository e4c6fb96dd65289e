package io.slipway.topology.names;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.dns.names.Entry;
import io.slipway.dns.names.Zone;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class InheritedTest {
    private static Entry task(String id, String agent) {
        return new Entry.Task("f", id, "marathon", "web", agent, null, List.of());
    }

    @Test
    void namesStayUntilTheirAgentHasReportedOrIsGivenUp() {
        Zone before = Zone.EMPTY
                .with(new Entry.Agent("back", "10.0.0.1", 1))
                .with(new Entry.Agent("dead", "10.0.0.2", 1))
                .with(task("runs", "back"))
                .with(task("ended", "back"))
                .with(task("unknown", "dead"))
                .with(task("old", "removed"));
        Inherited inherited = new Inherited();
        Zone zone = inherited.take(Zone.EMPTY, before, Set.of("back", "dead"), 0);
        inherited.registered("back", 0);
        assertThat(inherited.expire(zone, 1).tasks())
                .extracting(Entry.Task::id)
                .containsExactly("ended", "runs", "unknown");

        inherited.confirm("back", task("runs", "back").key());
        zone = inherited.expire(zone, Inherited.AFTER_AGENT.toNanos());
        assertThat(zone.tasks()).extracting(Entry.Task::id).containsExactly("runs", "unknown");

        zone = inherited.expire(zone, Inherited.PATIENCE.toNanos());
        assertThat(zone.entries().keySet()).containsExactly("agent/back", "task/f/runs");
        assertThat(inherited.isEmpty()).isTrue();
    }
}
