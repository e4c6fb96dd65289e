package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import io.slipway.testing.Ports;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * What users come for: deploy, fix, follow a log, roll back, install, drain, release. Part of {@link UiSystemTest}.
 */
abstract class UiJourneys extends UiPart {
    UiJourneys(UiSystemTest all) {
        super(all);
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
        ui.sees("does not fit: room for 0 of 2 instances");
        ui.inspect("create");
        ui.click("Deploy");

        ui.seesStatus("Waiting");
        ui.click("Dashboard");
        ui.click("Why it waits");
        ui.sees("asked 64.05, offered 4");
        ui.sees("Agent 127.0.0.3 is public");
        ui.inspect("service-waiting");
        ui.ask("Change what it asks for");
        ui.fill("CPUs", "0.2");
        ui.click("Deploy");
        ui.confirm("Replace the running deployment");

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

        PlaywrightAssertions.assertThat(ui.page().locator(".log"))
                .containsText(Pattern.compile("\\d\\d:\\d\\d:\\d\\d\\d?served"));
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
        String json = ui.field("JSON or YAML").inputValue();
        ui.fill("JSON or YAML", json + "x");
        PlaywrightAssertions.assertThat(ui.field("Command")).isDisabled();
        ui.fill("JSON or YAML", json.replace("YOUNGEST_FIRST", "OLDEST_FIRST").replace("of v1", "of v2"));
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
        ui.sees("of v2"); // the page begins with the version before the edit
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
        ui.seesNo("It cannot start");
        ui.inspect("package-review");
        ui.click("Install");
        ui.click("Watch it start");
        ui.seesStatus("Waiting");

        String options =
                app("/kafka").path("labels").path("DCOS_PACKAGE_OPTIONS").asText();
        assertThat(Base64.getDecoder().decode(options))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo(
                        "{\"node\":{\"mem\":9000},\"kafka\":{\"retention-hours\":24},\"security\":{\"login\":true}}");
        ui.open("/ui/service/kafka/-/deployments");
        ui.sees("Deployment started /kafka by admin");
        ui.click("Catalogue");
        ui.sees("Change options");
        ui.inspect("catalogue");

        ui.click("Change options");
        ui.click("Node");
        ui.fill("mem", "8000");
        ui.fill("heap", "64");
        ui.sees("Expected at least 128");
        ui.fill("heap", "512");
        ui.click("Review");
        ui.sees("option node.mem: 9000 -> 8000");
        assertThat(slipway.cliLoggedIn("package", "update", "kafka", "--set", "kafka.retention-hours=25", "--yes")
                        .exitCode())
                .isZero();
        ui.click("Update");
        ui.sees("Nothing was changed");
        ui.page().reload();
        ui.sees("option node.mem: 9000 -> 8000");
        ui.click("Update");
        ui.sees("/kafka is being deployed");
        assertThat(app("/kafka").path("mem").asInt()).isEqualTo(8000);
        assertThat(Base64.getDecoder()
                        .decode(app("/kafka")
                                .path("labels")
                                .path("DCOS_PACKAGE_OPTIONS")
                                .asText()))
                .asString(StandardCharsets.UTF_8)
                .contains("\"retention-hours\":25");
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

        ui.click("Resolve a name on this node");
        ui.fill("Name to resolve", "_cart-shop._tcp.marathon.mesos");
        PlaywrightAssertions.assertThat(ui.page().locator("tbody tr")).hasCount(2);
        PlaywrightAssertions.assertThat(ui.field("Resolve on").locator(":checked"))
                .hasText("On " + host);
        ui.fill("Name to resolve", "none.mesos");
        ui.sees("There is no such name");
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
        ui.sees("Old beside new");
        ui.inspect("release");
        ui.ask("Promote fully");
        ui.confirm("Promote fully");
        ui.seesStatus("Live");
        ui.open("/ui/service/shop/web/-/deployments");
        ui.sees("Release deploying /shop/web by admin");
    }

