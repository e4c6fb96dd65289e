package io.slipway.mesoswire;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.json.Json;
import java.io.IOException;
import java.util.Random;
import org.apache.mesos.v1.Protos;
import org.apache.mesos.v1.scheduler.Protos.Call;
import org.apache.mesos.v1.scheduler.Protos.Event;
import org.junit.jupiter.api.Test;

class FormatTest {
    private static HttpRequest post(String type, byte[] body) {
        return HttpRequest.of("POST", "/", Headers.of("Content-Type", type), body);
    }

    private static Format accepted(String accept) {
        return Format.accepted(HttpRequest.of("POST", "/", Headers.of("Accept", accept), new byte[0]));
    }

    private static int refusal(Runnable action) {
        return org.assertj.core.api.Assertions.catchThrowableOfType(Refusal.class, action::run)
                .response()
                .status();
    }

    @Test
    void aCallWithMapsBytesAndInfinityComesBackUnchanged() throws IOException {
        Protos.TaskInfo task = Protos.TaskInfo.newBuilder()
                .setName("é")
                .setTaskId(Protos.TaskID.newBuilder().setValue("t"))
                .setAgentId(Protos.AgentID.newBuilder().setValue("a"))
                .setData(ByteString.copyFrom(new byte[] {0, -1, -128}))
                .putLimits(
                        "cpus",
                        Protos.Value.Scalar.newBuilder()
                                .setValue(Double.POSITIVE_INFINITY)
                                .build())
                .setKillPolicy(Protos.KillPolicy.newBuilder()
                        .setGracePeriod(Protos.DurationInfo.newBuilder().setNanoseconds(Long.MAX_VALUE)))
                .build();
        Call call = Call.newBuilder()
                .setType(Call.Type.ACCEPT)
                .setAccept(Call.Accept.newBuilder()
                        .addOperations(Protos.Offer.Operation.newBuilder()
                                .setType(Protos.Offer.Operation.Type.LAUNCH)
                                .setLaunch(Protos.Offer.Operation.Launch.newBuilder()
                                        .addTaskInfos(task))))
                .build();

        JsonNode json = Format.body(post("application/x-protobuf", call.toByteArray()), MessageType.SCHEDULER_CALL);

        JsonNode read = json.at("/accept/operations/0/launch/task_infos/0");
        assertThat(read.at("/limits/cpus/value").asText()).isEqualTo("Infinity");
        assertThat(read.path("data").asText()).isEqualTo("AP+A");
        assertThat(Call.parseFrom(Format.PROTOBUF.write(MessageType.SCHEDULER_CALL, json)))
                .isEqualTo(call);
    }

    @Test
    void additionsAreLeftOutAndLargeUnsignedNumbersKept() throws IOException {
        JsonNode json = Json.parse("""
            {"type":"SUBSCRIBED","subscribed":{"framework_id":{"value":"f"},"ours":1,
             "master_info":{"id":"m","ip":4294967295,"port":1,"capabilities":[{"type":"OURS"}]}}}""");

        Event event = Event.parseFrom(Format.PROTOBUF.write(MessageType.SCHEDULER_EVENT, json));

        assertThat(Integer.toUnsignedLong(event.getSubscribed().getMasterInfo().getIp()))
                .isEqualTo(4_294_967_295L);
        assertThat(event.getSubscribed().getMasterInfo().getCapabilities(0).hasType())
                .isFalse();
    }

    @Test
    void jsonIsPreferredAsInMesos() {
        assertThat(accepted("application/x-protobuf, application/json")).isEqualTo(Format.JSON);
        assertThat(accepted("*/*")).isEqualTo(Format.JSON);
        assertThat(accepted("application/x-protobuf")).isEqualTo(Format.PROTOBUF);
        assertThat(refusal(() -> accepted("text/html"))).isEqualTo(406);
    }

    @Test
    void anyBytesAreReadOrRefused() {
        assertThat(refusal(() -> Format.body(post("text/plain", new byte[0]), MessageType.MASTER_CALL)))
                .isEqualTo(415);
        Random random = new Random(1);
        int refused = 0;
        for (int i = 0; i < 20_000; i++) {
            byte[] bytes = new byte[random.nextInt(8)];
            random.nextBytes(bytes);
            try {
                assertThat(Format.body(post("application/x-protobuf", bytes), MessageType.SCHEDULER_CALL)
                                .isObject())
                        .isTrue();
            } catch (Refusal e) {
                assertThat(e.response().status()).isEqualTo(400);
                refused++;
            }
        }
        assertThat(refused).isBetween(1, 19_999);
    }

    @Test
    void theEmptyMessageThatMakesAResourceRevocableIsKept() {
        Protos.Resource lent = Protos.Resource.newBuilder()
                .setName("cpus")
                .setType(Protos.Value.Type.SCALAR)
                .setRevocable(Protos.Resource.RevocableInfo.getDefaultInstance())
                .build();
        Call call = Call.newBuilder()
                .setType(Call.Type.REQUEST)
                .setRequest(Call.Request.newBuilder()
                        .addRequests(Protos.Request.newBuilder().addResources(lent)))
                .build();

        JsonNode json = Format.body(post("application/x-protobuf", call.toByteArray()), MessageType.SCHEDULER_CALL);

        assertThat(json.at("/request/requests/0/resources/0/revocable").toString())
                .isEqualTo("{}");
        assertThat(ToProtobuf.message(Call.getDescriptor(), json).toByteArray()).isEqualTo(call.toByteArray());
    }
}
