package io.slipway.installer.cli;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.terminal.Terminal;
import io.slipway.http.tls.CertificateNames;
import io.slipway.http.tls.NodeTls;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.inventory.InventoryReader;
import io.slipway.installer.inventory.Problem;
import io.slipway.installer.plan.Secrets;
import io.slipway.installer.state.StateFolder;
import io.slipway.runtime.pem.Pem;
import io.slipway.runtime.text.Format;
import io.slipway.runtime.text.TextException;
import io.slipway.runtime.text.TextReader;
import io.slipway.runtime.time.Clock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * {@code cluster.yaml} with the local files that it names.
 *
 * @param path the file
 * @param reading its parsed content
 */
record ClusterFile(Path path, InventoryReader.Reading reading) {
    /** The content for a cluster on this machine only. It is only reachable on the loopback address. */
    static final String LOCAL = "cluster-name: local\nmasters: [127.0.0.1]\nagents: [127.0.0.1]\n";

    static ClusterFile read(Path path) {
        if (!Files.exists(path)) {
            throw CommandException.usage(
                    "there is no " + path + ". Create one with 'slipway install init', or use --file.");
        }
        return new ClusterFile(path, InventoryReader.read(text(path)));
    }

    /** Reads a text file of the user. @throws CommandException with what is wrong with it */
    static String text(Path file) {
        try {
            return new TextReader().read(file).text();
        } catch (TextException e) {
            throw CommandException.usage(String.valueOf(e.getMessage()));
        }
    }

    /** The configuration of a cluster on this machine only. */
    static ClusterFile local(Path home) {
        return new ClusterFile(localPath(home), InventoryReader.read(LOCAL));
    }

    /** The path for a cluster on this machine only; the file need not exist. */
    static Path localPath(Path home) {
        return home.resolve(".slipway").resolve("cluster.yaml");
    }

    /** All errors, including files that are named but cannot be read. */
    List<Problem> problems(Path home) {
        List<Problem> problems = new ArrayList<>(reading.problems());
        reading.inventory().ifPresent(inventory -> {
            missing("ssh-key", inventory.ssh().key(), home).ifPresent(problems::add);
            missing("ip-detect-file", inventory.ipDetectFile(), home).ifPresent(problems::add);
            missing("archive", inventory.archive(), home).ifPresent(problems::add);
            inventory.certificate().ifPresent(certificate -> {
                missing("tls-certificate", Optional.of(certificate.chain()), home)
                        .ifPresent(problems::add);
                missing("tls-key", Optional.of(certificate.key()), home).ifPresent(problems::add);
                if (problems.isEmpty()) {
                    NodeTls.problems(given(certificate, home), Clock.system())
                            .forEach(text -> problems.add(new Problem(0, "tls-certificate, tls-key: " + text)));
                }
            });
        });
        return problems;
    }

    private NodeTls.Given given(Inventory.Certificate certificate, Path home) {
        return new NodeTls.Given(file(certificate.chain(), home), file(certificate.key(), home));
    }

    /** The certificate for users of the front door. */
    Optional<Secrets.FrontDoor> frontDoor(Inventory inventory, Path home) {
        return inventory.certificate().map(certificate -> {
            NodeTls.Given given = given(certificate, home);
            try {
                String chain = new TextReader().read(given.certificate()).text();
                List<String> names = CertificateNames.hosts(
                                Pem.certificates(chain).get(0))
                        .stream()
                        .filter(name -> !name.startsWith("*"))
                        .toList();
                return new Secrets.FrontDoor(
                        new Secrets.TlsFile("front-door.pem", chain, false),
                        new Secrets.TlsFile(
                                "front-door.key",
                                new TextReader().read(given.key()).text(),
                                true),
                        names);
            } catch (TextException | GeneralSecurityException e) {
                throw CommandException.usage("tls-certificate: " + given.certificate() + " " + e.getMessage());
            }
        });
    }

    private Optional<Problem> missing(String key, Optional<String> name, Path home) {
        return name.map(text -> file(text, home))
                .filter(file -> !Files.isReadable(file))
                .map(file -> new Problem(0, key + ": cannot read the file " + file));
    }

    /** Resolves a file name relative to the folder of {@code cluster.yaml}. */
    Path file(String name, Path home) {
        return name.startsWith("~/") ? home.resolve(name.substring(2)) : base().resolve(name);
    }

    /** The folder of {@code cluster.yaml}. */
    Path base() {
        Path parent = path.toAbsolutePath().getParent();
        return parent == null ? Path.of("/") : parent;
    }

    /** The inventory, after printing notes. @throws CommandException if there are errors, after printing them */
    Inventory inventory(Terminal terminal, Path home) {
        reading.notes().forEach(note -> terminal.note("note: " + note.in(path.toString())));
        List<Problem> problems = problems(home);
        if (!problems.isEmpty()) {
            problems.forEach(problem -> terminal.note(problem.in(path.toString())));
            throw CommandException.usage(path + " has " + Format.count(problems.size(), "problem")
                    + "; nothing was changed. All keys: docs/reference/cluster-yaml.md");
        }
        Inventory inventory = reading.inventory().orElseThrow();
        return inventory
                .ipDetectFile()
                .map(name -> inventory.withIpDetect(text(file(name, home))))
                .orElse(inventory);
    }

    /** The installer's state of this cluster. */
    StateFolder state(Inventory inventory, Clock clock) {
        return StateFolder.of(path, inventory.clusterName(), clock);
    }
}
