package io.slipway.installer.cli;

import io.slipway.cli.command.BackupReport;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.Finalization;
import io.slipway.client.Backups;
import io.slipway.client.ClientException;
import io.slipway.installer.credentials.Credentials;
import io.slipway.installer.credentials.CredentialsException;
import io.slipway.installer.credentials.FirstUser;
import io.slipway.installer.credentials.SecurityMode;
import io.slipway.installer.fleet.Fleet;
import io.slipway.installer.host.Host;
import io.slipway.installer.host.HostException;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.inventory.Role;
import io.slipway.installer.machines.JoinedMachines;
import io.slipway.installer.network.MastersNetwork;
import io.slipway.installer.network.NetworkSetup;
import io.slipway.installer.plan.Node;
import io.slipway.installer.plan.ReleaseId;
import io.slipway.installer.plan.Secrets;
import io.slipway.installer.preflight.Facts;
import io.slipway.installer.release.Archives;
import io.slipway.installer.release.Compatibility;
import io.slipway.installer.release.ReleaseArchive;
import io.slipway.installer.release.SignedSums;
import io.slipway.installer.rollout.BackupFolder;
import io.slipway.installer.rollout.LostState;
import io.slipway.installer.rollout.MasterGrowth;
import io.slipway.installer.rollout.MasterHistory;
import io.slipway.installer.rollout.MasterReplacement;
import io.slipway.installer.rollout.MasterRestore;
import io.slipway.installer.rollout.Members;
import io.slipway.installer.rollout.Rollout;
import io.slipway.installer.rollout.RolloutException;
import io.slipway.installer.rollout.TunnelledCluster;
import io.slipway.installer.state.BackedUpFiles;
import io.slipway.installer.state.StateException;
import io.slipway.installer.state.StateFolder;
import io.slipway.installer.steps.PostgresqlStep;
import io.slipway.installer.steps.ProgramStep;
import io.slipway.installer.team.SharedState;
import io.slipway.runtime.id.Ids;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A run of the installer: the cluster's configuration, the installer's state, and the connections to the hosts.
 */
final class Session implements AutoCloseable {
    private static final String MASTERS = StateFolder.MASTERS;
    private static final String DISTRIBUTION_PROPERTY = "slipway.dist";
    private static final int TOKEN_BYTES = 32;

    private final InstallerContext context;
    private final ClusterFile file;
    private final Inventory inventory;
    private final StateFolder state;
    private final Fleet fleet;
    private final TunnelledCluster cluster;
    private final SharedState shared;
    private final NetworkSetup network;
    private final Releases releases;
    private @Nullable Boolean secured;
    private @Nullable Credentials credentials;

    Session(InstallerContext context, ClusterFile file, Inventory inventory, StateFolder state, Fleet fleet) {
        this.context = context;
        this.file = file;
        this.inventory = inventory;
        this.state = state;
        this.fleet = fleet;
        this.releases = new Releases(state, archives()::of, this::offered);
        this.shared =
                new SharedState(fleet, sharingHosts(inventory, state), state, context.user(), context.terminal()::note);
        this.cluster = new TunnelledCluster(fleet, inventory.ports().frontDoor(), this::credentials, context.clock());
        this.network = new NetworkSetup(new NetworkSetup.Setting(
                fleet,
                inventory,
                state,
                new MastersNetwork(cluster, inventory.masters()),
                context.clock(),
                context.terminal()::note));
    }

    /** While all masters are being replaced, only the earlier ones have the lock and the generation. */
    private static List<HostSpec> sharingHosts(Inventory inventory, StateFolder state) {
        Set<String> before = masters(state);
        return inventory.masters().stream().anyMatch(host -> before.contains(host.address()))
                ? inventory.masters()
                : Stream.concat(
                                inventory.masters().stream(),
                                before.stream().map(name -> HostSpec.of(name, Role.MASTER)))
                        .toList();
    }

    Inventory inventory() {
        return network.inventory();
    }

