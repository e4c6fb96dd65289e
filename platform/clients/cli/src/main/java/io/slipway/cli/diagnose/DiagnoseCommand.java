package io.slipway.cli.diagnose;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Progress;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.http.HttpTransport;
import io.slipway.runtime.version.Build;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Collects information for troubleshooting. */
@Command(
        name = "diagnose",
        description = {
            "Collects logs, configuration, metrics, health, events, state, thread dumps and facts about"
                    + " this machine in one archive.",
            "Secrets are removed: values in configuration, environment and apps whose names look like"
                    + " passwords, tokens or keys. The command also works when the cluster is down. What is missing"
                    + " is listed in README.txt in the archive."
        },
        footer = {
            "%nExamples:",
            "  slipway diagnose",
            "  slipway diagnose --output /tmp/cluster.zip --config master.conf --home /srv/slipway",
            "%nExit codes: 0 the archive was written, even if parts are missing; 1 it was not."
        })
public final class DiagnoseCommand extends ApiCommand {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);
    private static final List<String> USUAL_HOMES = List.of(".slipway", ".slipway-master", ".slipway-agent");
    private static final Path USUAL_CONFIGS = Path.of("/etc/slipway");
    private static final List<String> JOURNAL = List.of(
            "journalctl",
            "--no-pager",
            "--output=short-iso",
            "--lines=20000",
            "--unit=slipway-master",
            "--unit=slipway-agent",
            "_TRANSPORT=stdout", // without messages that programs of tasks send to syslog
            "_TRANSPORT=journal");

    @Option(
            names = "--output",
            paramLabel = "FILE",
            description = "Archive file. Default: slipway-diagnose-<time>.zip in the current folder.")
    private @Nullable Path output;

    @Option(
            names = "--home",
            paramLabel = "FOLDER",
            description = "Home of a master, an agent or 'slipway up' on this machine. Repeatable. Default: those"
                    + " in the configuration files, $SLIPWAY_HOME, and ~/.slipway, ~/.slipway-master and"
                    + " ~/.slipway-agent if they exist.")
    private List<Path> homes = List.of();

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Configuration file. Repeatable. Default: /etc/slipway/*.conf.")
    private List<Path> configs = List.of();

    private String asked = "";

    /** @param context the environment of the command */
    public DiagnoseCommand(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Path file = output == null ? Path.of("slipway-diagnose-" + STAMP.format(now()) + ".zip") : output;
        if (Files.exists(file)) {
            throw CommandException.usage(file + " already exists; name another file with --output");
        }
        Bundle bundle = new Bundle();
        try (Progress progress = terminal().progress()) {
            gather(bundle, name -> progress.show("collecting " + name));
            progress.show("writing " + file);
            bundle.write(file, about());
        } catch (FileAlreadyExistsException e) {
            throw CommandException.usage(file + " already exists; name another file with --output");
        } catch (IOException e) {
            throw new CommandException("cannot write " + file + ": " + e + "; select another location with --output");
        }
        print(file, bundle);
    }

    private void gather(Bundle bundle, Consumer<String> progress) {
        new MachineFacts(bundle).gather(context().environment());
        HomeFacts disk = new HomeFacts(bundle, progress);
        List<Path> files = configs(bundle);
        files.forEach(disk::config);
        LocalDaemons daemons = LocalDaemons.of(files);
        homes(daemons).forEach(disk::home);
        if (!files.isEmpty()) {
            new ProgramOutput(bundle, progress).add("machine/journal.txt", "journalctl", JOURNAL);
        }
        Optional<LocalDaemons.FrontDoor> own = isClusterConfigured() ? Optional.empty() : daemons.frontDoor();
        asked = own.map(LocalDaemons.FrontDoor::urls).orElse(url());
        try {
            HttpTransport frontDoor = context().transport(asked, own.flatMap(LocalDaemons.FrontDoor::certificates));
            new ClusterFacts(frontDoor, bundle, progress).gather();
        } catch (CommandException | DeployException e) {
            bundle.missing("cluster", "skipped: " + e.getMessage());
        }
    }

    private String about() {
        return "Collected by slipway diagnose " + Build.VERSION + " at " + now() + ", from " + asked
                + " and this machine.\n";
    }

    private void print(Path file, Bundle bundle) {
        if (json()) {
            terminal()
                    .json(Json.object()
                            .with("file", file.toAbsolutePath().toString())
                            .with("entries", bundle.size())
                            .with("missing", Json.texts(bundle.missing())));
            return;
        }
        terminal()
                .line(file.toAbsolutePath() + " contains " + bundle.size()
                        + " files. Secrets were removed by their names; check the archive before you share it.");
        int missing = bundle.missing().size();
        if (missing > 0) {
            terminal().line(missing + (missing == 1 ? " is" : " are") + " missing, for example:");
            bundle.missing().stream().limit(5).forEach(one -> terminal().line("  " + one));
            terminal().line("README.txt in the archive lists all of them.");
        }
    }

    private List<Path> homes(LocalDaemons daemons) {
        if (!homes.isEmpty()) {
            return List.copyOf(homes);
        }
        List<Path> found = new ArrayList<>(daemons.homes());
        String named = context().environment().get("SLIPWAY_HOME");
        if (named != null) {
            found.add(Path.of(named));
        }
        String user = context().environment().getOrDefault("HOME", System.getProperty("user.home", "."));
        USUAL_HOMES.stream()
                .map(name -> Path.of(user, name))
                .filter(Files::isDirectory)
                .forEach(found::add);
        return List.copyOf(found);
    }

    private List<Path> configs(Bundle bundle) {
        if (!configs.isEmpty()) {
            return configs;
        }
        if (!Files.isDirectory(USUAL_CONFIGS)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(USUAL_CONFIGS)) {
            return files.filter(file -> file.toString().endsWith(".conf"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            bundle.missing("config", USUAL_CONFIGS + " cannot be read: " + e);
            return List.of();
        }
    }
}
