package io.slipway.cli.bundle;

import io.slipway.artifacts.bundle.BundleReader;
import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.DurationConverter;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Progress;
import io.slipway.client.Master;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.Poller;
import io.slipway.runtime.text.Format;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Imports a bundle into a cluster. */
@Command(
        name = "import",
        description = {
            "Imports a bundle. After that its packages can be installed without internet access: masters and agents get"
                    + " all files from the masters.",
            "The whole file is checked first, then the space on the masters' disks. If the command was interrupted, run"
                    + " it again to continue; running it twice changes nothing."
        },
        footer = {
            "%nExit codes: 0 imported and copied to all masters, 1 failed, 2 usage error.",
            "%nExamples:",
            "  slipway bundle import data.bundle",
            "  slipway package install kafka --wait",
            "  slipway package repo remove data            remove the bundle; installed packages stay"
        })
final class BundleImport extends ApiCommand {
    /** A master that has been silent for longer is not waited for. */
    private static final long SILENT_MS_MAX = 10_000;

    private static final String URI = "bundle:";

    @Parameters(paramLabel = "FILE", description = "File written by 'slipway bundle create'.")
    private Path file = Path.of("");

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Name in the list of repositories. Default: the name of the file without its ending.")
    private String name = "";

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "30m",
            converter = DurationConverter.class,
            description = "Maximum time for the copies on the other masters. Default: ${DEFAULT-VALUE}.")
    private Duration timeout = Duration.ofMinutes(30);

    BundleImport(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        try (BundleReader bundle = BundleReader.open(file)) {
            checkFiles(bundle);
            String wanted =
                    name.isEmpty() ? String.valueOf(file.getFileName()).replaceFirst("(?<=.)[.][^.]*$", "") : name;
            Optional<String> known = knownAs(URI + bundle.id(), wanted);
            send(bundle);
            if (known.isEmpty()) {
                List<Json> _ = client().packages().addRepository(wanted, URI + bundle.id(), -1);
            }
            awaitCopies(bundle.id());
            print(bundle, known.orElse(wanted), known.isPresent());
        } catch (ArtifactException e) {
            throw new CommandException(e.getMessage() + ".\nNothing was changed.");
        }
    }

    private void checkFiles(BundleReader bundle) {
        try (Progress progress = context().terminal().progress()) {
            String total = Sizes.of(bundle.manifest().bytes());
            progress.show("checking " + file + ", " + total);
            bundle.verify(done -> show(progress, "checking " + Sizes.of(done) + " of " + total));
        }
    }

    /**
     * The name under which the bundle was imported before.
     *
     * @throws CommandException if another repository has the wanted name
     */
    private Optional<String> knownAs(String uri, String wanted) {
        List<Json> repositories = client().packages().repositories();
        Optional<String> known = repositories.stream()
                .filter(one -> one.get("uri").text("").equals(uri))
                .map(one -> one.get("name").text(""))
                .findFirst();
        if (known.isEmpty()
                && repositories.stream()
                        .anyMatch(one -> one.get("name").text("").equals(wanted))) {
            throw new CommandException("there is another repository '" + wanted + "'. Choose a name with --name, or"
                    + " remove the other one with 'slipway package repo remove " + wanted + "'.");
        }
        return known;
    }

    private void send(BundleReader bundle) {
        try (Progress progress = context().terminal().progress()) {
            progress.show("sending what the masters do not have");
            new BundleUpload(client().bundles(), bundle, text -> show(progress, text)).run();
        }
    }

    private void show(Progress progress, String text) {
        if (terminal().live()) {
            progress.show(text);
        }
    }

    /** The bundle must be available when another master leads. */
    private void awaitCopies(String id) {
        List<String> masters = client().masters().list().stream()
                .filter(master -> master.silentMs().orElse(0L) < SILENT_MS_MAX)
                .map(Master::id)
                .toList();
        String _ = new Poller(context())
                .until(
                        "the copies on all masters",
                        timeout,
                        () -> {
                            Map<String, String> states = states(id);
                            List<String> missing = masters.stream()
                                    .filter(master ->
                                            !states.getOrDefault(master, "").equals("complete"))
                                    .toList();
                            return missing.isEmpty()
                                    ? Poller.Status.done("")
                                    : Poller.Status.pending("copying to " + String.join(", ", missing));
                        },
                        () -> "The bundle is imported, but not available after a failover to an incomplete master."
                                + " 'slipway bundle list' shows the state of each.");
    }

    private Map<String, String> states(String id) {
        return client().bundles().list().stream()
                .filter(bundle -> bundle.id().equals(id))
                .findFirst()
                .map(bundle -> bundle.masters())
                .orElse(Map.of());
    }

    private void print(BundleReader bundle, String title, boolean known) {
        if (json()) {
            terminal()
                    .json(Json.object()
                            .with("name", title)
                            .with("id", bundle.id())
                            .with("imported", !known));
            return;
        }
        terminal()
                .line((known ? "Bundle " + title + " was imported before; it is complete" : "Imported bundle " + title)
                        + ": " + Format.count(bundle.manifest().packages().size(), "package") + ", "
                        + Sizes.of(bundle.manifest().bytes()) + ".");
        terminal()
                .line("Install with: slipway package install "
                        + (bundle.manifest().packages().isEmpty()
                                ? "NAME"
                                : bundle.manifest().packages().get(0).name()));
    }
}
