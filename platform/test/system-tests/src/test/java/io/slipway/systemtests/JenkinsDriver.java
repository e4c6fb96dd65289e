package io.slipway.systemtests;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Uses a Jenkins or Hudson controller as an administrator does, through the cluster's front door. */
final class JenkinsDriver {
    private static final String JOB = """
            <?xml version='1.0' encoding='UTF-8'?>
            <project>
              <assignedNode>%s</assignedNode>
              <canRoam>false</canRoam>
              <builders><hudson.tasks.Shell><command>%s</command></hudson.tasks.Shell></builders>
            </project>
            """;

    private final Slipway slipway;
    private final String path;
    private final String[] authorization;

    /**
     * @param service the controller's name
     * @param login header fields for the cluster
     */
    JenkinsDriver(Slipway slipway, String service, List<String> login) {
        this.slipway = slipway.with(login);
        this.path = "/service/" + service;
        String token = this.slipway
                .json("/secrets/v1/secret/default/" + service + "/pool-token")
                .path("value")
                .asText();
        byte[] user = ("admin:" + token).getBytes(StandardCharsets.UTF_8);
        this.authorization =
                new String[] {"Authorization", "Basic " + Base64.getEncoder().encodeToString(user)};
    }

    /** Creates a job that runs a shell script on agents with a label. */
    void create(String job, String label, String script) {
        HttpResponse<String> answer = slipway.send(
                "POST",
                path + "/createItem?name=" + job,
                JOB.formatted(label, script.replace("&", "&amp;").replace("<", "&lt;")),
                "Content-Type",
                "application/xml",
                authorization[0],
                authorization[1]);
        if (answer.statusCode() != 200) {
            throw new AssertionError("create " + job + ": " + answer.statusCode() + " " + answer.body());
        }
    }

    /** Queues a build, without the usual quiet period. */
    void build(String job) {
        HttpResponse<String> answer = slipway.send(
                "POST", path + "/job/" + job + "/build?delay=0sec", "", authorization[0], authorization[1]);
        if (answer.statusCode() >= 400) {
            throw new AssertionError("build " + job + ": " + answer.statusCode() + " " + answer.body());
        }
    }

    /** Waits until a build has finished; returns {@code number}, {@code result}, {@code builtOn}, {@code timestamp}. */
    JsonNode awaitBuild(String job, int number, Duration limit) {
        return Slipway.await("build " + number + " of " + job + " to end", limit, () -> {
            JsonNode build = get(
                    "/job/" + job + "/" + number + "/api/json?tree=number,building,result,builtOn,timestamp,duration");
            return build.path("building").asBoolean(true) ? null : build;
        });
    }

    /** Whether a build is running. */
    boolean isBuilding(String job, int number) {
        return get("/job/" + job + "/" + number + "/api/json?tree=building")
                .path("building")
                .asBoolean();
    }

    /** Waits until a build has started and returns its node. */
    String awaitBegin(String job, int number, Duration limit) {
        return Slipway.await("build " + number + " of " + job + " to begin", limit, () -> {
            JsonNode build = get("/job/" + job + "/" + number + "/api/json?tree=building,builtOn");
            return build.path("building").asBoolean() && build.path("builtOn").isTextual() // which comes a little later
                    ? build.path("builtOn").asText()
                    : null;
        });
    }

    /** Logs in and returns the address to which the login page redirects. */
    String logIn(String user, String password) {
        return slipway.send(
                        "POST",
                        path + "/j_spring_security_check",
                        "j_username=" + user + "&j_password=" + password,
                        "Content-Type",
                        "application/x-www-form-urlencoded")
                .headers()
                .firstValue("Location")
                .orElse("");
    }

    String console(String job, int number) {
        return slipway.get(path + "/job/" + job + "/" + number + "/consoleText", authorization)
                .body();
    }

    /** The names of the build agents, without the built-in node and placeholder nodes. */
    List<String> nodes() {
        List<String> names = allNodes();
        names.removeIf(name -> name.startsWith("slipway-signpost."));
        return names;
    }

    /** The names of all nodes, including placeholder nodes. */
    List<String> allNodes() {
        List<String> names = new ArrayList<>();
        get("/computer/api/json?tree=computer[displayName]")
                .path("computer")
                .forEach(node -> names.add(node.path("displayName").asText()));
        names.removeIf(List.of("master", "Built-In Node")::contains);
        return names;
    }

    /** The response to a GET; a missing node if it does not exist or the controller does not respond. */
    JsonNode get(String what) {
        HttpResponse<String> answer = slipway.get(path + what, authorization);
        try {
            return answer.statusCode() == 200
                    ? Slipway.JSON.readTree(answer.body())
                    : Slipway.JSON.createObjectNode().path("none");
        } catch (IOException e) {
            throw new AssertionError(what + ": " + answer.body(), e);
        }
    }

    /** The names of its jobs, with the color of the last build. */
    Map<String, String> jobs() {
        Map<String, String> jobs = new TreeMap<>();
        get("/api/json?tree=jobs[name,color]")
                .path("jobs")
                .forEach(job ->
                        jobs.put(job.path("name").asText(), job.path("color").asText()));
        return jobs;
    }
}
