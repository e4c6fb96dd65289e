package io.slipway.scheduler;

import static io.slipway.scheduler.TestCluster.PLAIN;
import static io.slipway.scheduler.TestCluster.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.PodInstance;
import io.slipway.marathonapi.PodInstance.Status;
import io.slipway.marathonapi.PodSpecs;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.resources.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Pods on a complete scheduler. */
class PodTest {
    private static final String AGENT = "cpus:2;mem:1024;disk:10000;ports:[31000-31999]";
    private static final String TWO = "{'id':'/shop/cart','scaling':{'kind':'fixed','instances':2},"
            + "'environment':{'MODE':'pod','HOST':'mine'},'volumes':[{'name':'data'}],'containers':["
            + "{'name':'web','exec':{'command':{'shell':'serve'}},'resources':{'cpus':0.2,'mem':64},"
            + "'endpoints':[{'name':'http','labels':{'VIP_0':'/cart:80'}}],'environment':{'MODE':'web'},"
            + "'healthCheck':{'http':{'endpoint':'http','path':'/ping'}},"
            + "'volumeMounts':[{'name':'data','mountPath':'data'}]},"
            + "{'name':'log','exec':{'command':{'argv':['tail','-f','data/log']}},'resources':{'cpus':0.1,'mem':32}}]}";

    private final TestCluster cluster = TestCluster.with(AGENT, AGENT);

    @AfterEach
    void checkThatNoInstanceHadTwoTasksAtOnce() {
        assertThat(cluster.master.tasks.violations).isEmpty();
    }

