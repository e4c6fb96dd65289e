package io.slipway.marathonapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.marathonapi.PodInstance.Container;
import io.slipway.marathonapi.PodInstance.Endpoint;
import io.slipway.marathonapi.PodInstance.Status;
import io.slipway.resources.Resources;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodStatusJsonTest {
    private static final Instant SINCE = Instant.parse("2026-01-02T00:00:00Z");
    private static final Instant EARLIER = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant NOW = Instant.parse("2026-01-03T00:00:00Z");
    private static final PodDefinition POD = PodSpecs.read(
                    AppSpecsTest.json("{'id':'/g/a','version':'2026-01-01T00:00:00Z','containers':[{'name':'c',"
                            + "'resources':{'cpus':1,'mem':32},'exec':{'command':{'shell':'x'}}}]}"),
                    null)
            .pod();

    private static PodInstance instance(Status status, Instant since, Container... containers) {
        return new PodInstance(
                "g_a.instance-1", status, since, EARLIER, null, null, null, null, "*", null, List.of(containers), "");
    }

    private static String text(Object json) {
        return json.toString().replace('"', '\'');
    }

    @Test
    void showsEverythingKnownOfAnInstance() {
        Container container = new Container(
                "c",
                "TASK_FAILED",
                SINCE,
                "id",
                List.of(new Endpoint("http", 31000), new Endpoint("inner", null)),
                false,
                "exited",
                7);
        PodInstance instance = new PodInstance(
                "g_a.instance-1",
                Status.DEGRADED,
                SINCE,
                EARLIER,
                "host",
                "agent",
                "region",
                "zone",
                "role",
                Resources.parse("cpus:0.5;mem:64;disk:10;gpus:1"),
                List.of(container),
                "");

        assertThat(text(PodStatusJson.instance(POD, instance, NOW)))
                .isEqualTo("{'id':'g_a.instance-1','status':'DEGRADED','statusSince':'2026-01-02T00:00:00.000Z',"
                        + "'agentHostname':'host','agentId':'agent','agentRegion':'region','agentZone':'zone',"
                        + "'resources':{'cpus':0.5,'mem':64,'disk':10,'gpus':1},'networks':[],'containers':[{"
                        + "'name':'c','status':'TASK_FAILED','statusSince':'2026-01-02T00:00:00.000Z',"
                        + "'containerId':'id','endpoints':[{'name':'http','allocatedHostPort':31000},"
                        + "{'name':'inner'}],'conditions':[{'name':'healthy','value':'false',"
                        + "'lastChanged':'2026-01-02T00:00:00.000Z','lastUpdated':'2026-01-03T00:00:00.000Z'}],"
                        + "'message':'exited','termination':{'exitCode':7,'message':'exited'},"
                        + "'lastUpdated':'2026-01-03T00:00:00.000Z','lastChanged':'2026-01-02T00:00:00.000Z'}],"
                        + "'specReference':'/v2/pods/g/a::versions/2026-01-01T00:00:00.000Z','role':'role',"
                        + "'lastUpdated':'2026-01-03T00:00:00.000Z','lastChanged':'2026-01-02T00:00:00.000Z'}");
    }

    @Test
    void leavesOutWhatIsNotKnownYet() {
        Container container = new Container("c", "TASK_STAGING", SINCE, null, List.of(), null, "", null);

        assertThat(text(PodStatusJson.instance(POD, instance(Status.PENDING, SINCE, container), NOW)))
                .isEqualTo("{'id':'g_a.instance-1','status':'PENDING','statusSince':'2026-01-02T00:00:00.000Z',"
                        + "'networks':[],'containers':[{'name':'c','status':'TASK_STAGING',"
                        + "'statusSince':'2026-01-02T00:00:00.000Z','endpoints':[],"
                        + "'lastUpdated':'2026-01-03T00:00:00.000Z','lastChanged':'2026-01-02T00:00:00.000Z'}],"
                        + "'specReference':'/v2/pods/g/a::versions/2026-01-01T00:00:00.000Z','role':'*',"
                        + "'lastUpdated':'2026-01-03T00:00:00.000Z','lastChanged':'2026-01-02T00:00:00.000Z'}");
    }

    /** As many stable instances as the pod asks for, and no others. */
    @ParameterizedTest
    @CsvSource({
        "0, '', STABLE",
        "1, '', DEGRADED",
        "1, STABLE, STABLE",
        "1, STAGING, DEGRADED",
        "2, STABLE, DEGRADED",
        "2, STABLE STABLE, STABLE",
        "1, STABLE STABLE, DEGRADED",
        "1, STABLE TERMINAL, DEGRADED"
    })
    void isStableWithAllItsInstances(int wanted, String statuses, String expected) {
        List<PodInstance> instances = Arrays.stream(statuses.split(" "))
                .filter(status -> !status.isEmpty())
                .map(status -> instance(Status.valueOf(status), SINCE))
                .toList();

        assertThat(PodStatusJson.write(POD.withInstances(wanted), instances, List.of(), NOW)
                        .get("status")
                        .asText())
                .isEqualTo(expected);
    }

    @Test
    void showsThePodWithTheTimeOfItsLastChangeAndItsFailures() {
        TaskFailure failure = new TaskFailure(
                POD.id(), "g_a.instance-9.c.2", "TASK_FAILED", "exited", "h", EARLIER, SINCE, null, null, 1);

        ObjectNode json = PodStatusJson.write(
                POD, List.of(instance(Status.STABLE, SINCE), instance(Status.STABLE, EARLIER)), List.of(failure), NOW);

        assertThat(json.get("id").asText()).isEqualTo("/g/a");
        assertThat(json.get("spec")).isEqualTo(PodJson.write(POD));
        assertThat(json.get("instances")).hasSize(2);
        assertThat(json.get("statusSince").asText()).isEqualTo("2026-01-02T00:00:00.000Z");
        assertThat(json.get("lastChanged").asText()).isEqualTo("2026-01-02T00:00:00.000Z");
        assertThat(json.get("lastUpdated").asText()).isEqualTo("2026-01-03T00:00:00.000Z");
        assertThat(text(json.get("terminationHistory")))
                .isEqualTo("[{'instanceID':'g_a.instance-9','terminatedAt':'2026-01-02T00:00:00.000Z',"
                        + "'containers':[{'containerId':'g_a.instance-9.c.2','lastKnownState':'TASK_FAILED'}],"
                        + "'message':'exited'}]");
        assertThat(PodStatusJson.write(POD, List.of(), List.of(), NOW)
                        .get("statusSince")
                        .asText())
                .as("without instances, when the pod was defined")
                .isEqualTo("2026-01-01T00:00:00.000Z");
    }
}
