package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Where objects come from, the page of folders, and previews. Part of {@link UiSystemTest}. */
abstract class UiFolders extends UiPart {
    private static final String COMMIT = "4f2a9c81d07be3365a1c0de94b7f28a6c5d3e1f0";
    private static final String BUILD = "https://ci.example.com/job/store/41/";
    private static final String BY_HAND = "Changed by hand since";
    private static final String UNDONE = "The next slipway apply of the folder live undoes this change. To keep it";
    private static final String APP = "{'id':'%s','cmd':'sleep 3600','cpus':0.1,'mem':32,'instances':0}";

    UiFolders(UiSystemTest all) {
        super(all);
    }

    /** Each object is a kind, an id and a file, with spaces between them. */
    private static ObjectNode change(String commit, String buildUrl, List<String> objects) {
        ObjectNode change =
                Slipway.JSON.createObjectNode().put("commit", commit).put("buildUrl", buildUrl);
        objects.stream()
                .map(one -> one.split(" ", 3))
                .forEach(words -> change.withArrayProperty("objects")
                        .addObject()
                        .put("kind", words[0])
                        .put("id", words[1])
                        .put("file", words[2])
                        .put("digest", "1"));
        return change;
    }

    private void record(String name, String path, ObjectNode change) {
        var answer = slipway.send("PATCH", "/slipway/v1/folders/" + name + "?path=" + path, change.toString());
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(204);
    }

    private Locator row(String text) {
        return ui.page().locator("tbody tr").filter(new Locator.FilterOptions().setHasText(text));
    }

    @Test
    @Order(1)
    void anObjectShowsItsSourceAndWhetherItWasChangedByHand() {
        send("PUT", "/slipway/v1/teams/store", "{}");
        List.of("/store/web", "/store/blog/db", "/store/own")
                .forEach(id -> send("POST", "/v2/apps", APP.formatted(id)));
        send("POST", "/v1/jobs", "{'id':'store.sum','run':{'cmd':'true','cpus':0.1,'mem':32}}");
        send("POST", "/v1/jobs/store.sum/schedules", "{'id':'yearly','cron':'0 3 1 7 *'}");
        send("PUT", "/secrets/v1/secret/default/store/API_KEY", "{'value':'1'}");
        record(
                "live",
                "/store",
                change(
                        COMMIT,
                        BUILD,
                        List.of(
                                "team store team.yaml",
                                "app /store/web apps/web.yaml",
                                "compose /store/blog blog/compose.yaml",
                                "job store.sum sum.yaml",
                                "secret store/API_KEY secrets.yaml",
                                "topic /store/kafka/orders topics.yaml")));

        ui.open("/ui/service/store/web");
        ui.sees("From apps/web.yaml in the folder live, commit 4f2a9c81d0, applied");
        ui.sees("by admin in this build.");
        PlaywrightAssertions.assertThat(ui.control("this build")).hasAttribute("href", BUILD);
        ui.seesNo(BY_HAND);
        ui.ask("Scale");
        ui.sees(UNDONE);
        ui.fill("Instances", "1");
        ui.picture("source-scale");
        ui.confirm("Scale");
        ui.sees(BY_HAND);
        ui.inspect("source");
        ui.click("Edit");
        ui.sees(UNDONE);

        ui.open("/ui/service/store/blog/db");
        ui.sees("Its Compose project /store/blog is from blog/compose.yaml");
        ui.open("/ui/jobs/store.sum");
        ui.sees("From sum.yaml");
        ui.ask("Pause schedule");
        ui.sees(UNDONE);
        ui.confirm("Pause schedule");
        ui.sees(BY_HAND);
        ui.open("/ui/teams/store");
        ui.sees("From team.yaml");
        ui.ask("Change settings");
        ui.sees(UNDONE);
    }

    @Test
    @Order(2)
    void listsShowSourcesAndWarnOnlyOfWhatAnApplyUndoes() {
        ui.open("/ui/secrets?q=store");
        ui.sees("From secrets.yaml in live, 4f2a9c81d0");
        send("PATCH", "/secrets/v1/secret/default/store/API_KEY", "{'value':'2'}");
        ui.sees(BY_HAND);
        ui.inspect("source-secret");
        ui.ask("Change");
        assertThat(ui.page().locator("dialog .note").count())
                .as("no file has its value")
                .isZero();
        ObjectNode encrypted = change(COMMIT, BUILD, List.of("secret store/API_KEY secrets.yaml"));
        encrypted.withObject("/objects/0/notes").put("source", "sops");
        record("live", "/store", encrypted);
        send("PATCH", "/secrets/v1/secret/default/store/API_KEY", "{'value':'3'}");
        ui.sees("undoes this change. To keep it, make it in its encrypted file.");
        ui.open("/ui/services/store");
        ui.field("Select /store/web").check();
        ui.click("Select all on this page");
        ui.ask("Scale");
        ui.sees("One of them is from a folder");
    }

    @Test
    @Order(3)
    void nothingIsShownWithoutARecordOrWhenTheMasterRefuses() {
        seesNoSource("/store/own");
        ui.page().route("**/slipway/v1/folders?*", route -> route.fulfill(new Route.FulfillOptions().setStatus(404)));
        try {
            seesNoSource("/store/web");
        } finally {
            ui.page().unrouteAll();
        }
    }

