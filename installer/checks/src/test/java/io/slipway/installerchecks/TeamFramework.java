package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Commands;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;

/** A Mesos framework of shop's developer, at {@link #PATH}. */
final class TeamFramework implements AutoCloseable {
    static final String PATH = "/shop/own";
    private static final String API = "/mesos/api/v1/scheduler";

    private final UserDoor developer;
    private final HttpResponse<InputStream> stream;
    private final Map<String, BlockingQueue<JsonNode>> events = new ConcurrentHashMap<>();
    private final JsonNode id;
    private int launched;

    TeamFramework(UserDoor developer) {
        this.developer = developer;
        String subscribe = """
                {"type":"SUBSCRIBE","subscribe":{"framework_info":{"name":"shop-own","user":"root","role":"shop",
                 "labels":{"labels":[{"key":"SLIPWAY_PATH","value":"%s"}]}}}}""".formatted(PATH);
        stream = developer.ask("POST", API, subscribe, Map.of(), HttpResponse.BodyHandlers.ofInputStream());
        assertThat(stream.statusCode()).isEqualTo(200);
        Thread reader = new Thread(this::read, "events");
        reader.setDaemon(true);
        reader.start();
        id = next("SUBSCRIBED").at("/subscribed/framework_id");
    }

    /** In RecordIO the length before each event is a JSON value too. Updates are queued by their task. */
    private void read() {
        try (var parser = TwoTeams.JSON.createParser(stream.body())) {
            while (parser.nextToken() != null) {
                JsonNode event = parser.readValueAsTree();
                queue(event.at("/update/status/task_id/value")
                                .asText(event.path("type").asText()))
                        .add(event);
            }
        } catch (IOException e) {
            return; // closed by the test
        }
    }

    private BlockingQueue<JsonNode> queue(String kind) {
        return events.computeIfAbsent(kind, any -> new LinkedBlockingQueue<>());
    }

    private JsonNode next(String kind) {
        return Commands.await("an event for " + kind, TwoTeams.SOON, queue(kind)::poll);
    }

    /** Launches a task with these fields, and returns its id. */
    String launch(String fields) {
        JsonNode offer = next("OFFERS").at("/offers/offers/0");
        String task = "task-" + ++launched;
        call("""
                'type':'ACCEPT','accept':{'offer_ids':[%s],'filters':{'refuse_seconds':0},'operations':[
                  {'type':'LAUNCH','launch':{'task_infos':[{'name':'t','task_id':{'value':'%s'},'agent_id':%s,%s,
                    'resources':[{'name':'cpus','type':'SCALAR','scalar':{'value':0.1}},
                                 {'name':'mem','type':'SCALAR','scalar':{'value':32}}]}]}}]}""".formatted(offer.path("id"), task, offer.path("agent_id"), fields));
        return task;
    }

    /** The first status of a task. */
    JsonNode status(String task) {
        return next(task).at("/update/status");
    }

    private void call(String fields) {
        Map<String, String> header = Map.of(
                "Mesos-Stream-Id",
                stream.headers().firstValue("Mesos-Stream-Id").orElseThrow());
        String body = ("{'framework_id':" + id + "," + fields + "}").replace('\'', '"');
        HttpResponse<String> response = developer.ask("POST", API, body, header, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(202);
    }

    @Override
    public void close() throws IOException {
        call("'type':'TEARDOWN'");
        stream.body().close();
    }
}
