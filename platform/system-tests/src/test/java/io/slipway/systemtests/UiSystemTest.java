package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** The web UI in Chromium, on a cluster with logins. Screenshots of all pages are saved in {@code target/ui}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
@EnabledIf(value = "hasDriver", disabledReason = "no chromium, or no -Dslipway.skip.browser=false; see ./slipway test")
class UiSystemTest {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String PASSWORD = "a long password of a user";
    private static final String MARKUP = "<img src=x onerror=alert(1)><b id=injected>\"'&amp;";
    private static final String SCRIPTS = "商店 متجر Магазин 🛒";

    private Slipway slipway;
    private UiBrowser ui;
    private String adminPassword;

    static boolean hasDriver() {
        return !Boolean.getBoolean("slipway.skip.browser")
                && System.getProperty("java.class.path").contains("driver-bundle");
    }

    @BeforeAll
    void start(@TempDir Path folder) {
        slipway = Slipway.up(
                folder.resolve("home"), "--auth", "--agents", "3", "--resources", "cpus:4;mem:8192;disk:20000");
        adminPassword = AuthSystemTest.passwordIn(slipway);
        slipway.logIn("admin", adminPassword);
        ui = new UiBrowser(slipway.url());
        ui.logIn("/", "admin", adminPassword);
    }

    @AfterEach
    void nothingWentWrongInTheBrowser(TestInfo test) {
        ui.picture("end-of/" + test.getTestMethod().orElseThrow().getName());
        assertThat(ui.takeFaults()).isEmpty();
    }

    @AfterAll
    void stop() {
        try {
            ui.close();
        } finally {
            slipway.close();
        }
    }

