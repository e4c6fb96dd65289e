package io.slipway.installer.patch;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.Capacity;
import io.slipway.client.Master;
import io.slipway.client.ServiceReports;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Volumes;
import io.slipway.client.json.Json;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.installer.fleet.Fleet;
import io.slipway.installer.host.Host;
import io.slipway.installer.host.Hosts;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.inventory.InventoryReader;
import io.slipway.installer.patch.Patch.Status;
import io.slipway.installer.rollout.MasterReplacement;
import io.slipway.installer.state.StateFolder;
import io.slipway.installer.testing.FolderMachine;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Responses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real steps in a real shell, on machines that are folders with a fake systemctl, and with scripted masters.
 */
class PatchTest {
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final Inventory INVENTORY = InventoryReader.read("masters: [m1, m2, m3]\nagents: [a1, a2]")
            .inventory()
            .orElseThrow();

    @TempDir
    private Path folder;

    private StateFolder state;
    private Fleet fleet;
    private final Map<String, String> drains = new HashMap<>();
    private final Map<String, FolderMachine> machines = new HashMap<>();
    private final List<String> silences = new ArrayList<>();
    private String drainEnds = "DRAINED";
    private int looksAtRun;
    private List<String> neededAfterRun = List.of();
    private final List<String> progress = new ArrayList<>();
    private Inventory inventory = INVENTORY;
    private boolean postflight = true;
    private String silent = "";
    private List<String> spreads = List.of();
    private List<String> needed = List.of();
    private List<String> behind = List.of();

    @BeforeEach
    void lay() throws IOException {
        Path log = Files.createFile(folder.resolve("log"));
        for (HostSpec host : INVENTORY.hosts()) {
            FolderMachine machine = new FolderMachine(host.address(), folder.resolve(host.address()), log);
            machine.replaceTool(
                    "systemctl",
                    "[ $1 != reboot ] || { rm -r '%s/run'; echo reboot %s >>'%s'; }"
                            .formatted(machine.root(), host, log));
            machine.replaceTool(
                    "mend",
                    "cd '%s'; echo run %s >>log; while [ -e hold ]; do sleep 0.1; done; ! cat fail-%<s"
                            .formatted(folder, host));
            machines.put(host.address(), machine);
        }
        state = StateFolder.of(folder.resolve("cluster.yaml"), "slipway", Clock.system())
                .locked();
        fleet = new Fleet(
                new Hosts() {
                    @Override
                    public Host open(HostSpec spec) {
                        return Objects.requireNonNull(machines.get(spec.address()));
                    }

                    @Override
                    public void close() {
                        // nothing to close
                    }
                },
                2);
    }

    @AfterEach
    void close() {
        fleet.close();
        state.close();
    }

    private String completed(HttpRequest request) {
        String json = answer(request).toString();
        return switch (request.path()) {
            case "/system/v1/masters" -> Responses.complete(json, Master.Listing.class);
            case "/slipway/v1/volumes" -> Responses.complete(json, Volumes.Listing.class);
            case "/slipway/v1/capacity" -> Responses.complete(json, Capacity.Report.class);
            case "/slipway/v1/capacity/spread" -> Responses.complete(json, Capacity.Spread.class);
            default -> json;
        };
    }

    private Json answer(HttpRequest request) {
        Json body = request.body().length == 0 ? Json.MISSING : Json.parse(request.body());
        if (request.path().contains("/silences/")) {
            silences.add(
                    body.get("subject").text("") + " " + body.get("seconds").number(0));
        }
        return switch (request.path()) {
            case "/system/v1/masters" ->
                Json.object()
                        .with(
                                "masters",
                                Json.array(Stream.of("m1", "m2", "m3")
                                        .map(id -> Json.object()
                                                .with("id", "m-" + id)
                                                .with("role", id.equals("m1") ? "leader" : "follower")
                                                .with("silent_ms", id.equals(silent) ? 60_000 : 1))
                                        .toList()));
            case "/mesos/slaves" ->
                Json.object()
                        .with(
                                "slaves",
                                Json.array(Stream.of("a1", "a2")
                                        .map(id -> Json.object()
                                                .with("id", id)
                                                .with("hostname", id)
                                                .with("connected", true)
                                                .with("active", !drains.containsKey(id))
                                                .with("finishing", finishing(id))
                                                .with(
                                                        "drain_info",
                                                        Json.object().with("state", drains.getOrDefault(id, ""))))
                                        .toList()));
            case "/v2/apps" ->
                Json.parse("{\"apps\":[{\"id\":\"/db\",\"container\":{\"volumes\":[{\"persistent\":{}}]}}]}");
            case "/v2/tasks" ->
                Json.parse(
                        "{\"tasks\":[{\"id\":\"db.0\",\"appId\":\"/db\",\"host\":\"a1\",\"state\":\"TASK_RUNNING\"}]}");
            case "/slipway/v1/capacity/spread" -> spread(request);
            case "/v2/tasks/delete" -> logged("kill " + body.get("ids").texts());
            case "/services/db/v1/hosts/a1/may-stop" -> new ServiceReports.Verdict(needed.isEmpty(), needed).json();
            case "/services/db/v1/hosts/a1/in-sync" -> new ServiceReports.Verdict(behind.isEmpty(), behind).json();
            case "/mesos/api/v1" -> {
                String call = body.get("type").text("").toLowerCase(Locale.ROOT);
                String id = body.at(call, "agent_id", "value").text("");
                drains.compute(id, (same, old) -> call.equals("drain_agent") ? drainEnds : null);
                yield logged(call.replace("_agent", " ") + id);
            }
            default -> Json.object();
        };
    }

