package io.slipway.installer.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.backups.file.BackupFile;
import io.slipway.backups.file.BackupKey;
import io.slipway.backups.file.InstallerFiles;
import io.slipway.cli.terminal.Terminal;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.setup.PrivateFiles;
import io.slipway.installer.ssh.Prompts;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.time.Clock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands that do not connect to hosts. */
class InstallerCommandsTest {
    @TempDir
    private Path folder;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int run(String... args) {
        Terminal terminal = new Terminal(new PrintWriter(out), new PrintWriter(err));
        return InstallerCommands.run(
                new InstallerContext(
                        terminal,
                        Map.of("HOME", folder.toString()),
                        folder,
                        Clock.system(),
                        Prompts.none(),
                        (question, otherwise) -> Optional.empty()),
                args);
    }

    @Test
    void suggestsCompleteCommands() {
        assertThat(run("install", "plann")).isEqualTo(2);
        assertThat(err.toString()).contains("Did you mean slipway install plan");
    }

    @Test
    void writesAValidFile() {
        assertThat(run("install", "init", "--master", "10.0.0.1", "--agent", "10.0.0.2", "--backups-to", "none"))
                .isZero();
        assertThat(folder.resolve("cluster.yaml")).exists();
        assertThat(run("install", "validate")).isZero();
        assertThat(out.toString()).contains("10.0.0.1  master", "10.0.0.2  agent", "The file is valid");
    }

    @Test
    void keepsAnExistingFile() throws IOException {
        Files.writeString(folder.resolve("cluster.yaml"), "mine");
        assertThat(run("install", "init")).isEqualTo(2);
        assertThat(folder.resolve("cluster.yaml")).hasContent("mine");
    }

    @Test
    void doesNotWriteAnInvalidFile() {
        assertThat(run("install", "init", "--master", "10.0.0.1", "--master", "10.0.0.2", "--backups-to", "none"))
                .isEqualTo(2);
        assertThat(folder.resolve("cluster.yaml")).doesNotExist();
        assertThat(err.toString()).contains("there are 2 masters");
    }

    @Test
    void reportsProblemsWithFileAndLine() throws IOException {
        Files.writeString(folder.resolve("c.yaml"), "masters: [10.0.0.1]\nparalel: 3\n");
        assertThat(run("install", "validate", "--file", "c.yaml")).isEqualTo(2);
        assertThat(err.toString()).contains("c.yaml:2: there is no key 'paralel'; did you mean parallel?");
        assertThat(run("install", "validate", "--file", "c.yaml", "--json")).isEqualTo(2);
        assertThat(out.toString()).containsPattern("\"valid\"\\s*:\\s*false");
    }

    @Test
    void withJsonAnErrorIsJsonToo() {
        assertThat(run("install", "status", "--file", "missing.yaml", "--json")).isEqualTo(2);
        assertThat(err.toString()).startsWith("{\"error\":{\"message\":").contains("missing.yaml");
    }

    @Test
    void readsFilesInAllCommonEncodings() throws IOException {
        String text = "# Köln\r\nmasters: [10.0.0.1]\r\n";
        Path file = folder.resolve("cluster.yaml");
        Files.writeString(file, "\uFEFF" + text, StandardCharsets.UTF_16LE);
        assertThat(run("install", "validate")).as(err.toString()).isZero();

        Files.writeString(file, text, StandardCharsets.ISO_8859_1);
        assertThat(run("install", "validate")).isEqualTo(2);
        assertThat(err.toString())
                .contains("cluster.yaml:1:4", "save the file as UTF-8")
                .doesNotContain("java");
    }

    @Test
    void reportsAMissingKeyFile() throws IOException {
        Files.writeString(folder.resolve("cluster.yaml"), "masters: [10.0.0.1]\nssh-key: nowhere\n");
        assertThat(run("install", "validate")).isEqualTo(2);
        assertThat(err.toString()).contains("ssh-key: cannot read the file " + folder.resolve("nowhere"));
    }

