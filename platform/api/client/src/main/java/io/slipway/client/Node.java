package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * An agent, as returned by the master.
 *
 * @param json the complete object
 */
public record Node(Json json) {
    public String id() {
        return json.get("id").text("");
    }

    /** Its version of Slipway; empty if it is not known. */
    public String version() {
        return json.get("version").text("");
    }

    /** The commit of its build; empty if it is not known. */
    public String commit() {
        return json.get("commit").text("");
    }

    /** The host name or address. */
    public String hostname() {
        return json.get("hostname").text("");
    }

    /** Whether the agent is connected and not deactivated. */
    public boolean active() {
        return json.get("active").flag(false);
    }

    /** Whether the agent is connected, even if an operator has deactivated it. */
    public boolean connected() {
        return json.get("connected").flag(false);
    }

    /**
     * The state: {@code active}, {@code inactive} (not connected), {@code deactivated}, {@code draining}, {@code
     * drained}, {@code under pressure} (connected, but its resources are not offered because the machine is short of
     * one), {@code awaited} (not reconnected to a new leader yet) or {@code unreachable}.
     */
    public String state() {
        String absent = json.get("absent").text("");
        if (!absent.isEmpty()) {
            return absent;
        }
        String drain = json.at("drain_info", "state").text("");
        if (!drain.isEmpty()) {
            return drain.toLowerCase(Locale.ROOT);
        }
        if (json.get("deactivated").flag(false)) {
            return "deactivated";
        }
        return active() ? notOffered().isEmpty() ? "active" : "under pressure" : "inactive";
    }

    /** Why the agent gets no new tasks; empty if it does. */
    public String notOffered() {
        return json.get("not_offered").text("");
    }

    /** Why tasks are still running while the agent drains, as sentences. */
    public List<String> drainWaits() {
        return json.get("drain_waits").texts();
    }

    /** The builds and runs of jobs for which its drain is waiting, the oldest first. */
    public List<Finishing> finishing() {
        return json.get("finishing").items().stream().map(Finishing::new).toList();
    }

    /** {@link #finishing} in one line; empty if there are none. */
    public String awaited() {
        return finishing().stream().map(Finishing::text).collect(Collectors.joining("; "));
    }

    /**
     * A task that ends by itself.
     *
     * @param json has {@code task}, {@code name}, {@code age_seconds}, and in a drain {@code stops_in_seconds}
     */
    public record Finishing(Json json) {
        /** Its name, its age, and when a drain stops it, as a sentence. */
        public String text() {
            return json.get("text").text("");
        }
    }

    public Map<String, Json> attributes() {
        return json.get("attributes").fields();
    }

    /** The total amount of a scalar resource: {@code cpus}, {@code mem} or {@code disk} (MiB). */
    public double total(String resource) {
        return json.at("resources", resource).decimal(0);
    }

    /** The amount that tasks use. */
    public double used(String resource) {
        return json.at("used_resources", resource).decimal(0);
    }

    /** Whether this is a public agent: it has resources reserved for the role {@code slave_public}. */
    public boolean isPublic() {
        return json.at("reserved_resources", "slave_public").isObject();
    }

    /** The {@code cpus} or {@code mem} that the agent lends to revocable tasks, borrowed or not. */
    public double lendable(String resource) {
        return json.at("lendable_resources", resource).decimal(0);
    }

    /** The {@code cpus} or {@code mem} of revocable tasks. They are no part of {@link #used}. */
    public double borrowed(String resource) {
        return used(resource + "_revocable");
    }

    /** Whether tasks have CPUs or memory here, booked or borrowed. */
    public boolean isInUse() {
        return used("cpus") + used("mem") + borrowed("cpus") + borrowed("mem") > 0;
    }
}
