package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Commands;
import io.slipway.testing.DockerEngine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The base of the classes that share one {@link ContainerCluster}. Each test finds it without apps. */
abstract class ContainerApps {
    static final Duration SOON = Duration.ofMinutes(2);
    static final String NGINX = "'image':'nginx:1.9.14'";
    static final String PRIVATE = ContainerCluster.PRIVATE;

    /** The well-known first app of DC/OS. */
    static final String WEBSERVER =
            "{'id':'/webserver','instances':5,'cpus':0.1,'mem':128,'container':{'type':'DOCKER','docker':{'image':"
                    + "'nginx:1.9.14','network':'BRIDGE','portMappings':[{'containerPort':80,'hostPort':0}]}},"
                    + "'upgradeStrategy':{'minimumHealthCapacity':0.9},'acceptedResourceRoles':['slave_public']}";

    @RegisterExtension
    static final BeforeAllCallback ONCE = context -> context.getRoot()
            .getStore(ExtensionContext.Namespace.GLOBAL)
            .getOrComputeIfAbsent(ContainerApps.class, key -> up());

    static Path folder;
    static ContainerCluster cluster;
    static HostNetwork network;
    static DockerEngine engine;
    static RoleProcess agent;
    static Slipway slipway;

    /** JUnit closes the result after the last class. */
    private static AutoCloseable up() {
        try {
            folder = Files.createTempDirectory("containers");
            cluster = new ContainerCluster(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        network = cluster.network;
        engine = cluster.engine;
        agent = cluster.agent;
        slipway = cluster.slipway;
        return () -> {
            cluster.close();
            Commands.run("rm", "-rf", "--one-file-system", folder.toString());
        };
    }

    @AfterEach
    void removeApps() {
        slipway.send("PUT", "/v2/groups?force=true", "{\"id\":\"/\",\"apps\":[],\"groups\":[]}");
        Slipway.await(
                "all containers to be removed",
                SOON,
                () -> engine.docker("ps", "-aq").isBlank()
                                && slipway.json("/v2/tasks").path("tasks").isEmpty()
                        ? true
                        : null);
    }

    static void post(String json) {
        HttpResponse<String> response = slipway.send("POST", "/v2/apps", json.replace('\'', '"'));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    }

    /** @param fields in JSON with single quotes */
    static void add(String id, String fields) {
        post("{'id':'" + id + "','cpus':0.1,'mem':32,'backoffSeconds':600,'taskKillGracePeriodSeconds':1,"
                + "'role':'slave_public','acceptedResourceRoles':['slave_public']," + fields + "}");
    }

    static String cli(String... arguments) {
        Slipway.Outcome outcome = slipway.cli(arguments);
        assertThat(outcome.exitCode()).as(outcome.out() + outcome.err()).isZero();
        return outcome.out();
    }

    static String awaitOutput(String id, String text) {
        return Slipway.await("'" + text + "' in the output of " + id, SOON, () -> {
            String output = slipway.cli("app", "log", id, "--lines", "10000").out();
            return output.contains(text) ? output : null;
        });
    }

    static String awaitFailure(String id) {
        return Slipway.await(
                "a failure of " + id,
                SOON,
                () -> slipway.json("/v2/apps/" + id + "?embed=app.lastTaskFailure")
                        .at("/app/lastTaskFailure/message")
                        .textValue());
    }

    static void awaitHealthy(String id) {
        Slipway.await(
                id + " to be healthy",
                SOON,
                () -> slipway.json("/v2/apps/" + id).at("/app/tasksHealthy").asInt() == 1 ? true : null);
    }

    static String page(JsonNode task) {
        return Slipway.await("the page of " + task, SOON, () -> {
            try {
                return slipway.get("http://" + task.path("host").asText() + ":" + task.at("/ports/0"))
                        .body();
            } catch (UncheckedIOException e) {
                return null;
            }
        });
    }

    static String write(String name, String text) throws IOException {
        return Files.writeString(
                        Files.createDirectories(folder.resolve("files")).resolve(name), text)
                .toString();
    }
}
