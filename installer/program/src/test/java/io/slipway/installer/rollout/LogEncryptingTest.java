package io.slipway.installer.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.backups.file.LogKeyring;
import io.slipway.client.Backups;
import io.slipway.client.json.Json;
import io.slipway.installer.release.ReleaseArchive;
import io.slipway.installer.state.SavedLogKeys;
import io.slipway.installer.state.StateFolder;
import io.slipway.installer.testing.FolderMachine;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Await;
import io.slipway.testing.Commands;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The key of the log on machines that are folders. */
@SlowTest
class LogEncryptingTest {
    private static final String ONE = "masters: [m1]\nagents: [a1]\n";
    private static final String SEALED = ONE + "seal-log-key: true\n";
    private static final String KEY = "/etc/slipway/log.key";

    /** Stands in for 'slipway restore': notes where the backup was, and the keys that it got. */
    private static final String PROGRAM = """
            #!/bin/sh
            [ "$1" = restore ] || exit 0
            root=${4%/etc/*}
            home=$root/var/lib/slipway/master
            mkdir "$home/log" && echo "${2#"$root"}" >"$home/log/format" && echo adopted >"$home/restore-report.txt"
            cat "${SLIPWAY_LOG_KEY_FILE:-$root/etc/slipway/log.key}" >"$home/log/keys"
            """;

    private final ScriptedMaster master =
            new ScriptedMaster().with("a1", "slaves").members("m-m1");
    private FolderCluster cluster;
    private ReleaseArchive release;
    private SavedLogKeys saved;
    private FolderMachine m1;

