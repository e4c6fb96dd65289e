package io.slipway.node;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.paths.Need;
import io.slipway.json.Json;
import io.slipway.node.master.Components;
import io.slipway.testing.Await;
import io.slipway.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sends the requests of {@code route-answers.txt} as each kind of caller, and writes the file again with the answers. */
final class RouteScript {
    static final String FILE = "platform/node/src/test/resources/route-answers.txt";

    private final List<HttpTransport> callers;
    private final Map<String, String> variables;
    private final List<Exchange> exchanges = new ArrayList<>();
    private HttpResponse.Full accepted = HttpResponse.empty(204);

    /** A request with its answer. Of a stream of events, only the head is kept. */
    record Exchange(HttpRequest request, HttpResponse.Full answer) {}

    /** @param callers in the order of the file's columns; the last one is an admin */
    RouteScript(List<HttpTransport> callers, Map<String, String> variables) {
        this.callers = callers;
        this.variables = new HashMap<>(variables);
    }

    String run() throws IOException {
        StringBuilder text = new StringBuilder();
        for (String line : Files.readAllLines(Checkout.path(FILE))) {
            text.append(run(line)).append('\n');
        }
        return text.toString();
    }

    List<Exchange> exchanges() {
        return exchanges;
    }

    private String run(String line) {
        String[] words = line.split(" ", 3);
        if (words[0].equals("set")) {
            variables.put(words[1], Json.parse(accepted.body()).at(words[2]).asText());
        } else if (words[0].equals("until")) {
            Await.until(
                    line,
                    () -> send(callers.get(callers.size() - 1), request("GET " + words[1]))
                            .text()
                            .contains(words[2].replace('\'', '"')));
        } else if (!line.isEmpty() && !line.startsWith("#")) {
            return asEachCaller(line.substring(line.indexOf('|') + 1).strip());
        }
        return line;
    }

    private String asEachCaller(String text) {
        HttpRequest request = request(text.replaceFirst("^once ", ""));
        StringBuilder statuses = new StringBuilder();
        for (HttpTransport caller : callers) {
            HttpResponse.Full answer = send(caller, request);
            exchanges.add(new Exchange(request, answer));
            statuses.append(answer.status()).append(' ');
            if (answer.status() < 300) {
                accepted = answer;
                if (text.startsWith("once ")) {
                    break;
                }
            }
        }
        Need need = Components.PATHS.need(request);
        return "%-32s%-9s%-15s| %s"
                .formatted(
                        statuses,
                        Components.PATHS.follower(request),
                        need == Need.VIEW || need == Need.CALL
                                ? Components.PATHS.match(request).shows()
                                : "",
                        text);
    }

    private HttpRequest request(String text) {
        String[] parts = Pattern.compile("\\$([A-Z]+)")
                .matcher(text.replace('\'', '"'))
                .replaceAll(name -> Matcher.quoteReplacement(variables.get(name.group(1))))
                .split(" ", 3);
        HttpRequest request = HttpRequest.json(parts[0], parts[1], parts.length == 3 ? parts[2] : "");
        return parts[1].equals("/v2/events") ? request.withHeaders(Headers.of("Accept", "text/event-stream")) : request;
    }

    private static HttpResponse.Full send(HttpTransport caller, HttpRequest request) {
        if (!request.path().matches("/v2/events|.*/stream")) {
            return caller.send(request).join();
        }
        CompletableFuture<HttpResponse.Full> head = new CompletableFuture<>();
        HttpTransport.StreamHandle stream = caller.stream(request, new HttpTransport.StreamListener() {
            @Override
            public void onHeaders(int status, Headers headers) {
                head.complete(new HttpResponse.Full(status, headers, new byte[0]));
            }

            @Override
            public void onBytes(byte[] piece) {}

            @Override
            public void onEnd(String failure) {
                head.completeExceptionally(new AssertionError(failure));
            }
        });
        HttpResponse.Full answer = head.join();
        stream.close();
        return answer;
    }
}
