package io.slipway.installer.cli;

import io.slipway.cli.command.CommandException;
import io.slipway.installer.fleet.Fleet;
import io.slipway.installer.host.LocalHosts;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.plan.Node;
import io.slipway.installer.preflight.Finding;
import io.slipway.installer.preflight.Preflight;
import io.slipway.installer.preflight.Severity;
import io.slipway.installer.release.ReleaseArchive;
import io.slipway.installer.rollout.LostState;
import io.slipway.installer.rollout.Postflight;
import io.slipway.installer.rollout.Rollout;
import io.slipway.installer.ssh.SshHosts;
import io.slipway.installer.state.StateFolder;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.text.Format;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A command that connects to the hosts. */
abstract class HostsCommand extends PhaseCommand {
    @Option(names = "--accept-new-host-keys", description = "Accept the keys of new hosts and save them.")
    private boolean acceptNewHostKeys;

    @Option(names = "--ask-sudo-password", description = "Ask for the sudo password of the hosts. It is not stored.")
    private boolean askSudoPassword;

    @Spec
    private @Nullable CommandSpec spec;

    /** How a command treats the installers of other folders. */
    enum Access {
        /** It locks them out, and refuses a stale folder. */
        CHANGES,
        /** It only refuses a stale folder, because its result would be wrong. */
        PLANS,
        /** It warns of a stale folder. */
        LOOKS,
        /** It locks them out, and expects a stale folder. */
        RECOVERS
    }

    HostsCommand(InstallerContext context) {
        super(context);
    }

    /** Whether to accept the keys of new hosts. */
    final boolean acceptNewHostKeys() {
        return acceptNewHostKeys;
    }

    /** Whether to ask for the sudo password. */
    final boolean askSudoPassword() {
        return askSudoPassword;
    }

    /** The value of an option of this command, also of a mixin. */
    final <T> T given(String option, T otherwise) {
        return Objects.requireNonNull(spec).commandLine().getParseResult().matchedOptionValue(option, otherwise);
    }

    Access access() {
        return given("--dry-run", false) ? Access.PLANS : Access.CHANGES;
    }

    /** Locks the folder until the session is closed, and the cluster as {@link #access} says. */
    final Session session() {
        return session(clusterFile());
    }

    /** The same with another content of {@code cluster.yaml}. */
    final Session session(ClusterFile file) {
        Session session = open(file);
        try {
            enter(session, access());
            return session;
        } catch (RuntimeException e) {
            session.close();
            throw e;
        }
    }

    private static void enter(Session session, Access access) {
        if (access != Access.RECOVERS) {
            session.releases().requireSupported();
        }
        if (access == Access.CHANGES || access == Access.RECOVERS) {
            session.shared().lock();
        }
        if (access == Access.LOOKS) {
            session.shared().staleness().ifPresent(why -> session.note("warning: " + why));
        } else if (access != Access.RECOVERS) {
            session.shared().staleness().ifPresent(why -> {
                throw new CommandException(why + " Nothing was changed.");
            });
        }
        if (access == Access.CHANGES) {
            session.beginChanges();
        }
    }

    private Session open(ClusterFile file) {
        Inventory inventory = file.inventory(terminal(), context().home());
        StateFolder state = file.state(inventory, context().clock()).locked();
        try {
            return new Session(context(), file, inventory, state, fleet(file, inventory));
        } catch (RuntimeException e) {
            state.close();
            throw e;
        }
    }

    /** The hosts. Connections are opened when they are needed. */
    final Fleet fleet(ClusterFile file, Inventory inventory) {
        if (local()) {
            return new Fleet(new LocalHosts(), 1);
        }
        SshHosts.Options options = new SshHosts.Options(
                context().home(),
                file.base(),
                Optional.ofNullable(context().environment().get("SSH_AUTH_SOCK"))
                        .filter(socket -> !socket.isEmpty()),
                acceptNewHostKeys,
                askSudoPassword,
                context().prompts(),
                text -> terminal().note(text));
        return new Fleet(new SshHosts(inventory.ssh(), options), inventory.ssh().parallel());
    }

    /** Checks whether the hosts are ready. @throws CommandException if there are errors, after printing them */
    final void preflight(Session session) {
        preflight(session, host -> true);
    }

