package io.slipway.installerchecks;

import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.TimeoutError;
import io.slipway.testing.Checkout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** One page in the Chromium of this machine. Used by one thread. */
final class Browser implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(4);

    private final Playwright playwright =
            Playwright.create(new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
    private final Page page;

    Browser() {
        Path chromium = Checkout.path("platform/test/testing/browser/chromium");
        page = playwright
                .chromium()
                .launch(new BrowserType.LaunchOptions()
                        .setExecutablePath(chromium)
                        .setArgs(List.of("--no-proxy-server", "--disable-gpu")))
                .newPage();
        page.setViewportSize(1280, 1000);
        page.setDefaultTimeout((double) LIMIT.toMillis());
    }

    Page page() {
        return page;
    }

    /** Waits until a visible element contains a text. */
    void awaitText(String selector, String text) {
        try {
            page.locator(selector)
                    .filter(new Locator.FilterOptions().setHasText(text).setVisible(true))
                    .first()
                    .waitFor();
        } catch (TimeoutError e) {
            throw new AssertionError(
                    "no '" + text + "' in " + selector + "; the page has\n" + page.innerText("body"), e);
        }
    }

    /** Saves a screenshot in the folder that {@code -Dslipway.pictures} names, if any. */
    void picture(String name) {
        String folder = System.getProperty("slipway.pictures", "");
        if (!folder.isEmpty()) {
            page.screenshot(new Page.ScreenshotOptions().setFullPage(true).setPath(Path.of(folder, name + ".png")));
        }
    }

    @Override
    public void close() {
        playwright.close();
    }
}
