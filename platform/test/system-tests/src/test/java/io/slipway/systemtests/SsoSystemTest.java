package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.assertions.PlaywrightAssertions;
import io.slipway.testing.Await;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.Writer;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Single sign-on with a real provider. */
@SystemTest
@Needs({Need.GLEWLWYD, Need.OPENSSL})
class SsoSystemTest {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String WHOAMI = "/acs/api/v1/auth/whoami";

    @TempDir
    Path folder;

    @Test
    @Needs(Need.CHROMIUM)
    void aMemberOfATeamLogsInWithBrowserAndCommandUntilSheLeavesItsGroup() throws Exception {
        try (Glewlwyd provider = new Glewlwyd(folder.resolve("provider"), false);
                Slipway cluster = Slipway.up(folder.resolve("home"), "--auth")) {
            String url = cluster.url();
            String password = AuthSystemTest.passwordIn(cluster);
            String admin = cluster.logIn("admin", password);
            provider.serve(List.of(url));
            provider.putAnnInto("sellers");
            assertThat(setUp(url, admin, provider, "mistyped")).contains("refuses the client 'slipway'");
            assertThat(setUp(url, admin, provider, Glewlwyd.SECRET)).contains("is on", url + "/login/sso/callback");
            for (String command :
                    List.of("team create shop --developer-group sellers", "policy set --hide-definitions")) {
                Slipway.Outcome outcome = Slipway.run(environment(url, admin), SOON, command.split(" "));
                assertThat(outcome.exitCode()).as(outcome.err()).isZero();
            }
            for (String app : List.of("shop/cart", "bank/ledger")) {
                assertThat(cluster.send("PUT", "/v2/apps/" + app, "{\"cmd\":\"true\",\"instances\":0}")
                                .statusCode())
                        .isEqualTo(201);
            }
            HttpClient ann = provider.browserOfAnn();
            logInWithChromium(url);
            logInWithCommand(url, ann, "--no-browser");
            logInWithCommand(url, ann, "--sso");
            String token = Slipway.JSON
                    .readTree(Slipway.run(environment(url, ""), SOON, "auth", "token", "create", "ci", "--json")
                            .out())
                    .path("token")
                    .asText();
            Callable<String> whoami = () -> Slipway.at(url)
                    .get(WHOAMI, "Authorization", "token=" + token)
                    .body();
            assertThat(whoami.call()).contains("developer", "/shop");

            provider.putAnnInto("alumni");
            Await.until("the check of her groups", () -> whoami.call().contains("alumni"));
            assertThat(whoami.call()).doesNotContain("/shop");
            provider.hang();
            assertThat(Slipway.at(url).logIn("admin", password)).isNotEmpty();
            assertThat(Files.readString(cluster.home().resolve("logs/slipway.log")))
                    .doesNotContain(Glewlwyd.SECRET);
        }
    }

    @Test
    @LongTest(guards = "access")
    void aLoginOutlivesTheLeaderAndMastersStartWhileAProviderWithAPrivateCaHangs() throws Exception {
        Path first = Files.writeString(folder.resolve("admin"), "admin:" + TlsCluster.ADMIN_HASH);
        try (Glewlwyd provider = new Glewlwyd(folder.resolve("provider"), true);
                MasterFleet fleet = new MasterFleet(
                        folder,
                        MasterFleet.Site.LOOPBACK,
                        0,
                        Map.of("auth", "true", "initial-admin-file", first.toString()))) {
            IntStream.range(0, MasterFleet.SIZE)
                    .forEach(index -> fleet.master(index).launch());
            IntStream.range(0, MasterFleet.SIZE)
                    .forEach(index -> fleet.master(index).awaitServing());
            provider.serve(fleet.urls());
            provider.putAnnInto("ops");
            Slipway any = fleet.frontDoor(0);
            String admin = logInLocally(any);
            int leader = fleet.urls()
                    .indexOf("http://" + any.json("/v2/leader").path("leader").asText());
            String follower = fleet.url(fleet.other(leader));
            assertThat(setUp(follower, admin, provider, Glewlwyd.SECRET)).contains("--ca FILE");
            assertThat(setUp(
                            follower,
                            admin,
                            provider,
                            Glewlwyd.SECRET,
                            "--ca=" + provider.authority(),
                            "--role=ops=operator"))
                    .contains("is on", follower, fleet.url(leader));

            HttpClient ann = provider.browserOfAnn();
            Await.until(
                    "the settings at the follower",
                    () -> Glewlwyd.get(ann, follower + "/login/sso").statusCode() == 303);
            logInWithCommand(follower, ann, "--no-browser");
            String back = Glewlwyd.authorize(ann, follower + "/login/sso?to=/ui/");
            fleet.master(leader).kill();
            Await.until(
                    "another leader",
                    () -> Slipway.at(follower)
                                    .get("/acs/api/v1/sso", "Authorization", "token=" + admin)
                                    .statusCode()
                            == 200);
            assertThat(Glewlwyd.follow(ann, back)).isEqualTo("/ui/");
            assertThat(Glewlwyd.get(ann, follower + WHOAMI).body()).contains("sso:ann", "operator");
            provider.putAnnInto("alumni");
            Await.until(
                    "the new leader's check",
                    () -> Glewlwyd.get(ann, follower + WHOAMI).body().contains("alumni"));

            provider.hang();
            fleet.master(leader).start();
            assertThat(logInLocally(fleet.frontDoor(leader))).isNotEmpty();
            Await.until(
                    "the time limit",
                    () -> Glewlwyd.get(ann, fleet.url(leader) + "/login/sso").statusCode() == 502);
        }
    }