    private Json finishing(String agent) {
        if (!drains.containsKey(agent) || looksAtRun == 0) {
            return Json.array(List.of());
        }
        if (--looksAtRun == 0) {
            logged("run ends");
            needed = neededAfterRun;
        }
        return Json.parse("[{\"text\":\"run 7 of job report has run for 3 min\"}]");
    }

    @Test
    void aRunFinishesBeforeTheDatabaseStopsAndOutsideTheWaitLimit() throws IOException {
        postflight = false;
        looksAtRun = 3;
        assertThat(impatient("mend", INVENTORY.agents().subList(0, 1)))
                .extracting(Patch.HostResult::status)
                .containsExactly(Patch.Status.PATCHED);
        assertThat(happened()).startsWith("drain a1, run ends, kill [db.0], run a1");
        assertThat(progress).contains("a1  waiting for its builds and jobs: run 7 of job report has run for 3 min");
    }

    @Test
    void servicesAreAskedAgainAfterARunHasFinished() throws IOException {
        looksAtRun = 2;
        neededAfterRun = List.of("node 1 is down");
        assertThat(impatient("mend", INVENTORY.agents().subList(0, 1)).get(0).notes())
                .singleElement()
                .asString()
                .contains("/db: node 1 is down");
        assertThat(happened()).isEqualTo("drain a1, run ends, reactivate a1");
    }

    /** Each question gets the next of the scripted states. */
    private Json spread(HttpRequest request) {
        if (request.method().equals("POST")) {
            return logged("rebalance " + request.query().first("path").orElseThrow());
        }
        List<Json> apps = spreads.stream()
                .limit(1)
                .map(next -> logged(next).with("id", "/db").with("state", next))
                .toList();
        spreads = spreads.stream().skip(1).toList();
        return Json.object().with("apps", Json.array(apps));
    }