    @Test
    @Order(6)
    void theEditorStartsEveryKindOfRelease() {
        send("POST", "/v2/apps", "{'id':'/beta','cmd':'sleep 3600','cpus':0.1,'mem':32,'instances':3}");
        ui.open("/ui/service/beta");
        ui.seesStatus("Running");
        assertThat(ui.control("Why it waits").count()).isZero();

        editBeta("sleep 3601", "canary");
        ui.page().getByLabel("Compare error rates").uncheck();
        ui.field("CPUs").press("Enter"); // deploys nothing
        ui.page().reload();
        ui.sees("This is your draft");
        PlaywrightAssertions.assertThat(ui.page().locator(".release select")).hasValue("canary");
        ui.sees("It is valid");
        ui.inspect("canary-form");
        ui.click("Deploy");
        ui.sees("gets 10 % of the requests");
        ui.open("/ui/service/beta");
        ui.sees("3 old, 1 new, waits for approval");
        ui.inspect("service-canary");
        ui.click("Edit");
        ui.fill("Command", "sleep 3609");
        ui.sees("Promote or abort it first");
        ui.click("Cancel");
        ui.click("Promote");
        ui.sees("3 old, 3 new");

        ui.click("Follow the release");
        ui.ask("Abort");
        ui.confirm("Abort and roll back");
        ui.seesStatus("Rolled back");

        editBeta("sleep 3602", "blue-green");
        ui.page().getByLabel("Compare error rates").uncheck();
        ui.click("Deploy");
        ui.sees("3 old, 3 new, waits for approval");
        ui.sees("gets 0 % of the requests");
        ui.ask("Abort");
        ui.confirm("Abort and roll back");
        ui.seesStatus("Rolled back");

        ui.open("/ui/service/beta/-/configuration");
        PlaywrightAssertions.assertThat(ui.field("From version")).containsText("(aborted)");
        PlaywrightAssertions.assertThat(ui.field("From version").locator(":checked"))
                .not()
                .containsText("aborted");

        editBeta("sleep 3603", "rolling");
        ui.click("Deploy");
        ui.seesStatus("Live");
        send("DELETE", "/v2/apps/beta", "");
    }

    @Test
    @Order(6)
    void aNamedVolumeIsResizedAndNamedBeforeADrain() {
        send(
                "POST",
                "/v2/apps",
                "{'id':'/kept','cmd':'sleep 3600','cpus':0.1,'mem':32,'files':[{'path':'a','content':'a\\r\\nb'}],"
                        + "'container':{'type':'MESOS','volumes':[{'containerPath':'stuff','mode':'RW','named':{'name':'stuff','size':10}}]}}");
        ui.open("/ui/service/kept/-/edit");
        ui.page().locator("summary").getByText("Volumes").click();
        PlaywrightAssertions.assertThat(ui.field("Size (MiB)")).hasValue("10");
        ui.fill("Size (MiB)", "20");
        ui.page().locator("summary").getByText("Config files").click();
        ui.fill("Content", "a\nc");
        ui.click("Deploy");
        ui.seesStatus("Running");
        assertThat(app("/kept").at("/container/volumes/0/named/size").asInt()).isEqualTo(20);
        assertThat(app("/kept").at("/files/0/content").asText()).isEqualTo("a\r\nc");
        ui.click("Files");
        ui.sees("A volume.");

        ui.open("/ui/nodes");
        ui.click(slipway.awaitRunning("kept", 1, SOON).get(0).path("host").asText());
        ui.ask("Drain");
        PlaywrightAssertions.assertThat(ui.page().locator("dialog .note")).containsText("/kept");
        ui.confirm("Drain");
        ui.seesStatus("Drained");
        String node = ui.page().url();
        ui.open("/ui/service/kept");
        ui.seesStatus("Waiting");
        ui.sees("The drain of");
        ui.page().navigate(node);
        ui.click("Activate");
        ui.seesStatus("Active");
        send("DELETE", "/v2/apps/kept?wipe=true&force=true", "");
    }