    NetworkSetup network() {
        return network;
    }

    /** What decides about the container network, beside the hosts. */
    NetworkSetup.Situation situation() {
        return new NetworkSetup.Situation(masters(state).isEmpty(), secured());
    }

    /** Finds hosts of {@code cluster.yaml} by name. */
    List<HostSpec> named(List<String> names) {
        return names.stream()
                .map(name -> inventory.hosts().stream()
                        .filter(host -> host.address().equals(name))
                        .findFirst()
                        .orElseThrow(() -> unknown(name)))
                .toList();
    }

    private CommandException unknown(String name) {
        return CommandException.usage("cluster.yaml has no host " + name + "; "
                + (joined().has(name)
                        ? "that machine joined with a reusable token. Replace it, or add it to cluster.yaml and run"
                                + " 'slipway install add-node'"
                        : "it has "
                                + inventory.hosts().stream()
                                        .map(HostSpec::address)
                                        .collect(Collectors.joining(", "))));
    }

    /** The machines that joined with reusable tokens; none, with a note, if the masters do not tell. */
    JoinedMachines joined() {
        if (masters(state).isEmpty() || !SecurityMode.secured(state, Optional.empty(), true)) {
            return JoinedMachines.NONE;
        }
        try {
            return JoinedMachines.of(cluster.answering(inventory.masters()));
        } catch (HostException | ClientException | CredentialsException | RolloutException e) {
            note("note: whether machines have joined with reusable tokens is not known: " + e.getMessage());
            return JoinedMachines.NONE;
        }
    }

    StateFolder state() {
        return state;
    }

    Fleet fleet() {
        return fleet;
    }

    TunnelledCluster cluster() {
        return cluster;
    }

    SharedState shared() {
        return shared;
    }

    /** From now on this run may change the cluster, so other copies of the state are stale. */
    void beginChanges() {
        shared.begin(context.clock().now(), Ids.secure());
    }

    /**
     * The cluster's release for a folder that may lack its archive, as one from a backup does. Never another
     * version.
     */
    ReleaseArchive recoveredRelease() {
        releases.requireSupported();
        if (!releases().isLost()) {
            return releases().expected();
        }
        String known = releases().currentName();
        ReleaseArchive offered = offered();
        ReleaseArchive found = Optional.of(offered)
                .filter(one -> hasVersion(one, known))
                .or(() -> own().filter(one -> hasVersion(one, known)))
                .orElseThrow(() -> new CommandException("the cluster ran release " + known + ", but only "
                        + offered.id().id()
                        + " is at hand. No host was changed. Set 'archive'"
                        + " in cluster.yaml to an archive of that version."));
        if (!known.equals(found.id().id())) {
            note("note: the archive of release " + known + " is lost; all hosts get "
                    + found.id().id());
        }
        releases.substitute(found);
        return found;
    }

    /** The release for a restore: the cluster's, or this installer's if the backup is from one that is too old. */
    ReleaseArchive restoredRelease() {
        if (releases.tooOld().isEmpty()) {
            return recoveredRelease();
        }
        ReleaseArchive newer = own().orElseGet(this::offered);
        note("note: the backup is from release " + releases.currentName() + ", which this installer cannot install;"
                + " all hosts get " + newer.id().id());
        releases.substitute(newer);
        return newer;
    }

    private static boolean hasVersion(ReleaseArchive archive, String release) {
        return !release.matches("\\d.*")
                || (release + "-").startsWith(Compatibility.of(archive).version() + "-");
    }

    /** The current and the previous release. */
    Releases releases() {
        return releases;
    }

    /** All hosts run the current release: older archives are deleted. */
    void completeDeployment() {
        releases().completed();
        archives().keepOnly(releases().files());
    }

    /** The archive in {@code cluster.yaml}, else the distribution that this process runs from. */
    ReleaseArchive offered() {
        if (inventory.archive().isPresent()) {
            return archive(file.file(inventory.archive().get(), context.home()));
        }
        return own().orElseThrow(() ->
                new CommandException("there is nothing to install: set 'archive' to an archive from './slipway dist'"));
    }

