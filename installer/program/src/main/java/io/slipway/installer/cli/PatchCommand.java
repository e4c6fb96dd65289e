package io.slipway.installer.cli;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.DurationConverter;
import io.slipway.cli.command.FinishLimit;
import io.slipway.cli.terminal.State;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Node;
import io.slipway.client.json.Json;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.patch.Patch;
import io.slipway.installer.patch.PatchOrder;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.text.Format;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Patches the hosts of the running cluster. */
@Command(
        name = "patch",
        description = {
            "Runs a command on the hosts and reboots them, one at a time, while the cluster serves.",
            "Each host waits until masters and stateful services can do without it, and is drained first."
                    + " The next one follows when its apps have recovered and it has passed postflight."
                    + " The first failure stops the patch;"
                    + " run the same command again to continue."
        },
        footer = {
            "%nExit codes: 0 done, 1 a host failed, 2 usage or configuration error.",
            "%nExamples:",
            "  slipway install patch --run 'apt-get update && apt-get -y upgrade' --reboot",
            "  slipway install patch --run 'dnf -y upgrade' --reboot --dry-run",
            "  slipway install patch --reboot --deadline 2m 10.0.0.11 10.0.0.12"
        })
final class PatchCommand extends HostsCommand {
    @Parameters(arity = "0..*", paramLabel = "HOST", description = "Hosts, named as in cluster.yaml. Default: all.")
    private List<String> names = List.of();

    @Option(names = "--run", paramLabel = "COMMAND", description = "Shell command to run as root, without input.")
    private String command = "";

    @Option(names = "--reboot", description = "Reboot each host after the command has succeeded.")
    private boolean reboot;

    @Option(names = "--dry-run", description = "Show the order and the obstacles, without changing anything.")
    private boolean dryRun;

    @Option(
            names = "--deadline",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Stop tasks that have not moved after this time, replaced or not. Default: never.")
    private @Nullable Duration deadline;

    @Mixin
    private final FinishLimit finishLimit = new FinishLimit();

    @Option(
            names = "--allow-unavailable",
            description = "Also stop nodes of services that share a host, or whose data has no other replica.")
    private boolean allowUnavailable;

    @Option(
            names = "--wait-limit",
            paramLabel = "TIME",
            defaultValue = "10m",
            converter = DurationConverter.class,
            description = "Maximum time for each wait, such as a drain or a reboot. Default: ${DEFAULT-VALUE}.")
    private Duration waitLimit = Duration.ZERO;

    @Option(
            names = "--run-limit",
            paramLabel = "TIME",
            defaultValue = "1h",
            converter = DurationConverter.class,
            description = "Maximum time to wait for the command, which is not killed. Default: ${DEFAULT-VALUE}.")
    private Duration runLimit = Duration.ZERO;

    @Option(names = "--restart", description = "Also patch the hosts that an unfinished run has patched.")
    private boolean restart;

    @Option(names = "--no-postflight", description = "Do not check names and a test app on each patched host.")
    private boolean noPostflight;

    PatchCommand(InstallerContext context) {
        super(context);
    }

    @Override
    void run() {
        if (command.isBlank() && !reboot) {
            throw CommandException.usage("there is nothing to do; use --run COMMAND, --reboot, or both");
        }
        if (local()) {
            throw CommandException.usage(
                    "the cluster only consists of this machine, so its tasks cannot move; patch it as usual");
        }
        try (Session session = session()) {
            if (Session.masters(session.state()).isEmpty()) {
                throw CommandException.usage("nothing was deployed from this folder yet; run 'slipway install'");
            }
            List<HostSpec> hosts = names.isEmpty()
                    ? session.inventory().hosts()
                    : session.named(names.stream().distinct().toList());
            session.checkMasters();
            PatchOrder order = new PatchOrder(
                    command,
                    reboot,
                    allowUnavailable,
                    !noPostflight,
                    Optional.ofNullable(deadline),
                    finishLimit.value(),
                    waitLimit,
                    runLimit);
            Patch patch = new Patch(session.running(), order, restart, Ids.secure());
            List<Patch.HostResult> results = dryRun ? patch.preview(hosts, this::awaited) : patch.run(hosts);
            print(results);
            if (names.isEmpty()) {
                session.joined()
                        .sentence("not patched: replace such machines by those of a newer image.")
                        .ifPresent(session::note);
            }
            patch.outOfUse()
                    .forEach(host -> session.note(host + " was left drained. It gets tasks again"
                            + " when it is patched, or by 'slipway node activate'."));
            for (Patch.HostResult result : results) {
                if (result.status() == Patch.Status.FAILED) {
                    throw new CommandException("the patch stopped at " + result.host()
                            + ". Fix the cause, then run the same command again to continue. The log is "
                            + session.state().logOf(result.host().address()));
                }
            }
        }
    }

    private List<String> awaited(List<Node.Finishing> running) {
        return FinishLimit.lines(finishLimit.preview(running, deadline));
    }

    private void print(List<Patch.HostResult> results) {
        if (json()) {
            terminal()
                    .json(Json.object()
                            .with("dryRun", dryRun)
                            .with(
                                    "hosts",
                                    Json.array(results.stream()
                                            .map(PatchCommand::json)
                                            .toList())));
            return;
        }
        Table table = new Table("HOST", "ROLES", "TIME", "RESULT");
        for (Patch.HostResult result : results) {
            table.row(
                    result.host().address(),
                    result.host().rolesInWords(),
                    result.took().isZero() ? "-" : Format.seconds(result.took()),
                    result.status() == Patch.Status.PENDING
                            ? State.pending(status(result))
                            : State.of(result.status() != Patch.Status.FAILED, status(result)));
            result.notes().forEach(note -> table.detail("  " + note));
        }
        table.print(terminal());
    }

    private static Json json(Patch.HostResult result) {
        return Json.object()
                .with("host", result.host().address())
                .with("status", status(result))
                .with("milliseconds", result.took().toMillis())
                .with("notes", Json.texts(result.notes()));
    }

    private static String status(Patch.HostResult result) {
        return result.status().name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
