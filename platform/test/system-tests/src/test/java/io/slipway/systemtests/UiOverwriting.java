package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import io.slipway.testing.Ports;
import org.junit.jupiter.api.Test;

/** Creating never replaces, and an edit loses no other. These tests need nothing of the earlier ones. */
abstract class UiOverwriting extends UiPart {
    private static final String CHANGED = "Somebody else has changed";
    private static final String TEAM = "/slipway/v1/teams/crew";

    UiOverwriting(UiSystemTest all) {
        super(all);
    }

    @Test
    void aTeamAndItsAccountsAreNotReplaced() {
        send("PUT", TEAM, "{'limits':{'cpus':5},'accounts':[{'name':'look','role':'viewer'}]}");
        ui.open("/ui/teams");
        ask("Create a team", "Name", "crew", "CPUs, limit", "1");
        refused("Create", "the team crew exists already");

        ui.open("/ui/teams/crew");
        ask("Add a CI account", "Name", "look");
        refused("Add", "The team has look already");
        ask("Change settings", "Hosts for receivers", "mine.example.org");
        send("PATCH", TEAM, "{'receiverHosts':['theirs.example.org']}");
        refused("Save", CHANGED);
        assertThat(slipway.json(TEAM).toString())
                .contains("\"cpus\":5", "viewer", "theirs")
                .doesNotContain("mine");

        ask("Create a token", "What it is for", "short");
        ui.confirm("Create");
        ui.sees("Copy the token now");
        ui.ask("Revoke");
        ui.confirm("Revoke");
        ui.seesNo("Copy the token now");
        send("DELETE", TEAM, "");
    }

    @Test
    void aQuotaKeepsItsOtherLimits() {
        String quota =
                "{'type':'UPDATE_QUOTA','update_quota':{'quota_configs':[{'role':'batch','limits':{'cpus':{'value':%d}}}]}}";
        send("POST", "/mesos/api/v1", quota.formatted(7));
        ui.open("/ui/quotas");
        ask("Set a quota", "Disk (MiB), limit", "500", "Role", "batch");
        PlaywrightAssertions.assertThat(ui.field("CPUs, limit")).hasValue("7");
        ui.confirm("Save");
        assertThat(slipway.json("/mesos/roles").toString()).contains("\"limit\":{\"cpus\":7.0,\"disk\":500.0}");

        ask("Set a quota", "Role", "batch", "CPUs, limit", "9");
        send("POST", "/mesos/api/v1", quota.formatted(8));
        refused("Save", CHANGED);
        send("DELETE", "/mesos/quota/batch", "");
    }

    @Test
    void aJobKeepsItsIdAndTheScheduleThatIsOff() {
        String job = "{'id':'twice','description':'%s','run':{'cmd':'true','cpus':0.1,'mem':32},'schedules':["
                + "{'id':'daily','cron':'0 3 * * *'},{'id':'spare','cron':'0 4 * * *','enabled':false}]}";
        send("POST", "/v0/scheduled-jobs", job.formatted("first"));
        ui.open("/ui/jobs/twice");
        ui.click("Pause daily");
        ui.click("Resume daily");
        ui.sees("Pause daily");
        ui.sees("Resume spare");

        ui.click("Edit");
        Locator text = ui.page().locator("#source");
        String read = text.inputValue();
        text.fill(read.replace("\"twice\"", "\"other\""));
        ui.click("Save");
        ui.sees("does not match definition's id");
        text.fill(read.replace("\"true\"", "\"false\""));
        send("PUT", "/v0/scheduled-jobs/twice", job.formatted("theirs"));
        ui.ask("Save");
        ui.confirm("Merge and go on editing");
        seesNotice("Saved twice", () -> ui.click("Save"));
        assertThat(slipway.json("/v1/jobs/twice").toString()).contains("theirs", "\"cmd\":\"false\"");

        ui.click("Edit");
        text.fill("id: /twice\ncmd: date\ncpus: 0.1\nmem: 32\nschedules: [{id: spare, cron: '0 5 * * *'}]");
        ui.click("Save");
        ui.sees("0 5 * * *");
        ui.sees("Resume schedule");
        send("DELETE", "/v1/jobs/twice", "");
    }

