package io.slipway.cli.volume;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.Backups;
import io.slipway.client.Backups.DataVolume;
import io.slipway.client.Backups.Snapshot;
import io.slipway.client.ClientException;
import io.slipway.client.Node;
import io.slipway.client.Volumes;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.deploy.watch.TransferWatch;
import io.slipway.runtime.text.Format;
import io.slipway.runtime.time.Retry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Restores a volume from a scheduled backup, or all volumes whose nodes are lost. */
@Command(
        name = "restore",
        description = {
            "Restores a volume from a scheduled backup, or all volumes whose nodes are lost.",
            "The data is verified before its users restart. The content before is kept as an orphan."
        },
        footer = {
            "%nExamples:",
            "  slipway backup volume restore /shop/db --snapshot 12",
            "  slipway backup volume restore /shop/db --from /shop/old-db",
            "  slipway backup volume restore --lost --yes"
        })
final class VolumeBackupRestore extends ApiCommand {
    /** For a volume without backups, which may have replaced one that was wiped. */
    static final String EARLIER = "Those of an earlier volume of its app are restored by"
            + " 'slipway backup volume restore APP --from APP'.";

    @Mixin
    private final DataChoice choice = new DataChoice();

    @Option(
            names = "--snapshot",
            paramLabel = "N",
            description = "Number in 'slipway backup volume list'. Default: the newest.")
    private @Nullable Long snapshot;

    @Option(
            names = "--from",
            paramLabel = "VOLUME",
            description = "Take the backup of this other volume, which may have been removed.")
    private @Nullable String from;

    @Option(
            names = "--to",
            paramLabel = "NODE",
            description = "Id or host of the new node for a lost volume. Default: any that fits.")
    private @Nullable String to;

    @Option(names = "--lost", description = "Restore all lost volumes, or those of the group VOLUME.")
    private boolean lost;

    @Mixin
    private final Consent consent = new Consent();

    private record Step(DataVolume target, DataVolume source, Snapshot snapshot) {}

    VolumeBackupRestore(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        List<String> failures = new ArrayList<>();
        List<Step> steps = new ArrayList<>();
        for (DataVolume target : targets(failures)) {
            attempt(target, failures, () -> steps.add(plan(target)));
        }
        if (!steps.isEmpty()) {
            consent.require(
                    context(),
                    () -> steps.stream()
                            .map(step -> "  " + text(step) + note(step.target()) + "\n")
                            .collect(Collectors.joining("", "", "Restore this data, and restart its users?")),
                    "nothing was restored");
        }
        List<Json> done = new ArrayList<>();
        steps.forEach(step -> attempt(step.target(), failures, () -> done.add(restore(step))));
        if (json()) {
            terminal().json(Json.array(done));
        } else if (steps.isEmpty() && failures.isEmpty()) {
            terminal().line("No volume is lost.");
        }
        if (!failures.isEmpty()) {
            throw new CommandException("these volumes were not restored:" + String.join("", failures));
        }
    }

    /** One lost volume must not keep the others from coming back. */
    private void attempt(DataVolume volume, List<String> failures, Runnable work) {
        try {
            work.run();
        } catch (CommandException | DeployException | ClientException e) {
            if (!lost) {
                throw e;
            }
            failures.add("\n  " + volume.id() + ": " + e.getMessage());
        }
    }

    private List<DataVolume> targets(List<String> failures) {
        if (lost) {
            if (snapshot != null || from != null) {
                throw CommandException.usage("--lost takes the newest backups; leave out --snapshot and --from.");
            }
            awaitLosses()
                    .forEach(one -> failures.add("\n  " + one.id() + ": its node " + one.host()
                            + " is not connected; if it is gone, run 'slipway node remove --force " + one.agentId()
                            + "'"));
            return inState("lost").toList();
        }
        DataVolume target = choice.one(client());
        if (target.id().isEmpty()) {
            throw new CommandException("this volume was removed. Deploy an app with a volume, and run:"
                    + " slipway backup volume restore VOLUME --from '"
                    + target.origin() + "'");
        }

        return List.of(target);
    }

    private Stream<DataVolume> inState(String state) {
        return client().backups().data(choice.group()).volumes().stream()
                .filter(one -> one.state().equals(state) && choice.allows(one));
    }

    /** The scheduler learns of a removed node a little later. Returns the volumes whose nodes are only away. */
    private List<DataVolume> awaitLosses() {
        if (away().isEmpty()) {
            return List.of();
        }
        terminal().note("Waiting up to a minute for volumes whose nodes are not connected.");
        return Retry.every(Duration.ofSeconds(1))
                .attempts(60)
                .pausing(context().pause()::pause)
                .poll(this::away, List::isEmpty);
    }

    private List<DataVolume> away() {
        List<String> connected = client().nodes().list().stream()
                .filter(Node::active)
                .map(Node::id)
                .toList();
        return inState("present")
                .filter(one -> !connected.contains(one.agentId()))
                .toList();
    }

    private Step plan(DataVolume target) {
        Backups backups = client().backups();
        DataVolume source = from == null
                ? target
                : DataChoice.named(
                        from,
                        backups.data("/").volumes().stream()
                                .filter(one -> !one.origin().equals(target.origin()))
                                .toList());
        return new Step(
                target,
                source,
                backups.snapshots(source).stream()
                        .filter(one -> snapshot == null || one.number() == snapshot)
                        .findFirst()
                        .orElseThrow(() -> new CommandException(source.name() + " has no backup"
                                + (snapshot == null
                                        ? ". " + EARLIER
                                        : " " + snapshot + "; 'slipway backup volume list' lists them."))));
    }

    private Json restore(Step step) {
        Volumes.Transfer transfer = client().volumes()
                .restoreBackup(step.target(), step.source(), step.snapshot(), Optional.ofNullable(to));
        try (TransferWatch watch = new TransferWatch(context(), transfer)) {
            watch.finish();
        }
        String host = client().backups().data(step.target().app()).volumes().stream()
                .filter(one -> one.origin().equals(step.target().origin()))
                .map(DataVolume::host)
                .findFirst()
                .orElse(step.target().host());
        if (!json()) {
            terminal().line("Restored " + text(step) + ", on " + host + ".");
        }
        return Json.object()
                .with("name", step.target().name())
                .with("origin", step.target().origin())
                .with("host", host)
                .with("snapshot", step.snapshot().json());
    }

    private static String note(DataVolume volume) {
        return volume.note().isEmpty() ? "" : " (" + volume.note() + ")";
    }

    private String text(Step step) {
        return step.target().title() + " from backup " + step.snapshot().number() + ", taken "
                + Format.since(step.snapshot().time().toString(), now()) + " ago";
    }
}
