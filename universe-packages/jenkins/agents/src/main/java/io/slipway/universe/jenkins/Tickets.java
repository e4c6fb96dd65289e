package io.slipway.universe.jenkins;

import io.slipway.runtime.id.Ids;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * One-time tickets with which launched agents fetch their credentials. They are lost when the pool restarts. Owner
 * thread only.
 */
final class Tickets {
    private static final int BYTES = 24;
    private static final int MAX_TICKETS = 10_000;

    private final Ids ids;
    private final Map<String, String> tickets = new LinkedHashMap<>();

    Tickets(Ids ids) {
        this.ids = ids;
    }

    String issue(String agent) {
        String ticket = ids.hex(BYTES);
        tickets.put(agent, ticket);
        if (tickets.size() > MAX_TICKETS) {
            tickets.remove(tickets.keySet().iterator().next());
        }
        return ticket;
    }

    /** Makes a ticket valid again if its use failed. */
    void restore(String agent, String ticket) {
        tickets.putIfAbsent(agent, ticket);
    }

    /** Returns whether this is the agent's ticket, and invalidates it. */
    boolean use(String agent, String ticket) {
        String expected = tickets.getOrDefault(agent, "");
        boolean valid = !expected.isEmpty()
                && MessageDigest.isEqual(
                        expected.getBytes(StandardCharsets.UTF_8), ticket.getBytes(StandardCharsets.UTF_8));
        if (valid) {
            tickets.remove(agent);
        }
        return valid;
    }
}
