package io.slipway.installer.cli;

import io.slipway.cli.command.BackupReport;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.GapReport;
import io.slipway.cli.terminal.Terminal;
import io.slipway.client.Alerts;
import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.deploy.Caller;
import io.slipway.deploy.DeployOptions;
import io.slipway.deploy.Deployer;
import io.slipway.deploy.Event;
import io.slipway.deploy.FolderPlan;
import io.slipway.installer.rollout.BackupFolder;
import io.slipway.installer.setup.PrivateFiles;
import io.slipway.runtime.time.Pause;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The last phase of an installation with a folder: logs the user in, applies the folder, and proves its backups and
 * receivers. It can be repeated.
 */
final class Setup {
    /** In the installer's state, once this phase has succeeded. */
    private static final String DONE = "set-up";

    private final InstallerContext context;
    private final Session session;
    private final PrivateFiles files;
    private final SlipwayClient client;

    Setup(InstallerContext context, Session session, Path folder) {
        this.context = context;
        this.session = session;
        this.files = new PrivateFiles(folder);
        this.client = session.cluster().answering(session.inventory().masters());
    }

    /** @param password of the first user, if this run has asked for it */
    void run(Optional<String> password, boolean json) {
        context.listener().phase("setup");
        try {
            // Later runs leave the user's choice of cluster and account alone.
            Optional<String> saved = session.state().read(DONE).isPresent()
                    ? Optional.empty()
                    : UserLogin.save(context, session, client, password);
            Map<String, String> secrets = files.secrets();
            FolderPlan plan;
            try {
                secrets.forEach(this::store);
                sendFiles();
                plan = apply();
                backUp();
                test(plan);
            } catch (ClientException | DeployException | CommandException e) {
                throw new CommandException("the cluster runs, but is not set up: " + e.getMessage() + "\nCorrect "
                        + files.folder().resolve("folder.yaml")
                        + secrets.keySet().stream()
                                .map(path -> " or " + files.secretsFolder().resolve(path))
                                .collect(Collectors.joining())
                        + ", then run 'slipway install' again.");
            }
            files.forgetSecrets();
            session.state().write(DONE, "true");
            report(plan, saved, json);
        } catch (ClientException e) {
            throw new CommandException(e.getMessage() + ". Run the command again to continue.");
        }
    }

    private void store(String path, String value) {
        if (client.secrets().find(path).isEmpty()) {
            client.secrets().create(path, value);
        } else {
            client.secrets().change(path, value);
        }
    }

    /** The hosts first get what a new schedule of backups needs, because the masters try it. */
    private FolderPlan apply() {
        Deployer quiet = deployer(event -> {});
        quiet.plan(files.folder(), new DeployOptions()).entries().stream()
                .filter(entry -> entry.kind().equals("backups"))
                .flatMap(entry -> entry.differences().stream())
                .forEach(change -> {
                    if (change.path().equals("to")) {
                        new BackupFolder(session.running())
                                .create(change.after().text(""));
                    } else if (change.path().equals("volumes") && change.after().flag(false)) {
                        session.provideRestic();
                    }
                });
        return deployer(event -> event.text().lines().forEach(line -> session.note("setup: " + line)))
                .apply(files.folder(), new DeployOptions());
    }

    private Deployer deployer(Consumer<Event> listener) {
        return new Deployer(
                session.cluster().transport(client),
                Summaries.doors(session).get(0),
                Caller.of(context.environment(), context.clock(), Pause::unlessInterrupted, listener),
                true);
    }

    /** Before the first schedule, which would otherwise be a problem for lack of them. */
    private void sendFiles() {
        if (client.backups().status().schedule().isEmpty()) {
            files.backupKey().ifPresent(session.backedUpFiles()::useKey);
            session.backedUpFiles().send(client.backups());
        }
    }

    private void backUp() {
        if (client.backups().status().schedule().isPresent()
                && session.state().read(DONE).isEmpty()) {
            session.note("setup: taking the first backup");
            PrintWriter notes = context.terminal().err();
            new BackupReport(new Terminal(notes, notes), false).run(client.backups());
        }
    }

    /** Only at first and after a change, because a test may wake somebody. */
    private void test(FolderPlan plan) {
        boolean first = session.state().read(DONE).isEmpty();
        for (Alerts.Receiver receiver : client.alerts().list().receivers()) {
            if (first
                    || plan.entries().stream()
                            .anyMatch(entry -> entry.kind().equals("receiver")
                                    && entry.id().equals(receiver.name()))) {
                client.alerts().test(receiver.name());
                session.note("setup: the receiver " + receiver.name() + " has accepted a test");
            }
        }
    }

    private void report(FolderPlan plan, Optional<String> saved, boolean json) {
        GapReport gaps = new GapReport(client.production().gaps());
        Json result = gaps.json()
                .with("folder", files.folder().toString())
                .with("summary", plan.summary(true))
                .with("loggedInTo", saved.orElse(""));
        context.listener().result("setup", result);
        Terminal terminal = context.terminal();
        if (json) {
            terminal.json(result);
            return;
        }
        terminal.line("Applied " + files.folder() + ": " + plan.summary(true) + ".");
        gaps.print(terminal);
        if (saved.isEmpty()) {
            session.credentials().ifPresent(own -> Summaries.printLogin(terminal, session, own));
            return;
        }
        terminal.line(UserLogin.inWords(session, saved.get()));
        terminal.line("Next: slipway deploy -f FILE");
    }
}
