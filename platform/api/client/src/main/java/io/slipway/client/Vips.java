package io.slipway.client;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.client.json.OmitEmpty;
import java.util.List;

/** Virtual IPs: {@code /net/v1/vips}. Thread-safe. */
public final class Vips {
    private static final String NODE = "/net/v1/vips/node";

    private final ApiClient api;

    Vips(ApiClient api) {
        this.api = api;
    }

    /**
     * A virtual IP.
     *
     * @param place the name or address and the port that clients use
     * @param owner the service that has it
     */
    public record Vip(
            @JsonProperty("vip") String place,
            String name,
            String address,
            String protocol,
            int port,
            String owner,
            List<Backend> backends) {
        /** How {@link Usage} refers to it. */
        public String key() {
            return place + "/" + protocol;
        }
    }

    /**
     * A task behind a virtual IP.
     *
     * @param state READY, UNCHECKED, UNHEALTHY or STOPPING
     */
    public record Backend(
            String task,
            String ip,
            int port,
            String state,
            int weight,
            @OmitEmpty int gate) {
        /** Returns its address with its port. */
        public String place() {
            return ip + ":" + port;
        }
    }

    /** Why a label has no effect. */
    public record Problem(String owner, String label, String reason) {}

    /** All virtual IPs of the cluster. */
    public record Table(List<Vip> vips, List<Problem> problems) {}

    /** @param open -1 if the node does not know */
    public record Usage(String vip, String backend, long open, long total) {}

    /** @param path nftables, proxy or off; auto before the first virtual IP */
    public record Report(String path, List<String> problems, List<Usage> connections) {}

    /** As the leader has them. */
    public Table table() {
        return api.get("/net/v1/vips/table", Table.class);
    }

    /** The data path of the master that this client talks to. */
    public Report ofMaster() {
        return api.get(NODE, Report.class);
    }

    /** The data path of an agent. Fails with the status 404 if the agent runs in its master's process. */
    public Report ofAgent(String agentId) {
        return api.get("/agent/" + Paths.segment(agentId) + NODE, Report.class);
    }
}
