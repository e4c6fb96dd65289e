package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.WaitForSelectorState;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the web UI does with a real container engine, and with an agent in a process of its own. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES, Need.CHROMIUM})
@LongTest(guards = "ui")
@SystemTest
class UiContainersSystemTest {
    private static final Duration SOON = Duration.ofMinutes(2);

    private Slipway slipway;
    private UiBrowser ui;

    @Test
    void aShellImagesNamesAndTheVolumeOfALostNode(@TempDir Path folder) throws IOException {
        try (ContainerCluster cluster = new ContainerCluster(folder);
                UiBrowser browser = new UiBrowser(cluster.slipway.url())) {
            slipway = cluster.slipway;
            ui = browser;
            String node = "/ui/nodes/" + cluster.network.address("node");
            add(
                    "{'id':'web','cpus':0.1,'mem':64,'cmd':'sleep 3600','taskKillGracePeriodSeconds':1,'container':{'docker':{'image':'nginx:1.9.14'}}}");
            runAShell();
            resolveAName(node);

            cleanImages(node, "Deleted 0 images");
            slipway.send("DELETE", "/v2/apps/web", "");
            Slipway.await(
                    "the container to be removed",
                    SOON,
                    () -> cluster.engine.docker("ps", "-aq").isBlank() ? true : null);
            cleanImages(node, "Deleted 1 image");
            assertThat(cluster.engine.docker("images")).doesNotContain("nginx");

            add(
                    "{'id':'db','cpus':0.1,'mem':32,'cmd':'sleep 3600','container':{'type':'MESOS','volumes':[{'containerPath':'data','mode':'RW','persistent':{'size':10}}]}}");
            ui.open("/ui/service/db/-/volumes");
            ui.sees("free on that disk");
            wipeWithoutTheList();
            cluster.agent.kill();
            giveUpTheVolume(cluster.network.address("node"));
            assertThat(ui.takeFaults()).isEmpty();
        }
    }

    private void add(String app) {
        HttpResponse<String> response = slipway.send("POST", "/v2/apps", app.replace('\'', '"'));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    }

    private void wipeWithoutTheList() {
        ui.page().route(address -> address.contains("/slipway/v1/volumes"), route -> route.abort());
        ui.ask("Delete");
        ui.page()
                .locator("dialog [name=unlisted]")
                .waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.ATTACHED));
        ui.field("Delete the data").check();
        ui.fill("Type", "/db");
        ui.click("Delete");
        ui.sees("because the data cannot be listed");
        ui.click("Cancel");
        ui.page().unrouteAll();
        ui.page().reload();
        ui.sees("free on that disk");
    }

    private void runAShell() {
        ui.open("/ui/service/web/-/terminal");
        ui.seesStatus("Running");
        ui.click("Start a shell");
        PlaywrightAssertions.assertThat(ui.page().locator(".xterm-accessibility-tree"))
                .containsText(Pattern.compile("[$#]"));
        ui.page().keyboard().type("test -f /.dockerenv && echo in a container $((6*7))\n");
        ui.sees("in a container 42");
    }

    private void resolveAName(String node) {
        ui.open(node);
        ui.click("Resolve a name on this node");
        ui.fill("Name to resolve", "web.marathon.mesos");
        ui.sees("web.marathon.mesos.");
    }

    private void cleanImages(String node, String outcome) {
        ui.open(node);
        ui.ask("Clean images");
        ui.confirm("Delete");
        ui.sees(outcome);
        ui.inspect("node-images");
    }

    private void giveUpTheVolume(String host) {
        String volume = ui.page().locator("tbody code + small:not(:empty)").textContent();
        Slipway.await(
                "the node to be unreachable",
                Duration.ofMinutes(4),
                () -> ui.control("Give up").count() > 0 ? true : null);
        ui.ask("Give up");
        ui.fill("Type " + host, host);
        ui.confirm("Give up");
        ui.seesNo(volume);
        ui.seesStatus("Waiting");
    }
}
