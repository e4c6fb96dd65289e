package io.slipway.cli.command;

import io.slipway.cli.terminal.Terminal;
import io.slipway.client.ClientException;
import io.slipway.client.LogFormat;
import io.slipway.client.Network;
import io.slipway.client.Policies;
import io.slipway.client.SlipwayClient;
import java.util.Optional;

/** What the commands for masters and those of the installer do and say about finalizing an upgrade. */
public final class Finalization {
    private Finalization() {}

    /**
     * Finalizes the upgrade and prints the result. If that raises the level, it also enforces policies and closes
     * ports, each as far as nothing would be refused.
     *
     * @param closesPorts false if the admin has chosen to leave them open
     */
    public static void run(SlipwayClient client, boolean closesPorts, Terminal terminal, boolean json) {
        LogFormat before = client.masters().logFormat();
        LogFormat after = client.masters().finalizeUpgrade();
        if (json) {
            terminal.json(after.json());
        } else if (before.isFinalized()) {
            terminal.line("Nothing to finalize: the log already has format level " + after.level() + ".");
        } else {
            terminal.line("The upgrade is finalized: the log has format level " + after.level() + ".");
        }
        if (before.isFinalized()) {
            return;
        }
        tighten("slipway policy enforce", terminal, () -> {
            if (!client.policies().report().enforces()) {
                var _ = client.policies().enforce(true, Policies.Existing.PROTECT);
                terminal.note("Policies are now enforced.");
            }
        });
        tighten("slipway network close --ports", terminal, () -> {
            if (closesPorts && client.network().status().ports().equals("report")) {
                var _ = client.network()
                        .change(Network.Update.ofModes(
                                Optional.empty(), Optional.empty(), Optional.of("closed"), false));
                terminal.note("The ports of tasks are now closed to machines outside.");
            }
        });
    }

    /** A cluster without logins has no policies, and answers 404. */
    private static void tighten(String command, Terminal terminal, Runnable step) {
        try {
            step.run();
        } catch (ClientException e) {
            if (e.status() != 404) {
                terminal.note("slipway: warning: " + e.getMessage() + "\nAfter that, run '" + command + "'.");
            }
        }
    }

    /** Describes the level, and names {@code command} if an upgrade waits for it. */
    public static String describe(LogFormat format, String command) {
        return "Format level " + format.level()
                + (format.isFinalized()
                        ? "."
                        : " of " + format.latest() + ": the upgrade is not finalized. Run '" + command
                                + "' when you no longer need a rollback.");
    }
}
