package io.slipway.benchmarks.features;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import io.slipway.benchmarks.WebUi;
import io.slipway.benchmarks.features.Meter.Response;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Loads the pages of the web UI in Chromium, and the tabs that they have. */
final class Pages {
    /** A page is complete when no request is open, nothing says that it loads, and nothing has changed for 150 ms. */
    private static final String WATCH = """
            let [open, changed] = [0, 0];
            const touch = () => { changed = performance.now(); };
            const counted = call => function (...all) {
              if (String(all[0]).includes('/overview/changes')) return call.apply(this, all);
              open++;
              return call.apply(this, all).finally(() => { open--; touch(); });
            };
            window.fetch = counted(fetch);
            for (const name of ['json', 'text']) Response.prototype[name] = counted(Response.prototype[name]);
            new MutationObserver(touch).observe(document, { childList: true, subtree: true });
            window.complete = async () => {
              const loading = () => !document.querySelector('h1')
                || document.querySelector('.loading,[aria-busy=true]');
              while (open > 0 || loading() || performance.now() - changed < 150) {
                if (performance.now() > 60000) throw new Error('the page is still loading');
                await new Promise(done => setTimeout(done, 25));
              }
              const bytes = performance.getEntries().reduce((all, one) => all + (one.transferSize ?? 0), 0);
              return [bytes, performance.now() - changed];
            };""";

    private static final String TABS = """
            [...document.querySelectorAll('nav[aria-label=Sections] a:not([aria-current])')]
              .map(tab => tab.getAttribute('href').replace(/\\/$/, ''))""";

    private Pages() {}

    /** @param filled replaces the variables of an address */
    static void measure(Cluster cluster, Meter meter, List<String> addresses, UnaryOperator<String> filled)
            throws Exception {
        try (Playwright playwright = WebUi.playwright()) {
            Page page = WebUi.browser(playwright)
                    .newPage(new Browser.NewPageOptions()
                            .setExtraHTTPHeaders(Map.of("Authorization", cluster.authorization)));
            page.addInitScript(WATCH);
            meter.reference("a page without data", () -> load(page, cluster.up.url() + "/ui/none"));
            Deque<String> queue =
                    new ArrayDeque<>(addresses.stream().map(filled).toList());
            Set<String> seen = new HashSet<>(queue);
            while (!queue.isEmpty()) {
                String address = queue.removeFirst();
                meter.measure(address, false, () -> load(page, cluster.up.url() + address));
                if (meter.selects(address) && !address.contains("/-/") && page.evaluate(TABS) instanceof List<?> tabs) {
                    tabs.stream().map(String::valueOf).filter(seen::add).forEach(queue::add);
                }
            }
        }
    }

    private static Response load(Page page, String url) throws IOException {
        page.navigate(url);
        if (page.evaluate("complete()") instanceof List<?> result
                && result.getFirst() instanceof Number bytes
                && result.getLast() instanceof Number idle) {
            return new Response(bytes.longValue(), idle.doubleValue());
        }
        throw new IOException("the page has reported no figures");
    }
}
