package io.slipway.installer.rollout;

import io.slipway.client.Backups;
import io.slipway.client.LogEncryption;
import io.slipway.client.Master;
import io.slipway.client.Nodes;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Volumes;
import io.slipway.client.json.Json;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.installer.host.HostException;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.runtime.version.Build;
import io.slipway.testing.Responses;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A master that knows agents by name, drains them immediately, and can fail requests. */
final class ScriptedMaster implements Cluster {
    /** The changes that were requested, such as {@code drain a1}. */
    final List<String> orders = new ArrayList<>();

    /** The announced restarts of agents, such as {@code await a1} and {@code cancel a1}. */
    final List<String> restarts = new ArrayList<>();

    /** For how many requests an agent is missing after such an announcement. Then {@code back a1} is noted. */
    int looksUntilBack;

    /** Whether it takes such announcements. */
    boolean awaits = true;

    /** The number of following requests that fail. */
    int failing;

    /** Whether the tasks of draining agents have moved. */
    boolean drains = true;

    /** The definitions of apps, as JSON. */
    String apps = "";

    /** The volumes, as JSON. */
    String volumes = "";

    /** Where its backups go; empty without a schedule. */
    String backupsTo = "";

    /** The S3 key of its schedule. */
    String s3Key = "old:key";

    /** The keys that the bucket accepts. */
    List<String> validKeys = List.of(s3Key);

    /** The installed packages, as a JSON array; if this is empty, their route is unknown. */
    String packages = "[]";

    /** The versions of members and agents that do not run this build. */
    final Map<String, String> versions = new HashMap<>();

    /** The id of the key of its log; empty if that is not encrypted. */
    String logKey = "";

    /** The id of its log. */
    String log = "first";

    private final Map<String, String> agents = new LinkedHashMap<>();
    private final List<String> members = new ArrayList<>();
    private final Set<String> away = new HashSet<>();
    private String silent = "";
    private int silences;
    private String restarting = "";

    /** @param list the list that contains the agent: {@code slaves} or {@code unreachable} */
    ScriptedMaster with(String hostname, String list) {
        agents.put(hostname, list);
        return this;
    }

    /** The members of the replicated log; the last one is the leader. */
    ScriptedMaster members(String... ids) {
        members.addAll(List.of(ids));
        return this;
    }

    /** The leader reports a member as silent for this number of requests. */
    void silent(String member, int times) {
        silent = member;
        silences = times;
    }

    /** The remaining number of requests for which the member is silent. */
    int silencesLeft() {
        return silences;
    }

    /** There is no master on this host any more. */
    void isGoneFrom(String host) {
        away.add(host);
    }

    @Override
    public SlipwayClient at(HostSpec master) {
        if (away.contains(master.address())) {
            throw new HostException(HostException.Kind.UNREACHABLE, "nothing listens there", "check the host");
        }
        return new SlipwayClient(
                new LoopbackTransport(this::answer), Duration.ofSeconds(5), warning -> {}, pause -> {});
    }

    private synchronized CompletableFuture<HttpResponse> answer(HttpRequest request) {
        if (failing > 0) {
            failing--;
            return CompletableFuture.completedFuture(HttpResponse.message(502, "the master is starting"));
        }
        return CompletableFuture.completedFuture(
                switch (request.path()) {
                    case "/system/v1/masters" ->
                        request.method().equals("GET")
                                ? ok(masters(), Master.Listing.class)
                                : exchange(Json.parse(new String(request.body(), StandardCharsets.UTF_8)));
                    case "/system/v1/backup" -> HttpResponse.text(200, "the state");
                    case "/system/v1/backups" ->
                        ok("{\"schedule\": {\"to\": \"" + backupsTo + "\"}}", Backups.Status.class);
                    case "/system/v1/backups/files" -> useKey(s3Key);
                    case "/system/v1/backups/schedule" ->
                        useKey(Json.parse(new String(request.body(), StandardCharsets.UTF_8))
                                .get("s3Credentials")
                                .text(s3Key));
                    case "/package/list" ->
                        HttpResponse.json(packages.isEmpty() ? 404 : 200, "{\"packages\": " + packages + "}");
                    case "/v1/jobs" -> HttpResponse.json(200, "[]");
                    case "/system/v1/encryption" ->
                        ok(logKey.isEmpty() ? "{}" : "{\"key\": \"" + logKey + "\"}", LogEncryption.class);
                    case "/metadata" -> HttpResponse.json(200, "{\"CLUSTER_ID\": \"" + log + "\"}");
                    case "/v2/apps" -> HttpResponse.json(200, "{\"apps\": [" + apps + "]}");
                    case "/slipway/v1/volumes" -> ok("{\"volumes\": [" + volumes + "]}", Volumes.Listing.class);
                    case "/v2/pods/::status" -> HttpResponse.json(200, "[]");
                    case "/mesos/slaves" -> HttpResponse.json(200, slaves());
                    case "/system/v1/revoked-agents" -> ok("{\"admitted\": false}", Nodes.Revocation.class);
                    case "/mesos/api/v1" -> operate(Json.parse(new String(request.body(), StandardCharsets.UTF_8)));
                    default -> HttpResponse.message(404, "there is no " + request.path());
                });
    }

