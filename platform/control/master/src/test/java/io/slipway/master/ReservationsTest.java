package io.slipway.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.master.testing.Bench;
import io.slipway.master.testing.FakeAgent;
import io.slipway.master.testing.FakeFramework;
import io.slipway.master.view.Consumption;
import io.slipway.master.view.ConversionResult;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Conversion;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.Filters;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.resources.Resources;
import io.slipway.resources.Traits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Dynamic reservations, volumes and claims. */
class ReservationsTest {
    private static final Resources ALL = Resources.parse("cpus:4;mem:1024;disk:100;disk[MOUNT:/mnt/a]:50");
    private static final Traits.Reservation BY_DB = new Traits.Reservation("db", Map.of("node", "0"));

    private final Bench bench = new Bench();
    private final FakeAgent agent = bench.agent("a", ALL.toString());
    private final FakeFramework framework =
            bench.framework("db", Duration.ofHours(1), FrameworkInfo.Capability.PARTITION_AWARE);

    private static Resources reserved(String text) {
        return Resources.parse(text)
                .withRole("db")
                .map(one -> one.with(one.traits().withReservation(BY_DB)));
    }

    private static Resources volume(String id, Resources disk) {
        return disk.map(one -> one.with(one.traits().withVolume(new Traits.Volume(id, "", "data", ""))));
    }

    private Offer offer() {
        bench.time.advance(Duration.ofMillis(200));
        List<Offer> offers = framework.takeOffers();
        return offers.get(offers.size() - 1);
    }

    private void accept(Call.Operation... operations) {
        framework.call(new Call.Accept(List.of(offer().id()), List.of(operations), new Filters(Duration.ZERO)));
    }

    private String problem(Conversion.Type type, Resources resources) {
        accept(new Conversion(type, resources, Resources.EMPTY, "op"));
        return framework.take(Event.OperationUpdate.class).get(0).message();
    }

    private TaskInfo task(String id, Resources resources, PersistentVolume... volumes) {
        TaskInfo plain = FakeFramework.task(id, agent.id(), "cpus:1");
        return new TaskInfo(
                id,
                plain.taskId(),
                agent.id(),
                resources,
                plain.command(),
                List.of(volumes),
                null,
                null,
                null,
                Map.of(),
                "db");
    }

    private ConversionResult byOperator(Conversion conversion) {
        CompletableFuture<ConversionResult> result = bench.master.convert(agent.id(), conversion);
        bench.time.settle();
        return result.join();
    }

    private Resources total() {
        CompletableFuture<MasterView> view = bench.master.view();
        bench.time.settle();
        return view.join().agents().get(0).info().resources();
    }

    @Test
    void aVolumeOutlivesItsTaskAndTheMasterUntilItIsDestroyed() {
        Resources volume = volume("v", reserved("disk:10"));
        accept(
                new Conversion(Conversion.Type.RESERVE, reserved("cpus:1;disk:10")),
                new Conversion(Conversion.Type.CREATE, volume),
                new Call.Operation.Launch(
                        List.of(task("t", reserved("cpus:1;disk:10"), new PersistentVolume("v", "data", 10)))));
        TaskInfo sent = agent.take(ToAgent.Run.class).get(0).task();
        String folder =
                sent.volumes().get(0).in(sent.resources()).traits().volume().folder();
        assertThat(folder).isNotEmpty();
        assertThat(byOperator(new Conversion(Conversion.Type.DESTROY, volume)).conflict())
                .as("in use")
                .isTrue();
        framework.acknowledge(agent.report(sent, TaskState.TASK_FINISHED));

        bench.restart();
        agent.register();
        framework.events.clear();
        framework.subscribe();
        assertThat(total().ofRole("db")).isEqualTo(reserved("cpus:1").plus(volume));
        assertThat(problem(Conversion.Type.UNRESERVE, volume)).contains("DESTROY first");
        accept(
                new Conversion(Conversion.Type.DESTROY, volume),
                new Conversion(Conversion.Type.UNRESERVE, reserved("cpus:1;disk:10")));
        assertThat(agent.take(ToAgent.DestroyVolumes.class))
                .containsExactly(new ToAgent.DestroyVolumes(new FrameworkId(folder), List.of("v")));
        assertThat(offer().resources()).isEqualTo(ALL);
    }

