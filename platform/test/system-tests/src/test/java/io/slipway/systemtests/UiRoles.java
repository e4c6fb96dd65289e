package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.assertions.PlaywrightAssertions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What viewers and developers are offered, and the command line. Part of {@link UiSystemTest}. */
abstract class UiRoles extends UiPart {
    UiRoles(UiSystemTest all) {
        super(all);
    }

    @Test
    @Order(1)
    void aViewerFollowsALinkAndIsOfferedNoChanges() {
        // Both users also open /db, for which they have no role.
        send("POST", "/system/v1/policies", "{'hideDefinitions':false}");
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
    @Order(2)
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
    @Order(3)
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