    private Optional<ReleaseArchive> own() {
        return Optional.ofNullable(System.getProperty(DISTRIBUTION_PROPERTY))
                .map(Path::of)
                .map(archives()::pack);
    }

    /** Copies an archive from {@code ./slipway dist}. Every archive from outside passes here. */
    ReleaseArchive archive(Path path) {
        inventory.releaseKey().ifPresent(key -> {
            SignedSums.verify(path, key);
            note("verified the signature of " + path.getFileName());
        });
        return archives().keep(path);
    }

    private Archives archives() {
        return new Archives(state.path().resolve("archives"));
    }

    Rollout rollout(ReleaseArchive release) {
        return rollout(release, false);
    }

    /** @param stopAtFirst whether to stop at the first agent that fails */
    Rollout rollout(ReleaseArchive release, boolean stopAtFirst) {
        checkMasters();
        new LostState(running()).check();
        return unchecked(release, stopAtFirst);
    }

    /** A rollout in which the masters change to those in {@code cluster.yaml}. */
    Rollout replacing(ReleaseArchive release) {
        checkNoRestore();
        if (releases().isUpgrading()) {
            throw new CommandException(
                    "an upgrade is not finished, and masters of different releases cannot join each other: run"
                            + " 'slipway install upgrade' or 'slipway install rollback' again first");
        }
        return unchecked(release, false);
    }

    /** The masters that {@code cluster.yaml} has in addition to all those of the cluster. */
    List<HostSpec> addedMasters() {
        Set<String> before = masters(state);
        return before.isEmpty()
                        || !masters().containsAll(before)
                        || MasterReplacement.pending(state).isPresent()
                ? List.of()
                : inventory.masters().stream()
                        .filter(host -> !before.contains(host.address()))
                        .toList();
    }

    /** Lets the {@link #addedMasters} join the cluster. */
    void grow(ReleaseArchive release) {
        List<HostSpec> added = addedMasters();
        if (!added.isEmpty()) {
            new LostState(running()).checkWithout(added);
            new MasterGrowth(running(), added).run(replacing(release));
            saveMasters();
        }
    }

    /** What changes of the running cluster work with. */
    MasterReplacement.Setting running() {
        return new MasterReplacement.Setting(fleet, inventory(), state, cluster, context.clock(), this::note);
    }

    /** A rollout that builds the masters in {@code cluster.yaml} from a backup. */
    Rollout restoring(ReleaseArchive release) {
        return unchecked(release, false);
    }

    private void checkNoRestore() {
        if (MasterRestore.isPending(state)) {
            throw new CommandException("a restore was interrupted; finish it first: slipway install restore FILE");
        }
    }

    private Rollout unchecked(ReleaseArchive release, boolean stopAtFirst) {
        ReleaseId.tooOld(release.id().id(), "a host with " + release.file().getFileName())
                .ifPresent(why -> {
                    throw new CommandException(why + ". No host was changed. Use a newer archive.");
                });
        boolean tls = secured();
        return new Rollout(new Rollout.Setting(
                fleet,
                inventory(),
                state,
                release,
                this::secrets,
                tls,
                cluster,
                context.clock(),
                stopAtFirst,
                this::note,
                context.listener()));
    }