    @Test
    void readsIpDetectFromItsFile() throws IOException {
        Path file =
                Files.writeString(folder.resolve("config.yaml"), "master_list: [10.0.0.1]\nip_detect_filename: d\n");
        assertThat(run("install", "validate", "--file", "config.yaml")).isEqualTo(2);
        assertThat(err.toString()).contains("ip-detect-file: cannot read the file " + folder.resolve("d"));
        Files.writeString(folder.resolve("d"), "hostname -I\n");
        Terminal terminal = new Terminal(new PrintWriter(out), new PrintWriter(err));
        assertThat(ClusterFile.read(file).inventory(terminal, folder).ipDetect())
                .contains("hostname -I\n");
    }

    @Test
    void explainsHowToReplaceMasters() throws IOException {
        Files.writeString(folder.resolve("cluster.yaml"), "cluster-name: plant\nmasters: [10.0.0.1]\n");
        assertThat(run("install", "replace-master", "10.0.0.1", "10.0.0.2")).isEqualTo(2);
        assertThat(err.toString()).contains("nothing was deployed from this folder yet");
        Path state = Files.createDirectories(folder.resolve(".slipway-install/plant"));
        Files.writeString(state.resolve("masters"), "10.0.0.1 10.0.0.3 10.0.0.5");
        assertThat(run("install", "replace-master", "10.0.0.7", "10.0.0.2")).isEqualTo(2);
        assertThat(err.toString()).contains("10.0.0.7 is not one of the masters 10.0.0.1, 10.0.0.3, 10.0.0.5");
        assertThat(run("install", "replace-master", "10.0.0.7", "10.0.0.3")).isEqualTo(2);
        assertThat(err.toString()).contains("comes first: slipway install replace-master 10.0.0.3 10.0.0.7");
        assertThat(run("install", "replace-master", "10.0.0.1", "10.0.0.3")).isEqualTo(2);
        assertThat(err.toString()).contains("10.0.0.3 is already a master");
        assertThat(run("install", "replace-master", "10.0.0.1", "10.0.0.2")).isEqualTo(2);
        assertThat(err.toString()).contains("replaced one at a time");
        assertThat(run("install", "replace-master", "10.0.0.1", "10.0.0.1", "--gone"))
                .isEqualTo(2);
        assertThat(err.toString()).contains("a machine that no longer exists cannot join again");
        assertThat(run("install", "replace-master", "--help")).isZero();
        assertThat(out.toString()).contains("--gone", "--dry-run", "Examples:");
    }

    @Test
    void localModeNeedsNoFile() {
        assertThat(run("install", "validate", "--local")).isZero();
        assertThat(out.toString()).contains("127.0.0.1  master, agent");
    }

    @Test
    void printsItsUsage() {
        assertThat(run("install", "prefligth")).isEqualTo(2);
        assertThat(err.toString()).contains("prefligth", "preflight");
        assertThat(run("install", "--help")).isZero();
        assertThat(out.toString()).contains("Examples:");
    }

    @Test
    void reportsInvalidCertificatesOfTheFrontDoor() throws IOException {
        Files.writeString(
                folder.resolve("cluster.yaml"), "masters: [10.0.0.1]\ntls-certificate: c.pem\ntls-key: c.key\n");
        Files.writeString(folder.resolve("c.pem"), "no certificate");
        Files.writeString(folder.resolve("c.key"), "no key");
        assertThat(run("install", "validate")).isEqualTo(2);
        assertThat(err.toString())
                .contains("tls-certificate", folder.resolve("c.pem").toString(), "BEGIN CERTIFICATE");
    }

    @Test
    void opensTheExtraPortsOfMasters() throws IOException {
        Files.writeString(
                folder.resolve("cluster.yaml"),
                "masters: [10.0.0.1]\nagents: [10.0.0.2]\nmaster-settings:\n  extra-ports: \"8080,5050\"\n");
        assertThat(run("install", "firewall", "10.0.0.1", "--network", "10.0.0.0/24"))
                .as(err.toString())
                .isZero();
        assertThat(out.toString()).contains("port 8080 proto tcp", "port 5050 proto tcp");
    }

