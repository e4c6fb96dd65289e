package io.slipway.installer.cli;

import io.slipway.cli.command.CommandException;
import io.slipway.installer.inventory.Inventory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code slipway install}. Without a subcommand it does everything for a new cluster. */
@Command(
        name = "install",
        subcommands = {
            InitCommand.class,
            ValidateCommand.class,
            PlanCommand.class,
            FirewallCommand.class,
            PreflightCommand.class,
            DeployCommand.class,
            PostflightCommand.class,
            StatusCommand.class,
            AddNodeCommand.class,
            RemoveNodeCommand.class,
            CloudInitCommand.class,
            JoinCommand.class,
            ReplaceMasterCommand.class,
            PatchCommand.class,
            RestoreCommand.class,
            TakeOverCommand.class,
            ResetPasswordCommand.class,
            UpgradeCommand.class,
            RollbackCommand.class,
            FinalizeCommand.class,
            EncryptCommand.class,
            BackupCommand.class,
            UninstallCommand.class
        },
        description = {
            "Installs a cluster on machines that are reached by SSH.",
            "Without a subcommand: validate, preflight, deploy, postflight. If cluster.yaml names a folder, it"
                    + " then applies that and logs you in. If it was interrupted, run it again to continue."
        },
        footer = {
            "%nHosts and settings are in cluster.yaml (docs/reference/cluster-yaml.md).",
            "%nExit codes: 0 done, 1 failed, 2 usage or configuration error.",
            "%nExamples:",
            "  slipway install init          answer some questions, for cluster.yaml and a first folder",
            "  slipway install               check the hosts, install the cluster, check that it works",
            "  slipway install --local       install a cluster on this machine only",
            "  slipway install --web         install step by step in a browser",
            "  slipway install --web --port 7080   use a fixed port, for 'ssh -L 7080:127.0.0.1:7080'",
            "  slipway install plan          show what would be changed",
            "  slipway install uninstall     uninstall the cluster"
        })
final class InstallCommand extends HostsCommand {
    private static final int PORT_MAX = 65_535;

    @Mixin
    private AdminOptions admin = new AdminOptions();

    @Option(
            names = "--web",
            description = "Install in a browser: prints a local link that admits one browser. cluster.yaml may be"
                    + " missing; it can be filled in there.")
    private boolean web;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "With --web: port of the page. Default: any free port.")
    private int port;

    @Option(
            names = "--idle-limit",
            paramLabel = "MINUTES",
            defaultValue = "30",
            description = "With --web: exit after this many minutes without activity. Default: ${DEFAULT-VALUE}.")
    private int idleMinutes;

    private Optional<String> password = Optional.empty();
    private Optional<Path> folder = Optional.empty();

    InstallCommand(InstallerContext context) {
        super(context);
    }

    @Override
    Optional<String> adminPassword() {
        password = admin.password(context().prompts());
        return password;
    }

    @Override
    boolean logsIn(Session session) {
        return folder.isPresent();
    }

    @Override
    void run() {
        if (web) {
            page();
            return;
        }
        ClusterFile file = clusterFile();
        file.reading().inventory().ifPresent(inventory -> folder = findFolder(file, inventory));
        try (Session session = session(file)) {
            preflight(session);
            deploy(session, session.releases().expected());
            postflight(session);
            folder.ifPresent(path -> new Setup(context(), session, path).run(password, json()));
        }
    }

    /** A colleague who has taken over may lack it, and it is in no backup. */
    private Optional<Path> findFolder(ClusterFile file, Inventory inventory) {
        Optional<Path> named =
                inventory.folder().map(name -> file.file(name, context().home()));
        if (named.isPresent() && !Files.isDirectory(named.get())) {
            if (Session.masters(file.state(inventory, context().clock())).isEmpty()) {
                throw CommandException.usage("folder: there is no folder " + named.get()
                        + "; correct or remove that key of " + path() + ". Nothing was changed.");
            }
            terminal()
                    .note("warning: " + named.get() + " is missing, and is not applied. Get it from git, or run"
                            + " 'slipway export " + named.get() + "'.");
            return Optional.empty();
        }
        return named;
    }

    private void page() {
        if (port < 0 || port > PORT_MAX || idleMinutes < 1) {
            throw CommandException.usage("--port " + port + ", --idle-limit " + idleMinutes
                    + ": expected a port from 0 to 65535, and at least 1 minute");
        }
        new WebPage(context(), path(), local())
                .serve(new WebPage.Serving(
                        port, Duration.ofMinutes(idleMinutes), acceptNewHostKeys(), askSudoPassword(), json()));
    }
}
