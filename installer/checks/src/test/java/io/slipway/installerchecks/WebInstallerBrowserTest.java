package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import io.slipway.client.json.Json;
import io.slipway.installer.web.WebInstaller;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.Blocking;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Await;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The page of {@code slipway install --web} in a browser, from an empty form to a cluster, with fake phases. {@code
 * -Dslipway.pictures=FOLDER} saves a screenshot of each step.
 */
@Needs(Need.CHROMIUM)
@SystemTest(part = Part.INSTALLER)
class WebInstallerBrowserTest {
    private static final String MASTER = "10.0.0.1";
    private static final String AGENT = "10.0.0.11";
    private static final int STEPS = 12;

    @TempDir
    private Path folder;

    private final ScriptedWork work = new ScriptedWork();
    private final List<String> listener = new CopyOnWriteArrayList<>();
    private WebInstaller installer;
    private Browser browser;
    private Page page;

    @BeforeEach
    void open() {
        installer = WebInstaller.start(
                new WebInstaller.Setting(
                        folder.resolve("cluster.yaml"),
                        Optional.empty(),
                        new WebInstaller.Defaults(false, false),
                        0,
                        Duration.ofMinutes(5),
                        Clock.system(),
                        Ids.secure(),
                        listener::add),
                work);
        browser = new Browser();
        page = browser.page();
        page.navigate(installer.url());
    }

    @AfterEach
    void close() {
        browser.close();
        installer.close();
    }

    @Test
    void installsAClusterFromAnEmptyForm() throws Exception {
        fillsInTheHosts();
        showsWhatIsWrongAndWhatToDo();
        showsThePlan();
        showsProgressCancelsAndGoesOn();
        showsTheSummaryAndEnds();
    }

