package io.slipway.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.marathonapi.Group;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.scheduler.events.EventHub;
import io.slipway.scheduler.http.MarathonApi;
import io.slipway.scheduler.http.ServerInfo;
import io.slipway.testing.RandomSeeds;
import io.slipway.testing.SlowTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Valid definitions with random changes: none causes a server error, and a refused one changes nothing. */
@SlowTest
class MutatedSpecsTest {
    private static final List<String> VALUES = List.of(
            "null",
            "true",
            "0",
            "-1",
            "0.5",
            "65536",
            "1e308",
            "99999999999999999999",
            "\"\"",
            "\"a\"",
            "\"/\"",
            "\"../x\"",
            "\"(\"",
            "\"\\u0000\"",
            "[]",
            "[null]",
            "[[]]",
            "[{}]",
            "[\"a\"]",
            "{}",
            "{\"a\":null}");
    private static final String CONTAINER = """
            "container":{"type":"MESOS","docker":{"image":"nginx"},"portMappings":[{"containerPort":80,"hostPort":0,"name":"web"}],
              "volumes":[{"containerPath":"data","mode":"RW","persistent":{"type":"path","size":5,"constraints":[["path","LIKE",".*"]]}},
                {"containerPath":"/etc/key","secret":"s"},{"containerPath":"/h","hostPath":"/tmp","mode":"RO"}]}""";
    private static final String APP = """
            {"id":"/a","cmd":"serve","cpus":0.1,"mem":32,"instances":1,"env":{"A":"b","S":{"secret":"s"}},"secrets":{"s":{"source":"a/s"}},
             "labels":{"x":"y"},"constraints":[["rack","GROUP_BY","2"]],"fetch":[{"uri":"https://example.com/a.zip"}],
             "networks":[{"mode":"container/bridge"}],"resourceLimits":{"cpus":"unlimited"},"check":{"tcp":{"portIndex":0}},
             "healthChecks":[{"protocol":"MESOS_HTTP","path":"/","portIndex":0}],"readinessChecks":[{"portName":"web"}],%s}""".formatted(CONTAINER);
    private static final String POD = """
            {"id":"/p","scaling":{"kind":"fixed","instances":1},"volumes":[{"name":"v"},{"name":"d","persistent":{"size":5}}],
             "scheduling":{"backoff":{"backoff":1},"placement":{"constraints":[{"fieldName":"hostname","operator":"UNIQUE"}]}},
             "containers":[{"name":"one","exec":{"command":{"shell":"serve"}},"resources":{"cpus":0.1,"mem":32},
               "endpoints":[{"name":"web","hostPort":0}],"healthCheck":{"http":{"endpoint":"web"}},
               "volumeMounts":[{"name":"v","mountPath":"v"},{"name":"d","mountPath":"d"}]},
              {"name":"two","image":{"kind":"DOCKER","id":"nginx"},"resources":{"cpus":0.1,"mem":32},"environment":{"A":"b"}}]}""";

    private final TestCluster cluster = new TestCluster();
    private final MarathonApi api = new MarathonApi(
            cluster.api(),
            new EventHub(cluster.time.newLoop("events"), new Metrics(), "e"),
            new ServerInfo("0.1.0", "127.0.0.1:7070", 7070, false, "marathon", "*", 604_800),
            new Metrics(),
            cluster.time);

    private HttpResponse.Full call(String method, String path, String body) {
        try {
            return (HttpResponse.Full) cluster.await(
                    api.handle(HttpRequest.json(method, path, body)).toCompletableFuture());
        } catch (RuntimeException e) {
            throw new AssertionError(method + " " + path + " " + body, e);
        }
    }

    private static void mutate(JsonNode spec, Random random) {
        List<JsonNode> holders = new ArrayList<>(List.of(spec));
        for (int i = 0; i < holders.size(); i++) {
            holders.get(i).valueStream().filter(child -> !child.isEmpty()).forEach(holders::add);
        }
        JsonNode holder = holders.get(random.nextInt(3) == 0 ? 0 : random.nextInt(holders.size()));
        int index = random.nextInt(holder.size());
        JsonNode value = Json.parse(VALUES.get(random.nextInt(VALUES.size())));
        if (holder instanceof ArrayNode array) {
            array.insert(index, random.nextBoolean() ? value : array.get(index).deepCopy());
        } else if (holder instanceof ObjectNode object) {
            String name = object.propertyStream().toList().get(index).getKey();
            if (random.nextInt(5) == 0) {
                object.remove(name);
            } else {
                object.set(name, value);
            }
        }
    }

    static LongStream seeds() {
        return RandomSeeds.fixed(1, 2, 3);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void areAcceptedOrRefusedWithoutEffect(long seed) {
        cluster.master.agent(
                "a1",
                "cpus:8;mem:8192;disk:1000;disk[PATH:/data]:100;ports:[31000-31999]",
                "rack:a;container-engine:docker");
        Random random = new Random(seed);
        Map<String, String> valid = new TreeMap<>(Map.of(
                "/v2/apps",
                APP,
                "/v2/pods",
                POD,
                "/v2/groups",
                "{\"id\":\"/g\",\"apps\":[" + APP.replace("\"/a\"", "\"a\"") + "]}"));
        int[] outcomes = new int[2];
        for (int round = 0; round < 250; round++) {
            for (Map.Entry<String, String> kind : valid.entrySet()) {
                JsonNode spec = Json.parse(kind.getValue());
                for (int changes = round == 0 ? 0 : 1 + random.nextInt(2); changes > 0; changes--) {
                    mutate(spec, random);
                }
                Group before = cluster.snapshot().root();
                HttpResponse.Full response = call("POST", kind.getKey(), spec.toString());
                assertThat(response.status())
                        .as("%s: %s", spec, response.text())
                        .isLessThan(round == 0 ? 300 : 500);
                outcomes[response.status() < 300 ? 0 : 1]++;
                if (response.status() >= 300) {
                    assertThat(cluster.snapshot().root()).as(spec.toString()).isEqualTo(before);
                } else {
                    cluster.advance(Duration.ofMillis(300));
                    assertThat(call("GET", "/v2/groups?embed=group.apps&embed=group.pods&embed=group.groups", "")
                                    .status())
                            .isEqualTo(200);
                    assertThat(call("DELETE", "/v2/groups/?force=true&wipe=true", "")
                                    .status())
                            .isEqualTo(200);
                    cluster.untilDone();
                }
            }
        }
        assertThat(outcomes[0]).as("accepted").isGreaterThan(50);
        assertThat(outcomes[1]).as("refused").isGreaterThan(50);
    }
}
