package io.slipway.benchmarks;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import io.slipway.runtime.files.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The web UI of a {@code slipway up} in the machine's Chromium, with apps that have no instances. Times are taken in
 * the page. Each load has an empty cache; the first ones warm up the server and are not counted.
 *
 * <p>Arguments: {@code [--json] [apps (10000)] [rounds (11)]}.
 */
public final class WebUi {
    private static final int WARM_UP = 5;
    private static final String PAINTED = """
            window.painted = new Promise(done => new MutationObserver(() => {
              if (!document.querySelector('.tile')) return;
              requestAnimationFrame(() => setTimeout(() => done(performance.now())));
            }).observe(document, { childList: true, subtree: true }));""";
    private static final String KIBIBYTES =
            "performance.getEntries().reduce((all, one) => all + (one.transferSize ?? 0), 0) / 1024";
    private static final String CREATE = """
            async count => {
              const app = { cmd: 'true', instances: 0, portDefinitions: [] };
              const body = JSON.stringify(Array.from({ length: count }, (_, i) => ({ ...app, id: `/app-${i}` })));
              const headers = { 'Content-Type': 'application/json' };
              const response = await fetch('/v2/apps', { method: 'PUT', headers, body });
              if (!response.ok) throw new Error(await response.text());
              while ((await (await fetch('/v2/deployments')).json()).length) {
                await new Promise(done => setTimeout(done, 300));
              }
            }""";
    private static final String CHANGE = """
            async id => {
              await new Promise(done => setTimeout(done, 300 + 700 * Math.random()));
              const rows = () => document.querySelector('tbody').textContent;
              const shown = new Promise(done => new MutationObserver(() => rows().includes(id) && done())
                .observe(document, { childList: true, subtree: true }));
              const [headers, body] = [{ 'Content-Type': 'application/json' }, '{"cmd":"true","instances":0}'];
              const begin = performance.now();
              const response = await fetch(`/v2/apps/${id}`, { method: 'PUT', headers, body });
              if (!response.ok) throw new Error(await response.text());
              await shown;
              return performance.now() - begin;
            }""";
    private static final String FRAME = """
            async () => {
              const frames = [];
              let last = await new Promise(requestAnimationFrame);
              while (frames.length < 100) {
                scrollBy(0, 40);
                const next = await new Promise(requestAnimationFrame);
                frames.push(next - last);
                last = next;
              }
              return frames.sort((a, b) => a - b)[94];
            }""";

    private WebUi() {}

    /** Runs it. */
    public static void main(String[] arguments) throws IOException {
        Arguments given = Arguments.of(arguments, 10_000, 11);
        Path folder = Files.createTempDirectory("slipway-ui");
        try (UpProcess up = UpProcess.start(folder.resolve("home"));
                Playwright playwright = playwright()) {
            Browser browser = browser(playwright);
            list(browser, up.url(), given);
            paint(browser, up.url(), given);
        } finally {
            FileTree.delete(folder);
        }
    }

    /** Starts Playwright, which downloads no browser. */
    public static Playwright playwright() {
        return Playwright.create(
                new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
    }

    /** Starts the machine's Chromium. */
    public static Browser browser(Playwright playwright) {
        return playwright
                .chromium()
                .launch(new BrowserType.LaunchOptions()
                        .setExecutablePath(chromium())
                        .setArgs(List.of("--no-proxy-server", "--disable-gpu")));
    }

    private static Path chromium() {
        return Stream.of(System.getenv("PATH").split(":"))
                .map(folder -> Path.of(folder, "chromium"))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("chromium is not on the PATH; apt-get install chromium"));
    }

    private static void list(Browser browser, String url, Arguments given) {
        try (BrowserContext context = browser.newContext()) {
            Page page = context.newPage();
            page.navigate(url + "/ui/services");
            page.evaluate(CREATE, given.number(0));
            page.locator("tbody tr").first().waitFor();
            double[] millis = new double[given.number(1)];
            for (int i = -WARM_UP; i < millis.length; i++) { // these ids come first in the list
                millis[Math.max(0, i)] = number(page.evaluate(CHANGE, "a-" + (i + WARM_UP) + "-new"));
            }
            print("from creating an app to its row", millis, false);
            new Result("a frame while the list scrolls, 95 %", number(page.evaluate(FRAME)), "ms", "60 Hz", 1000.0 / 60)
                    .print(false);
        }
    }

    private static void paint(Browser browser, String url, Arguments given) {
        double[] millis = new double[given.number(1)];
        double kibibytes = 0;
        for (int i = -WARM_UP; i < millis.length; i++) {
            try (BrowserContext context = browser.newContext()) {
                Page page = context.newPage();
                page.addInitScript(PAINTED);
                page.navigate(url + "/ui/");
                millis[Math.max(0, i)] = number(page.evaluate("window.painted"));
                kibibytes = Math.max(kibibytes, number(page.evaluate(KIBIBYTES)));
            }
        }
        new Result("transferred until the dashboard is painted", kibibytes, "KiB", "the target", 150).print(false);
        print("the dashboard painted with its data", millis, given.json());
    }

    private static void print(String name, double[] millis, boolean json) {
        new Result(name + ", median", Result.median(millis), "ms", "the target", 1000).print(false);
        new Result(name + ", slowest", Arrays.stream(millis).max().orElseThrow(), "ms", "the target", 1000).print(json);
    }

    private static double number(@Nullable Object value) {
        return ((Number) Objects.requireNonNull(value)).doubleValue();
    }
}
