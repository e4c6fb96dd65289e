package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.slipway.testing.Await;
import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import io.slipway.testing.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A {@code slipway up} process with its own home and a free port, used as a user does. Closing it stops the tasks too.
 */
final class Slipway implements AutoCloseable {
    static final ObjectMapper JSON = new ObjectMapper();

    static final Path LAUNCHER = Checkout.path("distribution/target/slipway/bin/slipway");
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final HttpClient HTTP =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(5)).build();

    private final Path home;
    private final List<String> options;
    private Process process;
    private String url;
    private String token = "";
    private Map<String, String> login = Map.of();
    private String port;
    private long agents;
    private Map<String, String> variables = Map.of();
    private List<String> fields = List.of();

    private Slipway(Path home, List<String> options) {
        this.home = home;
        this.options = List.copyOf(options);
    }

    /** Starts a cluster on {@code home}, without a login unless the options have {@code --auth}, and waits for it. */
    static Slipway up(Path home, String... options) {
        return up(Map.of(), home, options);
    }

    /** The same with more environment variables. */
    static Slipway up(Map<String, String> variables, Path home, String... options) {
        List<String> all = new ArrayList<>(List.of(options));
        if (!all.contains("--auth")) {
            all.add("--no-login");
        }
        return start(variables, home, all);
    }

    /** Starts a cluster with the default login. Requests and commands are those of the user who has started it. */
    static Slipway asOwner(Path home, String... options) {
        return start(Map.of("SLIPWAY_CONFIG", home.resolveSibling("config").toString()), home, List.of(options));
    }

    /** From now on, commands have these variables, and requests the token that commands find with them. */
    void logInAsOwner(Map<String, String> environment) {
        login = environment;
        Outcome printed = run(environment, MINUTE, "auth", "token", "--url", url);
        assertThat(printed.exitCode()).as(printed.err()).isZero();
        token = printed.out().strip();
    }

    private static Slipway start(Map<String, String> variables, Path home, List<String> options) {
        Slipway slipway = new Slipway(home, withOwnPorts(options));
        slipway.variables = variables;
        slipway.start();
        return slipway;
    }

    /**
     * Starts a cluster as users have it: with logins, and the team {@code shop} with a quota. Requests and commands are
     * the admin's. Use this one unless a test is about clusters without logins, or has clients that cannot log in.
     */
    static Slipway withTeam(Path home, String... options) {
        assertThat(home.getParent().toFile().setExecutable(true, false))
                .as("the team's user can reach its sandboxes")
                .isTrue();
        Slipway slipway =
                up(home, Stream.concat(Stream.of("--auth"), Stream.of(options)).toArray(String[]::new));
        slipway.login = Map.of("SLIPWAY_TOKEN", slipway.logIn("admin", AuthSystemTest.passwordIn(slipway)));
        slipway.awaitAgents();
        slipway.put("/slipway/v1/teams/shop", "{'limits':{'cpus':64,'mem':65536}}");
        return slipway;
    }

    /** A client for a new developer of a path. Do not close it. */
    Slipway developer(String name, String path) {
        String password = "a long password of " + name;
        put("/acs/api/v1/users/" + name, "{'password':'" + password + "'}");
        put("/acs/api/v1/users/" + name + "/grants", "{'role':'developer','path':'" + path + "'}");
        Slipway client = at(url);
        client.login = Map.of("SLIPWAY_TOKEN", client.logIn(name, password));
        return client;
    }

    /** A shell with the login of this client. */
    TypedCommands shell(Path folder) {
        Map<String, String> environment = new HashMap<>(login);
        environment.put("SLIPWAY_URL", url);
        return new TypedCommands(folder, environment);
    }

    /** Sends JSON that is written with single quotes; it must be accepted. */
    void put(String path, String json) {
        HttpResponse<String> answer = send("PUT", path, json.replace('\'', '"'));
        assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 204);
    }

    /** The variables with which commands reach this cluster. */
    Map<String, String> environment() {
        Map<String, String> all = new HashMap<>(login);
        all.put("SLIPWAY_URL", url);
        return all;
    }

    /** Several agents keep their default ports, because {@code --resources} would give all of them the same. */
    private static List<String> withOwnPorts(List<String> options) {
        if (options.contains("--agents")) {
            return options;
        }
        List<String> all = new ArrayList<>(options);
        int value = all.indexOf("--resources") + 1;
        if (value == 0) {
            all.addAll(List.of("--resources", Ports.forTasks()));
        } else if (!all.get(value).contains("ports")) {
            all.set(value, all.get(value) + ";" + Ports.forTasks());
        }
        return all;
    }

    /** A client of a cluster whose processes the caller starts and stops. Do not close it. */
    static Slipway at(String url) {
        Slipway slipway = new Slipway(Path.of(""), List.of());
        slipway.url = url;
        return slipway;
    }

    /** A client of the same cluster that sends these header fields, and no token. Do not close it. */
    Slipway with(List<String> namesAndValues) {
        Slipway client = at(url);
        client.fields = namesAndValues;
        return client;
    }

    /** The header fields of a browser with this client's login, which leave {@code Authorization} to a service. */
    List<String> cookie() {
        return List.of("Cookie", "dcos-acs-auth-cookie=" + token, "X-Requested-With", "test");
    }

    /** Starts the process (again), and waits until it has printed its summary and its agents are back. */
    void start() {
        int printed = Files.exists(outputFile()) ? output().length() : 0;
        if (port == null) {
            port = String.valueOf(Ports.free());
        }
        List<String> command = new ArrayList<>(List.of("up", "--home", home.toString(), "--port", port));
        command.addAll(options);
        process = launch(outputFile(), command);
        url = await("up to be ready", MINUTE, () -> {
            if (!process.isAlive()) {
                throw new AssertionError("up ended with " + process.exitValue() + ":\n" + output());
            }
            try {
                return JSON.readTree(home.resolve("up.json").toFile())
                                        .path("pid")
                                        .asLong()
                                == process.pid()
                        ? JSON.readTree(home.resolve("up.json").toFile())
                                .path("url")
                                .asText()
                        : null;
            } catch (IOException e) {
                return null;
            }
        });
        Await.until("the summary of up", () -> output().indexOf("Started in ", printed) >= 0);
        agents = output().substring(printed)
                .lines()
                .filter(line -> line.startsWith("  agent  "))
                .count();
        if (!options.contains("--auth") && !options.contains("--no-login")) {
            logInAsOwner(variables);
        }
        if (!options.contains("--auth") || !login.isEmpty()) {
            awaitAgents();
        }
    }

    /** They register in the background. Until then the master knows none of their tasks, and drops a kill. */
    void awaitAgents() {
        Await.until(agents + " agents to register", () -> {
            HttpResponse<String> answer = get("/mesos/slaves");
            return answer.statusCode() == 200
                    && JSON.readTree(answer.body())
                                    .path("slaves")
                                    .valueStream()
                                    .filter(agent -> agent.path("active").asBoolean())
                                    .count()
                            >= agents;
        });
    }

    private Path outputFile() {
        return home.resolveSibling(home.getFileName() + ".out");
    }

    private Process launch(Path output, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(LAUNCHER.toString()));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().putAll(variables);
        try {
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The output and exit code of a command. */
    record Outcome(int exitCode, String out, String err) {
        /** The output as JSON. */
        JsonNode json() {
            try {
                return JSON.readTree(out);
            } catch (IOException e) {
                throw new AssertionError("not JSON: " + out + "\n" + err, e);
            }
        }
    }

    /** Runs a command of the distribution and waits for its end. */
    static Outcome run(Map<String, String> environment, Duration limit, String... arguments) {
        List<String> command = new ArrayList<>(List.of(LAUNCHER.toString()));
        command.addAll(List.of(arguments));
        try {
            Path out = Files.createTempFile("slipway", ".out");
            Path err = Files.createTempFile("slipway", ".err");
            ProcessBuilder builder =
                    new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile());
            builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
            builder.environment().putAll(environment);
            Process run = builder.start();
            if (!Await.end(run, limit)) {
                run.destroyForcibly();
                throw new AssertionError(
                        command + " took longer than " + limit + ":\n" + Files.readString(out) + Files.readString(err));
            }
            Outcome outcome = new Outcome(run.exitValue(), Files.readString(out), Files.readString(err));
            Files.delete(out);
            Files.delete(err);
            return outcome;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Runs a client command against this cluster. */
    Outcome cli(String... arguments) {
        return cli(Duration.ofMinutes(5), arguments);
    }

    /** Runs a client command as the user of {@link #logIn}. */
    Outcome cliLoggedIn(String... arguments) {
        return run(Map.of("SLIPWAY_URL", url, "SLIPWAY_TOKEN", token), Duration.ofMinutes(5), arguments);
    }

    /** Runs a client command that can take longer. */
    Outcome cli(Duration limit, String... arguments) {
        return run(environment(), limit, arguments);
    }

    String url() {
        return url;
    }

    Path home() {
        return home;
    }

    long pid() {
        return process.pid();
    }

    /** The output of {@code up}. */
    String output() {
        try {
            return Files.readString(outputFile());
        } catch (IOException e) {
            return "(no output: " + e + ")";
        }
    }

    HttpResponse<String> get(String path, String... headers) {
        return send(request(path, headers).GET());
    }

    HttpResponse<String> send(String method, String path, String body, String... headers) {
        return send(request(path, headers)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body)));
    }

    /** A Cosmos call: POST with the media types of the request and of the response. */
    HttpResponse<String> cosmos(String path, String body, String contentType, String accept) {
        return send(request(path)
                .timeout(Await.limit(MINUTE))
                .header("Content-Type", contentType)
                .header("Accept", accept)
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    /** The response to a GET as JSON; the status must be 200. */
    JsonNode json(String path) {
        HttpResponse<String> response = get(path);
        if (response.statusCode() != 200) {
            throw new AssertionError("GET " + path + ": " + response.statusCode() + " " + response.body());
        }
        try {
            return JSON.readTree(response.body());
        } catch (IOException e) {
            throw new AssertionError("GET " + path + ": " + response.body(), e);
        }
    }

    private HttpRequest.Builder request(String path, String... headers) {
        HttpRequest.Builder builder = HttpRequest.newBuilder(URI.create(path.startsWith("http") ? path : url + path))
                .timeout(Await.limit(MINUTE));
        for (int i = 0; i < headers.length; i += 2) {
            builder.header(headers[i], headers[i + 1]);
        }
        if (!fields.isEmpty()) {
            builder.headers(fields.toArray(String[]::new));
        }
        if (!token.isEmpty()) {
            builder.header("Authorization", "token=" + token);
        }
        return builder;
    }

    /** Logs in; later requests are sent as this user. Returns the token. */
    String logIn(String uid, String password) {
        String body = "{\"uid\":\"" + uid + "\",\"password\":\"" + password + "\"}";
        HttpResponse<String> answer = await("logins to be possible", MINUTE, () -> {
            HttpResponse<String> attempt = send("POST", "/acs/api/v1/auth/login", body);
            return attempt.statusCode() == 503 ? null : attempt;
        });
        try {
            token = JSON.readTree(answer.body()).path("token").asText();
            return token;
        } catch (IOException e) {
            throw new AssertionError("login: " + answer.statusCode() + " " + answer.body(), e);
        }
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Waits for a problem whose id begins with this text. */
    JsonNode awaitProblem(String id) {
        return await(
                "the problem " + id,
                Duration.ofMinutes(3),
                () -> json("/slipway/v1/problems")
                        .path("problems")
                        .valueStream()
                        .filter(problem -> problem.path("id").asText().startsWith(id))
                        .findFirst()
                        .orElse(null));
    }

    /** The running tasks of an app. */
    List<JsonNode> running(String app) {
        List<JsonNode> running = new ArrayList<>();
        HttpResponse<String> response = get("/v2/apps/" + app + "/tasks");
        if (response.statusCode() != 200) {
            return running;
        }
        try {
            JSON.readTree(response.body()).path("tasks").forEach(task -> {
                if (task.path("state").asText().equals("TASK_RUNNING")) {
                    running.add(task);
                }
            });
        } catch (IOException e) {
            throw new AssertionError(response.body(), e);
        }
        return running;
    }

    /** Waits until an app has {@code count} running tasks, and no deployment that would refuse the next change. */
    List<JsonNode> awaitRunning(String app, int count, Duration limit) {
        return await(app + " to have " + count + " running tasks and no deployment", limit, () -> {
            List<JsonNode> running = running(app);
            return running.size() == count && !isDeploying(app) ? running : null;
        });
    }

    private boolean isDeploying(String app) {
        HttpResponse<String> answer = get("/v2/apps/" + app);
        try {
            return answer.statusCode() != 200
                    || !JSON.readTree(answer.body()).at("/app/deployments").isEmpty();
        } catch (IOException e) {
            throw new AssertionError(answer.body(), e);
        }
    }

    /** Waits until an app has {@code count} running tasks, for a test that holds their deployment open. */
    List<JsonNode> awaitStarted(String app, int count, Duration limit) {
        return await(app + " to have " + count + " running tasks", limit, () -> {
            List<JsonNode> running = running(app);
            return running.size() == count ? running : null;
        });
    }

    /** Kills the process at once, as a power cut would. */
    void kill() {
        process.destroyForcibly();
        awaitEnd();
    }

    /** SIGTERM, as Ctrl-C or a service manager would, and the exit code. */
    int terminate() {
        process.destroy();
        return awaitEnd();
    }

    private int awaitEnd() {
        try {
            if (!Await.end(process, MINUTE)) {
                throw new AssertionError("up does not end:\n" + output());
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Removes every app, so that no task is left, and ends the process. */
    @Override
    public void close() {
        if (!process.isAlive()) {
            start();
        }
        send("PUT", "/v2/groups?force=true", "{\"id\":\"/\",\"apps\":[],\"groups\":[]}");
        await("every task to end", MINUTE, () -> {
            JsonNode tasks = json("/v2/tasks").path("tasks");
            return tasks.isEmpty() ? tasks : null;
        });
        terminate();
    }

    /** Waits for a value that is not null. */
    static <T> T await(String what, Duration limit, Supplier<T> probe) {
        return Commands.await(what, limit, probe);
    }
}