    private void fillsInTheHosts() throws IOException {
        browser.awaitText("h1", "Hosts of the cluster");
        page.fill("#cluster-name", "plant");
        page.fill("#host-rows tr:nth-child(1) input", MASTER);
        page.fill("#host-rows tr:nth-child(2) input", "not a host");
        page.fill("#ssh-user", "admin");
        browser.awaitText("#problems", "not a host");
        browser.picture("1-problems");
        page.fill("#host-rows tr:nth-child(2) input", AGENT);
        page.fill("#ssh-port", "2222");
        page.waitForCondition(() -> !page.innerText("#problems").contains("not a host"));
        page.click("#tab-file");
        page.waitForCondition(() -> page.inputValue("#text").contains("ssh-port: 2222"));
        browser.picture("1-file");
        page.click("#tab-form");
        page.click("#accept");
        page.fill("#first-domain", "https://example.com");
        page.fill("#first-backups", "/var/backups/slipway");
        page.click("#save");
        browser.awaitText("#problems", "the domain is 'https://example.com'");
        page.fill("#first-domain", "example.com");
        browser.picture("1-hosts");
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
        browser.picture("1-hosts-dark");
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.LIGHT));
        page.click("#save");
        browser.awaitText("h1", "Host checks");
        assertThat(folder.resolve("cluster.yaml"))
                .content()
                .contains(
                        "cluster-name: plant",
                        "  - " + MASTER,
                        "  - " + AGENT,
                        "ssh-user: admin",
                        "# http-proxy:",
                        "\nfolder: cluster");
        assertThat(folder.resolve("cluster/folder.yaml")).content().contains("*.example.com", "/var/backups/slipway");
        browser.awaitText("#advice", "backup.key to a safe place");
        page.waitForCondition(() -> !work.calls().isEmpty());
        assertThat(work.calls()).containsExactly(List.of("install", "preflight", "--accept-new-host-keys"));
    }

    private void showsWhatIsWrongAndWhatToDo() throws Exception {
        CompletableFuture<Optional<String>> answer = new CompletableFuture<>();
        work.goOn(around -> answer.complete(around.prompts().secret("Passphrase of the key id_ed25519")));
        browser.awaitText("#question", "Passphrase of the key");
        browser.picture("2-question");
        page.fill("#secret", "open sesame");
        page.click("#question .go");
        assertThat(answer.get(Await.seconds(), TimeUnit.SECONDS)).contains("open sesame");

        work.goOn(around -> around.listener()
                .result(
                        "preflight",
                        ScriptedWork.findings(
                                ScriptedWork.finding(
                                        "error",
                                        AGENT,
                                        "port 5051",
                                        "taken by <script>alert(1)</script> (pid 812)",
                                        "end what listens there, or choose another agent-port"),
                                ScriptedWork.finding(
                                        "warning", MASTER, "memory", "1900 MiB", "2 GiB are better for a master"),
                                ScriptedWork.finding("ok", MASTER, "ssh", "a login", ""))));
        work.goOn(around -> around.listener().refused("preflight found 1 errors; nothing was changed."));
        work.goOn(around -> around.screen().note("preflight: checking 2 hosts"));
        work.end(1);
        browser.awaitText("#checks-table", "<script>alert(1)</script>");
        browser.awaitText("#checks-status", "1 error. Fix it");
        assertThat(page.isDisabled("#checks-next")).isTrue();
        browser.picture("2-checks");
        page.click("#checks-again");
        work.goOn(around -> around.listener()
                .result("preflight", ScriptedWork.findings(ScriptedWork.finding("ok", AGENT, "ssh", "a login", ""))));
        work.end(0);
        browser.awaitText("#checks-table", "All checks passed.");
        assertThat(listener).contains("preflight: checking 2 hosts");
    }

    private void showsThePlan() {
        page.click("#checks-next");
        Json steps = Json.array(List.of(
                Json.object()
                        .with("what", "folder /opt/slipway")
                        .with("reason", "missing")
                        .with("creates", true),
                Json.object()
                        .with("what", "file /etc/slipway/agent.conf")
                        .with("reason", "different content")
                        .with("creates", false),
                Json.object()
                        .with("what", "service slipway-agent.service")
                        .with("reason", "missing")
                        .with("creates", true)));
        work.goOn(around -> around.listener()
                .result(
                        "plan",
                        Json.object()
                                .with("release", "slipway-0.1.0")
                                .with(
                                        "hosts",
                                        Json.array(List.of(
                                                Json.object()
                                                        .with("host", MASTER)
                                                        .with("steps", steps),
                                                Json.object()
                                                        .with("host", AGENT)
                                                        .with("steps", Json.array(List.of())))))
                                .with("failures", Json.array(List.of()))));
        work.end(0);
        browser.awaitText("#plan-hosts", "file /etc/slipway/agent.conf");
        browser.awaitText("#plan-status", "3 steps on 2 hosts, release slipway-0.1.0");
        browser.picture("3-plan");
        page.click("#plan-next");
    }

    private void showsProgressCancelsAndGoesOn() throws IOException {
        work.goOn(around -> {
            around.listener().phase("preflight");
            around.listener()
                    .result(
                            "preflight",
                            ScriptedWork.findings(ScriptedWork.finding("ok", AGENT, "ssh", "a login", "")));
            around.listener().phase("deploy");
            around.listener().planned(MASTER, STEPS);
            around.listener().planned(AGENT, STEPS);
            for (int i = 0; i < 5; i++) {
                around.listener().began(MASTER, "file /etc/slipway/" + i);
                around.listener().done(MASTER);
            }
            around.listener().began(MASTER, "release /opt/slipway/releases/0.1.0");
            around.listener().sent(MASTER, 31 << 20, 62 << 20);
            around.listener().began(AGENT, "folder /opt/slipway");
            around.screen().note(MASTER + "  receives 0.1.0");
        });
        browser.awaitText("#install-hosts", "receiving the release, 31 of 62 MB");
        browser.awaitText("#install-hosts", "5 of 12 steps");
        browser.awaitText("#install-status", "Deploying");
        browser.picture("4-install");
        Path logs = folder.resolve(".slipway-install/plant/logs");
        Files.createDirectories(logs);
        Files.writeString(logs.resolve(AGENT + ".log"), "2026-01-01T00:00:00Z + folder /opt/slipway (missing) done\n");
        page.click("[data-log='" + AGENT + "']");
        browser.awaitText("#log-text", "folder /opt/slipway (missing) done");
        browser.picture("4-log");
        page.click("#log-close");
        page.click("#install [data-cancel]");
        browser.awaitText("h1", "Cancelled");
        browser.awaitText("#install-go", "Continue");
        browser.picture("4-cancelled");
        page.click("#install-go");
    }

    private void showsTheSummaryAndEnds() throws Exception {
        work.goOn(around -> {
            around.listener().phase("deploy");
            around.listener()
                    .result(
                            "deploy",
                            Json.object()
                                    .with("release", "slipway-0.1.0")
                                    .with("url", "http://10.0.0.1:7070")
                                    .with("urls", Json.array(List.of(Json.of("http://10.0.0.1:7070"))))
                                    .with("milliseconds", 12_345)
                                    .with("hosts", Json.array(List.of(result(MASTER, 9_100), result(AGENT, 7_300)))));
            around.listener().phase("postflight");
            around.listener()
                    .result(
                            "postflight",
                            ScriptedWork.findings(ScriptedWork.finding("ok", AGENT, "agent registered", "yes", "")));
        });
        work.end(0);
        browser.awaitText("#summary-banner", "The cluster is running.");
        browser.awaitText("#summary-banner a", "http://10.0.0.1:7070");
        browser.awaitText("#summary-hosts", "9.1 s");
        browser.picture("5-summary");
        CountDownLatch ended = new CountDownLatch(1);
        CompletableFuture<Integer> code = CompletableFuture.supplyAsync(
                () -> {
                    try {
                        ended.countDown();
                        return installer.await();
                    } catch (InterruptedException e) {
                        throw new AssertionError(e);
                    }
                },
                Blocking.THREADS);
        assertThat(ended.await(Await.seconds(), TimeUnit.SECONDS)).isTrue();
        page.click("#summary-end");
        browser.awaitText("#lost", "The installer has stopped.");
        assertThat(code.get(Await.seconds(), TimeUnit.SECONDS)).isZero();
        browser.picture("6-end");
    }

    private static Json result(String host, int milliseconds) {
        return Json.object()
                .with("host", host)
                .with("steps", STEPS)
                .with("milliseconds", milliseconds)
                .with("failure", "");
    }

    @Test
    void refusesAUsedLink() {
        browser.awaitText("h1", "Hosts of the cluster");
        page.evaluate("localStorage.clear()");
        page.navigate("about:blank");
        page.navigate(installer.url());
        browser.awaitText("#lost", "this link was already used");
        assertThat(page.isVisible("#hosts")).isFalse();
    }
}