    @Test
    @Order(6)
    void aServiceThatIsStuckInADeploymentIsStoppedInTheList() {
        send("POST", "/v2/apps", "{'id':'/stuck/web','cmd':'sleep 3600','cpus':500,'mem':32}");
        ui.open("/ui/services/stuck");
        ui.page().getByLabel("Select /stuck/web").check();
        ui.ask("Stop");
        ui.confirm("Stop");
        assertThat(app("/stuck/web").path("instances").asInt()).isZero();
        send("DELETE", "/v2/groups/stuck?force=true", "");
    }

    private void editBeta(String command, String strategy) {
        ui.open("/ui/service/beta");
        ui.seesStatus("Running");
        ui.click("Edit");
        ui.fill("Command", command);
        ui.page().locator(".release select").selectOption(strategy);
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
        aDoubleClickStartsOneRun();
        ui.sees(UiBrowser.TIME_ZONE);
        ui.inspect("job");
        ui.click("Pause schedule");
        ui.sees("Resume schedule");
        assertThat(slipway.json("/v1/jobs/shop.report/schedules")
                        .at("/0/enabled")
                        .asBoolean())
                .isFalse();
        ui.click("Resume schedule");
        ui.sees("Pause schedule");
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
        addUser("vera", "/shop");
        ui.sees("viewer of /shop");
        fillDialog("Tokens", "Create a token", "Create", "What it is for", "deployments");
        String token = ui.page().locator(".note code").textContent();
        assertThat(Slipway.at(slipway.url())
                        .get("/v2/apps", "Authorization", "token=" + token)
                        .statusCode())
                .isEqualTo(200);
        ui.page().reload();
        PlaywrightAssertions.assertThat(ui.page().locator("tbody time")).hasCount(3);

        ui.click("System");
        ui.sees("None recorded");
        assertThat(ui.page()
                        .waitForDownload(() -> ui.click("Download the state"))
                        .path())
                .isNotEmptyFile();
        ui.seesNo("None recorded");
    }

    @Test
    @Order(8)
    void aTeamIsSetUpChangedAndRemoved() {
        ui.open("/ui/");
        fillDialog(
                "Teams",
                "Create a team",
                "Create",
                "Name",
                "lab",
                "Developers",
                "admin",
                "Hosts",
                "*.lab.example.com",
                "CPUs, limit",
                "2");
        ui.sees("team-lab");
        ui.sees("developer of /lab");
        ui.ask("Reserve a name");
        ui.fill("Name", "lab.example.org");
        ui.confirm("Reserve");
        ui.sees("host:lab.example.org");
        ui.ask("Add a CI account");
        ui.fill("Name", "deploy");
        ui.confirm("Add");
        ui.sees("ci:lab:deploy");
        ui.ask("Create a token");
        ui.fill("What it is for", "pipeline");
        ui.confirm("Create");
        ui.sees("Copy the token now");
        ui.sees("Last used: never");
        ui.ask("Change settings");
        ui.fill("Hosts for receivers", "hooks.example.org");
        ui.confirm("Save");
        ui.sees("hooks.example.org");
        ui.inspect("team");
        ui.open("/ui/teams");
        ui.sees("0 of 2");
        ui.inspect("teams");
        fillDialog("lab", "Remove the team", "Remove", "Type lab to confirm", "lab");
        ui.sees("There are no teams");
        ui.sees("until the log is compacted");
    }

