package io.slipway.installer.cli;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Machine;
import io.slipway.client.json.Json;
import io.slipway.installer.fleet.Outcome;
import io.slipway.installer.host.HostException;
import io.slipway.installer.host.Result;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.machines.JoinedMachines;
import io.slipway.runtime.text.Format;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** Shows the state of the hosts. */
@Command(
        name = "status",
        description = {
            "Shows the release and the state of the daemons on each host, and the format level.",
            "It also lists the machines that joined with reusable tokens, which do not count for the exit code. Changes"
                    + " nothing."
        },
        footer = {
            "%nExit codes: 0 all daemons are running, 1 at least one is not.",
            "%nExamples:",
            "  slipway install status"
        })
final class StatusCommand extends HostsCommand {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String LOOK = """
        release=$(readlink /opt/slipway/current 2>/dev/null)
        echo "${release##*/}"
        for unit in slipway-master slipway-agent; do
          if [ -f /etc/systemd/system/$unit.service ]; then systemctl is-active $unit; else echo none; fi
        done
        """;

    StatusCommand(InstallerContext context) {
        super(context);
    }

    private record Line(String host, String roles, String release, String master, String agent) {
        static Line of(Machine machine) {
            return new Line(
                    machine.name(),
                    "joined machine",
                    machine.release().or(machine::version).orElse("unknown"),
                    "none",
                    machine.state());
        }

        boolean isHealthy(HostSpec spec) {
            return !release.isEmpty()
                    && (!spec.isMaster() || master.equals("active"))
                    && (!spec.runsTasks() || agent.equals("active"));
        }
    }

    @Override
    Access access() {
        return Access.LOOKS;
    }

    @Override
    void run() {
        try (Session session = session()) {
            Map<HostSpec, Outcome<Line>> outcomes = session.fleet()
                    .onAll(session.inventory().hosts(), (spec, host) -> {
                        Result result = host.run(LOOK, TIMEOUT);
                        List<String> lines =
                                new ArrayList<>(result.out().lines().toList());
                        while (lines.size() < 3) {
                            lines.add("unknown");
                        }
                        return new Line(spec.address(), spec.rolesInWords(), lines.get(0), lines.get(1), lines.get(2));
                    });
            List<Line> lines = new ArrayList<>();
            long bad = 0;
            for (Map.Entry<HostSpec, Outcome<Line>> entry : outcomes.entrySet()) {
                HostSpec spec = entry.getKey();
                Line line = entry.getValue()
                        .value()
                        .orElseGet(() -> new Line(
                                spec.address(),
                                spec.rolesInWords(),
                                "",
                                entry.getValue()
                                        .failure()
                                        .map(HostException::found)
                                        .orElse(""),
                                "unknown"));
                lines.add(line);
                bad += line.isHealthy(spec) ? 0 : 1;
            }
            boolean hasMaster = lines.stream().anyMatch(line -> line.master().equals("active"));
            JoinedMachines joined = hasMaster ? session.joined() : JoinedMachines.NONE;
            print(Stream.concat(lines.stream(), joined.machines().stream().map(Line::of))
                    .toList());
            if (!joined.equals(JoinedMachines.NONE)) {
                joined.behind(session.releases().currentName()).forEach(session::note);
            }
            if (bad > 0) {
                throw new CommandException(bad + " of " + Format.count(lines.size(), "host")
                        + (bad == 1 ? " is" : " are") + " not running");
            }
            if (!json() && !Session.masters(session.state()).isEmpty()) {
                session.noteFormat();
            }
        }
    }

    private void print(List<Line> lines) {
        if (json()) {
            terminal()
                    .json(Json.array(lines.stream()
                            .map(line -> Json.object()
                                    .with("host", line.host())
                                    .with("roles", line.roles())
                                    .with("release", line.release())
                                    .with("master", line.master())
                                    .with("agent", line.agent()))
                            .toList()));
            return;
        }
        Table table = new Table("HOST", "ROLES", "RELEASE", "MASTER", "AGENT");
        lines.forEach(line -> table.row(
                line.host(),
                line.roles(),
                line.release().isEmpty() ? "none" : line.release(),
                line.master(),
                line.agent()));
        table.print(terminal());
    }
}
