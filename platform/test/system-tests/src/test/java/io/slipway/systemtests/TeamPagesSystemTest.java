package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.slipway.testing.Await;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An admin opens the web pages of teams in Chromium. They work, and cannot use the admin's login. */
@SystemTest
@Needs({Need.CHROMIUM, Need.BUSYBOX})
class TeamPagesSystemTest {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final String SECRET = "/secrets/v1/secret/default/bank/db";
    private static final String SPARK_TOKEN = "a-token-for-spark";
    private static final String PAGE = "/service/shop/page/";
    private static final String BANK = "/service/bank/page/";

    private static final String READ = """
            address => fetch(address, { credentials: 'include', referrerPolicy: 'no-referrer' })
              .then(answer => answer.ok ? answer.text() : 'refused', () => 'refused')""";
    private static final String WRITE = """
            site => fetch(site + '/v2/apps', { method: 'POST', mode: 'no-cors', credentials: 'include',
              referrerPolicy: 'no-referrer', body: new Blob(['{"id":"/planted","cmd":"true","instances":0}']) })
              .then(() => 0, () => 0)""";

    @TempDir
    static Path folder;

    private static Slipway cluster;
    private static Slipway ann;
    private static UiBrowser browser;

    @BeforeAll
    static void up() {
        cluster = Slipway.withTeam(
                folder.resolve("home"),
                "--stop-tasks",
                "--allow-host",
                UiBrowser.PLAIN_HOST,
                "--resources",
                "cpus:6;mem:8192;disk:40000");
        cluster.put("/slipway/v1/teams/bank", "{}");
        cluster.put(SECRET, "{'value':'of the bank'}");
        ann = cluster.developer("ann", "/shop");
        deploy(ann, "shop/page", "");
        deploy(cluster, "bank/page", "");
        deploy(cluster, "tools/page", "'SLIPWAY_CONFINED':'true',");
        browser = new UiBrowser("");
    }

    @AfterAll
    static void down() {
        browser.close();
        cluster.close();
    }

    private static void deploy(Slipway who, String name, String labels) {
        who.put("/v2/apps/" + name, """
                {'cmd':'exec busybox httpd -f -p 127.0.0.1:$PORT0 -h www','cpus':0.1,'mem':32,
                 'labels':{%2$s'DCOS_SERVICE_NAME':'%1$s','DCOS_SERVICE_PORT_INDEX':'0','DCOS_SERVICE_SCHEME':'http'},
                 'files':[{'path':'www/index.html','content':'<p>page of %1$s</p><script src=own.js></script>'},
                          {'path':'www/own.js','content':'localStorage.state = `has run`; document.body.append(localStorage.state)'},
                          {'path':'www/cgi-bin/lax','mode':'0755','content':'#!/bin/sh\\necho Content-Security-Policy: sandbox allow-scripts allow-same-origin; echo'}]}
                """.formatted(name, labels));
        Await.despiteErrors(name, SOON, () -> who.get("/service/" + name + "/").statusCode() == 200);
    }

    private static void logIn(String address) {
        browser.forget();
        browser.open(address);
        fillInTheForm();
    }

    private static void fillInTheForm() {
        browser.fill("User", "admin");
        browser.fill("Password", AuthSystemTest.passwordIn(cluster));
        browser.click("Log in");
    }

    /** Waits for the page of a service, and returns its origin. */
    private static String originOf(String name) {
        browser.sees("page of " + name + " has run");
        return (String) browser.page().evaluate("location.origin");
    }

    private static String read(String address) {
        return (String) browser.page().evaluate(READ, address);
    }

