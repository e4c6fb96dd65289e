package io.slipway.universe.edge.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.runtime.codes.FaultCode;
import io.slipway.testing.Await;
import io.slipway.testing.Commands;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Ports;
import io.slipway.testing.SlowTest;
import io.slipway.universe.edge.MemorySecrets;
import io.slipway.universe.edge.route.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** DNS challenges with lego, Pebble and BIND, all on loopback. */
@Needs({Need.LEGO, Need.PEBBLE, Need.OPENSSL})
@SlowTest
class LegoTest {
    private static final String KEY = "c2VjcmV0LW9mLXRoZS10ZXN0LXpvbmUtMDEyMzQ1Njc4OQ==";

    private final int dns = Ports.free();
    private final int acme = Ports.free();
    private final MemorySecrets secrets = new MemorySecrets(0);
    private final List<Process> servers = new ArrayList<>();

    @TempDir
    Path folder;

    @AfterEach
    void stop() throws InterruptedException {
        for (Process server : servers) {
            server.destroyForcibly().waitFor();
        }
    }

    @Test
    void ordersAWildcardAndTellsTheTeamOfAWrongKey()
            throws IOException, InterruptedException, GeneralSecurityException {
        startBind();
        String authority = startPebble();
        Path own = Files.createDirectory(folder.resolve("edge"));
        Acme orders = new Acme(
                new Acme.Settings("https://localhost:" + acme + "/dir", "ops@example.test"),
                secrets,
                new Lego(
                        new Lego.Settings(
                                "rfc2136", List.of("example.test"), List.of("127.0.0.1:" + dns), false, authority),
                        own,
                        secrets),
                () -> true);
        assertThat(orders.thumbprint()).isNotEmpty();
        List<Wish> wishes = List.of(new Wish("*.shop.example.test", true, Set.of("/shop")));
        Instant now = Instant.now();

        assertThat(orders.renew(wishes, List.of(), now)).isFalse();
        assertThat(orders.faults().keySet()).singleElement().asString().contains("lacks its secret 'dns'");

        secrets.put("dns", variables(KEY.replace('c', 'd')));
        assertThat(orders.renew(wishes, List.of(), now.plus(Duration.ofHours(1))))
                .isFalse();
        assertThat(orders.faults().values()).containsExactly(new Fault(FaultCode.CERTIFICATE_FAILING, "/shop"));
        assertThat(orders.faults().keySet())
                .singleElement()
                .asString()
                .contains("*.shop.example.test gets no certificate", "rfc2136");

        secrets.put("dns", variables(KEY));
        assertThat(orders.renew(wishes, List.of(), now.plus(Duration.ofHours(2))))
                .as("%s", orders.faults())
                .isTrue();
        String name = "acme-_.shop.example.test";
        Certificate issued =
                Certificate.of(name, secrets.find("certificates/" + name).orElseThrow());
        assertThat(issued.covers("pr-7.shop.example.test")).isTrue();
        assertThat(orders.renew(wishes, List.of(issued), now.plus(Duration.ofHours(3))))
                .isFalse();
        assertThat(orders.faults()).isEmpty();
        assertThat(own).as("keys on the disk").isEmptyDirectory();
    }

    /** As its source has it: lego 5 has its options behind the command, and the key beside the account's file. */
    @Test
    void preparesAnOrderForLego5() throws IOException, InterruptedException {
        Path program = Files.writeString(folder.resolve("lego"), "#!/bin/sh\necho 'GLOBAL OPTIONS: --log.level'\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
        Lego lego = new Lego(new Lego.Settings("rfc2136", List.of("a.test"), List.of(), false, ""), folder, secrets);
        AtomicBoolean registered = new AtomicBoolean();

        List<String> command = lego.prepare(
                program.toString(),
                "a.test",
                new Acme.Settings("https://localhost:1/dir", "ops@a.test"),
                "key",
                () -> registered.set(true),
                folder);

        assertThat(command)
                .containsSubsequence("run", "--accept-tos", "--dns.propagation.disable-ans")
                .doesNotContain("--dns.disable-cp");
        assertThat(registered).isTrue();
        Path account = folder.resolve("accounts/localhost_1/ops@a.test");
        assertThat(account.resolve("ops@a.test.key")).hasContent("key");
        assertThat(account.resolve("account.json")).content().contains("ops@a.test");
    }

    @Test
    void keysReachNeitherAnErrorNorATeam() {
        assertThat(Lego.cause(
                        "2027/01/01 10:00:00 [INFO] a\n2027/01/01 10:00:01 token abc is wrong",
                        Map.of("X_TOKEN", "abc")))
                .isEqualTo("token $X_TOKEN is wrong");
        assertThatThrownBy(() -> Lego.variables("A=1\nonly-a-key"))
                .hasMessageStartingWith("line 2 ")
                .hasMessageNotContaining("only-a-key");
    }

    /** As an editor on Windows saves a file for the shell. */
    private String variables(String key) {
        return "\uFEFF" + """
                # BIND
                export RFC2136_NAMESERVER=127.0.0.1:%d
                RFC2136_TSIG_KEY = edge.
                RFC2136_TSIG_ALGORITHM='hmac-sha256.'
                RFC2136_TSIG_SECRET="%s"
                RFC2136_POLLING_INTERVAL=1
                """.formatted(dns, key).replace("\n", "\r\n");
    }

    private void startBind() throws IOException {
        Files.writeString(folder.resolve("zone"), "$TTL 1\n@ SOA ns ops 1 60 60 600 1\n@ NS ns\nns A 127.0.0.1\n");
        Path config = Files.writeString(folder.resolve("named.conf"), """
                options { directory "%s"; listen-on port %d { 127.0.0.1; }; listen-on-v6 { none; }; recursion no; notify no;
                  dnssec-validation no; pid-file none; session-keyfile none; };
                controls { };
                key edge { algorithm hmac-sha256; secret "%s"; };
                zone "example.test" { type primary; file "zone"; allow-update { key edge; }; };
                """.formatted(folder, dns, KEY));
        start("all zones loaded", new ProcessBuilder("/usr/sbin/named", "-g", "-n", "1", "-c", config.toString()));
    }

    private String startPebble() throws IOException {
        Path certificate = folder.resolve("acme.crt");
        Path key = folder.resolve("acme.key");
        String create =
                "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost -addext subjectAltName=DNS:localhost";
        Commands.run((create + " -keyout " + key + " -out " + certificate).split(" "));
        Path config = Files.writeString(folder.resolve("pebble.json"), """
                {"pebble":{"listenAddress":"127.0.0.1:%d","certificate":"%s","privateKey":"%s"}}
                """.formatted(acme, certificate, key));
        ProcessBuilder pebble =
                new ProcessBuilder("pebble", "-config", config.toString(), "-dnsserver", "127.0.0.1:" + dns);
        pebble.environment().putAll(Map.of("PEBBLE_VA_NOSLEEP", "1", "PEBBLE_WFE_NONCEREJECT", "0"));
        start("ACME directory available", pebble);
        return Files.readString(certificate);
    }

    private void start(String ready, ProcessBuilder server) throws IOException {
        Path log = folder.resolve("server-" + servers.size() + ".log");
        servers.add(
                server.redirectErrorStream(true).redirectOutput(log.toFile()).start());
        Await.until(ready, () -> Files.readString(log).contains(ready));
    }
}