    @Test
    @Order(6)
    void podsPackagesAndVolumesShowTheirSources() {
        send(
                "POST",
                "/v2/pods",
                "{'id':'/store/pod','scaling':{'instances':0},'containers':[{'name':'a','exec':{'command':{'shell':'true'}},'resources':{'cpus':0.1,'mem':32}}]}");
        send(
                "POST",
                "/v2/apps",
                "{'id':'/store/db','cmd':'sleep 3600','cpus':0.1,'mem':32,'labels':{'DCOS_PACKAGE_NAME':'db','DCOS_PACKAGE_VERSION':'1'},"
                        + "'container':{'type':'MESOS','volumes':[{'containerPath':'data','mode':'RW','named':{'name':'rows','size':8}}]}}");
        slipway.awaitRunning("store/db", 1, SOON);
        record(
                "live",
                "/store",
                change(
                        COMMIT,
                        BUILD,
                        List.of(
                                "pod /store/pod pod.yaml",
                                "package /store/db db.yaml",
                                "volume /store/rows rows.yaml")));
        ui.open("/ui/service/store/pod");
        ui.sees("From pod.yaml in the folder live");
        ui.open("/ui/service/store/db");
        ui.sees("Its package /store/db is from db.yaml");
        ui.ask("Scale");
        ui.sees("of the folder live undoes this change");
        ui.open("/ui/packages");
        ui.sees("From db.yaml in live");
        ui.open("/ui/services/store");
        ui.sees("From rows.yaml in live");
        send("DELETE", "/v2/apps/store/db?force=true", "");
    }

    private void seesNoSource(String id) {
        ui.page()
                .waitForResponse("**/slipway/v1/folders?*", () -> ui.open("/ui/service" + id))
                .finished();
        ui.ask("Scale");
        assertThat(ui.page().locator(".origin, [role=alert], dialog .note.wait").count())
                .isZero();
    }

    @Test
    @Order(4)
    void aFolderOfThousandsIsSearchedAndItsTextStaysText() {
        String text = MARKUP + " " + SCRIPTS;
        record(
                "big",
                "/store",
                change(
                        COMMIT,
                        BUILD,
                        IntStream.range(1, 5000)
                                .mapToObj(i -> "topic /store/kafka/t" + i + " topics.yaml")
                                .toList()));
        record("big", "/store", change(text, "javascript:alert(1)", List.of("app /store/own " + text)));
        ui.open("/ui/service/store/own");
        ui.sees("From " + text + " in the folder big, commit " + text);
        assertThat(ui.page().locator(".origin a").allInnerTexts()).containsExactly("big");
        ui.click("big");
        ui.sees("1 to 100 of 5,000");
        PlaywrightAssertions.assertThat(row("/store/own")).containsText(text);
        assertThat(ui.page().locator("#injected, main img").count()).isZero();
        ui.click("Next");
        ui.sees("101 to 200 of 5,000");
        ui.fill("Search objects", "t4999");
        PlaywrightAssertions.assertThat(ui.page().locator("tbody tr")).hasCount(1);
        send("DELETE", "/slipway/v1/folders/big?path=/store", "");
    }

    @Test
    @Order(5)
    void foldersAreListedAndAPreviewIsRemoved() {
        ObjectNode preview = change(COMMIT, BUILD, List.of());
        preview.putObject("preview")
                .put("seconds", 3 * 86400)
                .put("cpus", 1)
                .put("mem", 512)
                .put("max", 5);
        record("review", "/store/pr-7", preview);
        send("POST", "/v2/apps", APP.formatted("/store/pr-7/web"));
        record("review", "/store/pr-7", preview.setAll(change(COMMIT, BUILD, List.of("app /store/pr-7/web web.yaml"))));
        send("DELETE", "/v1/jobs/store.sum", "");
        ui.open("/ui/service/store/pr-7/web");
        ui.sees("It is removed in 3 days.");
        ui.click("Folders");
        PlaywrightAssertions.assertThat(row("live").locator("td"))
                .containsText(new String[] {"/store", "Changed by hand", "4f2a9c81d0", "6", "3"});
        ui.sees("Preview, ends in 3 days");
        ui.inspect("folders");
        ui.click("live");
        PlaywrightAssertions.assertThat(row("store.sum")).containsText("Removed by hand");
        PlaywrightAssertions.assertThat(row("orders")).containsText("Not compared");
        assertThat(ui.control("Remove").count()).as("it is no preview").isZero();
        ui.inspect("folder");
        ui.field("Status").selectOption("changed-by-hand");
        PlaywrightAssertions.assertThat(ui.page().locator("tbody tr")).hasCount(2);

        ui.click("Folders");
        ui.ask("Remove");
        ui.fill("Type /store/pr-7", "/store");
        ui.click("Remove");
        ui.sees("Nothing was changed");
        ui.picture("preview-remove");
        ui.fill("Type /store/pr-7", "/store/pr-7");
        ui.confirm("Remove");
        PlaywrightAssertions.assertThat(row("review")).hasCount(0);
        assertThat(slipway.get("/v2/apps/store/pr-7/web").statusCode()).isEqualTo(404);
        assertThat(slipway.get("/v2/apps/store/web").statusCode()).isEqualTo(200);
    }
}
