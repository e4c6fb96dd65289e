package io.slipway.universe.kafka.disk;

import static io.slipway.universe.kafka.disk.DiskPlan.NONE;
import static io.slipway.universe.kafka.disk.DiskPlan.SAVED;
import static io.slipway.universe.kafka.disk.DiskPlan.entity;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.Test;

class DiskPlanTest {
    private static final DiskLimits LIMITS = new DiskLimits(85, 95, 0);
    private static final long GIB = 1L << 30;
    private static final ClientQuotaEntity EVERYBODY = entity(Optional.empty(), null);

    /** A cluster that stores what its brokers change. */
    private static final class Cluster {
        final Set<String> marks = new HashSet<>();
        final Map<Integer, String> cordoned = new HashMap<>();
        final Set<Integer> alive = new HashSet<>(Set.of(0, 1, 2));
        final Map<ClientQuotaEntity, Long> quotas = new HashMap<>();
        long growth;
        boolean settled = true;

        DiskPlan check(int broker, long usedPercent) {
            DiskPlan plan = DiskPlan.of(
                    new DiskView(
                            broker,
                            new DiskView.Volume(100 * GIB, (100 - usedPercent) * GIB, growth),
                            cordoned.getOrDefault(broker, ""),
                            marks,
                            alive,
                            quotas,
                            settled),
                    LIMITS);
            plan.ofBroker().forEach((name, value) -> cordoned.put(broker, value.orElse("")));
            plan.ofCluster().forEach((name, value) -> {
                if (value.isPresent()) {
                    marks.add(name);
                } else {
                    marks.remove(name);
                }
            });
            plan.producerQuotas().forEach((entity, rate) -> {
                if (rate.isPresent()) {
                    quotas.put(entity, rate.get());
                } else {
                    quotas.remove(entity);
                }
            });
            return plan;
        }
    }

    private final Cluster cluster = new Cluster();

