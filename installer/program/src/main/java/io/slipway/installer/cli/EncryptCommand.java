package io.slipway.installer.cli;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.Encrypting;
import io.slipway.client.ClientException;
import io.slipway.client.LogEncryption;
import io.slipway.client.json.Json;
import io.slipway.installer.rollout.LogEncrypting;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Encrypts the log of a running cluster, or changes its key. */
@Command(
        name = "encrypt",
        description = {
            "Encrypts the masters' log, and deletes what they stored before. With --rotate it changes the key.",
            "New clusters are encrypted from the start. Masters get the key and their present settings from"
                    + " cluster.yaml; if that needs a restart, they restart one at a time. All masters must respond."
                    + " Tasks keep running, and the command can be repeated."
        },
        footer = {"%nExamples:", "  slipway install encrypt", "  slipway install encrypt --rotate --json"})
final class EncryptCommand extends HostsCommand {
    @Option(names = "--rotate", description = "Switch to a new key. Earlier keys are kept for earlier backups.")
    private boolean rotate;

    EncryptCommand(InstallerContext context) {
        super(context);
    }

    @Override
    void run() {
        try (Session session = session()) {
            if (session.state().clusterId().isEmpty()) {
                throw new CommandException("no cluster was installed from " + path() + "; run 'slipway install' first");
            }
            if (session.releases().isUpgrading()) {
                throw new CommandException("an upgrade is not finished: run 'slipway install upgrade' or 'slipway"
                        + " install rollback' again first");
            }
            LogEncrypting cluster = new LogEncrypting(session.running());
            cluster.deliverKey(session.rollout(session.releases().expected()), rotate);
            LogEncryption status = Encrypting.run(cluster.masters(), context().clock());
            List<String> left = cluster.leftovers();
            if (json()) {
                terminal().json(status.json().with("earlierCopies", Json.texts(left)));
                return;
            }
            terminal().line(Encrypting.describe(status));
            if (!left.isEmpty()) {
                terminal()
                        .line("These earlier copies were not changed. Those from before the first encryption have"
                                + " secrets in plain text; delete them when you have a newer backup:");
                left.forEach(copy -> terminal().line("  " + copy));
            }
            terminal().line("Earlier files of 'slipway backup FILE' stay as they are.");
        } catch (ClientException e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
    }
}
