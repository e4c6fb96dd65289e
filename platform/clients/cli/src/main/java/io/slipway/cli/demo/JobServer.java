package io.slipway.cli.demo;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.client.App;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.client.json.JsonException;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The jobs of a Jenkins or Hudson, over HTTP.
 *
 * @param prefix of all paths
 * @param token of the user {@code admin}
 */
record JobServer(HttpTransport transport, String prefix, String token) {
    /** The name of the controller in the cluster. */
    static final String SERVICE = "jenkins";

    private static final int TIMEOUT_SECONDS = 30;

    /** Identifies the jobs that the demo created. */
    private static final String DESCRIPTION = "Made by slipway demo ci";

    /**
     * The state of a build.
     *
     * @param number from 1
     * @param result such as {@code SUCCESS}; empty while it runs
     * @param builtOn the node
     * @param startMs start time in ms since 1970
     */
    record Build(int number, String result, String builtOn, long startMs) {}

    /** Connects to the controller in a cluster. */
    static JobServer of(Context context, SlipwayClient client) {
        String token = client.secrets()
                .find(SERVICE + "/pool-token")
                .orElseThrow(() -> new CommandException("the controller has not created the secret " + SERVICE
                        + "/pool-token; 'slipway app log " + SERVICE + "' shows why."));
        Endpoint endpoint = client.apps().find("/" + SERVICE).map(App::tasks).orElse(List.of()).stream()
                .flatMap(task -> Endpoint.of(context, task).stream())
                .findFirst()
                .orElseThrow(() -> new CommandException("/" + SERVICE + " has no running task."));
        return new JobServer(endpoint.transport(), "/service/" + SERVICE, token);
    }

    /** All jobs by name, and whether a demo created them. */
    Map<String, Boolean> jobs() {
        HttpResponse.Full answer = ask("GET", "/api/json?tree=jobs%5Bname,description%5D", new byte[0]);
        if (answer.status() != 200) {
            throw new CommandException("the controller does not list its jobs: status " + answer.status() + ".");
        }
        Map<String, Boolean> jobs = new TreeMap<>();
        parsed(answer)
                .get("jobs")
                .items()
                .forEach(job -> jobs.put(
                        job.get("name").text(""),
                        job.get("description").text("").equals(DESCRIPTION)));
        return jobs;
    }

    /**
     * Creates a job that runs a script on agents with a label, or updates a job that a demo created.
     *
     * @throws CommandException if the name belongs to a job of someone else
     */
    void put(String job, String label, String script) {
        if (!jobs().getOrDefault(job, true)) {
            throw new CommandException("the controller has a job " + job
                    + " that was not created by a demo. Rename it to run the demo here.");
        }
        byte[] xml = """
        <?xml version='1.0' encoding='UTF-8'?>
        <project>
          <description>%s</description>
          <assignedNode>%s</assignedNode>
          <canRoam>false</canRoam>
          <builders><hudson.tasks.Shell><command>%s</command></hudson.tasks.Shell></builders>
          <publishers/>
        </project>
        """.formatted(
                DESCRIPTION, label, script.replace("&", "&amp;").replace("<", "&lt;")).getBytes(StandardCharsets.UTF_8);
        boolean there = ask("GET", "/job/" + job + "/api/json", new byte[0]).status() == 200;
        String path = there ? "/job/" + job + "/config.xml" : "/createItem?name=" + job;
        HttpResponse.Full answer = ask("POST", path, xml);
        if (answer.status() >= 400) {
            throw new CommandException("the controller rejected the job " + job + ": status " + answer.status() + ".");
        }
    }

    /** Deletes a job if it exists. */
    void remove(String job) {
        HttpResponse.Full answer = ask("POST", "/job/" + job + "/doDelete", new byte[0]);
        if (answer.status() >= 400 && answer.status() != 404) {
            throw new CommandException("the controller did not delete " + job + ": status " + answer.status() + ".");
        }
    }

    /** Queues a build. */
    void build(String job) {
        HttpResponse.Full answer = ask("POST", "/job/" + job + "/build?delay=0sec", new byte[0]);
        if (answer.status() >= 400) {
            throw new CommandException(
                    "the controller did not start a build of " + job + ": status " + answer.status() + ".");
        }
    }

    /** The last build; number 0 if there was none. */
    Build last(String job) {
        HttpResponse.Full answer = ask(
                "GET",
                "/job/" + job + "/lastBuild/api/json?tree=number,building,result,builtOn,timestamp",
                new byte[0]);
        Json json = answer.status() == 200 ? parsed(answer) : Json.MISSING;
        boolean runs = json.get("building").flag(true);
        return new Build(
                (int) json.get("number").number(0),
                runs ? "" : json.get("result").text(""),
                json.get("builtOn").text(""),
                json.get("timestamp").number(0));
    }

    /** The last lines of a build's output. */
    List<String> console(String job, int number, int lines) {
        List<String> all = ask("GET", "/job/" + job + "/" + number + "/consoleText", new byte[0])
                .text()
                .lines()
                .toList();
        return all.subList(Math.max(0, all.size() - lines), all.size());
    }

    private static Json parsed(HttpResponse.Full answer) {
        try {
            return Json.parse(answer.body());
        } catch (JsonException e) {
            return Json.MISSING; // it is starting or stopping: callers retry
        }
    }

    private HttpResponse.Full ask(String method, String path, byte[] body) {
        String user = Base64.getEncoder().encodeToString(("admin:" + token).getBytes(StandardCharsets.UTF_8));
        Headers headers = Headers.of("Authorization", "Basic " + user, "Content-Type", "application/xml");
        try {
            return transport
                    .send(HttpRequest.of(method, prefix + path, headers, body))
                    .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new CommandException("the controller does not respond to " + method + " " + path + ": " + e + ".");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandException("interrupted while waiting for the controller");
        }
    }
}
