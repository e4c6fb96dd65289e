package io.slipway.scheduler;

import io.slipway.mesosapi.AgentId;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import java.util.HashMap;
import java.util.Map;

/** An agent of a {@link FakeMaster}. */
final class FakeAgent {
    final AgentId id;
    final String hostname;
    final Resources total;
    final Attributes attributes;
    boolean reachable = true;
    boolean drained;
    /** By role. */
    final Map<String, FakeOffers.Refused> refused = new HashMap<>();

    FakeAgent(String id, String resources, String attributes) {
        this.id = new AgentId(id);
        this.hostname = id + ".local";
        this.total = Resources.parse(resources);
        this.attributes = Attributes.parse(attributes);
    }
}