    @Test
    void printsTheFirewallRulesOfAHost() throws IOException {
        Files.writeString(
                folder.resolve("cluster.yaml"),
                "masters: [10.0.0.1]\npublic-agents: [{address: 10.0.0.2, resources: 'ports:[80-80, 9000-9100]'}]\n");

        assertThat(run("install", "firewall", "10.0.0.2", "--network", "10.0.0.0/24"))
                .as(err.toString())
                .isZero();

        assertThat(out.toString())
                .contains(
                        "'from 10.0.0.0/24' 'in on docker0'",
                        "port 53 proto udp",
                        "port 80 proto tcp",
                        "port=9000-9100 protocol=udp")
                .containsSubsequence(
                        "-s 10.0.0.0/24 -j RETURN", "--ctorigdstport 80 -j RETURN", "--ctorigdstport 9000:9100 -j DROP")
                .doesNotContain("7070", "31000");
        assertThat(run("install", "firewall", "10.0.0.3", "--network", "10.0.0.0/24"))
                .isEqualTo(2);
        assertThat(run("install", "firewall", "10.0.0.2", "--network", "10.0.0.0/33"))
                .isEqualTo(2);
    }

    @Test
    void opensTheTunnelToTheClusterAndPublishedPortsToAll() throws IOException {
        Files.writeString(folder.resolve("cluster.yaml"), "masters: [10.0.0.1]\nagents: [10.0.0.2]\n");

        assertThat(run("install", "firewall", "10.0.0.2", "--network", "10.0.0.0/24", "--open", "31005/udp"))
                .isZero();

        assertThat(out.toString())
                .contains(
                        "ufw allow from 10.0.0.0/24 to any port 4798:4799 proto udp",
                        "ufw allow 31005/udp",
                        "--add-port=31005/udp")
                .containsSubsequence("-p udp -m conntrack --ctorigdstport 31005 -j RETURN", "31000:32000 -j DROP");
        for (String wrong : List.of("0", "65536", "90-80", "80/icmp", "80;id")) {
            assertThat(run("install", "firewall", "10.0.0.2", "--network", "10.0.0.0/24", "--open", wrong))
                    .as(wrong)
                    .isEqualTo(2);
        }
    }

    @Test
    void restoreWritesNothingFromABackupThatItRefuses() throws IOException {
        BackupKey key = BackupKey.generate();
        key.write(folder.resolve("right.key"));
        BackupKey.generate().write(folder.resolve("wrong.key"));
        ByteArrayOutputStream plain = new ByteArrayOutputStream();
        plain.writeBytes("SLWPBKUP\0\0\0\1\0\7plant-1".getBytes(StandardCharsets.US_ASCII));
        plain.writeBytes(Sha256.digest().digest(plain.toByteArray()));
        InstallerFiles files = new InstallerFiles(
                Map.of("cluster.yaml", new byte[1], ".slipway-install/plant/join-token", new byte[1]));
        byte[] backup = new BackupFile(
                        key.sealing(), Instant.EPOCH, plain.toByteArray(), Optional.of(files.seal(key.sealing())))
                .bytes();
        Files.write(folder.resolve("whole"), backup);
        Files.write(folder.resolve("cut"), Arrays.copyOf(backup, backup.length - 1));
        Files.write(folder.resolve("plain"), plain.toByteArray());

        assertThat(run("install", "restore", "whole", "--key-file", "wrong.key"))
                .isEqualTo(1);
        assertThat(run("install", "restore", "cut", "--key-file", "right.key")).isEqualTo(1);
        assertThat(run("install", "restore", "plain")).isEqualTo(1);
        assertThat(folder.resolve("cluster.yaml")).doesNotExist();
        Files.writeString(folder.resolve("cluster.yaml"), "cluster-name: other\nmasters: [m1.invalid]\n");
        assertThat(run("install", "restore", "whole", "--key-file", "right.key"))
                .isEqualTo(1);

        assertThat(err.toString())
                .containsSubsequence("key", "damaged", "has the installer's files", "this folder belongs to other");
        assertThat(folder.resolve(".slipway-install")).doesNotExist();
    }

    private int init(String options) {
        return run(("install init " + options).split(" "));
    }

