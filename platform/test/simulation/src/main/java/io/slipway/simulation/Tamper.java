package io.slipway.simulation;

import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.agent.ToAgent;
import java.util.List;

/** Changes the messages of a master, to test that the checks detect wrong behaviour. */
interface Tamper {
    /** Changes nothing. */
    Tamper NOTHING = new Tamper() {};

    /** Returns the messages that agents get instead. */
    default List<ToAgent> toAgent(ToAgent message) {
        return List.of(message);
    }

    /** Returns the events that frameworks get instead. */
    default List<Event> toFramework(Event event) {
        return List.of(event);
    }
}
