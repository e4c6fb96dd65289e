package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import io.slipway.testing.LongTest;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** All other pages and actions, hostile text, long lists, and a server that goes away. Part of {@link UiSystemTest}. */
abstract class UiPagesAndLimits extends UiPart {
    UiPagesAndLimits(UiSystemTest all) {
        super(all);
    }

    @Test
    @Order(1)
    void allOtherPagesCanBeRead() {
        send(
                "POST",
                "/v2/apps",
                "{'id':'/shop/payments','cmd':'echo cannot reach the bank >&2; exit 3','cpus':0.1,'mem':32,'backoffSeconds':1,'backoffFactor':4}");
        send(
                "POST",
                "/v2/apps",
                "{'id':'/db','cmd':'head -c 3145728 /dev/urandom >data/rows; echo ERROR needle; seq 30000; echo slow disk >&2; echo written; sleep 3600','cpus':0.5,'mem':512,"
                        + "'portDefinitions':[{'labels':{'VIP_0':'db'}}],"
                        + "'env':{'P':{'secret':'p'}},'secrets':{'p':{'source':'shop/db-password'}},"
                        + "'container':{'type':'MESOS','volumes':[{'containerPath':'data','mode':'RW','persistent':{'size':100}}]}}");
        send(
                "POST",
                "/v2/pods",
                "{'id':'/shop/search','containers':[{'name':'index','exec':{'command':{'shell':'echo indexed; sleep 3600'}},'resources':{'cpus':0.1,'mem':32}}]}");
        ui.open("/ui/service/db/-/logs");
        ui.sees("written");
        ui.sees("The newest 1,000 lines of 1 task");
        ui.fill("Search the log", "error");
        ui.sees("ERROR needle");
        ui.field("Regular expression").check();
        ui.fill("Search the log", "needle|disk$");
        ui.page().locator(".log > .stderr").waitFor();
        ui.sees("2 lines of 1 task");
        ui.inspect("service-logs-search");
        inspectEachPage();
    }

    private void inspectEachPage() {
        String pages = """
                dashboard | | Read the log
                services | services | Group with 4 services
                group | services/shop | exited with 3
                service | service/shop/payments | Last failure
                service-instances | service/shop/cart/-/instances | of 40 MiB
                service-history | service/shop/cart/-/history | Memory of the fullest task
                service-deployments | service/kafka/-/deployments | Plans
                service-events | service/shop/payments/-/events | Task failed
                service-endpoints | service/shop/web/-/endpoints | web.marathon.l4lb.thisdcos.directory:80
                service-volumes | service/db/-/volumes | 3 MiB used
                pod-edit | service/shop/search/-/edit | Container 1
                releases | releases | Canary
                jobs | jobs | Sums up
                pipelines | pipelines | No pipeline is installed
                builds | builds | No pool is installed
                nodes | nodes | 127.0.0.3
                topology | topology | /shop/cart
                node | nodes/127.0.0.1 | free on that disk
                node-log | nodes/127.0.0.1/-/log | ready at
                vips | networking | /shop/web
                edge | networking/edge | shop.example.com
                dns | networking/dns?name=cart.shop.marathon.mesos | 127.0.0.
                quotas | quotas | marathon
                secrets | secrets | /db
                users | users | vera
                tokens | users/tokens | deployments
                audit | users/audit | POST /v2/pods
                system | system | Up to date
                backups | system/backups | No backups are scheduled
                production | system/production | Next: slipway alert add alive
                health | system/health | Slipway Scheduler
                service-problems | service/db | Next: slipway vip list
                """;
        pages.lines().map(line -> line.split(" ?\\| ?")).forEach(page -> {
            ui.open("/ui/" + page[1]);
            ui.sees(page[2]);
            ui.inspect(page[0]);
        });
        ui.open("/ui/nodes/127.0.0.1/-/history");
        ui.sees("Whole machine");
        ui.page().locator(".chart canvas").first().waitFor();
        ui.open("/ui/");
        assertThat(ui.page().locator(".problems li").first().innerText())
                .as("the worst comes first")
                .contains("Critical");
        ui.page()
                .locator(".problems li:has-text('/shop/payments')")
                .getByText("Read the log")
                .click();
        ui.sees("cannot reach the bank");
        ui.open("/ui/service/shop/search/-/logs");
        ui.sees("indexed");
    }

    @Test
    @Order(2)
    void aProblemLeadsToTheManualAndItsSearch() {
        ui.open("/ui/");
        ui.click("What this means");
        PlaywrightAssertions.assertThat(ui.page().locator("h3:target")).isInViewport();
        ui.fill("Search the manual", "health checks");
        ui.sees("These sections fit best");
        ui.page().keyboard().press("Enter");
        PlaywrightAssertions.assertThat(ui.page()).hasURL(Pattern.compile("/docs/apps/health-checks\\.html"));
        ui.inspect("manual");
        ui.click("Web UI");
        ui.sees("Needs attention");
    }