    @Test
    void aReceiverIsAddedAndAProblemIsSilenced() {
        send("POST", "/v2/apps", "{'id':'/noisy','cmd':'exit 3','cpus':0.01,'mem':16}");
        ui.open("/ui/");
        fillDialog(
                "Alerts",
                "Add a receiver",
                "Add",
                "Name",
                "ops",
                "URL",
                "http://127.0.0.1:" + Ports.free() + "/s3cret",
                "Teams",
                "shop");
        ui.sees("the receiver gets the problems of what runs at /shop");
        ui.click("Dismiss");
        ui.ask("Test");
        ui.sees("cannot connect to it");
        ui.confirm("Cancel");

        ui.open("/ui/");
        ui.page()
                .locator(".problems li:has-text('/noisy') button:text-is('Silence')")
                .click();
        ui.fill("Reason", MARKUP);
        ui.confirm("Silence");
        ui.sees("Silenced, ends");
        ui.picture("silenced");
        ui.click("Alerts");
        ui.sees(MARKUP);
        ui.inspect("alerts");
        assertThat(ui.page().content()).doesNotContain("s3cret");
        ui.click("End");
        ui.sees("Nothing is silenced");
        ui.ask("Remove");
        ui.confirm("Remove");
        ui.sees("There are no receivers");
        send("DELETE", "/v2/apps/noisy?force=true", "");
    }

    @Test
    @Order(9)
    void aFileShowsItsChangedLinesAndASecretIsRolledBack() {
        String secret = "/secrets/v1/secret/default/ini/key";
        send("PUT", secret, "{'value':'good'}");
        send("PATCH", secret, "{'value':'bad'}");
        String app = "{'cmd':'true','instances':0,'secrets':{'s':{'source':'ini/key'}},"
                + "'files':[{'path':'a.ini','content':'port=80\\nworkers=%d\\n'}]}";
        send("PUT", "/v2/apps/ini", app.formatted(1));
        send("PUT", "/v2/apps/ini?force=true", app.formatted(2));
        ui.open("/ui/service/ini/-/configuration");
        ui.sees("+workers=2");
        ui.picture("file-changes");
        ui.open("/ui/service/ini/-/edit");
        ui.page().locator("summary:has-text('Config files')").click();
        ui.field("Or a template").scrollIntoViewIfNeeded();
        assertThat(ui.field("Or a template").boundingBox().width).isGreaterThan(300);
        ui.picture("file-form");

        ui.open("/ui/secrets");
        ui.ask("Roll back");
        ui.field("Restart 1 service").check();
        ui.picture("secret-rollback");
        seesNotice("Rolled back ini/key", () -> ui.confirm("Roll back"));
        assertThat(slipway.json(secret).path("value").asText()).isEqualTo("good");
        send("DELETE", "/v2/apps/ini?force=true", "");
        send("DELETE", secret, "");
    }

    private void aDoubleClickStartsOneRun() {
        ui.control("Run now").dblclick();
        ui.sees("Success");
        JsonNode job = slipway.json("/v1/jobs/shop.report?embed=activeRuns,historySummary");
        assertThat(job.path("activeRuns").size()
                        + job.at("/historySummary/successCount").asInt())
                .isOne();
        assertThat(ui.page().locator("dialog[open]").count()).isZero();
    }

    private void addUser(String name, String path) {
        fillDialog("Users and tokens", "Add a user", "Add", "Name", name, "Password", PASSWORD, "Repeat", PASSWORD);
        ui.sees(name);
        assertThat(slipway.json("/acs/api/v1/users/" + name).path("grants").toString())
                .as("the defaults give no role")
                .isEqualTo("[]");
        ui.page()
                .locator("tr", new Page.LocatorOptions().setHasText(name))
                .getByText("Add a role")
                .click();
        ui.click("Add");
        ui.sees("Choose the team of this viewer");
        ui.fill("Path", path);
        ui.confirm("Add");
    }

    private void fillDialog(String page, String button, String confirmation, String... labelsAndValues) {
        ui.click(page);
        ui.ask(button);
        for (int i = 0; i < labelsAndValues.length; i += 2) {
            ui.fill(labelsAndValues[i], labelsAndValues[i + 1]);
        }
        ui.confirm(confirmation);
    }
}