    /**
     * The masters keep the log together, so members can only be changed by the masters themselves, not by new settings.
     */
    void checkMasters() {
        checkNoRestore();
        MasterReplacement.pending(state).ifPresent(host -> {
            throw new CommandException("master " + host
                    + " is rejoining, which was interrupted; finish this first: slipway install replace-master " + host
                    + " " + host);
        });
        Set<String> before = masters(state);
        Set<String> named = masters();
        if (before.isEmpty()
                || before.equals(named)
                || Members.are(inventory.masters(), cluster, state, this::address)) {
            return;
        }
        List<String> gone = before.stream().filter(one -> !named.contains(one)).toList();
        List<String> fresh = named.stream().filter(one -> !before.contains(one)).toList();
        String way = gone.size() == 1 && fresh.size() == 1
                ? "to replace one: slipway install replace-master " + gone.get(0) + " " + fresh.get(0)
                : gone.isEmpty()
                        ? "to add the new ones: slipway install deploy"
                        : "restore the list; 'slipway install replace-master' replaces masters one at a time";
        throw CommandException.usage("the masters of the cluster are " + String.join(", ", before)
                + ", but cluster.yaml has " + String.join(", ", named) + "; " + way
                + (gone.size() * 2 > before.size() ? "\nIf the masters are lost: slipway install restore FILE" : ""));
    }

