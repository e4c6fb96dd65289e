package io.slipway.node.command;

import io.slipway.backups.file.BackupException;
import io.slipway.backups.file.BackupFile;
import io.slipway.backups.file.GivenKey;
import io.slipway.backups.file.OpenedBackup;
import io.slipway.node.master.PendingRestore;
import io.slipway.node.process.Home;
import io.slipway.node.process.HomeOwnership;
import io.slipway.node.process.NodeException;
import io.slipway.node.settings.LogKeyFile;
import io.slipway.node.settings.MasterSettings;
import io.slipway.node.settings.MembershipSettings;
import io.slipway.replication.LogException;
import io.slipway.replication.raft.RaftLog;
import io.slipway.runtime.config.ConfigException;
import io.slipway.runtime.config.Source;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.time.Clock;
import io.slipway.settings.MasterKeys;
import io.slipway.settings.Role;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code slipway restore}: creates the log of a new cluster from a backup. */
@Command(
        name = "restore",
        description = {
            "Starts a cluster from a backup: creates the log of one master in an empty home.",
            "Start that master alone. Add the others with 'slipway master add', each with an empty home"
                    + " and --join. Agents keep their tasks if the masters have the same addresses and join token as"
                    + " before."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false,
        footerHeading = "%nExamples:%n",
        footer = {
            "  slipway restore slipway.backup --config /etc/slipway/master.conf",
            "  slipway restore slipway.backup --home /tmp/try     then run: slipway up --home /tmp/try",
            "                                                     with the earlier options, such as --agents",
            "",
            "Exit codes: 0 done, 1 failed (nothing was changed), 2 wrong options or configuration."
        })
final class RestoreCommand implements Callable<Integer> {
    /** How long the master waits for the next agent: one in its own process. */
    private static final Duration OWN_AGENTS = Duration.ofSeconds(3);

    /** Longer than an agent pauses between two attempts to register. */
    private static final Duration ANY_AGENTS = Duration.ofSeconds(90);

    /** Long enough to give them new settings. */
    private static final Duration NAMED_AGENTS = Duration.ofMinutes(5);

    private final Map<String, String> environment;

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "FILE", description = "File written by 'slipway backup'.")
    private Path file = Path.of("");

    @Option(
            names = "--key-file",
            paramLabel = "FILE",
            description = "Key of a scheduled backup; for another one of an encrypted log, the log-key-file.")
    private @Nullable Path keyFile;

    @Option(
            names = "--agents",
            paramLabel = "HOST",
            split = ",",
            description = "All agents that run, also those that joined after the backup. The master waits "
                    + "for them before it adopts tasks. Default: those in the backup.")
    private List<String> agents = new ArrayList<>();

    @Option(
            names = "--run-missed-jobs",
            description =
                    "Treat the job times since the backup as missed, although they may have run. Default: skip them.")
    private boolean runMissedJobs;

    @Option(
            names = "--after-epoch",
            paramLabel = "N",
            description = "Begin an epoch above this one. Default: above those of the backup, "
                    + "its location and the agents.")
    private int afterEpoch;

    @ArgGroup(multiplicity = "1")
    private Target target = new Target();

    RestoreCommand(Map<String, String> environment) {
        this.environment = environment;
    }

    /** The home to restore into. */
    private static final class Target {
        @Option(
                names = "--config",
                paramLabel = "FILE",
                description = "Configuration file of the first master. Its home, id and address are used.")
        private @Nullable Path config;

        @Option(names = "--home", paramLabel = "FOLDER", description = "Home of a cluster that 'slipway up' runs.")
        private @Nullable Path home;
    }

    @Override
    public Integer call() {
        var line = Objects.requireNonNull(spec).commandLine();
        PrintWriter err = line.getErr();
        try {
            if (target.config == null) {
                Path home = Objects.requireNonNull(target.home).toAbsolutePath().normalize();
                restore(home, Optional.empty(), MembershipSettings.single(), Optional.empty(), line.getOut());
            } else {
                MasterSettings settings = MasterSettings.of(Role.MASTER.read(
                        List.of(Source.file(target.config), Source.environment(environment, Role.MASTER.settings()))));
                restore(
                        settings.home(),
                        Optional.of(target.config),
                        settings.membership(),
                        settings.values().get(MasterKeys.LOG_KEY_FILE),
                        line.getOut());
            }
            return 0;
        } catch (ConfigException e) {
            e.problems().forEach(problem -> err.println("slipway restore: " + problem));
            return 2;
        } catch (BackupException e) {
            err.println("slipway restore: " + e.getMessage() + ". Nothing was restored.");
            return 1;
        } catch (NodeException | LogException e) {
            err.println("slipway restore: " + e.getMessage());
            return 1;
        } finally {
            err.flush();
        }
    }

    private void restore(
            Path folder,
            Optional<Path> config,
            MembershipSettings members,
            Optional<Path> logKeyFile,
            PrintWriter out) {
        GivenKey given = GivenKey.of(Optional.ofNullable(keyFile), file);
        OpenedBackup backup = BackupFile.open(file, given.backup());
        RestoredKeys keys = RestoredKeys.of(LogKeyFile.of(logKeyFile, folder), given.log(), backup, file);
        HomeOwnership ownership = HomeOwnership.of(folder, config);
        boolean success = false;
        try (Home home = Home.open(folder)) {
            MembershipSettings alone = members.restored();
            keys.save(ownership.user());
            long index = RaftLog.restore(
                    file, backup.state(), alone.log(home.resolve("log")).withCipher(keys.cipher()));
            WholeFile.replace(home.resolve(MembershipSettings.RESTORED), "from " + file + ", entry " + index + "\n");
            Duration patience = config.isEmpty() ? OWN_AGENTS : agents.isEmpty() ? ANY_AGENTS : NAMED_AGENTS;
            new PendingRestore(Clock.system().now(), agents, patience.toSeconds(), runMissedJobs, Optional.of((long)
                            afterEpoch))
                    .save(home);
            success = true;
            out.println("Restored everything up to entry " + index + " into " + folder
                    + ownership.user().map(user -> ", which belongs to " + user).orElse("") + ".");
            out.println(backup.time()
                            .map(time -> "The backup is from " + time + ". ")
                            .orElse("")
                    + "Later changes are undone. Access that was revoked since stays revoked,"
                    + " if this is the cluster's earlier home, or if it had a schedule of backups.");
            keys.note().ifPresent(out::println);
            if (backup.time().isPresent()) {
                out.println("If the S3 key of the backups has changed since, set it before you recover volumes:"
                        + " slipway backup schedule --s3-credentials-file FILE");
            }
            if (config.isPresent() && ownership.user().isEmpty() && "root".equals(System.getProperty("user.name"))) {
                out.println("Its files belong to root. If the service runs as another user, change the owner before you"
                        + " start it: chown -R USER: " + folder);
            }
            if (config.isEmpty()) {
                out.println("A backup lacks the options of 'slipway up'. Repeat those of the lost cluster.");
            }
            if (members.isReplicated()) {
                out.println("Once it has agents, it fences the earlier masters of the cluster '" + members.cluster()
                        + "'. A rehearsal needs another cluster-id.");
                out.println("Start master '" + members.self() + "' alone, then add the others, each with an empty home"
                        + " with --join: slipway master add ID@HOST:PORT");
            }
            out.flush();
        } catch (IOException e) {
            throw new NodeException("cannot write to the home folder " + folder + ": " + Home.describe(e), e);
        } finally {
            if (!success) {
                keys.discard();
            }
            ownership.restore(success);
        }
    }
}
