package io.slipway.installer.cli;

import io.slipway.cli.command.BackupReport;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.TokenTerms;
import io.slipway.client.ClientException;
import io.slipway.client.JoinToken;
import io.slipway.client.Network;
import io.slipway.client.ReusableToken;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.machines.CloudInit;
import io.slipway.installer.machines.JoinOrder;
import io.slipway.installer.release.ReleaseArchive;
import io.slipway.installer.rollout.KnownAddresses;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Writes the file with which machines join by themselves. */
@Command(
        name = "cloud-init",
        description = {
            "Writes a cloud-init file with which new machines join the cluster as agents.",
            "The file has a new reusable join token, the cluster's authorities and the digest of its release."
                    + " Machines download the release from --archive-url; the command says which file to put there."
        },
        footer = {
            "%nExamples:",
            "  slipway install cloud-init --archive-url https://files.example/slipway.tar.gz",
            "  slipway install cloud-init --archive-url file:///srv/slipway.tar.gz --pool ci --uses 20"
        })
final class CloudInitCommand extends HostsCommand {

    @Option(
            names = "--archive-url",
            required = true,
            paramLabel = "URL",
            description = "Where machines get the archive of the release: https, http, or file for one in their image.")
    private URI url = URI.create("");

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            defaultValue = "cloud-init.yaml",
            description = "File to write; only you can read it. Default: ${DEFAULT-VALUE}.")
    private Path output = Path.of("cloud-init.yaml");

    @Option(
            names = "--uses",
            paramLabel = "NUMBER",
            defaultValue = TokenTerms.UNLIMITED,
            description = "How many machines can join with it. Default: ${DEFAULT-VALUE}.")
    private String uses = TokenTerms.UNLIMITED;

    @Option(
            names = "--expires",
            paramLabel = "SPAN",
            defaultValue = "never",
            description = "Lifetime of the token, such as 30d. Default: ${DEFAULT-VALUE}.")
    private String expires = "never";

    @Mixin
    private TokenTerms terms = new TokenTerms();

    CloudInitCommand(InstallerContext context) {
        super(context);
    }

    @Override
    Access access() {
        return Access.PLANS;
    }

    @Override
    void run() {
        if (!url.toString().matches("https?://[^/].*|file:///.+")) {
            throw CommandException.usage("--archive-url " + url + ": expected an https://, http:// or file:/// URL");
        }
        if (local()) {
            throw CommandException.usage("a cluster from --local listens on loopback only, so no machine can join it");
        }
        ReusableToken request = terms.request(uses, expires);
        try (Session session = session()) {
            ReleaseArchive release = release(session);
            SlipwayClient client =
                    session.cluster().answering(session.inventory().masters());
            Function<JoinOrder.Grant, JoinOrder> order = order(session, client);
            JoinToken token = client.joinTokens()
                    .create(request.withRelease(session.releases().currentName()));
            JoinOrder.Grant grant = new JoinOrder.Grant(token.token(), token.attributes(), token.isPublic());
            Path file = context().folder().resolve(output);
            try {
                WholeFile.replacePrivate(file, new CloudInit(order.apply(grant), release, url).text());
            } catch (IOException e) {
                client.joinTokens().revoke(token.id());
                throw new CommandException("cannot write " + file + ": " + e + ". Name another file with --output.");
            }
            print(file, token, release);
        } catch (ClientException e) {
            String message = String.valueOf(e.getMessage());
            throw e.status() == 400 ? CommandException.usage(message) : new CommandException(message);
        }
    }

    private static ReleaseArchive release(Session session) {
        String name = session.releases().currentName();
        if (!session.secured()) {
            throw new CommandException("this cluster has no TLS, and so no join tokens that could be revoked;"
                    + " add agents with 'slipway install add-node'");
        }
        if (session.releases().isUpgrading()) {
            throw new CommandException("not all hosts run release " + name
                    + " yet. Run 'slipway install upgrade' or 'slipway install rollback' again first.");
        }
        session.checkMasters();
        return session.recoveredRelease();
    }

    /** Asks for everything first, so that a failure leaves no token behind. */
    private static Function<JoinOrder.Grant, JoinOrder> order(Session session, SlipwayClient client) {
        Inventory inventory = session.inventory();
        List<String> masters = inventory.masters().stream()
                .map(master -> KnownAddresses.node(session.state(), master).address())
                .toList();
        Network.Status network = client.network().status();
        Optional<JoinOrder.Tunnel> tunnel = Optional.of(
                        network.wireguard() ? JoinOrder.Tunnel.WIREGUARD : JoinOrder.Tunnel.VXLAN)
                .filter(any -> network.containers());
        boolean restic = BackupReport.covered(client.backups()).isPresent();
        return grant -> new JoinOrder(
                session.state().clusterId().orElseThrow(),
                session.credentials().orElseThrow().authorities(),
                masters,
                JoinOrder.Hosts.of(inventory),
                tunnel,
                restic,
                grant);
    }

    private void print(Path file, JoinToken token, ReleaseArchive release) {
        if (json()) {
            terminal()
                    .json(Json.object()
                            .with("file", file.toString())
                            .with("tokenId", token.id())
                            .with("archive", release.file().toString())
                            .with("sha256", release.id().archive()));
            return;
        }
        terminal()
                .line("Wrote " + file + ". Its join token " + token.id() + " is valid " + TokenTerms.validity(token)
                        + ".");
        terminal().line("1. Put " + release.file() + " at " + url);
        terminal().line("2. Give the file to new machines as their user data, and keep it secret.");
        terminal().line("To end its use: slipway node token revoke " + token.id());
    }
}