    /** The masters of the last deployment; empty before the first one. */
    static Set<String> masters(StateFolder state) {
        return state.read(MASTERS).stream()
                .flatMap(text -> Stream.of(text.split(" ")))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private String address(HostSpec spec) {
        return fleet.on(spec, (same, host) -> Facts.of(host, inventory, context.clock()))
                .orThrow()
                .address(spec);
    }

    private Set<String> masters() {
        return inventory.masters().stream().map(HostSpec::address).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Called right before hosts are changed: saves what cannot be changed on a running cluster. */
    void saveMasters() {
        SecurityMode.save(state, secured());
        MasterHistory history = new MasterHistory(state);
        Set<String> now = masters();
        masters(state).stream()
                .filter(one -> !now.contains(one))
                .filter(one -> history.former().stream()
                        .noneMatch(former -> former.host().address().equals(one)))
                .forEach(one -> history.addFormer(HostSpec.of(one, Role.MASTER), false));
        inventory.masters().forEach(history::removeFormer);
        state.write(MASTERS, String.join(" ", now));
    }

    /** Whether the cluster has TLS and a login. */
    boolean secured() {
        Boolean known = secured;
        if (known == null) {
            known = SecurityMode.secured(
                    state, inventory.tlsAndLogin(), state.read(MASTERS).isPresent());
            secured = known;
            if (!known) {
                note("note: this cluster has no TLS and no login: everyone who can reach its ports has full access");
            }
        }
        return known;
    }

    /** The installer's credentials for the cluster; empty without TLS. */
    Optional<Credentials> credentials() {
        if (secured() && credentials == null) {
            Credentials opened = Credentials.openOrCreate(state, clusterId(), context.clock());
            opened.warning().ifPresent(warning -> note("warning: " + warning));
            credentials = opened;
        }
        return Optional.ofNullable(credentials);
    }

    /** The first user of a cluster with a login. */
    FirstUser firstUser() {
        return new FirstUser(state, inventory.adminUser());
    }

    private String clusterId() {
        return state.clusterId(inventory.clusterName(), Ids.secure());
    }

    /** Generates the secrets of a new cluster. */
    private Secrets secrets(List<Node> nodes) {
        return new Secrets(
                clusterId(),
                state.secret("join-token", Ids.secure(), TOKEN_BYTES),
                credentials()
                        .map(own ->
                                own.of(nodes, file.frontDoor(inventory, context.home()), inventory.mastersAddress())));
    }

    /** Shows the format level of the log, and whether an upgrade waits to be finalized. */
    void noteFormat() {
        try {
            cluster.answering(inventory.masters())
                    .masters()
                    .format()
                    .ifPresent(format -> note(Finalization.describe(format, "slipway install finalize")));
        } catch (HostException | ClientException | CredentialsException | RolloutException e) {
            note("The format level is not known: " + e.getMessage());
        }
    }

    void note(String text) {
        context.terminal().note(text);
    }

    /** The installer's part of the backups. */
    BackedUpFiles backedUpFiles() {
        Map<String, Path> named = new TreeMap<>();
        inventory.ipDetectFile().ifPresent(name -> named.put("ip-detect-file", file.file(name, context.home())));
        inventory.certificate().ifPresent(certificate -> {
            named.put("tls-certificate", file.file(certificate.chain(), context.home()));
            named.put("tls-key", file.file(certificate.key(), context.home()));
        });
        return new BackedUpFiles(state, file.path(), named);
    }

    /** Gives all agents restic. A host that fails is named, and does not keep the others from their backups. */
    void provideRestic() {
        provide(ProgramStep.Program.RESTIC, inventory.agents(), "cannot back up volumes");
    }

    /** Gives the hosts of edge what its options may need. It runs without these, and says when it lacks one. */
    void provideForEdge(Set<HostSpec> failed) {
        List<HostSpec> hosts = inventory.edgeHosts().stream()
                .filter(host -> inventory.haproxy() && !failed.contains(host))
                .toList();
        for (ProgramStep.Program program : ProgramStep.Program.OF_EDGE) {
            provide(
                    program,
                    hosts,
                    program.name().equals("lego")
                            ? "cannot order certificates by DNS"
                            : "cannot have a floating address");
        }
    }

    /** Gives the agents PostgreSQL's programs. The cluster runs without these, so a failure is a warning. */
    void providePostgresql(Set<HostSpec> failed) {
        List<HostSpec> hosts = inventory.agents().stream()
                .filter(host -> inventory.postgresql() && !failed.contains(host))
                .toList();
        var step = new PostgresqlStep("", inventory.ssh().commandTimeout(), inventory.proxyVariables(List.of()));
        provide(hosts, step::provide, "cannot run PostgreSQL");
    }

    private void provide(ProgramStep.Program program, List<HostSpec> hosts, String consequence) {
        ProgramStep step = new ProgramStep(
                "",
                inventory.ssh().commandTimeout(),
                inventory.proxyVariables(List.of()),
                context.environment().getOrDefault("PATH", ""));
        provide(
                hosts,
                host -> step.provide(host, program).map(source -> program.name() + " from " + source),
                consequence);
    }

    /** @param step returns what it has installed */
    private void provide(List<HostSpec> hosts, Function<Host, Optional<String>> step, String consequence) {
        fleet.onAll(hosts, (_, host) -> step.apply(host)).forEach((spec, outcome) -> {
            outcome.value()
                    .flatMap(installed -> installed)
                    .ifPresent(installed -> note(spec.address() + ": installed " + installed));
            outcome.failure()
                    .ifPresent(failure -> note("warning: " + spec.address() + " " + consequence + ": " + failure.found()
                            + "; " + failure.remedy()));
        });
    }

    /** Gives new agents restic if the cluster backs up volumes. The masters report those that lack it. */
    void provideResticIfUsed() {
        try {
            if (backedUpFiles().key().isPresent()
                    && BackupReport.covered(
                                    cluster.answering(inventory.masters()).backups())
                            .isPresent()) {
                provideRestic();
            }
        } catch (HostException | ClientException | CredentialsException | RolloutException e) {
            note("warning: new agents may lack restic: " + e.getMessage() + ". Run 'slipway install backup'.");
        }
    }

    /** Gives the masters the installer's files and their folder. A failure matters only if backups are in use. */
    void updateBackups() {
        try {
            Backups backups = cluster.answering(inventory.masters()).backups();
            backedUpFiles().send(backups);
            backups.status().schedule().map(Backups.Schedule::to).ifPresent(new BackupFolder(running())::create);
        } catch (HostException | ClientException | CredentialsException | RolloutException | StateException e) {
            if (backedUpFiles().key().isPresent()) {
                note("warning: backups lack the latest files of the installer: " + e.getMessage()
                        + ". Run 'slipway install backup'.");
            }
        }
    }

    @Override
    public void close() {
        try (state;
                fleet;
                shared) {
            shared.publish(() -> backedUpFiles().sealed());
            // Commands that only look, such as a plan for an edited cluster.yaml, send nothing.
            if (state.wasWritten() && backedUpFiles().haveChanged()) {
                updateBackups();
            }
        }
    }
}
