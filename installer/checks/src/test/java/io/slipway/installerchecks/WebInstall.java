package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.microsoft.playwright.Page;
import io.slipway.testing.Commands;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;

/** {@code slipway install --web}: installs a cluster with the web page and an existing {@code cluster.yaml}. */
final class WebInstall {
    private WebInstall() {}

    /** Installs the cluster with the web page, until the postflight passes. */
    static void run(Installer installer) {
        Path link = installer.folder().resolve("link.json");
        Process web = installer.started(link, "--web", "--json");
        try (Browser browser = new Browser()) {
            Page page = browser.page();
            Commands.await(
                    "the link",
                    Duration.ofMinutes(4),
                    () -> Commands.run("cat", link.toString()).contains("\n}") ? true : null);
            page.navigate(new ObjectMapper().readTree(link.toFile()).path("url").asText());
            browser.awaitText("h1", "Hosts of the cluster");
            page.click("#save");
            browser.awaitText("#checks-table", "Show passed checks");
            page.click("#checks-next");
            browser.awaitText("#plan-hosts", "slipway-agent.service");
            browser.picture("real-plan");
            page.click("#plan-next");
            browser.awaitText("#install-status", "Deploying");
            browser.picture("real-install");
            browser.awaitText("#summary-banner", "The cluster is running.");
            browser.picture("real-summary");
            page.click("#summary-end");
            browser.awaitText("#lost", "The installer has stopped.");
            assertThat(web.onExit().join().exitValue()).isZero();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            web.destroyForcibly().onExit().join();
        }
    }
}
