package io.slipway.installer.patch;

import io.slipway.client.Alerts;
import io.slipway.client.Capacity;
import io.slipway.client.ClientException;
import io.slipway.client.Master;
import io.slipway.client.Node;
import io.slipway.client.SlipwayClient;
import io.slipway.installer.host.HostException;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.rollout.KnownAddresses;
import io.slipway.installer.rollout.MasterReplacement;
import io.slipway.installer.rollout.Members;
import io.slipway.installer.rollout.Poller;
import io.slipway.runtime.files.Sha256;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** The questions of a patch to the running cluster, and its waiting for the answers. Used by one thread. */
final class PatchedCluster {
    private static final Duration REPORT_PERIOD = Duration.ofSeconds(15);
    private static final int UNKNOWN = 404;

    private final MasterReplacement.Setting setting;
    private final PatchOrder order;

    PatchedCluster(MasterReplacement.Setting setting, PatchOrder order) {
        this.setting = setting;
        this.order = order;
    }

    SlipwayClient client() {
        return setting.cluster().answering(setting.inventory().masters());
    }

    /** The name of a host in the cluster. */
    String address(HostSpec host) {
        return KnownAddresses.node(setting.state(), host).address();
    }

    private String memberId(HostSpec host) {
        return KnownAddresses.node(setting.state(), host).memberId();
    }

    void note(HostSpec host, String text) {
        setting.state().log(host.address(), "patch: " + text);
        setting.progress().accept(host.address() + "  " + text);
    }

    void await(HostSpec host, String what, Supplier<Optional<String>> missing) {
        await(host, what, order.waitLimit(), missing);
    }

    /** Reports from time to time what is missing. @throws RolloutException after the limit */
    void await(HostSpec host, String what, Duration limit, Supplier<Optional<String>> missing) {
        AtomicLong reported = new AtomicLong(setting.clock().nanoTime());
        Poller.until(setting.clock(), limit, what, () -> {
            Optional<String> now = Poller.poll(missing);
            if (now.isPresent() && setting.clock().nanoTime() - reported.get() > REPORT_PERIOD.toNanos()) {
                reported.set(setting.clock().nanoTime());
                note(host, "waiting for " + what + ": " + now.get());
            }
            return now;
        });
    }

    /** Repeats a question until a master answers it. */
    <T> T ask(HostSpec host, Function<SlipwayClient, T> question) {
        List<T> answers = new ArrayList<>();
        tell(host, client -> answers.add(question.apply(client)));
        return answers.get(0);
    }

    /** Repeats a request until a master accepts it. */
    void tell(HostSpec host, Consumer<SlipwayClient> request) {
        await(host, "the masters", () -> {
            request.accept(client());
            return Optional.empty();
        });
    }

    /** The agent of a host, if it is connected. */
    Optional<Node> agent(SlipwayClient client, HostSpec host) {
        String address = address(host);
        return client.nodes().list().stream()
                .filter(one -> one.hostname().equals(address) && one.connected())
                .findFirst();
    }

    /** Holds back the alerts about a host for this time from now. A patch does not depend on it. */
    void silence(HostSpec host, Duration time) {
        var fields = new Alerts.SilenceRequest(
                Optional.empty(),
                Optional.empty(),
                Optional.of(address(host)),
                Optional.empty(),
                time.toSeconds(),
                Optional.of("slipway install patch"));
        try {
            var _ = client().alerts()
                    .silence("patch-" + Sha256.of(address(host)).substring(0, 8), fields);
        } catch (ClientException | HostException e) {
            setting.state().log(host.address(), "patch: its alerts were not silenced: " + e.getMessage());
        }
    }

    boolean leads(HostSpec host) {
        return host.isMaster()
                && ask(host, client -> client.masters().leader())
                        .map(Master::id)
                        .equals(Optional.of(memberId(host)));
    }

    /** Why the masters need this host. The only master is never spared, so it does not wait. */
    Optional<String> quorumObstacle(HostSpec host) {
        return host.isMaster() && setting.inventory().masters().size() > 1
                ? Members.whyNeeded(client().masters().list(), memberId(host))
                : Optional.empty();
    }