    private static String logInLocally(Slipway master) {
        Await.until(
                "a signing key",
                () -> master.get("/acs/api/v1/auth/jwks").body().contains("kid"));
        return master.logIn("admin", TlsCluster.ADMIN_PASSWORD);
    }

    private Map<String, String> environment(String url, String token) {
        return Map.of(
                "SLIPWAY_URL", url, "SLIPWAY_TOKEN", token, "SLIPWAY_CONFIG", folder + "/config", "BROWSER", "true");
    }

    private String setUp(String url, String admin, Glewlwyd provider, String secret, String... more) {
        List<String> command = new ArrayList<>(
                List.of(Slipway.LAUNCHER.toString(), "auth", "sso", "set", "--issuer=" + provider.issuer()));
        command.addAll(List.of("--client-id=slipway", "--client-secret-file=-", "--recheck=2s"));
        command.addAll(List.of(more));
        Commands.Outcome outcome = Commands.attempt(command, secret + "\n", environment(url, admin));
        assertThat(outcome.out() + outcome.err()).doesNotContain(secret);
        return outcome.out() + outcome.err();
    }

    private static void logInWithChromium(String url) {
        try (UiBrowser browser = new UiBrowser(url)) {
            browser.open("/ui/users");
            browser.inspect("login-sso");
            assertThat(browser.takeFaults()).isEmpty();
            browser.click("Use single sign-on");
            browser.page().fill("#username", "ann");
            browser.page().fill("#password", Glewlwyd.PASSWORD);
            browser.page().press("#password", "Enter");
            browser.page().click("button:has-text('Continue')");
            browser.sees("sso:ann");
            browser.sees("There are no API tokens.");
            browser.seesNo("Change my password");
            List<String> refused = new ArrayList<>();
            browser.page().onResponse(response -> {
                if (response.status() == 403) {
                    refused.add(response.url());
                }
            });
            for (String page : List.of("", "services", "nodes", "teams")) {
                browser.open("/ui/" + page);
                browser.page().locator("main h1").waitFor();
                PlaywrightAssertions.assertThat(browser.page().locator(".loading"))
                        .hasCount(0);
                browser.seesNo("bank");
            }
            browser.sees("shop");
            assertThat(refused).isEmpty();
        }
    }

    private void logInWithCommand(String url, HttpClient browser, String option) throws Exception {
        Path output = folder.resolve("login" + option);
        ProcessBuilder builder = new ProcessBuilder(Slipway.LAUNCHER.toString(), "auth", "login", option);
        builder.environment().putAll(environment(url, ""));
        Process login = builder.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try (Writer typed = login.outputWriter()) {
            String start = Await.value(
                    "the address",
                    SOON,
                    () -> Files.readAllLines(output).stream()
                            .filter(line -> line.contains("/login/sso?"))
                            .findAny()
                            .orElse(null));
            String back = Glewlwyd.authorize(browser, start.strip());
            if (option.equals("--no-browser")) {
                typed.append(Glewlwyd.get(browser, back).body().split("</?code>")[1] + "\n")
                        .flush();
            } else {
                assertThat(Glewlwyd.get(browser, Glewlwyd.follow(browser, back)).body())
                        .contains("close this page");
            }
            Await.get(login.onExit());
            assertThat(output).content().contains("as sso:ann.");
        } finally {
            login.destroyForcibly();
        }
    }
}
