package io.slipway.universe.sparkmanager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.slipway.universe.sparkmanager.ExecutorChanges.Change;
import org.junit.jupiter.api.Test;

class ExecutorChangesTest {
    private final ExecutorChanges changes = new ExecutorChanges();

    private static JsonNode json(String text) throws JsonProcessingException {
        return new ObjectMapper().readTree(text.replace('\'', '"'));
    }

    @Test
    void reportsTheEndOfAnExecutorOnce() throws Exception {
        assertThat(changes.next(json("[{'id':1,'state':'running'}]"))).isEmpty();
        JsonNode ended = json("[{'id':1,'state':'ended','exitCode':52,'message':'why','released':false}]");
        assertThat(changes.next(ended)).containsExactly(new Change("1", true, false, 52, "why"));
        assertThat(changes.next(ended)).isEmpty();
    }

    @Test
    void reportsADrainingNodeOnceAndThenTheEnd() throws Exception {
        JsonNode draining = json("[{'id':1,'state':'draining','message':'Agent a is draining'}]");
        assertThat(changes.next(draining)).containsExactly(new Change("1", false, false, null, "Agent a is draining"));
        assertThat(changes.next(draining)).isEmpty();
        assertThat(changes.next(json("[{'id':1,'state':'ended','exitCode':null}]")))
                .containsExactly(new Change("1", true, false, null, ""));
    }

    @Test
    void anExecutorThatIsNoLongerReportedHasEnded() throws Exception {
        changes.next(json("[{'id':1,'state':'running'},{'id':2,'state':'ended'}]"));
        assertThat(changes.next(json("[]"))).extracting(Change::id).containsExactly("1");
        assertThat(changes.next(json("[]"))).isEmpty();
    }
}