    private static String cli(Slipway who, String command) {
        Map<String, String> environment = who.environment();
        environment.put("SLIPWAY_SPARK_TOKEN", SPARK_TOKEN);
        Slipway.Outcome done = Slipway.run(environment, SOON, command.split(" "));
        assertThat(done.exitCode()).as(done.out() + done.err()).isZero();
        return done.out().strip();
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", UiBrowser.PLAIN_HOST})
    void aPageReachesOnlyTheServicesOfItsTeam(String host) {
        String api = cluster.url().replace("127.0.0.1", host);
        logIn(api + BANK);
        String bank = originOf("bank/page");
        browser.open(api + PAGE + "?a=%7C#b");
        String shop = originOf("shop/page");

        assertThat(browser.page().url()).isEqualTo(shop + PAGE + "?a=%7C#b");
        assertThat(read(PAGE)).contains("page of shop");
        for (String site : List.of(shop, api, bank)) {
            for (String path : List.of(
                    SECRET,
                    BANK,
                    "/acs/api/v1/auth/whoami",
                    "/login",
                    "/service/tools/page/",
                    "/service/marathon/v2/apps",
                    "/service//marathon/v2/apps",
                    "/service/metronome/v1/jobs",
                    "/service/bank/page/v1/endpoints")) {
                assertThat(read(site + path)).as(site + path).isEqualTo("refused");
            }
            browser.page().evaluate(WRITE, site);
        }
        assertThat(cluster.get("/v2/apps/planted").statusCode()).isEqualTo(404);
    }

    @Test
    void anAdminCanGiveAPageTheOriginOfTheApi() {
        deploy(ann, "shop/trusted", "");
        assertThat(ann.cli("policy", "allow", "/shop/trusted", "cluster-origin").exitCode())
                .isEqualTo(1);
        cli(cluster, "policy allow /shop/trusted cluster-origin");

        logIn(cluster.url() + "/service/shop/trusted/");

        assertThat(originOf("shop/trusted")).isEqualTo(cluster.url());
        assertThat(read(SECRET)).contains("of the bank");
        browser.page().evaluate(WRITE, cluster.url());
        assertThat(cluster.send("DELETE", "/v2/apps/planted?force=true", "").statusCode())
                .isEqualTo(200);
    }

    @Test
    void anAdminsPageMovesWhenItGetsADeveloper() {
        deploy(cluster, "shared/page", "'SLIPWAY_CONFINED':'true',");
        logIn(cluster.url() + "/service/shared/page/");
        assertThat(originOf("shared/page")).isEqualTo(cluster.url());

        cluster.developer("bob", "/shared");
        browser.page().reload();

        String own = originOf("shared/page");
        assertThat(own).isNotEqualTo(cluster.url());

        cli(cluster, "app remove /shared/page");
        Slipway.await("its port to be closed", SOON, () -> catchThrowable(() -> cluster.get(own + "/")));
    }

    @Test
    void programsGetResponsesInWhichNoScriptRuns() {
        HttpResponse<String> page = ann.get(PAGE, "Accept", "text/html");
        assertThat(page.body()).contains("page of shop");
        assertThat(ann.get(PAGE + "cgi-bin/lax").headers().allValues("Content-Security-Policy"))
                .hasSize(2)
                .contains("sandbox");

        browser.forget();
        browser.page()
                .setExtraHTTPHeaders(
                        Map.of("Authorization", "token=" + cluster.environment().get("SLIPWAY_TOKEN")));
        browser.open(cluster.url() + PAGE);
        assertThat(browser.page().innerText("body")).isEqualTo("page of shop/page");
    }

    @Test
    void aBookmarkAsksForThePasswordAtTheMainPort() {
        logIn(cluster.url() + PAGE);
        String shop = originOf("shop/page");
        browser.forget();

        browser.open(shop + PAGE);

        browser.field("Password").waitFor();
        assertThat(browser.page().url()).isEqualTo(cluster.url() + PAGE);
        fillInTheForm();
        assertThat(originOf("shop/page")).isEqualTo(shop);
    }

    @Test
    void aPageDoesNotReplaceTheVisitorsLogin() {
        logIn(cluster.url() + PAGE);
        originOf("shop/page");
        browser.page()
                .evaluate(
                        "token => document.cookie = `dcos-acs-auth-cookie=${token}; Path=/acs`",
                        ann.environment().get("SLIPWAY_TOKEN"));

        browser.open(cluster.url() + "/acs/api/v1/auth/whoami");

        browser.sees("\"uid\":\"admin\"");
    }

    @Test
    void aBlockedPortIsExplained() {
        browser.forget();
        browser.page().route(address -> !address.startsWith(cluster.url()), route -> route.abort());
        browser.open(cluster.url() + PAGE);
        fillInTheForm();

        browser.sees("slipway policy allow /shop/page cluster-origin");
        browser.picture("other-port");
    }

    @Test
    @LongTest(guards = {"frontdoor", "routing", "jenkins", "spark"})
    void theControllerAndSparkOfATeamWork() throws IOException {
        ann.put(
                "/secrets/v1/secret/default/shop/account",
                "{'value':'" + ann.environment().get("SLIPWAY_TOKEN") + "'}");
        ann.put("/secrets/v1/secret/default/shop/token", "{'value':'" + SPARK_TOKEN + "'}");
        String account = " --wait --set service.account-token=shop/account";
        cli(ann, "package install hudson --set service.name=shop/ci" + account);
        cli(ann, "package install spark --set service.name=shop/spark --set service.token=shop/token" + account);
        Path signal = Files.createDirectory(folder.resolve("watched")).resolve("signal");
        String program = " --class " + GroupsProgram.class.getName() + " " + GroupsProgram.jar(folder) + " " + signal;
        cli(ann, "spark submit --service shop/spark --num-executors 1" + program);

        logIn(cluster.url() + "/service/shop/ci/login");
        Page page = browser.page();
        page.locator("[name=j_username]:visible").fill("admin");
        page.locator("[name=j_password]:visible").fill(cli(ann, "secret get shop/ci/admin-password"));
        page.locator("[name=j_password]:visible").press("Enter");
        browser.sees("Manage Hudson");
        assertThat(read(SECRET)).isEqualTo("refused");

        browser.open(cluster.url() + "/service/shop/spark/");
        page.locator("#applications a").click(new Locator.ClickOptions().setTimeout(SOON.toMillis()));
        browser.click("Executors");
        browser.sees("Active(2)"); // a script loads this from the driver's API
        assertThat(read(SECRET)).isEqualTo("refused");
        cli(ann, "package uninstall spark --app-id /shop/spark");
    }
}
