package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import io.slipway.http.Headers;
import io.slipway.http.HttpResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PodTest {
    private static final String STATUS = """
        [{"id":"/cart","spec":{"id":"/cart","version":"2025-12-31T23:50:00.000Z","scaling":{"kind":"fixed","instances":2},"containers":[
           {"name":"web","resources":{"cpus":0.1,"mem":32}},{"name":"log","resources":{"cpus":0.3,"mem":64}}]},
          "instances":[{"id":"cart.instance-2","status":"PENDING"},
           {"id":"cart.instance-1","status":"STABLE","agentId":"a1","agentHostname":"node1","containers":[
            {"name":"web","status":"TASK_RUNNING","statusSince":"2025-12-31T23:55:00.000Z",
             "endpoints":[{"name":"http","allocatedHostPort":31000}],"conditions":[{"name":"healthy","value":"true"}]},
            {"name":"log","status":"TASK_RUNNING","statusSince":"2025-12-31T23:55:00.000Z"}]}],
          "terminationHistory":[{"message":"exited with 3","agentId":"a1",
           "containers":[{"containerId":"cart.instance-0.log.1"}]}]}]""";

    private final FakeDoor door = new FakeDoor();

    @BeforeEach
    void script() {
        door.on("GET /v2/pods/::status", 200, STATUS)
                .on("GET /v2/queue", 200, """
                    {"queue":[{"pod":{"id":"/cart"},"count":1,"reasonsInWords":["no agent has 96 MiB"]}]}""")
                .on(
                        "PUT /v2/pods/cart",
                        http -> HttpResponse.json(200, http.text())
                                .withHeaders(Headers.of("Marathon-Deployment-Id", "d1")));
    }

    @AfterEach
    void close() {
        door.close();
    }

    @Test
    void showsContainersAndWhyAnInstanceIsMissing() {
        assertThat(CommandRun.of(door, "pod", "list").out())
                .containsPattern("/cart +web, log +0.4 +96 MiB +1/2 +waiting: no agent has 96 MiB");
        assertThat(CommandRun.of(door, "pod", "show", "cart").out())
                .startsWith("/cart: 1 of 2 instances running")
                .containsPattern("cart.instance-1 +node1 +web +healthy .* http 31000")
                .contains("the last failure: exited with 3", "waiting: no agent has 96 MiB");
    }

    @Test
    void scalesWithTheSameDefinition() {
        assertThat(CommandRun.of(door, "pod", "scale", "cart", "5").out())
                .isEqualTo("Scaled pod /cart to 5, deployment d1.\n");
        Json sent = Json.parse(door.bodies("PUT /v2/pods/cart").get(0));
        assertThat(sent.at("scaling", "instances").number(0)).isEqualTo(5);
        assertThat(sent.get("containers").items()).hasSize(2);
        assertThat(door.asked.get(door.asked.size() - 1).headers().all("If-Match"))
                .as("so that it does not undo a change by somebody else")
                .containsExactly("\"2025-12-31T23:50:00.000Z\"");
    }

    @Test
    void anUpdateKeepsTheInstancesAndRefusesTheFileOfAnotherPod() {
        CommandRun other = CommandRun.withInput(door, "{\"id\":\"/pay\"}", "pod", "update", "cart", "-");
        assertThat(other.exitCode()).isEqualTo(2);
        assertThat(other.err()).contains("is '/pay', but this would change /cart");

        assertThat(CommandRun.withInput(door, "{\"containers\":[]}", "pod", "update", "cart", "-")
                        .exitCode())
                .isZero();
        assertThat(door.bodies("PUT /v2/pods/cart")).singleElement().asString().contains("\"instances\":2");
    }

    @Test
    void aWaitThatTimesOutSaysWhy() {
        door.on("GET /v2/deployments", 200, "[{\"id\":\"d1\",\"currentStep\":1,\"totalSteps\":1}]");

        CommandRun run = CommandRun.of(door, "pod", "scale", "cart", "2", "--wait", "--timeout", "5s");

        assertThat(run.exitCode()).isNotZero();
        assertThat(run.err()).contains("waiting: no agent has 96 MiB", "slipway deployment cancel d1");
    }

    @Test
    void aDeploymentThatEndsWithoutItsInstancesIsAFailure() {
        door.on("GET /v2/deployments", 200, "[]");

        assertThat(CommandRun.of(door, "pod", "scale", "cart", "2", "--wait").err())
                .contains("ended before the pod was ready: 1 of 2 running (the last failure: exited with 3)");
    }

    @Test
    void namesWhatWasMeant() {
        assertThat(CommandRun.of(door, "pod", "show", "card").err()).contains("Did you mean '/cart'?");
        assertThat(CommandRun.of(door, "pod", "log", "cart", "db").err())
                .contains("no container 'db'; it has web, log");
    }
}