    @Test
    void aClusterNeedsAPlaceForBackupsOrTheWordNone() {
        assertThat(init("--master 10.0.0.1 --domain example.com")).isEqualTo(2);
        assertThat(err.toString()).contains("--backups-to s3://bucket/folder", "the word none");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aScriptThatNamesOnlyHostsGetsNoFolderAndNoPackages() {
        assertThat(init("--master 10.0.0.1 --backups-to none")).isZero();
        Inventory inventory = ClusterFile.read(folder.resolve("cluster.yaml"))
                .reading()
                .inventory()
                .orElseThrow();
        assertThat(List.of(inventory.docker(), inventory.names(), inventory.folder()))
                .containsOnly(Optional.empty());
        assertThat(inventory.agents()).isEmpty();
        assertThat(folder.resolve("cluster")).doesNotExist();
    }

    @Test
    void writesAFolderForThreeHostsAndKeepsItsSecretsOutOfGit() throws IOException {
        Files.writeString(folder.resolve("hook.txt"), "\uFEFFhttps://hooks.slack.com/services/marker\r\n");
        Path key = Files.writeString(folder.resolve("s3.txt"), "access:marker\n");
        assertThat(init(
                        "--master 10.0.0.1 --master 10.0.0.2 --master 10.0.0.3 --domain *.Example.com. --team shop --alerts-to hook.txt"
                                + " --backups-to s3://backups/prod --s3-endpoint https://s3.test --s3-credentials-file "
                                + key))
                .as(err.toString())
                .isZero();

        Inventory inventory = ClusterFile.read(folder.resolve("cluster.yaml"))
                .reading()
                .inventory()
                .orElseThrow();
        assertThat(inventory.edgeHosts()).hasSize(3).isEqualTo(inventory.masters());
        assertThat(inventory.docker().isPresent() && inventory.dns() && inventory.haproxy())
                .isTrue();
        assertThat(inventory.postgresql()).isTrue();
        assertThat(inventory.folder()).contains("cluster");
        assertThat(folder.resolve("cluster/folder.yaml"))
                .content()
                .contains(
                        "[\"example.com\", \"*.example.com\"]",
                        "public: false",
                        "every-agent: true",
                        "type: slack",
                        "keyFile: ")
                .doesNotContain("marker", "heartbeat");
        assertThat(new PrivateFiles(folder.resolve("cluster")).secrets())
                .isEqualTo(
                        Map.of("alerts/ops", "https://hooks.slack.com/services/marker", "backups/s3", "access:marker"));
        assertThat(folder.resolve("cluster/.private/.gitignore")).hasContent("*");
        assertThat(Files.getPosixFilePermissions(folder.resolve("cluster/.private")))
                .allMatch(one -> one.name().startsWith("OWNER"));
        assertThat(out.toString())
                .contains("*.example.com at 10.0.0.1, 10.0.0.2, 10.0.0.3", "backup.key to a safe place");
    }

    @Test
    void wrongAnswersForTheFolderWriteNothingAndShowNoSecret() {
        assertThat(
                        init(
                                "--master 10.0.0.1 --domain https://example.com --team Shop --backups-to /mnt/b --alerts-to hooks.test/marker"))
                .isEqualTo(2);
        assertThat(err.toString())
                .contains("the domain is", "the team is 'Shop'", "below /var/backups", "the URL for alerts")
                .doesNotContain("marker");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void asksForTheFolderOnATerminal() {
        Map<String, String> typed =
                Map.of("Masters", "10.0.0.1", "Public agents", "10.0.0.2", "Place for", "/var/backups/slipway");
        InstallerContext context = new InstallerContext(
                new Terminal(new PrintWriter(out), new PrintWriter(err)),
                Map.of(),
                folder,
                Clock.system(),
                question -> Optional.of(question.contains("heartbeat") ? "https://ping.test/1" : ""),
                (question, otherwise) -> typed.keySet().stream()
                        .filter(question::startsWith)
                        .findFirst()
                        .map(typed::get)
                        .or(() -> Optional.of(otherwise)));
        assertThat(InstallerCommands.run(context, "install", "init"))
                .as(err.toString())
                .isZero();
        assertThat(folder.resolve("cluster/folder.yaml"))
                .content()
                .contains("\"apps\"", "public: true", "every-agent: true", "type: heartbeat");
        assertThat(out.toString()).contains("Mount one network file system at /var/backups/slipway");
    }

    @Test
    void aNewClusterIsRefusedWithoutItsFolderBeforeAnyHostIsAsked() throws IOException {
        Files.writeString(folder.resolve("cluster.yaml"), "masters: [127.0.0.1]\nssh-port: 1\nfolder: gone\n");
        assertThat(run("install")).isEqualTo(2);
        assertThat(err.toString()).contains("there is no folder " + folder.resolve("gone"));
    }
}