    /** Single quotes in the body stand for double ones. */
    private void send(String method, String path, String body) {
        HttpResponse<String> response = slipway.send(method, path, body.replace('\'', '"'));
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 299);
    }

    private JsonNode app(String id) {
        return slipway.json("/v2/apps" + id).path("app");
    }

    @Test
    @Order(1)
    void anAppIsDeployedFromTheFormAndFixedWhereItWaits() {
        ui.sees("Nothing runs yet");
        assertThat(ui.page().url()).isEqualTo(slipway.url() + "/ui/");
        ui.click("Create a service");
        ui.fill("Id", "/shop/cart");
        ui.fill(
                "Command",
                "i=0; while :; do i=$((i+1)); printf '\\033[32mserved\\033[0m order %s of v1 Größe\\n' $i; sleep 0.3; done");
        ui.fill("Instances", "2");
        ui.fill("Memory", "many");
        ui.sees("Expected a number");
        ui.fill("Memory", "32");
        ui.field("CPUs").clear();
        ui.field("CPUs").pressSequentially("64.05");
        ui.sees("no node has room");
        ui.inspect("create");
        ui.click("Deploy");

        ui.seesStatus("Waiting");
        ui.click("Dashboard");
        ui.click("Why it waits");
        ui.sees("asked 64.05, offered 4");
        ui.inspect("service-waiting");
        ui.ask("Change what it asks for");
        ui.fill("CPUs", "0.2");
        ui.confirm("Deploy");

        ui.seesStatus("Running");
        ui.sees("No instance waits");
        assertThat(app("/shop/cart").path("cpus").asDouble()).isEqualTo(0.2);
    }

    @Test
    @Order(2)
    void aLogIsFollowedAndAShellRunsInTheTask() {
        ui.open("/ui/service/shop/cart/-/logs");
        ui.sees("served order 1 of v1 Größe");
        Locator lines = ui.page().locator(".log > span");
        lines.nth(lines.count() + 4).waitFor();
        assertThat(ui.page().locator(".log .c2").first().textContent()).isEqualTo("served");
        ui.inspect("service-logs");
        ui.fill("Search the log", "ORDER 2 ");
        PlaywrightAssertions.assertThat(ui.page().locator(".log mark")).hasCount(2);

        ui.click("Files");
        Path downloaded = ui.page().waitForDownload(() -> ui.click("stdout")).path();
        assertThat(downloaded).content(StandardCharsets.UTF_8).contains("order 1 of v1 Größe");
        ui.inspect("service-files");

        ui.click("Terminal");
        ui.click("Start a shell");
        PlaywrightAssertions.assertThat(ui.page().locator(".xterm-accessibility-tree"))
                .containsText(Pattern.compile("[$#]"));
        ui.page().keyboard().type("echo in $MARATHON_APP_ID $((6*7))\n");
        ui.sees("in /shop/cart 42");
        ui.inspect("service-terminal");
        ui.page().keyboard().type("exit 7\n");
        ui.sees("The shell has ended with exit code 7");
    }

    @Test
    @Order(3)
    void anEditKeepsOtherFieldsAndMeetsAConflictAndIsRolledBack() {
        ui.open("/ui/service/shop/cart/-/edit");
        String json = ui.field("JSON").inputValue();
        ui.fill("JSON", json + "x");
        PlaywrightAssertions.assertThat(ui.field("Command")).isDisabled();
        ui.fill("JSON", json.replace("YOUNGEST_FIRST", "OLDEST_FIRST").replace("of v1", "of v2"));
        ui.fill("Memory", "48");
        ui.page().reload();
        ui.sees("This is your draft");
        send("PATCH", "/v2/apps/shop/cart", "{'mem':40,'labels':{'team':'shop'}}");
        ui.click("Deploy");
        ui.sees("You have changed the same fields");
        ui.inspect("service-conflict");
        assertThat(app("/shop/cart").path("cmd").asText()).contains("of v1");
        ui.field("Theirs: mem").check();
        ui.confirm("Merge and go on editing");
        ui.click("Deploy");
        ui.sees("2 of 2 instances are ready");
        ui.seesStatus("Running");
        JsonNode merged = app("/shop/cart");
        assertThat(merged.toString()).contains("of v2", "OLDEST_FIRST", "\"team\":\"shop\"", "\"mem\":40");

        ui.click("Configuration");
        ui.sees("killSelection");
        ui.inspect("service-configuration");
        assertThat(ui.field("From version").innerText())
                .as("times are in " + UiBrowser.TIME_ZONE)
                .contains("GMT+9");
        ui.ask("Roll back to this version");
        ui.confirm("Roll back");
        ui.sees("of v1");
        assertThat(app("/shop/cart").toString()).contains("of v1", "YOUNGEST_FIRST", "\"team\":\"shop\"");
    }

    @Test
    @Order(4)
    void kafkaIsInstalledWithChangedOptions() {
        ui.open("/ui/packages");
        ui.click("kafka");
        ui.sees("Apache-2.0");
        ui.inspect("package");
        ui.click("Install");
        ui.click("Node");
        ui.fill("mem", "1");
        ui.sees("Expected at least");
        ui.fill("mem", "9000"); // more than a node has, so that nothing is downloaded
        ui.inspect("package-options");
        ui.click("Kafka");
        ui.fill("retention-hours", "24");
        ui.click("Review");
        ui.sees("2 changed options");
        ui.sees("8.8 GiB");
        ui.inspect("package-review");
        ui.click("Install");
        ui.click("Watch it start");
        ui.seesStatus("Waiting");

        String options =
                app("/kafka").path("labels").path("DCOS_PACKAGE_OPTIONS").asText();
        assertThat(Base64.getDecoder().decode(options))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("{\"node\":{\"mem\":9000},\"kafka\":{\"retention-hours\":24}}");
        ui.click("Catalogue");
        ui.sees("Change options");
        ui.inspect("catalogue");
    }

    @Test
    @Order(5)
    void aNodeIsDrained() {
        String host =
                slipway.awaitRunning("shop/cart", 2, SOON).get(0).path("host").asText();
        ui.open("/ui/nodes");
        ui.click(host);
        ui.sees("/shop/cart");
        ui.ask("Drain");
        ui.confirm("Drain");

        ui.seesStatus("Drained");
        ui.sees("It runs no task");
        assertThat(slipway.awaitRunning("shop/cart", 2, SOON))
                .noneMatch(task -> task.path("host").asText().equals(host));
        ui.click("Activate");
        ui.seesStatus("Active");
    }

    @Test
    @Order(6)
    void aCanaryIsPromoted() {
        String app =
                "{'id':'/shop/web','cmd':'sleep %d','cpus':0.1,'mem':32,'instances':2,'portDefinitions':[{'port':0,'name':'http','labels':{'VIP_0':'/web:80'}}],"
                        + "'labels':{'HAPROXY_GROUP':'external','HAPROXY_0_VHOST':'shop.example.com'}}";
        send("POST", "/v2/apps", app.formatted(3600));
        ui.open("/ui/service/shop/web");
        ui.seesStatus("Running");
        send(
                "POST",
                "/slipway/v1/releases",
                "{'strategy':'canary','minRunningSeconds':0,'keepOldSeconds':0,'steps':[{'weight':20,'holdSeconds':0,'approval':true}],"
                        + "'checks':[],'apps':[" + app.formatted(3601) + "]}");

        ui.click("Follow the release");
        ui.sees("gets 20 % of the requests");
        ui.inspect("release");
        ui.ask("Promote fully");
        ui.confirm("Promote fully");
        ui.seesStatus("Live");
    }

    @Test
    @Order(7)
    void jobsSecretsQuotasUsersAndTokensAreCreated() {
        ui.open("/ui/jobs");
        ui.click("Create a job");
        ui.fill("Id", "shop.report");
        ui.fill("Description", "Sums up the orders of a day");
        ui.fill("Command", "echo 17 orders");
        ui.click("Add to Schedules");
        ui.inspect("job-form");
        ui.click("Save");
        ui.click("Run now");
        ui.sees("Succeeded");
        ui.sees(UiBrowser.TIME_ZONE);
        ui.inspect("job");
        ui.click("Log");
        PlaywrightAssertions.assertThat(ui.page().locator(".log")).containsText("17 orders");
        ui.inspect("task");

        fillDialog("Secrets", "Create a secret", "Create", "Name", "shop/db-password", "Value", MARKUP);
        assertThat(slipway.json("/secrets/v1/secret/default/shop/db-password")
                        .path("value")
                        .asText())
                .isEqualTo(MARKUP);
        fillDialog("Quotas", "Set a quota", "Save", "Role", "shop", "CPUs, limit", "3");
        ui.sees("0 of 3");
        fillDialog("Users and tokens", "Add a user", "Add", "Name", "vera", "Password", PASSWORD, "Path", "/shop");
        ui.sees("viewer of /shop");
        fillDialog("Tokens", "Create a token", "Create", "What it is for", "deployments");
        String token = ui.page().locator(".note code").textContent();
        assertThat(Slipway.at(slipway.url())
                        .get("/v2/apps", "Authorization", "token=" + token)
                        .statusCode())
                .isEqualTo(200);
    }

    private void fillDialog(String page, String button, String confirmation, String... labelsAndValues) {
        ui.click(page);
        ui.ask(button);
        for (int i = 0; i < labelsAndValues.length; i += 2) {
            ui.fill(labelsAndValues[i], labelsAndValues[i + 1]);
        }
        ui.confirm(confirmation);
    }

    @Test
    @Order(8)
    void allOtherPagesCanBeRead() {
        send(
                "POST",
                "/v2/apps",
                "{'id':'/shop/payments','cmd':'echo cannot reach the bank >&2; exit 3','cpus':0.1,'mem':32,'backoffSeconds':5,'backoffFactor':4}");
        send(
                "POST",
                "/v2/apps",
                "{'id':'/db','cmd':'sleep 3600','cpus':0.5,'mem':512,'env':{'P':{'secret':'p'}},'secrets':{'p':{'source':'shop/db-password'}},"
                        + "'container':{'type':'MESOS','volumes':[{'containerPath':'data','mode':'RW','persistent':{'size':100}}]}}");
        send(
                "POST",
                "/v2/pods",
                "{'id':'/shop/search','containers':[{'name':'index','exec':{'command':{'shell':'echo indexed; sleep 3600'}},'resources':{'cpus':0.1,'mem':32}}]}");
        String pages = """
                dashboard | | Read the log
                services | services | Group with 4 services
                group | services/shop | exited with 3
                service | service/shop/payments | Last failure
                service-instances | service/shop/cart/-/instances | of 40 MiB
                service-deployments | service/kafka/-/deployments | Plans
                service-events | service/shop/payments/-/events | Task failed
                service-endpoints | service/shop/web/-/endpoints | web.marathon.l4lb.thisdcos.directory:80
                service-volumes | service/db/-/volumes | 100 MiB
                pod-edit | service/shop/search/-/edit | Container 1
                releases | releases | Canary
                jobs | jobs | Sums up
                pipelines | pipelines | No pipeline is installed
                builds | builds | No pool is installed
                nodes | nodes | 127.0.0.3
                node | nodes/127.0.0.1 | Slipway Agent
                vips | networking | /shop/web
                edge | networking/edge | shop.example.com
                dns | networking/dns?name=cart.shop.marathon.mesos | 127.0.0.
                quotas | quotas | marathon
                secrets | secrets | /db
                users | users | vera
                tokens | users/tokens | deployments
                audit | users/audit | POST /v2/pods
                system | system | Up to date
                health | system/health | Slipway Scheduler
                """;
        pages.lines().map(line -> line.split(" ?\\| ?")).forEach(page -> {
            ui.open("/ui/" + page[1]);
            ui.sees(page[2]);
            ui.inspect(page[0]);
        });
        ui.open("/ui/");
        assertThat(ui.page().locator(".problems li").first().innerText())
                .as("the worst comes first")
                .contains("/shop/payments");
        ui.click("Read the log");
        ui.sees("cannot reach the bank");
        ui.open("/ui/service/shop/search/-/logs");
        ui.sees("indexed");
    }

    @Test
    @Order(9)
    void aKeyboardIsEnough() {
        ui.open("/ui/");
        ui.sees("Needs attention");
        ui.page().keyboard().type("gs");
        ui.sees("Group with");
        ui.page().keyboard().type("jjj\n");
        ui.sees("payments");
        ui.page().keyboard().type("/");
        ui.field("Services, nodes and jobs").pressSequentially("SEARCH\n");
        ui.sees("1 of 1 instance is ready");
        PlaywrightAssertions.assertThat(ui.page().locator("h1")).isFocused();

        ui.control("Stop").press("Enter");
        ui.sees("will be stopped");
        ui.page().keyboard().press("Escape");
        PlaywrightAssertions.assertThat(ui.control("Stop")).isFocused();
        ui.ask("Scale");
        ui.field("Instances").fill("2");
        ui.page().keyboard().press("Enter");
        ui.sees("2 of 2 instances are ready");
        ui.ask("Stop");
        ui.confirm("Stop");
        ui.click("Resume");
        ui.sees("2 of 2 instances are ready");

        ui.field("Theme").selectOption("dark");
        ui.page().reload();
        PlaywrightAssertions.assertThat(ui.page().locator("body")).hasCSS("background-color", "rgb(14, 20, 28)");
        ui.field("Theme").selectOption("system");
    }

    @Test
    @Order(10)
    void servicesPodsJobsAndPackagesAreChangedAndRemoved() {
        ui.open("/ui/create?kind=pod&in=/old/");
        ui.fill("Id", "/old/pod");
        ui.page().getByText("Container 1").click();
        ui.fill("Command", "sleep 3600");
        ui.click("Deploy");
        ui.seesStatus("Running");
        send("POST", "/v2/apps", "{'id':'/old/app','cmd':'sleep 3600','cpus':0.1,'mem':32}");
        ui.open("/ui/service/old/app/-/instances");
        ui.seesStatus("Running");
        String first =
                slipway.awaitRunning("old/app", 1, SOON).get(0).path("id").asText();
        ui.ask("Kill");
        ui.confirm("Kill");
        Slipway.await(
                "another task",
                SOON,
                () -> slipway.running("old/app").stream()
                        .filter(task -> !task.path("id").asText().equals(first))
                        .findAny()
                        .orElse(null));

        ui.click("old");
        ui.field("Select /old/app").check();
        ui.click("Select all on this page");
        ui.ask("Scale");
        ui.fill("Instances of each", "2");
        ui.confirm("Scale");
        PlaywrightAssertions.assertThat(ui.page().locator("tbody .meter")).hasText(new String[] {"2 of 2", "2 of 2"});
        PlaywrightAssertions.assertThat(ui.page().locator("tbody .status"))
                .hasText(new String[] {"Running", "Running"});
        ui.ask("Delete group");
        ui.fill("Type /old", "/shop");
        ui.click("Delete group");
        ui.sees("Nothing was changed");
        ui.fill("Type /old", "/old");
        ui.confirm("Delete group");
        assertThat(slipway.get("/v2/groups/old").statusCode()).isEqualTo(404);

        ui.open("/ui/jobs/shop.report/-/edit");
        ui.fill("Description", "Sums up");
        send(
                "PUT",
                "/v1/jobs/shop.report",
                "{'id':'shop.report','description':'Sums up the orders of a day','run':{'cmd':'echo 18','cpus':0.1,'mem':128,'disk':0}}");
        ui.ask("Save");
        ui.confirm("Merge and go on editing");
        ui.click("Save");
        ui.sees("Saved shop.report");
        assertThat(slipway.json("/v1/jobs/shop.report?embed=schedules").toString())
                .contains("\"Sums up\"", "echo 18", "0 3 * * *");

        ui.open("/ui/packages");
        ui.ask("Uninstall");
        ui.fill("Type /kafka", "/kafka");
        ui.confirm("Uninstall");
        ui.seesNo("Installed");
    }

    @Test
    @Order(11)
    void textOfUsersStaysText() {
        String text = MARKUP + " " + SCRIPTS;
        ObjectNode app = Slipway.JSON
                .createObjectNode()
                .put("id", "/odd")
                .put("cpus", 0.1)
                .put("mem", 32)
                .put("cmd", "echo \"$TEXT\"; touch \"$TEXT\"; sleep 3600 # " + text);
        app.putObject("env").put("TEXT", text);
        ObjectNode labels = app.putObject("labels")
                .put(text, text)
                .put("HAPROXY_GROUP", text)
                .put("HAPROXY_0_VHOST", text);
        IntStream.range(0, 10_000).forEach(i -> labels.put("label-" + i, "value " + i));
        assertThat(slipway.send("POST", "/v2/apps", app.toString()).statusCode())
                .isEqualTo(201);
        String quoted = Slipway.JSON.getNodeFactory().textNode(text).toString();
        assertThat(slipway.send(
                                "POST",
                                "/v1/jobs",
                                "{\"id\":\"odd\",\"description\":" + quoted + ",\"run\":{\"cmd\":" + quoted
                                        + ",\"cpus\":0.1,\"mem\":32}}")
                        .statusCode())
                .isEqualTo(201);
        assertThat(slipway.send("PATCH", "/acs/api/v1/users/vera", "{\"description\":" + quoted + "}")
                        .statusCode())
                .isEqualTo(204);
        String typed = URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
        for (String path : List.of(
                "service/odd",
                "service/odd/-/logs",
                "service/odd/-/files",
                "jobs",
                "jobs/odd",
                "users",
                "networking/edge",
                "task?task=" + typed)) {
            ui.open("/ui/" + path);
            ui.sees(text);
            assertThat(ui.page().locator("#injected, main img").count())
                    .as(path)
                    .isZero();
        }
        ui.open("/ui/service/odd/-/edit");
        ui.page().getByText("Environment").click();
        ui.fill("Search Labels", "label-9999");
        ui.fill("label-9999", text);
        ui.sees("It is valid");
        ui.click("Deploy");
        ui.sees("and 9,991 more");
        ui.inspect("odd-text");
        assertThat(app("/odd").path("labels")).hasSize(10_003);
        assertThat(app("/odd").path("labels").path("label-9999").asText()).isEqualTo(text);
    }

    @Test
    @Order(12)
    void aLongListHasPagesAndTheBackButtonUndoesASearch() {
        send(
                "PUT",
                "/v2/apps",
                IntStream.range(1000, 1250)
                        .mapToObj(i -> "{'id':'/many/a" + i + "','cmd':'sleep 3600','instances':0}")
                        .collect(Collectors.joining(",", "[", "]")));
        ui.open("/ui/services/many");
        ui.click("Next");
        ui.sees("101 to 200 of 250");
        ui.field("Search services").pressSequentially("a1249");
        PlaywrightAssertions.assertThat(ui.page().locator("tbody tr")).hasCount(1);
        ui.page().goBack();
        ui.sees("101 to 200 of 250");
    }

    @Test
    @Order(13)
    void tabsShareOneStreamWhichSurvivesTheServer() {
        ui.open("/ui/service/shop/cart");
        List<String> streams = new ArrayList<>();
        List<Page> tabs = Stream.generate(ui::newTab).limit(7).toList(); // more than a browser has connections
        ui.sees("2 of 2 instances are ready");
        for (Page tab : tabs) {
            tab.onRequest(request -> streams.add(request.resourceType()));
            tab.navigate(slipway.url() + "/ui/service/shop/cart");
        }
        send("PATCH", "/v2/apps/shop/cart", "{'instances':3}");
        tabs.forEach(
                tab -> PlaywrightAssertions.assertThat(tab.locator("main")).containsText("3 of 3 instances are ready"));
        assertThat(streams).contains("fetch").doesNotContain("eventsource");
        tabs.forEach(Page::close);

        slipway.kill();
        ui.sees("The master does not answer");
        ui.sees("3 of 3 instances are ready");
        ui.picture("server-away");
        slipway.startAtTheSameAddress();
        ui.seesNo("The master does not answer");
        send("PATCH", "/v2/apps/shop/cart?force=true", "{'instances':1}");
        ui.sees("1 of 1 instance is ready");
    }

    @Test
    @Order(14)
    void aViewerFollowsALinkAndIsOfferedNoChanges() {
        ui.logIn("/ui/service/shop/cart/-/instances?sort=-since", "vera", PASSWORD);
        assertThat(ui.page().url()).endsWith("/ui/service/shop/cart/-/instances?sort=-since");
        ui.click("Log");
        ui.sees("served order");

        for (String path : List.of(
                "service/shop/cart/-/instances",
                "services/shop",
                "nodes/127.0.0.1",
                "jobs",
                "secrets",
                "quotas",
                "packages/kafka",
                "system",
                "service/db")) {
            ui.open("/ui/" + path);
            ui.page().locator("main .card :is(td, dd)").first().waitFor();
            assertThat(ui.page().locator("main :is(button, .button)").allInnerTexts())
                    .as(path)
                    .noneMatch(Pattern.compile(
                                    "Scale|Restart$|Stop|Delete|Edit|Kill|Terminal|Create|Drain|Remove|Run now|Change\\b|Install|Set a")
                            .asPredicate());
        }
        assertThat(ui.control("Logs").count())
                .as("no role for the files of /db")
                .isZero();
        assertThat(ui.page()
                        .request()
                        .get(slipway.url() + "/slipway/v1/overview/users")
                        .status())
                .isEqualTo(403);

        send("DELETE", "/acs/api/v1/users/vera/tokens", "");
        ui.sees("Your login has ended");
    }

    @Test
    @Order(15)
    void aDeveloperCanOnlyChangeTheirOwnGroup() {
        send("PUT", "/acs/api/v1/users/dev", "{'password':'" + PASSWORD + "'}");
        send("PUT", "/acs/api/v1/users/dev/grants", "{'role':'developer','path':'/shop'}");
        ui.logIn("/ui/service/db", "dev", PASSWORD);
        ui.sees("Definition");
        assertThat(ui.control("Edit").count()).isZero();
        ui.open("/ui/service/shop/cart");
        ui.ask("Restart");
        ui.confirm("Restart");

        ui.open("/ui/create");
        PlaywrightAssertions.assertThat(ui.field("Id")).hasValue("/shop/");
        ui.fill("Command", "true");
        ui.fill("Id", "/other");
        ui.click("Deploy");
        PlaywrightAssertions.assertThat(ui.page().locator(".submit [role=alert]"))
                .containsText("/other");
        ui.click("Log out dev");
        ui.sees("Log in to Slipway");
    }

    @Test
    @Order(16)
    void theCommandLineOpensPages(@TempDir Path folder) throws IOException {
        Path browser = Files.writeString(
                folder.resolve("browser"), "#!/bin/sh\necho \"$1\" >\"$0.new\" && mv \"$0.new\" \"$0.out\"\n");
        assertThat(browser.toFile().setExecutable(true)).isTrue();
        String token = Slipway.JSON
                .readTree(slipway.send("POST", "/acs/api/v1/tokens", "{\"name\":\"cli\"}")
                        .body())
                .path("token")
                .asText();
        Map<String, String> environment =
                Map.of("SLIPWAY_URL", slipway.url(), "SLIPWAY_TOKEN", token, "BROWSER", browser.toString());

        assertThat(Slipway.run(environment, SOON, "open", "shop", "--print").out())
                .isEqualTo(slipway.url() + "/ui/services/shop\n");
        assertThat(Slipway.run(environment, SOON, "open", "/shop/crat").err()).contains("/shop/crat");
        assertThat(Slipway.run(environment, SOON, "open", "/shop/cart").exitCode())
                .isZero();

        Path opened = Slipway.await(
                "the browser",
                SOON,
                () -> Files.exists(folder.resolve("browser.out")) ? folder.resolve("browser.out") : null);
        assertThat(opened).hasContent(slipway.url() + "/ui/service/shop/cart");
        assertThat(slipway.get("/").statusCode())
                .as("programs are not redirected")
                .isEqualTo(200);
    }
}
