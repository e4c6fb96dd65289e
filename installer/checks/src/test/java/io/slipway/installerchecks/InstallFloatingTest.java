package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.pem.Pem;
import io.slipway.testing.Await;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.PublicClient;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Three installed hosts with closed teams, and floating addresses for edge and the masters. Clients know only those. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.DEBOOTSTRAP, Need.SSH, Need.CURL, Need.OPENSSL})
@LongTest(guards = {"installer", "edge"})
@SystemTest(part = Part.INSTALLER, shares = "release-and-hosts", alone = true)
class InstallFloatingTest {
    private static final Duration SOON = Duration.ofMinutes(4);
    private static final String HOST = "www.example.com";

    private final HostSite site = HostSite.shared();
    private final Path desk = site.folder("desk");
    private final DeskShell shell = new DeskShell(desk);
    private final List<TestHost> hosts = site.boot("m1", "m2", "m3");
    private final String edge = hosts.get(0).address().replaceFirst("[0-9]+$", "200");
    private final String masters = hosts.get(0).address().replaceFirst("[0-9]+$", "100");

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void noRequestFailsWhileEdgeIsUpdatedAndAllHostsArePatched()
            throws IOException, InterruptedException, GeneralSecurityException {
        install();
        deploy();
        try (PublicClient client = new PublicClient(edge, HOST, Optional.of(trust()))) {
            client.awaitAnswers();
            shell.run("sed -i 's/stop: 15/stop: 16/' cluster/folder.yaml && slipway apply cluster");
            shell.run("slipway install patch --run true --reboot");
            client.awaitAnswers();
            assertThat(client.finish()).isEmpty();
            System.out.println("An update and a patch of all hosts: " + client);
        }
        assertThat(hosts).allMatch(host -> host.reboots() == 1);

        TestHost lost = holder(edge);
        try (PublicClient client = new PublicClient(edge, HOST, Optional.of(trust()))) {
            client.awaitAnswers();
            lost.powerOff();
            client.awaitAnswers();
            client.awaitAnswers();
            System.out.println("A loss of power: "
                    + client.finish().stream()
                            .map(PublicClient.Failure::cause)
                            .distinct()
                            .toList() + " " + client);
        }
        lost.powerOn();
        theMastersAddressOutlastsItsHostAndIsRemoved();
    }

    private void install() {
        PackageFolder packages = PackageFolder.download(
                site.folder("packages"), hosts.get(0), "haproxy keepalived lego curl nftables conntrack");
        hosts.parallelStream().forEach(host -> {
            packages.offerTo(host);
            host.compileQuickly();
            host.allowReboot();
        });
        String all = hosts.stream().map(TestHost::address).collect(Collectors.joining(" --master "));
        shell.run("mkdir .ssh && cp " + site.key() + " .ssh/id_ed25519");
        shell.run("slipway install init --master " + all
                + " --ssh-user admin --domain example.com --team shop --backups-to none");
        // The engine of the test hosts replaces their resolv.conf at each boot.
        shell.run("sed -i '/^docker:/d; /^dns:/d' cluster.yaml && echo 'masters-address: "
                + masters.replaceFirst("100$", "254") + "' >>cluster.yaml");
        assertThat(shell.attempt("slipway install --accept-new-host-keys").said())
                .contains("which the machine with the MAC address");

        shell.run("sed -i 's/^masters-address: .*/masters-address: " + masters + "/' cluster.yaml");
        shell.run(
                "sed -i 's/^      node: .*/&\\n      timeouts: {stop: 15}\\n      tls: {interval: 1}/' cluster/folder.yaml");
        assertThat(shell.run("slipway install")).contains("installed lego from its package manager");
    }

    private void deploy() throws IOException, InterruptedException, GeneralSecurityException {
        shell.run(
                "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout site.key -out site.crt -subj /CN=site"
                        + " -addext subjectAltName=DNS:*.example.com && cat site.crt site.key | slipway secret create edge/certificates/site");
        Files.writeString(
                desk.resolve("web.yaml"),
                "id: /shop/web\ninstances: 2\ncpus: 0.1\nmem: 256\nhealth: /\nhosts: " + HOST + "\ntls: true\ncmd: |\n"
                        + PublicClient.SERVER.indent(2));
        shell.run("slipway deploy -f web.yaml && echo ann:sesame | slipway secret create shop/login");
        shell.run(
                "(sed 's#/shop/web#/shop/staff#; s/www[.]/staff./; s/instances: 2/instances: 1/' web.yaml; echo 'login: {fromSecret: shop/login}') | slipway deploy -f -");
        theAddressIsSwitchedOnUnderLoad();
        String curl = "curl -sS --noproxy '*' -m 5 --cacert site.crt --resolve staff.example.com:443:" + edge
                + " https://staff.example.com/ -w ' %{http_code}'";
        shell.await(curl + " -u ann:sesame | grep 'end 200'");
        assertThat(shell.run(curl)).contains(" 401");
        shell.run("slipway app remove /shop/staff --force");
    }

    /** Edge changes its user for it, so its ports are closed for a moment. */
    private void theAddressIsSwitchedOnUnderLoad() throws IOException, InterruptedException, GeneralSecurityException {
        try (PublicClient client = new PublicClient(hosts.get(0).address(), HOST, Optional.of(trust()))) {
            client.awaitAnswers();
            shell.run("sed -i 's/# floating: .*/floating: {address: " + edge
                    + "}/' cluster/folder.yaml && slipway apply cluster");
            client.awaitAnswers();
            assertThat(client.finish()).allMatch(failure -> failure.cause().matches(".*Connection (refused|reset).*"));
            System.out.println("Switching the address on: " + client);
        }
    }

    private void theMastersAddressOutlastsItsHostAndIsRemoved() {
        String ask =
                "curl -sS --noproxy '*' -m 5 --cacert .slipway-install/*/ca/ca.pem https://" + masters + ":7070/ping";
        shell.await("slipway health | grep -v unreachable && slipway install postflight");
        TestHost lost = holder(masters);
        shell.run(ask);
        lost.powerOff();
        shell.await(ask);
        lost.powerOn();

        shell.await("slipway install postflight");
        shell.run("sed -i '/^masters-address:/d' cluster.yaml && slipway install deploy");
        assertThat(hosts)
                .noneMatch(host -> host.root("ip -o address; ls /etc/systemd/system")
                        .matches("(?s).*( " + masters + "/|slipway-address).*"));
    }

    private TestHost holder(String address) {
        return Await.value("one holder of " + address, SOON, () -> {
            List<TestHost> having = hosts.stream()
                    .filter(host ->
                            !host.root("ip -o address show to " + address).isBlank())
                    .toList();
            return having.size() == 1 ? having.get(0) : null;
        });
    }

    private SSLContext trust() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        store.setCertificateEntry(
                "site",
                Pem.certificates(Files.readString(desk.resolve("site.crt"))).get(0));
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