    private Json logged(String line) {
        try {
            Files.writeString(folder.resolve("log"), line + "\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Json.object();
    }

    /** What has happened since the last call. */
    private String happened() throws IOException {
        String all = String.join(", ", Files.readAllLines(folder.resolve("log")));
        Files.writeString(folder.resolve("log"), "");
        return all;
    }

    private Patch patch(String command, boolean reboot, Duration waitLimit, Duration runLimit) {
        SlipwayClient client = new SlipwayClient(new LoopbackTransport(
                request -> CompletableFuture.completedFuture(HttpResponse.json(200, completed(request)))));
        return new Patch(
                new MasterReplacement.Setting(fleet, inventory, state, master -> client, Clock.system(), progress::add),
                new PatchOrder(command, reboot, false, postflight, Optional.empty(), LONG, waitLimit, runLimit),
                false,
                Ids.secure());
    }

    /** Without a reboot, and failing at the first thing that it would wait for. */
    private List<Patch.HostResult> impatient(String command, List<HostSpec> hosts) {
        return patch(command, false, Duration.ZERO, LONG).run(hosts);
    }

    @Test
    void stopsAtTheFirstFailureAndContinuesThereWithTheLeaderLast() throws IOException {
        Path failure = Files.writeString(folder.resolve("fail-a2"), "no such package");
        List<Patch.HostResult> results = patch("mend", true, LONG, LONG).run(INVENTORY.hosts());
        assertThat(results)
                .extracting(Patch.HostResult::status)
                .startsWith(Status.PATCHED, Status.FAILED, Status.PENDING);
        assertThat(results.get(1).notes()).containsExactly("the command ended with exit code 1", "  no such package");
        assertThat(happened()).isEqualTo("drain a1, kill [db.0], run a1, reboot a1, reactivate a1, drain a2, run a2");

        assertThat(silences).containsExactly("a1 180", "a1 60");

        Files.delete(failure);
        patch("mend", true, LONG, LONG).run(INVENTORY.hosts());
        assertThat(happened())
                .isEqualTo("run a2, reboot a2, reactivate a2, run m2, reboot m2, run m3, reboot m3, run m1, reboot m1");
        assertThat(patch("mend", true, LONG, LONG).preview(INVENTORY.hosts(), running -> List.of()))
                .as("next month")
                .hasSize(5)
                .allMatch(result -> result.status() == Status.PENDING);
    }

    @Test
    void correctedCommandActivatesTheFailedHostButNotOneThatAnOperatorDrained() {
        drains.put("a2", "DRAINED");
        impatient("exit 3", INVENTORY.agents());
        assertThat(drains).containsOnlyKeys("a1", "a2");
        assertThat(impatient("mend", INVENTORY.agents())).allMatch(result -> result.status() == Status.PATCHED);
        assertThat(drains).containsOnlyKeys("a2");
    }

    @Test
    void commandOutlivesTheInstallerAndDoesNotRunTwice() throws IOException {
        Path hold = Files.createFile(folder.resolve("hold"));
        List<HostSpec> one = INVENTORY.masters().subList(0, 1);
        assertThat(patch("mend", false, LONG, Duration.ZERO).run(one).get(0).status())
                .isEqualTo(Status.FAILED);
        Files.delete(hold);
        assertThat(impatient("mend", one).get(0).status()).isEqualTo(Status.PATCHED);
        assertThat(happened()).isEqualTo("run m1");
    }

    @Test
    void waitsForServicesBeforeAndAfterAHost() throws IOException {
        needed = List.of("one replica. Add replicas, or start the plan with allow_unavailable=true");
        assertThat(patch("mend", false, LONG, LONG)
                        .preview(INVENTORY.agents(), running -> List.of())
                        .get(0)
                        .notes())
                .containsExactly(
                        "/db only runs here, and will be interrupted",
                        "would wait: /db: one replica. Add replicas, or use --allow-unavailable");
        assertThat(impatient("mend", INVENTORY.agents()).get(0).notes().get(0)).contains("one replica");
        assertThat(happened()).isEmpty();

        needed = List.of();
        behind = List.of("2 partitions are not in sync");
        assertThat(impatient("mend", INVENTORY.agents()).get(0).notes().get(0)).contains("not in sync");
        assertThat(happened()).contains("run a1").doesNotContain("a2");

        behind = List.of();
        impatient("mend", INVENTORY.agents());
        assertThat(happened()).contains("run a2").doesNotContain("run a1");
    }

    @Test
    void leavesAMasterAloneThatTheMajorityNeeds() throws IOException {
        silent = "m3";
        assertThat(impatient("mend", INVENTORY.masters()).get(0).notes().get(0)).contains("do not respond: m-m3");
        assertThat(happened()).isEmpty();
    }

    @Test
    void activatesAHostAgainWhoseTasksCannotMove() throws IOException {
        drainEnds = "DRAINING";
        assertThat(impatient("mend", INVENTORY.agents()).get(0).notes().get(0)).contains("--deadline");
        assertThat(happened()).isEqualTo("drain a1, kill [db.0], reactivate a1");
    }

    @Test
    void hostWithoutTheClustersNamesStaysDrainedAndStopsThePatch() throws IOException {
        inventory = InventoryReader.read("masters: [m1, m2, m3]\nagents: [a1, a2]\ndns: true")
                .inventory()
                .orElseThrow();
        machines.get("a1").replaceTool("sleep", ":");

        assertThat(impatient("mend", INVENTORY.agents()).get(0).notes())
                .anyMatch(note -> note.contains("leader.mesos is unknown"));
        assertThat(happened()).isEqualTo("drain a1, kill [db.0], run a1");

        postflight = false;
        impatient("mend", INVENTORY.agents());
        assertThat(happened()).isEqualTo("reactivate a1, drain a2, run a2, reactivate a2");
    }

    @Test
    void spreadsTheAppsOfAHostBeforeTheNextOneAndAsksANewLeaderAgain() throws IOException {
        spreads = List.of("UNEVEN", "UNEVEN", "MOVING");

        patch("mend", false, LONG, LONG).run(INVENTORY.agents());

        assertThat(happened())
                .contains("reactivate a1, UNEVEN, rebalance /db, UNEVEN, rebalance /db, MOVING, drain a2");
    }
}
