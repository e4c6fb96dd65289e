package io.slipway.cli.network;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Network;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The commands with which an admin changes the settings. */
abstract class NetworkSwitch extends ApiCommand {
    NetworkSwitch(Context context) {
        super(context);
    }

    abstract Network.Update change();

    @Override
    protected final void run() {
        terminal().note("Waiting for the agents...");
        Network.Status status = client().network().change(change());
        NetworkOutput.warnings(status, terminal());
        if (json()) {
            terminal().json(status.json());
        } else {
            NetworkOutput.settings(status, terminal());
        }
    }

    /** Switches the network on. */
    @Command(
            name = "on",
            description = {
                "Gives new containers an address that works on all agents, or changes the settings.",
                "It tries the tunnel first, and changes nothing if that fails. No task is restarted."
            },
            footer = {"%nExamples:", "  slipway network on", "  slipway network on --range 172.28.0.0/15 --wireguard"})
    static final class On extends NetworkSwitch {

        @Option(
                names = "--range",
                paramLabel = "CIDR",
                description = "Addresses for containers, a /24 for each agent. Default: 10.200.0.0/14.")
        private @Nullable String range;

        @Option(
                names = "--mtu",
                paramLabel = "BYTES",
                description = "Largest packet between the hosts. Default: that of their network cards.")
        private @Nullable Integer mtu;

        @Option(names = "--wireguard", negatable = true, description = "Encrypt the tunnel.")
        private @Nullable Boolean wireguard;

        @Option(
                names = "--trust",
                split = ",",
                paramLabel = "CIDR",
                description = "All machines beside the nodes that reach closed teams and ports, or 'none'.")
        private @Nullable List<String> trusted;

        @Option(names = "--force", description = "Keep the change although some agents do not answer, or fail.")
        private boolean force;

        On(Context context) {
            super(context);
        }

        @Override
        Network.Update change() {
            return new Network.Update(
                    Optional.of(true),
                    Optional.empty(),
                    Optional.ofNullable(range),
                    Optional.ofNullable(mtu),
                    Optional.ofNullable(wireguard),
                    Optional.ofNullable(trusted)
                            .map(all -> all.stream()
                                    .filter(one -> !one.equals("none"))
                                    .toList()),
                    Optional.empty(),
                    Optional.empty(),
                    force);
        }
    }

    /** Switches the network off. */
    @Command(
            name = "off",
            description = {"Opens all teams and ports, and gives new containers no address. Running ones keep theirs."},
            footer = {"%nExamples:", "  slipway network off"})
    static final class Off extends NetworkSwitch {
        @Option(names = "--force", description = "Do it although apps need the network.")
        private boolean force;

        Off(Context context) {
            super(context);
        }

        @Override
        Network.Update change() {
            return Network.Update.ofModes(Optional.of(false), Optional.empty(), Optional.empty(), force);
        }
    }

    /** Switches teams, or the ports for machines outside. */
    abstract static class Mode extends NetworkSwitch {
        @Option(names = "--ports", description = "In place of teams: the ports of tasks, for machines outside.")
        private boolean ports;

        Mode(Context context) {
            super(context);
        }

        Network.Update to(String mode, boolean force) {
            return Network.Update.ofModes(
                    Optional.empty(),
                    Optional.of(mode).filter(_ -> !ports),
                    Optional.of(mode).filter(_ -> ports),
                    force);
        }
    }

    /** Only lists. */
    @Command(
            name = "watch",
            description = {"Lets all connections pass, and notes those that closed teams would refuse."},
            footer = {"%nExamples:", "  slipway network watch"})
    static final class Watch extends Mode {

        Watch(Context context) {
            super(context);
        }

        @Override
        Network.Update change() {
            return to("report", false);
        }
    }

    /** Closes teams. */
    @Command(
            name = "close",
            description = {"Closes each team to all others, after they were watched. Open TCP connections stay."},
            footer = {"%nExamples:", "  slipway network close", "  slipway network close --ports"})
    static final class Close extends Mode {
        @Option(
                names = "--force",
                description = "Do it although connections would be refused, or agents are not ready.")
        private boolean force;

        Close(Context context) {
            super(context);
        }

        @Override
        Network.Update change() {
            return to("closed", force);
        }
    }

    /** Opens teams. */
    @Command(
            name = "open",
            description = {"Lets every task connect to every other again. Shares are kept."},
            footer = {"%nExamples:", "  slipway network open"})
    static final class Open extends Mode {

        Open(Context context) {
            super(context);
        }

        @Override
        Network.Update change() {
            return to("open", false);
        }
    }
}
