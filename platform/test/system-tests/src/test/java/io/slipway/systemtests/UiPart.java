package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestMethodOrder;

/** Tests that share the cluster and the browser of {@link UiSystemTest}. Each builds on what the earlier ones left. */
@TestMethodOrder(OrderAnnotation.class)
abstract class UiPart {
    static final Duration SOON = Duration.ofMinutes(2);
    static final String PASSWORD = "a long password of a user";
    static final String MARKUP = "<img src=x onerror=alert(1)><b id=injected>\"'&amp;";
    static final String SCRIPTS = "商店 متجر Магазин 🛒";

    private static final String RECORD_NOTICES = """
            () => {
              window.notices = '';
              new MutationObserver(() => { window.notices += document.querySelector('main .notice').innerText; })
                .observe(document.querySelector('main'), { subtree: true, childList: true, characterData: true });
            }""";

    final Slipway slipway;
    final UiBrowser ui;

    UiPart(UiSystemTest all) {
        slipway = all.slipway();
        ui = all.ui();
    }

    @AfterEach
    void nothingWentWrongInTheBrowser(TestInfo test) {
        ui.picture("end-of/" + test.getTestMethod().orElseThrow().getName());
        assertThat(ui.takeFaults()).isEmpty();
    }

    /** Single quotes in the body stand for double ones. */
    void send(String method, String path, String body) {
        HttpResponse<String> response = slipway.send(method, path, body.replace('\'', '"'));
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 299);
    }

    /** Waits for the notice of an action. It is shown for only six seconds, so the page records it. */
    void seesNotice(String text, Runnable action) {
        ui.page().evaluate(RECORD_NOTICES);
        action.run();
        Slipway.await("the notice " + text, SOON, () -> {
            String notices = String.valueOf(ui.page().evaluate("window.notices"));
            return notices.contains(text) ? notices : null;
        });
    }

    JsonNode app(String id) {
        return slipway.json("/v2/apps" + id).path("app");
    }
}