    @Test
    @Order(2)
    void aKeyboardIsEnough() {
        ui.open("/ui/");
        ui.sees("Needs attention");
        Slipway.await("two keys within the 1.5 s that a shortcut allows", SOON, () -> {
            long begin = System.nanoTime();
            ui.page().keyboard().type("gs");
            return System.nanoTime() - begin < 1_500_000_000L ? true : null;
        });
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
    @Order(3)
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
        seesNotice("Saved shop.report", () -> ui.click("Save"));
        assertThat(slipway.json("/v1/jobs/shop.report?embed=schedules").toString())
                .contains("\"Sums up\"", "echo 18", "0 3 * * *");

        ui.open("/ui/packages");
        ui.ask("Uninstall");
        ui.fill("Type /kafka", "/kafka");
        ui.confirm("Uninstall");
        ui.seesNo("Installed");
    }

    @Test
    @Order(4)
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
        ui.sees("is '" + text + "', so edge does not serve it");
        ui.fill("Search Labels", "HAPROXY");
        ui.fill("HAPROXY_GROUP", "external");
        ui.fill("HAPROXY_0_VHOST", "odd.test");
        ui.sees("It is valid");
        ui.click("Deploy");
        ui.sees("and 9,991 more");
        ui.inspect("odd-text");
        assertThat(app("/odd").path("labels")).hasSize(10_003);
        assertThat(app("/odd").path("labels").path("label-9999").asText()).isEqualTo(text);
    }

    @Test
    @Order(5)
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
    @Order(6)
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
        ui.sees("3 of 3 instances are ready"); // each tab loads at its own pace

        slipway.kill();
        ui.sees("The master does not answer");
        ui.sees("3 of 3 instances are ready");
        ui.picture("server-away");
        slipway.start();
        ui.seesNo("The master does not answer");
        send("PATCH", "/v2/apps/shop/cart?force=true", "{'instances':1}");
        ui.sees("1 of 1 instance is ready");
    }

    @Test
    @Order(7)
    void theStreamReportsJobsSecretsAndUsersOfOthers() {
        ui.open("/ui/");
        ui.page()
                .evaluate(
                        "() => { new EventSource('/slipway/v1/overview/stream').addEventListener('changed', e => { window.heard = (window.heard ?? '') + e.data; }); }");
        Slipway.await("the stream", SOON, () -> ui.page().evaluate("window.heard"));

        send("POST", "/v1/jobs", "{'id':'of-another','run':{'cmd':'true','cpus':0.1,'mem':32}}");
        send("PUT", "/secrets/v1/secret/default/of-another", "{'value':'x'}");
        send("PATCH", "/acs/api/v1/users/vera", "{'description':'Looks on'}");

        for (String kind : List.of("jobs", "secrets", "users")) {
            Slipway.await(
                    kind,
                    SOON,
                    () -> String.valueOf(ui.page().evaluate("window.heard")).contains('"' + kind + '"') ? kind : null);
        }
    }

    @Test
    void anAppOnEveryNodeCountsForCapacity() {
        send("POST", "/v2/apps", "{'id':'/collector','cmd':'sleep 3600','cpus':0.1,'mem':32,'everyNode':true}");
        ui.open("/ui/service/collector");
        ui.sees("One instance on every node that matches");
        ui.sees("Running");
        ui.open("/ui/capacity");
        ui.sees("/collector");
        ui.sees("Without the largest node");
        ui.inspect("capacity");
        send("DELETE", "/v2/apps/collector?force=true", "");
    }

    @Test
    @LongTest(guards = "ui")
    void aGroupHasVersionsAndOneLogAndItsNodeShowsWhatItUses() {
        for (String word : List.of("first", "second")) {
            send(
                    "PUT",
                    "/v2/apps/blog/web?force=true",
                    "{'cmd':'echo " + word
                            + " words; sleep 3600','cpus':0.1,'mem':32,'constraints':[['hostname','IS','127.0.0.1']]}");
            ui.open("/ui/services/blog/-/logs");
            ui.sees(word + " words");
        }
        ui.inspect("group-logs");
        ui.click("Versions");
        ui.sees("first version");
        ui.inspect("group-versions");
        Slipway.await(
                "the deployment",
                SOON,
                () -> slipway.json("/v2/apps/blog/web").at("/app/deployments").isEmpty() ? true : null);
        ui.ask("Roll back to this");
        ui.sees("It runs no jobs");
        ui.confirm("Roll back");
        ui.seesStatus("Live");
        assertThat(app("/blog/web").path("cmd").asText()).contains("first");
        ui.open("/ui/service/blog/web");
        ui.ask("Scale");
        ui.field("Instances").fill("500");
        ui.page().locator("dialog .note.wait").waitFor();
        ui.picture("scale-forecast");
        ui.open("/ui/nodes/127.0.0.1?sort=-memUsed");
        ui.sees("% busy");
        ui.sees("/blog/web");
        ui.inspect("node-use");
        send("DELETE", "/v2/groups/blog?force=true", "");
    }
}