    /**
     * Like a real master: a new member cannot replace the only one, and a leader transfers its role before it leaves.
     */
    private HttpResponse exchange(Json asked) {
        String id = asked.get("id").text("");
        String replaced = asked.get("replace").text("");
        boolean came = members.contains(id);
        if (!replaced.isEmpty() && !came && members.size() == 1) {
            return HttpResponse.message(409, "'" + replaced + "' is the only member");
        }
        if (!came) {
            members.add(0, id);
        }
        orders.add((replaced.isEmpty() ? "add " : "replace " + replaced + " by ") + id);
        if (members.size() > 1 && members.indexOf(replaced) == members.size() - 1) {
            Collections.rotate(members, 1);
            return HttpResponse.message(503, "it led until now; ask the next leader");
        }
        if (!replaced.equals(id)) {
            members.remove(replaced);
        }
        return ok(masters(), Master.Listing.class);
    }

    /** Like a real master, it keeps only a key that works. */
    private HttpResponse useKey(String key) {
        if (!validKeys.contains(key)) {
            return HttpResponse.message(422, "access is denied");
        }
        s3Key = key;
        return ok("{}", Backups.Status.class);
    }

    private static HttpResponse ok(String json, Class<? extends Record> type) {
        return HttpResponse.json(200, Responses.complete(json, type));
    }

    private String masters() {
        boolean quiet = silences > 0;
        silences--;
        String leader = members.get(members.size() - 1);
        return Json.object()
                .with(
                        "masters",
                        Json.array(members.stream()
                                .map(id -> Json.object()
                                        .with("id", id)
                                        .with("role", id.equals(leader) ? "leader" : "follower")
                                        .with("lag", 0)
                                        .with("version", versions.getOrDefault(id, Build.VERSION))
                                        .with("silent_ms", quiet && id.equals(silent) ? 60_000 : 3))
                                .toList()))
                .toString();
    }

    /** How often a draining agent is listed with the run of a job. */
    int looksAtRun;

    private String slaves() {
        if (!restarting.isEmpty() && looksUntilBack-- == 0) {
            restarts.add("back " + restarting);
            restarting = "";
        }
        return Json.object()
                .with("slaves", list("slaves"))
                .with("unreachable", list("unreachable"))
                .toString();
    }

    private Json list(String name) {
        return Json.array(agents.entrySet().stream()
                .filter(agent ->
                        agent.getValue().equals(name) && !agent.getKey().equals(restarting))
                .map(agent -> {
                    String host = agent.getKey();
                    Json one = Json.object()
                            .with("id", "id-of-" + host)
                            .with("hostname", host)
                            .with("version", versions.getOrDefault(host, Build.VERSION));
                    boolean ordered = orders.contains("drain " + host);
                    return ordered
                            ? one.with(
                                            "drain_info",
                                            Json.object()
                                                    .with("state", drains && looksAtRun == 0 ? "DRAINED" : "DRAINING"))
                                    .with(
                                            "finishing",
                                            Json.parse(
                                                    looksAtRun > 0 && looksAtRun-- > 0
                                                            ? "[{\"text\":\"run 7\"}]"
                                                            : "[]"))
                            : one.with("active", true).with("connected", true);
                })
                .toList());
    }

    private HttpResponse await(Json call) {
        if (!awaits) {
            return HttpResponse.text(400, "unknown type");
        }
        String host = call.at("agent_id", "value").text("").replace("id-of-", "");
        restarts.add((call.get("cancel").flag(false) ? "cancel " : "await ") + host);
        restarting = looksUntilBack > 0 ? host : "";
        return HttpResponse.empty(200);
    }

    private HttpResponse operate(Json call) {
        if (call.get("type").text("").equals("AWAIT_AGENT")) {
            return await(call.get("await_agent"));
        }
        boolean drain = call.get("type").text("").equals("DRAIN_AGENT");
        String host = call.get(drain ? "drain_agent" : "mark_agent_gone")
                .at("agent_id", "value")
                .text("")
                .replace("id-of-", "");
        if (!agents.containsKey(host)) {
            return HttpResponse.message(404, "No agent found");
        }
        orders.add((drain ? "drain " : "forget ") + host);
        if (!drain) {
            agents.remove(host);
        }
        return HttpResponse.empty(200);
    }
}
