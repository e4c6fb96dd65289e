package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.List;

/**
 * How roles and frameworks share the cluster's resources.
 *
 * @param json the complete response of {@code /mesos/shares}
 */
public record Shares(Json json) {
    /** The total amount of {@code cpus}, {@code mem}, {@code disk} (MiB) or {@code gpus} in the cluster. */
    public double total(String resource) {
        return json.at("total", resource).decimal(0);
    }

    /** The roles, sorted by their share, largest first. */
    public List<Use> roles() {
        return uses("roles");
    }

    /** The frameworks, with one entry per role, sorted by their share, largest first. */
    public List<Use> frameworks() {
        return uses("frameworks");
    }

    private List<Use> uses(String list) {
        return json.get(list).items().stream().map(Use::new).toList();
    }

    /**
     * The share of a role, or of a framework in one of its roles.
     *
     * @param json the complete object
     */
    public record Use(Json json) {
        /** The name of the role or framework. */
        public String name() {
            return json.get("name").text("");
        }

        /** The role of the framework. */
        public String role() {
            return json.get("role").text("");
        }

        /** The dominant share, from 0 to 1: the largest share of any resource. */
        public double share() {
            return json.get("share").decimal(0);
        }

        /** The resource with the largest share. */
        public String dominantResource() {
            return json.get("dominant_resource").text("");
        }

        /** The amount that tasks use. */
        public double allocated(String resource) {
            return json.at("allocated", resource).decimal(0);
        }

        /** The amount in current offers. */
        public double offered(String resource) {
            return json.at("offered", resource).decimal(0);
        }

        /** The number of tasks that the framework runs for the role. */
        public long tasks() {
            return json.get("tasks").number(0);
        }

        /** Whether the framework currently accepts offers for the role. */
        public boolean wantsOffers() {
            return json.get("wants_offers").flag(false);
        }

        /** Why the framework gets no offers; empty if nothing prevents them. */
        public String waitsBecause() {
            return json.get("waits_because").text("");
        }
    }
}