    /** Why the masters or services need this host now. */
    List<String> obstacles(HostSpec host, Workloads workloads) {
        List<String> all = new ArrayList<>();
        quorumObstacle(host).ifPresent(all::add);
        for (String app : workloads.services(address(host))) {
            all.addAll(reasons(app, client -> client.service(app).whyNeeded(address(host), order.allowUnavailable())));
        }
        return all.stream()
                .map(why ->
                        why.replaceAll("(start the plan|ask) with allow_unavailable=true", "use --allow-unavailable"))
                .toList();
    }

    /** Why the daemons of a host are not back in the cluster. */
    Optional<String> absence(HostSpec host) {
        if (host.isMaster()) {
            Optional<String> behind =
                    Members.whyBehind(setting.cluster().at(host).masters().list(), memberId(host));
            if (behind.isPresent()) {
                return behind.map(why -> "its master: " + why);
            }
        }
        if (!host.runsTasks()) {
            return Optional.empty();
        }
        SlipwayClient client = client();
        // The leader may not have noticed the reboot yet, so the agent itself has to answer.
        return agent(client, host)
                        .map(agent -> client.nodes().taskIds(agent.id()))
                        .isPresent()
                ? Optional.empty()
                : Optional.of("its agent is not connected");
    }

    /** Why the apps of a host have not recovered. */
    Optional<String> unrecovered(HostSpec host, PatchJournal.Turn turn) {
        SlipwayClient masters = client();
        return new Workloads(masters.apps().list(), List.of(), masters.pods().list())
                .missing(turn.serving())
                .or(() -> turn.services().stream()
                        .flatMap(app ->
                                reasons(app, client -> client.service(app).whyBehind(address(host))).stream())
                        .findFirst());
    }

    /** The workloads of an agent for which the others have too little room. */
    static List<Capacity.Fit> withoutRoom(SlipwayClient client, Node agent) {
        return unlessUnknown(() -> client.capacity().report(agent.id(), Duration.ofDays(1)))
                .flatMap(Capacity.Report::without)
                .stream()
                .flatMap(loss -> loss.moves().stream())
                .filter(move -> !move.fits())
                .toList();
    }

    /** Moves instances of these apps and pods back until they are spread evenly. A blocked one gets a warning. */
    void rebalance(HostSpec host, Set<String> apps) {
        if (apps.isEmpty()) {
            return;
        }
        List<String> uneven = ask(host, client -> client.capacity().spread("/")).apps().stream()
                .filter(app -> app.state() != Capacity.AppSpread.State.FIXED)
                .map(Capacity.AppSpread::id)
                .filter(apps::contains)
                .toList();
        uneven.forEach(id ->
                tell(host, client -> unlessUnknown(() -> client.capacity().rebalance(id))));
        for (String id : uneven) {
            note(host, "spreading " + id + " again");
            await(
                    host,
                    id + " to be spread again",
                    () -> unlessUnknown(() -> client().capacity().continueRebalancing(id))
                            .flatMap(spread -> {
                                spread.blocked()
                                        .forEach(app -> note(
                                                host, "warning: " + id + " was not spread again: " + app.detail()));
                                return spread.pending().map(Capacity.AppSpread::detail);
                            }));
        }
    }

    /** Empty if the app has been removed meanwhile. */
    private static <T> Optional<T> unlessUnknown(Supplier<T> request) {
        try {
            return Optional.of(request.get());
        } catch (ClientException e) {
            if (e.status() != UNKNOWN) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private List<String> reasons(String app, Function<SlipwayClient, List<String>> question) {
        SlipwayClient client = client();
        try {
            return question.apply(client).stream().map(why -> app + ": " + why).toList();
        } catch (ClientException e) {
            if (e.status() == UNKNOWN && client.apps().find(app).isEmpty()) {
                return List.of();
            }
            throw e;
        }
    }
}