    @Test
    void anAgentIsOnlyForgottenWhileItIsAwayWithoutVolumes() {
        Resources volume = volume("v", reserved("disk:10"));
        accept(
                new Conversion(Conversion.Type.RESERVE, reserved("disk:10")),
                new Conversion(Conversion.Type.CREATE, volume));
        agent.disconnect();
        bench.pass(Duration.ofMinutes(2));
        bench.restart();
        assertThat(forgets()).isFalse();

        agent.register();
        byOperator(new Conversion(Conversion.Type.DESTROY, volume));
        assertThat(forgets()).isFalse();

        agent.disconnect();
        bench.pass(Duration.ofMinutes(2));
        assertThat(forgets()).isTrue();
        assertThat(forgets()).as("it is gone").isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void goneAfterTakesTheVolumesOfOtherAgentsButNotOfMachines(boolean machine) {
        bench.trust = new AgentTrust(true, name -> machine && name.equals("a"));
        accept(
                new Conversion(Conversion.Type.RESERVE, reserved("disk:10")),
                new Conversion(Conversion.Type.CREATE, volume("v", reserved("disk:10"))));
        bench.restart();
        for (int half = 0; half < 14; half++) {
            bench.pass(Duration.ofMinutes(30));
            framework.subscribe();
        }

        agent.register();

        assertThat(agent.take(ToAgent.Gone.class)).hasSize(machine ? 0 : 1);
        if (machine) {
            assertThat(total().entries()).anyMatch(one -> one.traits().volume() != null);
        }
    }

    private boolean forgets() {
        CompletableFuture<Boolean> forgotten = bench.master.forget(agent.id());
        bench.time.settle();
        return forgotten.join();
    }

    @Test
    void invalidOperationsSayWhyAndChangeNothing() {
        assertThat(problem(Conversion.Type.RESERVE, reserved("cpus:5"))).contains("it needs [cpus:5]");
        assertThat(problem(Conversion.Type.RESERVE, reserved("cpus:1").withRole("web")))
                .contains("not for this framework");
        assertThat(problem(Conversion.Type.RESERVE, Resources.parse("cpus(db):1")))
                .contains("needs a 'reservation'");
        assertThat(problem(Conversion.Type.RESERVE, reserved("disk[MOUNT:/mnt/a]:20")))
                .contains("only used as a whole");
        assertThat(problem(Conversion.Type.CREATE, volume("v", Resources.parse("disk:1"))))
                .contains("RESERVE it first");
        assertThat(problem(Conversion.Type.DESTROY, volume("v", reserved("disk:1"))))
                .contains("has no volume 'v'");
        assertThat(total()).isEqualTo(ALL);

        framework.call(new Call.ReconcileOperations(List.of("op", "other")));
        assertThat(framework.take(Event.OperationUpdate.class))
                .extracting(Event.OperationUpdate::state)
                .containsExactly(
                        Event.OperationUpdate.State.OPERATION_ERROR, Event.OperationUpdate.State.OPERATION_UNKNOWN);
    }

    @Test
    void anOperatorReservesOfferedResourcesAndResizesAVolume() {
        assertThat(byOperator(new Conversion(Conversion.Type.RESERVE, reserved("disk:30"))))
                .isEqualTo(ConversionResult.DONE);
        assertThat(framework.take(Event.Rescind.class)).isNotEmpty();
        byOperator(new Conversion(Conversion.Type.CREATE, volume("v", reserved("disk:10"))));
        assertThat(byOperator(new Conversion(Conversion.Type.CREATE, volume("v", reserved("disk:5"))))
                        .problem())
                .contains("exists already");
        byOperator(new Conversion(
                Conversion.Type.GROW_VOLUME, volume("v", reserved("disk:10")), reserved("disk:15"), null));
        byOperator(new Conversion(
                Conversion.Type.SHRINK_VOLUME, volume("v", reserved("disk:25")), Resources.parse("disk:1"), null));
        assertThat(total().ofRole("db")).isEqualTo(reserved("disk:6").plus(volume("v", reserved("disk:24"))));
    }

    @Test
    void aClaimCountsOnceForItsRoleWithAndWithoutATask() {
        Traits.Claim claim = new Traits.Claim(framework.id().value(), "db", "one");
        Resources claimed = Resources.parse("cpus:1;disk:10").map(one -> one.with(Traits.NONE.withClaim(claim)));
        accept(new Conversion(Conversion.Type.RESERVE, claimed));
        assertThat(consumed()).isEqualTo(Resources.parse("cpus:1;disk:10"));

        accept(new Call.Operation.Launch(List.of(task("t", claimed.plus(Resources.parse("mem:64"))))));
        assertThat(consumed()).isEqualTo(Resources.parse("cpus:1;mem:64;disk:10"));
    }

    private Resources consumed() {
        CompletableFuture<MasterView> view = bench.master.view();
        bench.time.settle();
        return Consumption.of(view.join()).of("db");
    }

    @Test
    void aClaimEndsWhenItIsNeitherNeededNorUsed() {
        Traits.Claim claim = new Traits.Claim(framework.id().value(), "db", "one");
        Resources cpus = Resources.parse("cpus:1").map(one -> one.with(Traits.NONE.withClaim(claim)));
        Resources disk = Resources.parse("disk:10").map(one -> one.with(Traits.NONE.withClaim(claim)));
        Resources volume = volume("v", disk);
        TaskInfo task = task("t", cpus.plus(volume), new PersistentVolume("v", "data", 10));
        accept(
                new Conversion(Conversion.Type.RESERVE, cpus.plus(disk)),
                new Conversion(Conversion.Type.CREATE, volume),
                new Call.Operation.Launch(List.of(task)));
        assertThat(offer().claimedVolumes()).containsExactly("v");

        framework.call(new Call.KeepClaims(Set.of(), Set.of("v")));
        assertThat(total().contains(cpus)).as("in use").isTrue();
        agent.report(task, TaskState.TASK_FINISHED);
        bench.time.advance(Duration.ofSeconds(2));
        assertThat(total().filter(one -> one.traits().isDynamic())).isEqualTo(volume);

        framework.call(new Call.KeepClaims(Set.of(), Set.of()));
        assertThat(total()).isEqualTo(ALL);
        assertThat(agent.take(ToAgent.DestroyVolumes.class))
                .as("the data stays")
                .isEmpty();
    }

    @Test
    void aClaimWithSizesInItsNameIsKeptByTheNameWithoutThem() {
        Traits.Claim claim = new Traits.Claim(framework.id().value(), "db", "v db 10+20");
        Resources cpus = Resources.parse("cpus:1").map(one -> one.with(Traits.NONE.withClaim(claim)));
        accept(new Conversion(Conversion.Type.RESERVE, cpus));

        framework.call(new Call.KeepClaims(Set.of("v db"), Set.of()));
        assertThat(total().contains(cpus)).isTrue();
        framework.call(new Call.KeepClaims(Set.of("v web"), Set.of()));
        assertThat(total()).isEqualTo(ALL);
    }

    @Test
    void whatAFrameworkSaidBeforeAClaimDoesNotEndIt() {
        framework.call(new Call.KeepClaims(Set.of(), Set.of()));
        Traits.Claim claim = new Traits.Claim(framework.id().value(), "db", "one");
        Resources cpus = Resources.parse("cpus:1").map(one -> one.with(Traits.NONE.withClaim(claim)));
        accept(new Conversion(Conversion.Type.RESERVE, cpus));

        bench.time.advance(Duration.ofSeconds(2));
        assertThat(total().contains(cpus)).isTrue();
        framework.call(new Call.KeepClaims(Set.of(), Set.of()));
        assertThat(total()).isEqualTo(ALL);
    }
}
