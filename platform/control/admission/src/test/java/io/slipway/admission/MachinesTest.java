package io.slipway.admission;

import static io.slipway.admission.Census.Presence.ANSWERS;
import static io.slipway.admission.Census.Presence.SILENT;
import static io.slipway.admission.Census.Presence.SWITCHED_OFF;
import static io.slipway.admission.Census.Presence.UNREACHABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.client.ReusableToken;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedTime;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reusable tokens, and the life of their machines. */
class MachinesTest {
    private static final String USUAL = "{'expires':'never','pool':'ci','forget_after':'10m'}";

    private final SimulatedTime time = new SimulatedTime();
    private final MemoryDisk disk = new MemoryDisk();
    private final Ids ids = new Ids(new Random(1));
    private final FakeCluster cluster = new FakeCluster();
    private Admission admission;
    private Machines machines;

    /** An agent's id is its hostname. */
    static final class FakeCluster implements Census.Source {
        final Map<String, List<Census.Agent>> agents = new HashMap<>();
        final Set<String> stranded = new HashSet<>();
        boolean doubtful;
        boolean returnsJustInTime;

        void put(String name, Census.Presence presence) {
            agents.put(name, List.of(new Census.Agent(name, presence, "0.3.0", false)));
        }

        @Override
        public CompletableFuture<Census> take() {
            return CompletableFuture.completedFuture(new Census(Set.of("master"), agents, stranded, doubtful));
        }

        @Override
        public CompletableFuture<Boolean> remove(String agentId) {
            return CompletableFuture.completedFuture(!returnsJustInTime && agents.remove(agentId) != null);
        }

        @Override
        public void checkAttribute(String name, String value) {}
    }

    @BeforeEach
    void start() {
        MemoryLog log = new MemoryLog(disk, time.newLoop("log"), () -> Duration.ofMillis(10));
        ComponentContext context = new ComponentContext(time.newLoop("admission"), ids, new Metrics());
        admission = Admission.start(context, log);
        machines = new Machines(context, admission, cluster).watch();
        log.start();
        cluster.put("installed", ANSWERS);
        cluster.put("master", ANSWERS);
        time.advance(Duration.ofSeconds(1));
    }

    private <T> T done(CompletableFuture<T> future) {
        time.advance(Duration.ofMillis(100));
        assertThat(future).isDone();
        return future.join();
    }