    /** @param needed the hosts whose errors end the command */
    final void preflight(Session session, Predicate<String> needed) {
        context().listener().phase("preflight");
        Inventory inventory = session.inventory();
        Preflight.Report hosts = new Preflight(
                        session.fleet(),
                        inventory,
                        context().clock(),
                        text -> terminal().note("preflight: " + text))
                .check(
                        session.state().clusterId().orElse(""),
                        session.releases().expected().id().java());
        // After a restore the network is that of the backup.
        Preflight.Report report = access() == Access.RECOVERS
                ? hosts
                : hosts.with(session.network().check(session.situation(), hosts::facts));
        show("preflight", report.findings(), inventory);
        if (report.findings().stream().anyMatch(one -> one.severity() == Severity.ERROR && needed.test(one.host()))) {
            throw new CommandException("preflight found " + Format.count(report.count(Severity.ERROR), "error")
                    + "; nothing was changed. Fix the errors in the table, then run the command again.");
        }
    }

    /** Deploys to all hosts. @throws CommandException if a host fails */
    final void deploy(Session session, ReleaseArchive release) {
        checkNetwork(session);
        session.grow(release);
        Rollout rollout = session.rollout(release);
        deploy(session, release, rollout, () -> {
            session.network().prepare(rollout.failures().keySet());
            session.releases().deploying(release);
        });
    }

    /** Checks the hosts for the container network, also without a preflight. */
    final void checkNetwork(Session session) {
        List<Finding> findings = session.network().check(session.situation());
        if (Findings.count(findings, Severity.ERROR) > 0) {
            show("preflight", findings, session.inventory());
            throw new CommandException("the container network cannot work; nothing was changed."
                    + " Fix the errors in the table, then run the command again.");
        }
    }

    /** @param accepted saves the release; called after all checks, so that a refused command changes nothing */
    final void deploy(Session session, ReleaseArchive release, Rollout rollout, Runnable accepted) {
        context().listener().phase("deploy");
        Optional<String> password =
                session.secured() && !session.firstUser().isCreated() ? adminPassword() : Optional.empty();
        long before = context().clock().nanoTime();
        Rollout.Summary summary = rollout.deploy(() -> {
            accepted.run();
            session.saveMasters();
        });
        new LostState(session.running()).remember();
        if (session.secured()) {
            session.firstUser()
                    .make(session.cluster().answering(session.inventory().masters()), password, Ids.secure());
        }
        session.provideResticIfUsed();
        session.provideForEdge(summary.failures().keySet());
        session.providePostgresql(summary.failures().keySet());
        session.network().prepareIfUsed(summary.failures().keySet());
        Duration time = Duration.ofNanos(context().clock().nanoTime() - before);
        context().listener().result("deploy", Summaries.json(session, release, summary, time));
        Summaries.print(terminal(), json(), session, release, summary, time);
        if (!json() && !logsIn(session)) {
            session.credentials().ifPresent(own -> Summaries.printLogin(terminal(), session, own));
        }
        if (summary.failures().isEmpty()) {
            session.completeDeployment();
            session.network().apply();
            session.updateBackups();
            session.joined().behind(session.releases().currentName()).forEach(session::note);
        } else {
            session.releases().mastersUpgraded();
            session.network().apply();
            throw new CommandException(Format.count(summary.failures().size(), "host")
                    + " failed. Fix the cause, then run the command again. The logs are in "
                    + session.state().path().resolve("logs"));
        }
    }

    /** Whether a later phase logs the user in, or says how to. */
    boolean logsIn(Session session) {
        return false;
    }

    /** The password for the first user; empty to generate one. */
    Optional<String> adminPassword() {
        return Optional.empty();
    }

    /** Checks whether the cluster works. @throws CommandException if there are errors, after printing them */
    final void postflight(Session session) {
        context().listener().phase("postflight");
        Inventory inventory = session.inventory();
        Rollout rollout = session.rollout(session.releases().expected());
        List<Node> nodes = rollout.nodes(inventory.hosts());
        List<Finding> findings = new ArrayList<>(new Postflight(
                        session.fleet(),
                        inventory,
                        session.cluster(),
                        nodes,
                        context().clock(),
                        text -> terminal().note("postflight: " + text))
                .check());
        rollout.failures()
                .forEach((spec, why) -> findings.add(
                        new Finding(spec.address(), "host", Severity.ERROR, why, "reached", "see preflight")));
        findings.addAll(session.network().postflight());
        List<Finding> all = session.joined().with(findings);
        show("postflight", all, inventory);
        long errors = Findings.count(all, Severity.ERROR);
        if (errors > 0) {
            throw new CommandException("postflight found " + Format.count(errors, "error"));
        }
    }

    private void show(String phase, List<Finding> findings, Inventory inventory) {
        context().listener().result(phase, Findings.json(findings));
        if (json()) {
            terminal().json(Findings.json(findings));
        } else {
            Findings.print(terminal(), findings, inventory.hosts().size());
        }
    }
}