    @Test
    void receiversAndSecretsAreNotReplaced() {
        String receiver = "/slipway/v1/alerts/receivers/chat";
        String url = "http://127.0.0.1:" + Ports.free();
        send("PUT", receiver, "{'url':'" + url + "','severity':'critical'}");
        ui.open("/ui/alerts");
        ask("Add a receiver", "Name", "chat", "URL", url);
        refused("Add", "the receiver chat exists already");
        ask("Add a receiver", "Name", "typo", "URL", url, "Teams", "shpo");
        refused("Add", "there is no team 'shpo'");
        ui.ask("Change");
        send("PATCH", receiver, "{'everySeconds':600}");
        refused("Save", CHANGED);
        send("DELETE", receiver, "");

        String secret = "/secrets/v1/secret/default/a-first";
        send("PUT", secret, "{'value':'first'}");
        ui.open("/ui/secrets");
        ask("Create a secret", "Name", "a-first", "Value", "mine");
        refused("Create", "already. Choose another name, or use Change in its row.");
        ask("Change", "Value", "mine");
        send("PATCH", secret, "{'value':'theirs'}");
        refused("Save", CHANGED);
        send("DELETE", secret, "");
    }

    @Test
    void aUserIsAddedWithTheRoleOrNotAtAll() {
        ui.open("/ui/users");
        ask("Add a user", "Name", "aaron", "Password", PASSWORD, "Repeat", "another", "Path", "/lab");
        ui.click("Add");
        ui.sees("The two passwords differ");
        ui.fill("Repeat", PASSWORD);
        ui.click("Add");
        ui.sees("Choose a role for /lab");
        ui.field("Role").selectOption("admin");
        ui.click("Add");
        ui.sees("is for the whole cluster");
        ui.field("Role").selectOption("developer");
        ui.confirm("Add");
        ui.sees("developer of /lab");

        ask("Set password", "New password", PASSWORD, "Repeat", PASSWORD);
        send("PATCH", "/acs/api/v1/users/aaron", "{'description':'theirs'}");
        refused("Set password", CHANGED);
        ui.ask("Revoke");
        ui.confirm("Revoke");
        ui.sees("could read the secrets below /lab");
        ui.inspect("warning");
        send("DELETE", "/acs/api/v1/users/aaron", "");
    }

    @Test
    void aFailedLogoutSaysSoAndNoRoleIsNoOutage() {
        send("PUT", "/acs/api/v1/users/nobody", "{'password':'" + PASSWORD + "'}");
        try (UiBrowser other = new UiBrowser(slipway.url())) {
            other.logIn("/ui/", "nobody", PASSWORD);
            other.page().waitForResponse("**/overview/stream", () -> {});
            other.sees("You have no role yet");
            other.seesNo("does not answer");

            PlaywrightAssertions.assertThat(other.control("Log out nobody")).isInViewport();
            other.page().route("**/auth/logout", Route::abort);
            other.ask("Log out nobody");
            other.sees("You may still be logged in");
            other.page().unroute("**/auth/logout");
            other.click("Log out nobody");
            other.sees("Log in to Slipway");
        }
        send("DELETE", "/acs/api/v1/users/nobody", "");
    }

    private void ask(String button, String... labelsAndValues) {
        ui.ask(button);
        for (int i = 0; i < labelsAndValues.length; i += 2) {
            ui.fill(labelsAndValues[i], labelsAndValues[i + 1]);
        }
    }

    private void refused(String button, String reason) {
        ui.click(button);
        ui.sees(reason);
        ui.confirm("Cancel");
    }
}
