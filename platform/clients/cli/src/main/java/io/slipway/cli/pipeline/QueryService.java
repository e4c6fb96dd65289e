package io.slipway.cli.pipeline;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.connection.TaskLogin;
import io.slipway.client.App;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Task;
import io.slipway.client.json.Json;
import io.slipway.client.json.JsonException;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.Query;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The program of a pipeline. It is reached through the masters, with the login of the cluster. If it has several
 * instances, one of them is reached directly, because each has its own uploaded files.
 *
 * @param url of its page, without a slash at the end
 * @param prefix of its paths
 * @param store the id of the Cassandra service that has its points
 */
record QueryService(String url, HttpTransport transport, String prefix, Optional<String> store) {
    private static final Pattern STORE = Pattern.compile("Endpoints /?(\\S+) cql");
    private static final String PACKAGE = "timeseries";

    /**
     * Finds the program.
     *
     * @param cluster the URL of the cluster, or several
     * @param service the group of the pipeline's apps
     * @throws CommandException if there is none that runs
     */
    static QueryService find(Context context, SlipwayClient client, String cluster, String service) {
        return find(context, client, cluster, service, false);
    }

    /** The same for dead letters. All instances answer alike, so the masters may choose one. */
    static QueryService findSink(Context context, SlipwayClient client, String cluster, String service) {
        return find(context, client, cluster, service, true);
    }

    private static QueryService find(
            Context context, SlipwayClient client, String cluster, String service, boolean letters) {
        String group = service.startsWith("/") ? service : "/" + service;
        // An installed package 0.4.0 reads the topic in an app of its own.
        App app = (letters ? client.apps().find(group + "/sink") : Optional.<App>empty())
                .or(() -> client.apps().find(group + "/query"))
                .orElseThrow(() -> missing(client, group));
        Task task = app.tasks().stream()
                .filter(one -> one.running() && !one.ports().isEmpty())
                .findFirst()
                .orElseThrow(() -> new CommandException(
                        "no task of " + app.id() + " is running; 'slipway app status " + app.id() + "' shows why."));
        Optional<String> store =
                STORE.matcher(app.command()).results().findFirst().map(found -> "/" + found.group(1));
        Optional<String> path = app.servicePath().filter(known -> app.instances() == 1 || letters);
        if (path.isPresent()) {
            String prefix = path.get().replaceFirst("/+$", "");
            String master = ApiCommand.uri(cluster).toString().replaceFirst("/+$", "");
            return new QueryService(master + prefix, context.transport(cluster), prefix, store);
        }
        String url = "http://" + task.host() + ":" + task.ports().get(0);
        return new QueryService(
                url, TaskLogin.add(client, app, context.transports().to(URI.create(url), Optional.empty())), "", store);
    }

    private static CommandException missing(SlipwayClient client, String group) {
        String others = client.apps().withLabels("DCOS_PACKAGE_NAME==" + PACKAGE).stream()
                .map(App::id)
                .filter(id -> id.endsWith("/query"))
                .map(id -> id.substring(1, id.length() - "/query".length()))
                .collect(Collectors.joining(", "));
        return new CommandException("there is no pipeline " + group + "; "
                + (others.isEmpty()
                        ? "install one with 'slipway package install " + PACKAGE + "', after the package cassandra."
                        : "use --service with one of: " + others + "."));
    }

    /**
     * Sends a request.
     *
     * @return the body of a response without an error; missing if it is empty
     * @throws CommandException with the errors of the program
     */
    Json send(String method, String path, Map<String, String> query, byte[] body) {
        HttpResponse.Full response = exchange(method, path, query, body);
        if (response.status() < 300) {
            return response.body().length == 0 ? Json.MISSING : Json.parse(response.body());
        }
        throw failure(response.status(), response.body());
    }

    /** Sends a request, and returns the response as a record. */
    <T extends Record> T send(String method, String path, Map<String, String> query, byte[] body, Class<T> type) {
        try {
            return send(method, path, query, body).as(type);
        } catch (JsonException e) {
            throw new CommandException(
                    "cannot read the response of the pipeline at " + url + ": " + e.getMessage() + ".");
        }
    }

    /** The error in a response. */
    static CommandException failure(int status, byte[] body) {
        List<String> errors;
        try {
            Json json = Json.parse(body);
            errors = json.get("errors").isMissing() // an error of the master has one message
                    ? json.get("message").text().stream().toList()
                    : json.get("errors").texts();
        } catch (JsonException e) {
            errors = List.of();
        }

        return new CommandException(
                errors.isEmpty()
                        ? "the pipeline returned status " + status + ": " + new String(body, StandardCharsets.UTF_8)
                        : String.join("\n", errors));
    }

    private HttpResponse.Full exchange(String method, String path, Map<String, String> query, byte[] body) {
        Map<String, List<String>> parameters =
                query.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, one -> List.of(one.getValue())));
        var request = new HttpRequest(method, prefix + path, new Query(parameters), Headers.NONE, body, "loopback");
        try {
            return transport.send(request).get();
        } catch (ExecutionException e) {
            String cause = e.getCause() == null
                    ? e.toString()
                    : String.valueOf(e.getCause().getMessage());
            throw new CommandException("cannot reach the pipeline at " + url + ": " + cause + ".");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandException("interrupted while waiting for the pipeline at " + url + ".");
        }
    }
}
