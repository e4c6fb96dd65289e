package io.slipway.systemtests;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.deque.html.axecore.results.Rule;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import io.slipway.testing.Await;
import io.slipway.testing.Checkout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The machine's Chromium, driven by Playwright, with one tab. It finds things by their words, as people do. */
final class UiBrowser implements AutoCloseable {
    static final String TIME_ZONE = "Asia/Tokyo";

    /** A name of this machine to which Chromium sends no fetch metadata, as to a remote host without TLS. */
    static final String PLAIN_HOST = "cluster.test";

    private static final Duration LIMIT = Duration.ofMillis(Long.getLong("slipway.ui.wait", 90_000));
    private static final Path PICTURES = Path.of("target/ui");

    private final Playwright playwright;
    private final Browser browser;
    private final String url;
    private final List<String> faults = new ArrayList<>();
    private BrowserContext context;
    private Page page;

    UiBrowser(String url) {
        this.url = url;
        playwright = Playwright.create(
                new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
        browser = playwright
                .chromium()
                .launch(new BrowserType.LaunchOptions()
                        .setExecutablePath(Checkout.path("platform/test/testing/browser/chromium"))
                        .setArgs(List.of(
                                "--no-proxy-server",
                                "--disable-gpu",
                                "--host-resolver-rules=MAP " + PLAIN_HOST + " 127.0.0.1")));
        PlaywrightAssertions.setDefaultAssertionTimeout(
                (double) Await.limit(LIMIT).toMillis());
        forget();
    }

    /** Starts again without cookies and storage. */
    void forget() {
        if (context != null) {
            context.close();
        }
        context = browser.newContext(new Browser.NewContextOptions()
                .setViewportSize(1280, 800)
                .setTimezoneId(TIME_ZONE)
                .setLocale("en-GB"));
        context.setDefaultTimeout((double) Await.limit(LIMIT).toMillis());
        context.onRequest(request -> {
            if (!request.url().startsWith(url)) {
                faults.add("a request to another site: " + request.url());
            }
        });
        page = newTab();
    }

    Page newTab() {
        Page tab = context.newPage();
        tab.onPageError(faults::add);
        tab.onDialog(dialog -> {
            faults.add("a script has opened a dialog: " + dialog.message());
            dialog.dismiss();
        });
        tab.onConsoleMessage(message -> {
            if (message.type().equals("error") && !message.text().startsWith("Failed to load resource")) {
                faults.add(tab.url() + ": " + message.text());
            }
        });
        return tab;
    }

    Page page() {
        return page;
    }

    void open(String path) {
        page.navigate(url + path);
    }

    /** Opens a path, which shows the login form, and logs in. */
    void logIn(String path, String user, String password) {
        forget();
        open(path);
        fill("User", user);
        fill("Password", password);
        click("Log in");
        page.locator("main h1").waitFor();
    }

    /** The open dialog, else the page. */
    private Locator scope() {
        Locator dialog = page.locator("dialog[open]");
        return dialog.count() > 0 ? dialog : page.locator("body");
    }

    /** The links and buttons with this name. */
    Locator control(String name) {
        Locator.GetByRoleOptions named =
                new Locator.GetByRoleOptions().setName(name).setExact(true);
        Locator scope = scope();
        return scope.getByRole(AriaRole.BUTTON, named).or(scope.getByRole(AriaRole.LINK, named));
    }

    void click(String name) {
        control(name).first().click();
    }

    /** Clicks a button that opens a dialog. */
    void ask(String name) {
        click(name);
        page.locator("dialog[open]").waitFor();
    }

    /** Clicks the button of the open dialog that ends it. */
    void confirm(String name) {
        click(name);
        PlaywrightAssertions.assertThat(page.locator("dialog[open]")).hasCount(0);
    }

    /** The first field whose label begins with this text. */
    Locator field(String label) {
        return scope().getByLabel(Pattern.compile("^\\s*" + label.replaceAll("[()]", "\\\\$0")))
                .and(page.locator("input, textarea, select"))
                .first();
    }

    void fill(String label, String text) {
        field(label).fill(text);
    }

    /** Waits until the page or its dialog has this text. */
    void sees(String text) {
        PlaywrightAssertions.assertThat(page.locator("body"))
                .containsText(
                        text,
                        new com.microsoft.playwright.assertions.LocatorAssertions.ContainsTextOptions()
                                .setUseInnerText(true));
    }

    void seesNo(String text) {
        PlaywrightAssertions.assertThat(page.locator("main")).not().containsText(text);
    }

    /** Waits for the status beside the heading. */
    void seesStatus(String status) {
        PlaywrightAssertions.assertThat(page.locator(".heading .status")).hasText(status);
    }

    /**
     * Saves the page in light, dark and phone layout. Serious findings of axe and a page that is too wide are faults.
     */
    void inspect(String name) {
        PlaywrightAssertions.assertThat(page.locator(".loading")).hasCount(0);
        check(name, new AxeBuilder(page));
        picture(name + "-light");
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
        check(name + ", dark", new AxeBuilder(page).withRules(List.of("color-contrast", "link-in-text-block")));
        picture(name + "-dark");
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.LIGHT));
        page.setViewportSize(390, 800);
        picture(name + "-phone");
        if (Boolean.TRUE.equals(page.evaluate("document.documentElement.scrollWidth > innerWidth"))) {
            faults.add(name + " is wider than a phone");
        }
        page.setViewportSize(1280, 800);
    }

    private void check(String name, AxeBuilder axe) {
        for (Rule rule : axe.setLegacyMode(true).analyze().getViolations()) {
            if (List.of("serious", "critical").contains(rule.getImpact())) {
                faults.add(name + ": " + rule.getId() + " at "
                        + rule.getNodes().get(0).getHtml() + ": "
                        + rule.getNodes().get(0).getFailureSummary());
            }
        }
    }

    /** No test looks at pictures, so only runs with {@code -Dslipway.ui.pictures=true} spend time on them. */
    void picture(String name) {
        if (!Boolean.getBoolean("slipway.ui.pictures")) {
            return;
        }
        // To hide the caret, Playwright would add a style, which the page's policy forbids.
        page.screenshot(new Page.ScreenshotOptions()
                .setPath(PICTURES.resolve(name + ".png"))
                .setCaret(com.microsoft.playwright.options.ScreenshotCaret.INITIAL));
    }

    /** The errors of scripts, violations of the policy and findings since the last call. */
    List<String> takeFaults() {
        List<String> found = List.copyOf(faults);
        faults.clear();
        return found;
    }

    @Override
    public void close() {
        playwright.close();
    }
}