    private static PodDefinition pod(String json) {
        try {
            return PodSpecs.read(new ObjectMapper().readTree(json.replace('\'', '"')), null)
                    .pod();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void put(String json, boolean create) {
        assertThat(cluster.await(cluster.api().updatePod(pod(json), create, PLAIN))
                        .id())
                .isNotNull();
    }

    private List<PodInstance> instances() {
        return cluster.snapshot().podInstances(id("/shop/cart"));
    }

    private Set<Status> statuses() {
        return instances().stream().map(PodInstance::status).collect(Collectors.toSet());
    }

    private List<List<TaskInfo>> launched() {
        List<List<TaskInfo>> groups = new ArrayList<>();
        for (Call call : cluster.master.calls) {
            if (call instanceof Call.Accept accept) {
                accept.operations().forEach(operation -> groups.add(((Call.Operation.LaunchGroup) operation).tasks()));
            }
        }
        return groups;
    }

    @Test
    void launchesEachInstanceAsATaskGroupOnOneAgent() {
        put(TWO, true);
        cluster.untilDone();

        assertThat(instances()).hasSize(2);
        assertThat(statuses()).containsExactly(Status.STABLE);
        assertThat(launched()).hasSize(2);
        TaskInfo web = launched().get(0).get(0);
        TaskInfo log = launched().get(0).get(1);
        assertThat(web.taskId().value()).startsWith("shop_cart.instance-").endsWith(".web.1");
        assertThat(log.agentId()).isEqualTo(web.agentId());
        assertThat(log.group()).isEqualTo(web.group());
        assertThat(log.group().tasks()).containsExactly(web.taskId(), log.taskId());
        assertThat(log.resources()).isEqualTo(Resources.parse("cpus:0.1;mem:32"));
        assertThat(web.resources().amount(Resources.CPUS))
                .as("including the executor's resources")
                .isEqualTo(0.3);
        assertThat(web.resources().ranges(Resources.PORTS).ranges()).hasSize(1);
        assertThat(web.container().mounts())
                .containsExactly(new ContainerInfo.Mount("data", false, new ContainerInfo.Source.GroupFolder("data")));
        assertThat(log.container()).isNull();
        assertThat(log.command().arguments()).containsExactly("tail", "-f", "data/log");
    }

    @Test
    void variablesOfTheSchedulerOverrideThoseOfThePod() {
        put(TWO, true);
        cluster.untilDone();
        TaskInfo web = launched().get(0).get(0);
        String port = web.command().environment().get("ENDPOINT_HTTP");

        assertThat(web.command().environment())
                .containsEntry("MODE", "web")
                .containsEntry("HOST", web.agentId() + ".local")
                .containsEntry("MARATHON_CONTAINER_ID", "web")
                .containsEntry("EP_HOST_HTTP", port);
        assertThat(launched().get(0).get(1).command().environment())
                .containsEntry("MODE", "pod")
                .containsEntry("ENDPOINT_HTTP", port);
        assertThat(web.discovery().name()).isEqualTo("cart.shop");
        assertThat(web.discovery().ports()).singleElement().satisfies(found -> {
            assertThat(found.number()).hasToString(port);
            assertThat(found.labels()).containsEntry("VIP_0", "/cart:80");
        });
    }

    @Test
    void aFailedContainerRestartsTheWholeInstance() {
        put(TWO, true);
        cluster.untilDone();
        FakeTasks.FakeTask log = cluster.master.tasks.live("log").get(0);
        cluster.master.tasks.end(log, TaskState.TASK_FAILED, "", 7);
        cluster.until(() -> launched().size() == 3);
        cluster.until(() -> statuses().equals(Set.of(Status.STABLE)));

        assertThat(instances()).hasSize(2);
        assertThat(cluster.snapshot().lastFailure(id("/shop/cart"))).hasValueSatisfying(failure -> {
            assertThat(failure.message()).isEqualTo("log: the process ended with exit code 7");
            assertThat(failure.exitCode()).isEqualTo(7);
        });
        assertThat(launched().get(2).get(0).taskId().value()).endsWith(".web.2");
    }

    @Test
    void updatesScalesAndDeletesAPodAcrossSchedulerRestarts() {
        put(TWO, true);
        cluster.until(() -> statuses().contains(Status.STAGING));
        cluster.crashAndRestart();
        cluster.until(() -> cluster.api().isLeading());
        cluster.untilDone();
        Set<String> before = instances().stream().map(PodInstance::id).collect(Collectors.toSet());

        put(TWO.replace("'serve'", "'serve 2'"), false);
        cluster.advance(Duration.ofMillis(300));
        cluster.takeSnapshots();
        cluster.crashAndRestart();
        cluster.until(() -> cluster.api().isLeading());
        cluster.untilDone();
        assertThat(instances()).hasSize(2).extracting(PodInstance::id).doesNotContainAnyElementsOf(before);
        assertThat(cluster.snapshot().appVersions(id("/shop/cart"))).hasSize(2);

        put(TWO.replace("'serve'", "'serve 2'").replace("'instances':2", "'instances':1"), false);
        cluster.untilDone();
        assertThat(instances()).hasSize(1);
        assertThat(before).as("scaling restarts no instance").isNotEmpty();

        cluster.await(cluster.api().deletePod(id("/shop/cart"), false, PLAIN));
        cluster.untilDone();
        assertThat(cluster.master.tasks.live("web")).isEmpty();
        assertThat(cluster.master.tasks.live("log")).isEmpty();
        assertThat(cluster.snapshot().root().allPods()).isEmpty();
    }

    @Test
    void replacesAKilledInstance() {
        put(TWO, true);
        cluster.untilDone();
        String first = instances().get(0).id();
        cluster.await(cluster.api().killPodInstances(id("/shop/cart"), Set.of(first), PLAIN));
        assertThat(statuses()).contains(Status.TERMINAL);
        cluster.until(() -> launched().size() == 3 && statuses().equals(Set.of(Status.STABLE)));
    }

    @Test
    void appsAndPodsCannotHaveTheSameId() {
        put(TWO, true);
        assertThatThrownBy(() -> put(TWO, true)).isInstanceOf(ApiError.class).hasMessageContaining("already exists");
        assertThatThrownBy(() -> cluster.put("/shop/cart", "{'cmd':'sleep 1'}"))
                .hasMessageContaining("may not share the same id");
        cluster.put("/shop/other", "{'cmd':'sleep 1'}");
        assertThatThrownBy(() -> put(TWO.replace("/shop/cart", "/shop/other"), true))
                .isInstanceOf(ApiError.class);
        assertThatThrownBy(() -> put(TWO.replace("/shop/cart", "/shop/none"), false))
                .hasMessageContaining("pod with /shop/none does not exist");
    }
}
