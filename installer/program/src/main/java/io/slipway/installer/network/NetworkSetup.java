package io.slipway.installer.network;

import io.slipway.client.ClientException;
import io.slipway.installer.fleet.Fleet;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.inventory.NetworkSettings;
import io.slipway.installer.inventory.NetworkSettings.Teams;
import io.slipway.installer.inventory.Role;
import io.slipway.installer.preflight.DnsPortCheck;
import io.slipway.installer.preflight.Facts;
import io.slipway.installer.preflight.Finding;
import io.slipway.installer.preflight.Severity;
import io.slipway.installer.rollout.RolloutException;
import io.slipway.installer.state.StateFolder;
import io.slipway.installer.steps.NetworkStep;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The container network in one run of the installer: {@link #check} decides, {@link #prepare} runs before daemons are
 * changed, and {@link #apply} afterwards. Defaults must work like all that {@code cluster.yaml} asks for.
 * Used by one thread.
 */
public final class NetworkSetup {
    private static final NetworkSettings NONE = NetworkSettings.NONE;
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final int REFUSED = 409;
    private static final int ATTEMPTS = 5;

    private final Setting setting;
    private final NetworkMemory memory;
    private final NetworkSettings wish;
    private @Nullable List<Finding> findings;
    private NetworkSettings defaults = NONE;
    private NetworkSettings current = NONE;
    private NetworkSettings change = NONE;
    private List<HostSpec> joining = List.of();
    private boolean names;

    /** @param notes gets progress messages and warnings */
    public record Setting(
            Fleet fleet,
            Inventory inventory,
            StateFolder state,
            RunningNetwork network,
            Clock clock,
            Consumer<String> notes) {}

    /**
     * The cluster at the beginning of the run.
     *
     * @param fresh whether no deployment has begun yet
     * @param secured whether it has a login
     */
    public record Situation(boolean fresh, boolean secured) {}

    /** @param setting what it works with */
    public NetworkSetup(Setting setting) {
        this.setting = setting;
        this.memory = new NetworkMemory(setting.state());
        this.wish = setting.inventory().network();
    }

    /** The inventory, with name servers for containers if they come with the network. */
    public Inventory inventory() {
        return names || memory.hasNames() ? setting.inventory().withContainerNames() : setting.inventory();
    }

    /** The lines of {@code cluster.yaml} that describe what {@link #apply} will change. */
    public List<String> changes() {
        return change.lines();
    }

    /** As the other {@code check}, but it asks the hosts for their facts if it needs them. */
    public List<Finding> check(Situation situation) {
        return check(
                situation,
                () -> TunnelPaths.values(setting.fleet()
                        .onAll(
                                setting.inventory().hosts(),
                                (spec, host) -> Facts.of(host, setting.inventory(), setting.clock()))));
    }

    /** Decides what to change, and checks the hosts for it. Later calls return the same findings. */
    public List<Finding> check(Situation situation, Supplier<Map<HostSpec, Facts>> facts) {
        if (findings == null) {
            decide(situation);
            findings = refusal(situation)
                    .map(List::of)
                    .orElseGet(() -> change.or(current).isOn() ? survey(facts.get()) : List.of());
        }
        return findings;
    }

    private void decide(Situation situation) {
        current = situation.fresh() ? NONE : setting.network().settings();
        boolean local = setting.inventory().hosts().stream()
                .anyMatch(host -> host.address().matches("localhost|127\\.[0-9.]+"));
        if (!situation.fresh()) {
            defaults = memory.defaults();
        } else if (isRequired() || !local) {
            defaults = NONE.switched(true)
                    .withTunnel(Optional.empty(), Optional.empty(), Optional.of(true))
                    .withTeams(Optional.of(Teams.CLOSED).filter(any -> situation.secured()))
                    .withPorts(Optional.of(Teams.CLOSED));
        }
        NetworkSettings asked = wish.without(memory.applied());
        if (!asked.or(defaults).or(current).on().orElse(true)) {
            defaults = NONE;
            // The keys of the tunnel count when it is next switched on.
            asked = asked.filter().switched(false);
        }
        change = asked.or(defaults).without(current);
    }

    /** Whether {@code cluster.yaml} asks for something that needs the network. */
    private boolean isRequired() {
        return wish.isOn() || wish.separatesTeams() || wish.usesWireguard();
    }

    private Optional<Finding> refusal(Situation situation) {
        if (change.separatesTeams() && !situation.secured()) {
            return error("it has no login, and so no teams", "a login", "remove network-teams");
        }
        boolean guardsPorts = change.ports().orElse(Teams.OPEN) != Teams.OPEN;
        if ((change.separatesTeams() || guardsPorts) && !change.or(current).on().orElse(true)) {
            return error(
                    "the container network is off",
                    "on, for network-teams and network-ports",
                    "set 'network: true', or run 'slipway network on'");
        }
        boolean teams = closesUnwatched(change.teams(), current.teams());
        if ((teams || closesUnwatched(change.ports(), current.ports()))
                && defaults.equals(NONE)
                && setting.network().hasTasks()) {
            String what = teams ? "teams" : "ports";
            return error(
                    teams ? "tasks run, and may use other teams" : "tasks run, and may have clients outside",
                    "a report before " + what + " are closed",
                    "deploy 'network-" + what + ": report' first, and read 'slipway network refused'");
        }
        return Optional.empty();
    }

    private static Optional<Finding> error(String found, String expected, String remedy) {
        return Optional.of(new Finding("cluster", "network", Severity.ERROR, found, expected, remedy));
    }

    /** While the tunnel stays as it is, only new agents are checked. */
    private List<Finding> survey(Map<HostSpec, Facts> facts) {
        NetworkChecks checks = new NetworkChecks(setting.inventory(), facts);
        boolean all = !change.equals(change.filter());
        List<HostSpec> hosts = facts.entrySet().stream()
                .filter(host -> all
                        || (host.getKey().runsTasks()
                                && host.getValue().one("agent-installed").isEmpty()))
                .map(Map.Entry::getKey)
                .toList();
        NetworkSettings wanted = change.isOn()
                ? change.withTunnel(
                        Optional.of(wish.range().orElseGet(() -> checks.freeRange(current.range()))),
                        wish.mtu(),
                        wish.or(defaults).or(current).wireguard())
                : change.or(current);
        NetworkSurvey survey = NetworkSurvey.of(setting.fleet(), checks, hosts, wanted);
        List<Finding> found = new ArrayList<>(survey.findings());
        found.replaceAll(one -> one.severity() == Severity.ERROR
                ? new Finding(
                        one.host(),
                        one.check(),
                        one.severity(),
                        one.found(),
                        one.expected(),
                        one.remedy() + otherwise())
                : one);
        joining = hosts.stream().filter(HostSpec::runsTasks).toList();
        change = change.isOn() ? survey.settings() : change;
        if (change.isOn()
                && inventory().names().isEmpty()
                && DnsPortCheck.usesPort(inventory().agentSettings())) {
            names = survey.obstaclesToNames().isEmpty();
            found.addAll(survey.obstaclesToNames());
        }
        return found;
    }

    /**
     * Saves the decision, and gives the agents that join the network its programs.
     *
     * @param failed hosts that must not be changed
     */
    public void prepare(Set<HostSpec> failed) {
        memory.save(memory.applied(), defaults);
        Optional<String> fault =
                provide(joining.stream().filter(host -> !failed.contains(host)).toList(), change.or(current));
        if (fault.isPresent()) {
            throw new RolloutException(
                    "no daemon was changed, because the container network cannot work on " + fault.get() + otherwise());
        }
        if (names) {
            memory.saveNames();
        }
    }

    /** Prepares agents for a network that the installer has not switched on for them, as after a restore. */
    public void prepareIfUsed(Set<HostSpec> failed) {
        NetworkSettings now = setting.network().settings();
        if (now.isOn()) {
            provide(
                            setting.inventory().agents().stream()
                                    .filter(host -> !failed.contains(host) && !joining.contains(host))
                                    .toList(),
                            now)
                    .ifPresent(
                            fault -> setting.notes().accept("warning: the container network cannot work on " + fault));
        }
    }

    private Optional<String> provide(List<HostSpec> agents, NetworkSettings settings) {
        NetworkStep step = new NetworkStep(
                setting.inventory().ssh().commandTimeout(),
                setting.inventory().proxyVariables(List.of()),
                settings.usesWireguard());
        List<String> faults = new ArrayList<>();
        setting.fleet().onAll(agents, (spec, host) -> step.provide(host)).forEach((spec, outcome) -> {
            outcome.value()
                    .filter(programs -> !programs.isEmpty())
                    .ifPresent(programs -> setting.notes().accept(spec + ": installed " + String.join(", ", programs)));
            outcome.failure().ifPresent(failure -> faults.add(spec + ": " + failure.found() + "; " + failure.remedy()));
        });
        return faults.stream().reduce((one, other) -> one + "\n" + other);
    }

    /**
     * Gives the masters what {@link #check} has decided; nothing if that was not called.
     *
     * @throws RolloutException if it does not work
     */
    public void apply() {
        if (findings == null) {
            return;
        }
        current = setting.network().settings();
        if (current.equals(NONE) && !change.isOn() && !isRequired() && defaults.equals(NONE)) {
            return;
        }
        if (!change.isOn()) {
            change = change.without(current);
        }
        if (current.teams().isPresent()
                && current.ports().isEmpty()
                && wish.ports().isEmpty()) {
            change = change.withPorts(Optional.empty()); // the archive has a release that cannot close them
        }
        NetworkSettings filter = change.on().orElse(true) ? change.filter() : NONE;
        try {
            send(change.without(filter));
            memory.save(wish.without(wish.filter()).or(memory.applied().filter()), defaults.filter());
            send(NONE.withTeams(reportFirst(filter.teams(), current.teams()))
                    .withPorts(reportFirst(filter.ports(), current.ports())));
            send(filter);
        } catch (ClientException e) {
            throw new RolloutException("the masters did not change the network: " + e.getMessage() + otherwise());
        }
        memory.save(wish, NONE);
        report();
    }

    /** The masters only close what they have watched. */
    private static Optional<Teams> reportFirst(Optional<Teams> next, Optional<Teams> now) {
        return Optional.of(Teams.REPORT).filter(any -> closesUnwatched(next, now));
    }

    private static boolean closesUnwatched(Optional<Teams> next, Optional<Teams> now) {
        return next.equals(Optional.of(Teams.CLOSED)) && now.equals(Optional.of(Teams.OPEN));
    }

    /** The end of an error while the network is about to be switched on. */
    private String otherwise() {
        return change.isOn() ? "; 'network: false' would leave teams and ports open instead" : "";
    }

    /** The masters also refuse because of an agent that has just started, and is too busy to answer in time. */
    private void send(NetworkSettings settings) {
        if (!settings.equals(NONE)) {
            NetworkSettings _ = Retry.every(Duration.ofSeconds(3))
                    .attempts(ATTEMPTS)
                    .within(setting.clock(), Duration.ofMinutes(2))
                    .call(
                            () -> {
                                setting.network().change(settings);
                                return settings;
                            },
                            failure -> failure instanceof ClientException refusal && refusal.status() == REFUSED);
        }
    }

    private static Optional<String> fault(RunningNetwork.Agent agent) {
        return agent.problems().stream()
                .reduce((one, other) -> one + "; " + other)
                .or(() -> Optional.of("it has not applied the settings").filter(any -> !agent.current()));
    }

    private void report() {
        NetworkSettings now = setting.network().settings();
        if (!change.equals(NONE)) {
            setting.notes().accept("applied " + String.join(", ", change.lines()));
        }
        NetworkSettings overruled = now.isOn() || isRequired() ? wish.without(now) : NONE;
        overruled
                .lines()
                .forEach(line -> setting.notes()
                        .accept("note: cluster.yaml has '" + line
                                + "', but an admin has changed that since; see 'slipway network status'"));
    }

    /** Lets each agent send full-size packets through the tunnel; no findings while the network is off. */
    public List<Finding> postflight() {
        if (!setting.network().settings().isOn()) {
            return List.of();
        }
        try {
            return Retry.every(Duration.ofSeconds(1))
                    .within(setting.clock(), PATIENCE)
                    .poll(
                            () -> setting.network().probe(),
                            agents -> agents.stream()
                                    .allMatch(agent -> fault(agent).isEmpty()))
                    .stream()
                    .map(agent -> NetworkChecks.judge(
                            HostSpec.of(agent.host(), Role.AGENT),
                            "tunnel",
                            fault(agent),
                            "full-size packets reach other agents",
                            "check network-mtu and the firewalls; " + NetworkChecks.FIREWALL))
                    .toList();
        } catch (ClientException e) {
            return error(String.valueOf(e.getMessage()), "a result from each agent", "see 'slipway network status'")
                    .stream()
                    .toList();
        }
    }
}