    private static ClientQuotaEntity user(String name) {
        return new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, name));
    }

    @Test
    void restrictsInTwoStepsAndUndoesBothWithSomeDistance() {
        assertThat(cluster.check(1, 84).isEmpty()).isTrue();
        assertThat(cluster.check(1, 85).level()).isEqualTo(DiskLevel.CORDONED);
        assertThat(cluster.cordoned).containsEntry(1, "*");
        assertThat(cluster.quotas).isEmpty();
        assertThat(cluster.check(1, 81).isEmpty()).as("within the distance").isTrue();

        assertThat(cluster.check(1, 95).level()).isEqualTo(DiskLevel.FULL);
        assertThat(cluster.quotas).containsKey(EVERYBODY);
        assertThat(cluster.check(1, 95).isEmpty()).as("nothing new").isTrue();
        assertThat(cluster.check(1, 91).level()).isEqualTo(DiskLevel.FULL);

        assertThat(cluster.check(1, 89).level()).isEqualTo(DiskLevel.CORDONED);
        assertThat(cluster.quotas).isEmpty();
        assertThat(cluster.cordoned).containsEntry(1, "*");
        assertThat(cluster.check(1, 79).level()).isEqualTo(DiskLevel.NORMAL);
        assertThat(cluster.cordoned).containsEntry(1, "");
        assertThat(cluster.marks).isEmpty();
    }

    @Test
    void slowsDownUsersWithQuotasOfTheirOwnAndRestoresWhatWasThere() {
        cluster.quotas.put(user("alice"), 5_000_000L);
        cluster.quotas.put(EVERYBODY, 7_000_000L);
        Map<ClientQuotaEntity, Long> before = Map.copyOf(cluster.quotas);

        cluster.check(0, 96);

        assertThat(cluster.quotas)
                .containsEntry(user("alice"), 5_000_000L)
                .containsEntry(entity(Optional.of("alice"), null), 524_288L)
                .containsEntry(EVERYBODY, 524_288L)
                .containsEntry(entity(Optional.empty(), SAVED), 7_000_000L)
                .containsEntry(entity(Optional.of("alice"), SAVED), NONE);
        cluster.check(0, 50);
        assertThat(cluster.quotas).isEqualTo(before);
    }

    @Test
    void keepsAQuotaThatIsAlreadyLower() {
        cluster.quotas.put(EVERYBODY, 100L);
        cluster.check(0, 96);
        assertThat(cluster.quotas).containsEntry(EVERYBODY, 100L);
        cluster.check(0, 50);
        assertThat(cluster.quotas).isEqualTo(Map.of(EVERYBODY, 100L));
    }

    @Test
    void keepsWhatAUserHasCordoned() {
        cluster.cordoned.put(0, "*");
        cluster.check(0, 90);
        assertThat(cluster.marks).isEmpty();
        cluster.check(0, 50);
        assertThat(cluster.cordoned).containsEntry(0, "*");
    }

    @Test
    void theOnlyBrokerStaysOpenForTheOffsetsOfConsumers() {
        cluster.alive.retainAll(Set.of(0));
        assertThat(cluster.check(0, 90).level()).isEqualTo(DiskLevel.CORDONED);
        assertThat(cluster.cordoned).isEmpty();
        assertThat(cluster.check(0, 90).isEmpty()).isTrue();
        cluster.alive.add(1);
        cluster.check(0, 90);
        assertThat(cluster.cordoned).containsEntry(0, "*");
        cluster.alive.remove(1);
        cluster.check(0, 90);
        assertThat(cluster.cordoned).containsEntry(0, "");
        assertThat(cluster.check(0, 50).level()).isEqualTo(DiskLevel.NORMAL);
        assertThat(cluster.marks).isEmpty();
    }

    @Test
    void producersWaitForTheLastFullBroker() {
        cluster.check(0, 96);
        cluster.check(1, 97);
        cluster.check(0, 50);
        assertThat(cluster.quotas).containsKey(EVERYBODY);
        cluster.check(1, 50);
        assertThat(cluster.quotas).isEmpty();
        assertThat(cluster.marks).isEmpty();
    }

    @Test
    void anotherBrokerUndoesTheRestrictionsOfOneThatWasLost() {
        cluster.check(2, 96);
        cluster.alive.remove(2);
        cluster.check(0, 50);
        assertThat(cluster.quotas).isEmpty();
        assertThat(cluster.marks).containsExactly("slipway.disk.cordoned.2");
    }

    @Test
    void theRateFallsWithTheRestOfTheVolume() {
        assertThat(DiskPlan.rate(5 * GIB)).isEqualTo(524_288);
        assertThat(DiskPlan.rate(2 * GIB)).isEqualTo(262_144);
        assertThat(DiskPlan.rate(0)).isEqualTo(DiskPlan.LOWEST_RATE);
        cluster.check(0, 95);
        long first = cluster.quotas.get(EVERYBODY);
        cluster.check(0, 99);
        assertThat(cluster.quotas.get(EVERYBODY)).isLessThan(first);
        assertThat(cluster.quotas).containsEntry(entity(Optional.empty(), SAVED), NONE);
    }

    @Test
    void theRateFallsInStepsFromTheOneThatFilledTheVolume() {
        cluster.growth = 100_000_000;
        cluster.check(0, 95);
        assertThat(cluster.quotas).containsEntry(EVERYBODY, 8_388_608L);
        cluster.growth = 0;
        cluster.settled = false;
        assertThat(cluster.check(0, 96).isEmpty()).isTrue();
        cluster.settled = true;
        cluster.check(0, 96);
        assertThat(cluster.quotas).containsEntry(EVERYBODY, 1_048_576L);
        cluster.check(0, 96);
        assertThat(cluster.quotas).containsEntry(EVERYBODY, 524_288L);
        assertThat(cluster.check(0, 96).isEmpty()).isTrue();
    }

    @Test
    void aVolumeOnALargeFileSystemIsAsFullAsTheFreeSpaceSays() {
        assertThat(new DiskView.Volume(4 * GIB, 50 * GIB, 0).usedPercent()).isZero();
        assertThat(new DiskView.Volume(4 * GIB, GIB, 0).usedPercent()).isEqualTo(75);
    }

    @Test
    void actsEarlierWhenTheVolumeFillsFast() {
        cluster.growth = GIB;
        assertThat(cluster.check(0, 79).level()).isEqualTo(DiskLevel.NORMAL);
        assertThat(cluster.check(0, 80).level()).isEqualTo(DiskLevel.CORDONED);
        assertThat(cluster.check(0, 90).level()).isEqualTo(DiskLevel.FULL);
        cluster.growth = 0;
        assertThat(cluster.check(0, 90).level()).isEqualTo(DiskLevel.FULL);
    }

    @Test
    void aLimitCanBeSwitchedOffOrLowered() {
        assertThat(DiskLevel.NORMAL.next(99.9, new DiskLimits(100, 100, 0))).isEqualTo(DiskLevel.NORMAL);
        assertThat(DiskLevel.NORMAL.next(100, new DiskLimits(85, 100, 0))).isEqualTo(DiskLevel.CORDONED);
        assertThat(DiskLimits.of(Map.of())).isEqualTo(LIMITS);
        assertThat(DiskLimits.of(Map.of("KAFKA_DISK_FULL_PERCENT", "80"))).isEqualTo(new DiskLimits(80, 80, 0));
    }

    @Test
    void namesTheRestrictedBrokers() {
        cluster.check(0, 96);
        cluster.check(2, 86);
        assertThat(DiskReport.warnings(cluster.marks)).hasSize(2).satisfies(warnings -> {
            assertThat(warnings.get(0)).contains("kafka-0", "producers are slowed down");
            assertThat(warnings.get(1)).contains("kafka-2", "new replicas go to other brokers");
        });
    }
}