    @BeforeEach
    void prepare(@TempDir Path folder) throws IOException {
        cluster = new FolderCluster(folder, master, "m1", "m2", "m3", "a1");
        Path distribution = FolderMachine.distribution(folder, "encrypting");
        Files.writeString(distribution.resolve("bin/slipway"), PROGRAM);
        release = ReleaseArchive.pack(distribution, folder.resolve("archives"));
        saved = new SavedLogKeys(cluster.state);
        m1 = cluster.machine("m1");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private Rollout rollout(String yaml) {
        return cluster.rollout(FolderCluster.inventory(yaml), release);
    }

    private void deploy(String yaml) {
        rollout(yaml).deploy(() -> cluster.state.write(StateFolder.MASTERS, "m1"));
    }

    private MasterReplacement.Setting setting(String yaml) {
        return new MasterReplacement.Setting(
                cluster.fleet, FolderCluster.inventory(yaml), cluster.state, master, Clock.system(), line -> {});
    }

    private void deliver(String yaml, boolean rotate) {
        new LogEncrypting(setting(yaml)).deliverKey(rollout(yaml), rotate);
    }

    private void haveSystemd(int version) throws IOException {
        Path real = m1.known().resolveSibling("tools/systemctl");
        m1.replaceTool(
                "systemctl",
                "[ \"$1\" != --version ] || { echo 'systemd " + version + " (x)'; exit; }\n" + Files.readString(real));
        m1.replaceTool("systemd-creds", "if [ $1 = encrypt ]; then base64 >\"$4\"; else base64 -d \"$3\"; fi");
    }

    @Test
    void theMastersOfANewClusterGetAKeyAlsoThoseThatAreAdded() {
        deploy(ONE);
        String three = ONE.replace("m1", "m1, m2, m3");
        new MasterGrowth(setting(three), setting(three).inventory().masters().subList(1, 3)).run(rollout(three));

        assertThat(saved.read().ids()).hasSize(1);
        for (String host : List.of("m1", "m2", "m3")) {
            assertThat(cluster.machine(host).read(KEY)).isEqualTo(saved.read().text());
            assertThat(cluster.machine(host).read("/etc/slipway/master.conf")).contains("log-key-file = " + KEY);
        }
        assertThat(cluster.machine("a1").root().resolve(KEY.substring(1))).doesNotExist();
    }

    @Test
    void anExistingClusterGetsItsKeyOnRequestAndRotatesWithoutARestart() throws IOException {
        cluster.state.write(StateFolder.MASTERS, "m1");
        deploy(ONE);
        assertThat(saved.read().isEmpty()).isTrue();

        deliver(ONE, false);
        List<String> starts = cluster.starts();
        assertThat(starts).containsExactly("m1 master restart", "a1 agent restart", "m1 master restart");
        master.logKey = saved.read().newest().orElseThrow();
        deliver(ONE, false);
        assertThat(saved.read().ids()).hasSize(1);
        deliver(ONE, true);
        deliver(ONE, true); // the first was interrupted before the switch

        assertThat(saved.read().ids()).hasSize(2).startsWith(master.logKey);
        assertThat(m1.read(KEY)).isEqualTo(saved.read().text());
        assertThat(cluster.starts()).isEqualTo(starts);
    }

    @Test
    void aFolderThatLacksAKeyDoesNotTakeItFromTheMasters() throws IOException {
        deploy(ONE);
        LogKeyring both = saved.read().withNew(Ids.secure());
        Files.writeString(m1.root().resolve(KEY.substring(1)), both.text() + "damaged\n");

        deploy(ONE);

        assertThat(saved.read().ids()).isEqualTo(both.ids());
        assertThat(m1.read(KEY)).isEqualTo(both.text());
    }

    @Test
    void sealsTheKeyUnlessSystemdIsTooOld() throws IOException {
        deploy(ONE);
        List<String> starts = cluster.starts();
        haveSystemd(249);
        assertThatThrownBy(() -> deploy(SEALED))
                .hasMessageContainingAll("needs systemd 250", "has systemd 249", "no daemon was changed");
        assertThat(cluster.starts()).isEqualTo(starts);
        assertThat(m1.read(KEY)).isEqualTo(saved.read().text());

        haveSystemd(252);
        deploy(SEALED);

        assertThat(m1.root().resolve(KEY.substring(1))).doesNotExist();
        assertThat(m1.read("/etc/slipway/master.conf")).doesNotContain("log-key-file");
        assertThat(m1.read("/etc/systemd/system/slipway-master.service"))
                .contains(
                        "[Service]",
                        "LoadCredentialEncrypted=log-key:" + KEY + ".sealed\n",
                        "SLIPWAY_LOG_KEY_FILE=/run/credentials/slipway-master.service/log-key\n");
        Rollout again = rollout(SEALED);
        assertThat(again.plan(again.nodes(setting(SEALED).inventory().hosts())).values())
                .allMatch(List::isEmpty);
        master.logKey = saved.read().newest().orElseThrow();
        deliver(SEALED, true);
        assertThat(cluster.starts()).as("systemd reads the key at the start").hasSize(starts.size() + 2);
    }

    @Test
    @Needs(Need.TPM)
    void aHostWithATpmSealsWithItOrFailsAndOutlivesAnUpdateOfSecureBoot(@TempDir Path tpm) throws IOException {
        String device = "swtpm:path=" + tpm.resolve("socket");
        haveSystemd(252);
        m1.replaceTool("apt-get", "echo \"$*\" >>" + tpm.resolve("packages"));
        // Without the kernel's resource manager, the sessions of earlier calls fill the TPM.
        m1.replaceTool(
                "systemd-creds",
                "tpm2_flushcontext -T " + device + " -t -l -s </dev/null >/dev/null 2>&1\nSYSTEMD_CREDENTIAL_SECRET="
                        + tpm.resolve("secret") + " exec /usr/bin/systemd-creds --tpm2-device=" + device + " \"$@\"");
        List<String> unseal = List.of(
                m1.known().resolveSibling("tools/systemd-creds").toString(),
                "decrypt",
                "--name=log-key",
                m1.root() + KEY + ".sealed",
                "-");
        deploy(SEALED);
        Files.createFile(Files.createDirectories(m1.root().resolve("dev")).resolve("tpmrm0"));

        assertThatThrownBy(() -> deploy(SEALED))
                .hasMessageContaining("cannot seal the key of the log with this host's TPM");
        assertThat(tpm.resolve("packages")).content().contains("install tpm2-tools");
        assertThat(Commands.run(unseal, ""))
                .as("the earlier file")
                .isEqualTo(saved.read().text());

        String simulator = "swtpm socket --tpm2 --tpmstate dir=. --flags not-need-init,startup-clear"
                + " --server type=unixio,path=socket --ctrl type=unixio,path=socket.ctrl";
        Process running = new ProcessBuilder(simulator.split(" "))
                .directory(tpm.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            Await.until(
                    "the TPM", () -> Files.exists(tpm.resolve("socket.ctrl")) && Files.exists(tpm.resolve("socket")));
            deploy(SEALED);
            Commands.run("tpm2_pcrextend", "-T", device, "7:sha256=" + "ab".repeat(32));

            assertThat(Commands.run(unseal, "")).isEqualTo(saved.read().text());
            Rollout again = rollout(SEALED);
            assertThat(again.plan(again.nodes(setting(SEALED).inventory().hosts()))
                            .values())
                    .allMatch(List::isEmpty);
        } finally {
            running.destroyForcibly().onExit().join();
        }
        assertThat(Commands.attempt(unseal, "", Map.of()).exitCode())
                .as("with a copy of the disk")
                .isNotZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {ONE, SEALED})
    void aRestoreOnFreshHostsHasTheKeyAndKeepsTheBackupOffTheDisk(String yaml) throws IOException {
        haveSystemd(252);
        cluster.state.write(StateFolder.MASTERS, "m1");
        saved.addUnused(Optional.empty());

        new MasterRestore(
                        setting(yaml),
                        rollout(yaml),
                        new MasterRestore.Order(
                                new byte[1],
                                Set.of("m1"),
                                true,
                                false,
                                List.of(),
                                0,
                                new RestoredSchedule("", Json.object().as(Backups.ScheduleChange.class))))
                .run(() -> {});

        assertThat(m1.read("/var/lib/slipway/master/log/keys"))
                .isEqualTo(saved.read().text());
        assertThat(m1.read("/var/lib/slipway/master/log/format")).startsWith("/run/");
        assertThat(m1.root().resolve("run/slipway-restore")).doesNotExist();
    }

    /** The layout of a plain backup of an encrypted log. */
    private static byte[] backup(int snapshotFormat, String key) {
        ByteBuffer bytes = ByteBuffer.allocate(80)
                .put("SLWPBKUP".getBytes(StandardCharsets.US_ASCII))
                .putInt(1)
                .putShort((short) 0)
                .putLong(7);
        return bytes.putInt(8)
                .putInt(0)
                .putInt(snapshotFormat)
                .putShort((short) 12)
                .put(key.getBytes(StandardCharsets.US_ASCII))
                .array();
    }

    @Test
    void aRestoreNeedsTheKeyOnlyForAPlainBackup() {
        LogKeyring lost = LogKeyring.NONE.withNew(Ids.secure());
        String key = lost.newest().orElseThrow();
        assertThatThrownBy(() -> saved.prepareRestore(backup(3, key), "f", LogKeyring.NONE))
                .hasMessageContainingAll(key, "--key-file");
        assertThat(saved.read().isEmpty()).isTrue();
        saved.prepareRestore(backup(2, key), "f", LogKeyring.NONE);
        assertThat(saved.read().ids()).hasSize(1).doesNotContain(key);
        saved.prepareRestore(backup(3, key), "f", lost);
        assertThat(saved.read().ids()).hasSize(2).contains(key);
    }

    @Test
    void namesEarlierCopiesAndKeepsThem() throws IOException {
        Path backups = Files.createDirectories(cluster.state.path().resolve("backups"));
        Path plain = Files.writeString(backups.resolve("1.backup"), "SLWPBKUP of 0.3.0");
        Files.write(backups.resolve("2.backup"), backup(3, "0123456789ab"));
        Files.createDirectories(m1.root().resolve("var/lib/slipway/master.replaced"));
        Files.createDirectories(m1.root().resolve("var/lib/slipway/master/before-restore-1"));
        Files.createFile(Files.createDirectories(m1.root().resolve("var/lib/slipway/master/backups"))
                .resolve("format-level-3.backup"));

        assertThat(new LogEncrypting(setting(ONE)).leftovers())
                .containsExactly(
                        plain.toString(),
                        "m1:/var/lib/slipway/master.replaced",
                        "m1:/var/lib/slipway/master/before-restore-1",
                        "m1:/var/lib/slipway/master/backups/format-level-3.backup");
        assertThat(plain).exists();
    }
}