    private String token(String json) {
        ReusableTokenRequest request = new ReusableTokenRequest(JsonCodec.PLAIN.read(
                Json.parse(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8)), ReusableToken.class));
        return done(admission.make(Optional.empty(), request.validity(), Optional.of(request.reuse(cluster))))
                .text();
    }

    private String single(String name) {
        return done(admission.make(Optional.of(name), Duration.ofHours(1))).text();
    }

    private String admit(String token, String name, String key) {
        Admission.Verdict verdict =
                done(admission.admit(token, name, key, cluster.take().join().names()));
        return verdict instanceof Admission.Refused refused ? refused.why() : "admitted";
    }

    private String joined(String name, Census.Presence presence) {
        String token = token(USUAL);
        assertThat(admit(token, name, "key-1")).isEqualTo("admitted");
        cluster.put(name, presence);
        return token;
    }

    private List<String> after(int minutes) {
        time.advance(Duration.ofMinutes(minutes));
        return done(admission.machines()).stream().map(Machine::name).toList();
    }

    @Test
    void countsEachAgentOnceUpToTheLimit() {
        String token = token("{'uses':2}");

        assertThat(admit(token, "a1", "key-1")).isEqualTo("admitted");
        assertThat(admit(token, "a1", "key-1")).isEqualTo("admitted");
        assertThat(admit(token, "a2", "key-2")).isEqualTo("admitted");
        assertThat(admit(token, "a3", "key-3")).contains("as many agents as it may, 2");
        assertThat(admit(token, "a1", "key-1")).as("its answer was lost").isEqualTo("admitted");
        assertThat(done(admission.list()).get(0).state(Instant.EPOCH)).isEqualTo("used");
    }

    @Test
    void aTokenEndsByTimeOrRevocationAndItsMachinesKeepTheirTerms() {
        String brief = token("{}");
        String lasting = joined("a1", ANSWERS);
        time.advance(Duration.ofDays(8));
        single("which-clears-old-tokens");

        assertThat(done(admission.list())).noneMatch(token -> brief.startsWith(token.id()));
        assertThat(admit(lasting, "a2", "key-2")).isEqualTo("admitted");
        assertThat(done(admission.revoke(lasting.substring(0, lasting.indexOf('.')))))
                .isTrue();
        assertThat(admit(lasting, "a3", "key-3")).contains("no such join token");
        assertThat(done(admission.terms("a1")).orElseThrow().attributes()).isEqualTo(Map.of("pool", "ci"));

        String hour = token("{'expires':'1h'}");
        time.advance(Duration.ofHours(1));
        assertThat(admit(hour, "a3", "key-3")).contains("expired at");
    }

    @Test
    void aTokenTakesNoNameOfAnotherNode() {
        String token = joined("a1", UNREACHABLE);
        admit(single("starting"), "starting", "key-5");
        admit(single("removed"), "removed", "key-6");
        done(admission.revokeAgent("removed"));

        assertThat(admit(token, "a1", "key-2")).contains("another machine has joined as 'a1'");
        assertThat(admit(token(USUAL), "a1", "key-1")).contains("another machine has joined as 'a1'");
        assertThat(List.of("A1", "master", "installed", "Installed", "starting", "STARTING", "removed"))
                .allSatisfy(name -> assertThat(admit(token, name, "key-2")).contains("belongs to another node"));
    }

    @Test
    void aTokenForItsNameFreesAMachineOfItsTermsAndEndsItsOldKey() {
        joined("a1", ANSWERS);

        assertThat(admit(single("a1"), "a1", "key-2")).isEqualTo("admitted");
        assertThat(done(admission.terms("a1"))).isEmpty();
        assertThat(admission.refusal("a1", () -> "key-1")).isPresent();
        assertThat(admission.refusal("a1", () -> "key-2")).isEmpty();
    }

    @Test
    void forgetsAMachineWithItsCertificateAndFreesItsName() {
        String token = joined("a1", UNREACHABLE);
        cluster.put("old", UNREACHABLE);

        assertThat(after(9)).containsExactly("a1");
        assertThat(List.of("a1", "old")).filteredOn(admission::isMachine).containsExactly("a1");
        assertThat(after(2)).isEmpty();
        assertThat(cluster.agents).containsOnlyKeys("installed", "master", "old");
        assertThat(admit(token, "a1", "key-1")).contains("was revoked");
        assertThat(admit(token, "a1", "key-2")).isEqualTo("admitted");
        assertThat(admission.refusal("a1", () -> "key-1")).isPresent();
        assertThat(admission.refusal("a1", () -> "key-2")).isEmpty();
    }

    @Test
    void forgetsAMachineThatNeverRegistersOnlyAfterItHadTimeToStart() {
        admit(token("{'forget_after':'10s'}"), "a1", "key-1");

        assertThat(after(4)).containsExactly("a1");
        assertThat(after(2)).isEmpty();
    }

    @Test
    void theTimeStartsAnewWhenAMachineAnswers() {
        joined("a1", UNREACHABLE);
        after(9);
        cluster.put("a1", ANSWERS);
        after(1);
        cluster.put("a1", UNREACHABLE);

        assertThat(after(9)).containsExactly("a1");
        cluster.returnsJustInTime = true;
        assertThat(after(5)).containsExactly("a1");
        assertThat(admission.refusal("a1", () -> "key-1")).isEmpty();
    }

    @Test
    void keepsAMachineWithDataAndSaysWhatToDo() {
        joined("a1", UNREACHABLE);
        cluster.agents.put("a1", List.of(new Census.Agent("a1", UNREACHABLE, "0.3.0", true)));

        assertThat(after(600)).containsExactly("a1");
        assertThat(machines.problems())
                .singleElement()
                .extracting(Problem::cause)
                .asString()
                .contains("holds volumes", "slipway node remove a1 --force");

        cluster.agents.remove("a1");
        cluster.stranded.add("a1");
        assertThat(after(600)).as("after a removal through the Mesos API").containsExactly("a1");

        cluster.stranded.clear();
        assertThat(after(1)).isEmpty();
        assertThat(machines.problems()).isEmpty();
    }

    @Test
    void forgetsNoneWhileOnlyTheMastersOwnAgentsAnswer() {
        joined("a1", UNREACHABLE);
        after(9);
        cluster.put("installed", SILENT);

        assertThat(after(600)).containsExactly("a1");
        assertThat(machines.problems())
                .singleElement()
                .extracting(Problem::cause)
                .asString()
                .contains("may be cut off");
        cluster.put("installed", ANSWERS);
        assertThat(after(9)).containsExactly("a1");
        assertThat(after(2)).isEmpty();
    }

    @Test
    void whileTheMasterHasDoubtsOnlyDrainedMachinesAreForgotten() {
        joined("a1", UNREACHABLE);
        joined("a2", SILENT);
        joined("a3", SWITCHED_OFF);
        cluster.doubtful = true;

        assertThat(after(600)).containsExactly("a1", "a2");
        cluster.doubtful = false;
        assertThat(after(9)).containsExactly("a1", "a2");
        assertThat(after(2)).containsExactly("a2");
    }

    @Test
    void aSnapshotKeepsMachinesAndFreeNames() {
        AdmissionState state = new AdmissionState();
        Terms terms = new Terms(Map.of("pool", "ci"), true, 1000, Optional.of("0.3.0"));
        Instant at = Instant.ofEpochSecond(5);
        Optional<JoinToken.Reuse> reuse = Optional.of(new JoinToken.Reuse(Optional.of(9), 0, terms));
        List.of(
                        new AdmissionRecord.Made(new JoinToken(
                                "t", "d", Optional.empty(), at, JoinToken.NEVER, Optional.empty(), reuse)),
                        new AdmissionRecord.Used("t", "a1", "key-1", at),
                        new AdmissionRecord.Used("t", "a2", "key-2", at),
                        new AdmissionRecord.Revoked("a2", at),
                        new AdmissionRecord.Revoked("a2", at))
                .forEach(record -> state.apply(state.decode(state.encode(record))));

        AdmissionState restored = new AdmissionState();
        restored.restore(state.snapshot());

        assertThat(restored.machines()).containsExactly(new Machine("a1", "key-1", "t", at, terms));
        assertThat(restored.token("t").flatMap(JoinToken::reuse))
                .contains(new JoinToken.Reuse(Optional.of(9), 2, terms));
        assertThat(restored.isTaken("a2")).isFalse();
    }

    @Test
    void namesWhatAnUpgradeHasNotReached() {
        joined("a1", UNREACHABLE);
        token("{'release':'0.3.0-0123456789ab'}");

        assertThat(done(machines.behind("0.3.0"))).isEmpty();
        assertThat(done(machines.behind("0.4.0")))
                .satisfiesExactly(
                        machine -> assertThat(machine).contains("a1 is away and runs 0.3.0"),
                        file -> assertThat(file).contains("installs 0.3.0-0123456789ab"));
        time.advance(Duration.ofHours(2));
        assertThat(done(machines.behind("0.4.0"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'uses':0}                              | uses 0: expected 1 or more
            {'expires':'soon'}                      | or never
            {'forget_after':'never'}                | forget_after 'never'
            {'pool':'a','attributes':{'pool':'b'}}  | contradicts
            {'attributes':{'zone':'a;pool:bank'}}   | without spaces or semicolons
            {'pool':''}                             | attribute 'pool:'
            """)
    void refusesInvalidRequests(String request, String message) {
        assertThatThrownBy(() -> token(request))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }
}
