package io.slipway.scheduler.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** docs/reference/marathon.md has exactly the methods that the API serves, and the fields that it reads. */
class MarathonPageTest extends MarathonApiCalls {
    private static final Path PAGE = Checkout.path("docs/reference/marathon.md");
    private static final Path READERS = Checkout.path("platform/api/marathon-api/src/main/java/io/slipway/marathonapi");
    private static final Pattern ENDPOINT = Pattern.compile("(?m)^\\| ([A-Z ]+|none) \\| `(/[^`]+)`");

    /** A call that reads a field: its name is the first text among the arguments. */
    private static final Pattern READ = Pattern.compile(
            "\\b(?:atLeast|choice|flag|has|integers?|limit|list|longInteger|map|number|objects?|part|port|required|texts?|textMap|time)"
                    + "(?:OrDefault)?\\(\\s*(?:[0-9.]+,\\s*|fields,\\s*)?\"(\\w+)\"");

    private static Set<String> all(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private boolean serves(String method, String path) {
        try {
            HttpResponse response = respond(
                    HttpRequest.json(method, path, "{}").withHeaders(Headers.of("Accept", "text/event-stream")));
            return response.status() != 405
                    && !(response instanceof HttpResponse.Full full
                            && full.text().contains("URI not found"));
        } catch (CompletionException e) {
            return e.getCause() instanceof UnsupportedOperationException; // it has reached the fake, which has no pods
        }
    }

    @Test
    void eachListedPathHasExactlyTheListedMethods() throws IOException {
        List<java.util.regex.MatchResult> rows =
                ENDPOINT.matcher(Files.readString(PAGE)).results().toList();
        assertThat(rows).hasSizeGreaterThan(25);

        for (java.util.regex.MatchResult row : rows) {
            String path = row.group(2)
                    .replace("{id}", "a")
                    .replace("{task}", "a.instance-1._app.1")
                    .replace("{time}", "2026-01-01T00:00:00.000Z");
            String listed = row.group(1).equals("none") ? "" : row.group(1);
            assertThat(Stream.of("GET", "POST", "PUT", "PATCH", "DELETE")
                            .filter(method -> serves(method, path))
                            .collect(Collectors.joining(" ")))
                    .as(path)
                    .isEqualTo(listed);
        }
    }

    @Test
    void theListedFieldsAreThoseThatAreRead() throws IOException {
        Set<String> read = new TreeSet<>();
        for (String reader : List.of("App", "Container", "Check", "Pod")) {
            read.addAll(all(READ, Files.readString(READERS.resolve(reader + "Reader.java"))));
        }
        String tables = Files.readString(PAGE).split("## Fields of apps", 2)[1];
        String names = String.join(" ", all(Pattern.compile("(?m)^\\| ([^|]+)\\|"), tables));

        assertThat(all(Pattern.compile("`(\\w+)`"), names)).containsExactlyElementsOf(read);
    }

    @Test
    void theOnlySchedulerAbdicatesToItself() {
        assertThat(respond(HttpRequest.json("DELETE", "/v2/leader", "")).status())
                .isEqualTo(200);
        assertThat(scheduler.abdications).isEqualTo(1);
    }
}
