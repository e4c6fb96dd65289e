package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.List;

/** Virtual IPs: {@code /net/v1/vips}. Thread-safe. */
public final class Vips {
    private static final String NODE = "/net/v1/vips/node";

    private final ApiClient api;

    Vips(ApiClient api) {
        this.api = api;
    }

    /**
     * @param place the name or address and the port that clients use
     * @param owner the service that has it
     */
    public record Vip(String place, String protocol, String address, String owner, List<Backend> backends) {
        /** How {@link Usage} refers to it. */
        public String key() {
            return place + "/" + protocol;
        }
    }

    /** @param state READY, UNCHECKED, UNHEALTHY or STOPPING */
    public record Backend(String task, String place, String state) {}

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
        Json table = api.get("/net/v1/vips/table");
        return new Table(
                table.get("vips").items().stream().map(Vips::vip).toList(),
                table.get("problems").items().stream()
                        .map(one -> new Problem(
                                one.get("owner").text(""),
                                one.get("label").text(""),
                                one.get("reason").text("")))
                        .toList());
    }

    private static Vip vip(Json json) {
        return new Vip(
                json.get("vip").text(""),
                json.get("protocol").text(""),
                json.get("address").text(""),
                json.get("owner").text(""),
                json.get("backends").items().stream()
                        .map(one -> new Backend(
                                one.get("task").text(""),
                                one.get("ip").text("") + ":" + one.get("port").number(0),
                                one.get("state").text("")))
                        .toList());
    }

    /** The data path of the master that this client talks to. */
    public Report ofMaster() {
        return report(api.get(NODE));
    }

    /** The data path of an agent. Fails with the status 404 if the agent runs in its master's process. */
    public Report ofAgent(String agentId) {
        return report(api.get("/agent/" + Paths.segment(agentId) + NODE));
    }

    private static Report report(Json json) {
        return new Report(
                json.get("path").text(""),
                json.get("problems").texts(),
                json.get("connections").items().stream()
                        .map(one -> new Usage(
                                one.get("vip").text(""),
                                one.get("backend").text(""),
                                one.get("open").number(-1),
                                one.get("total").number(0)))
                        .toList());
    }
}
