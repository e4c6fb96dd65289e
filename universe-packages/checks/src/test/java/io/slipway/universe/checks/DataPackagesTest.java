package io.slipway.universe.checks;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.AppSpecs;
import io.slipway.scheduler.deployment.ReplaceRules;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the scheduler updates apps that store data on several nodes. */
class DataPackagesTest {
    private static AppDefinition app(String name, String options) throws IOException {
        ObjectNode json = PackageSource.named(name).render(options);
        return AppSpecs.apply(new AppRequests().app(json, null, AppRequests.Kind.WHOLE), null, false);
    }

    @ParameterizedTest
    @CsvSource({
        "kafka, 1",
        "kafka, 3",
        "kafka, 5",
        "cassandra, 1",
        "cassandra, 3",
        "cassandra, 4",
        "cassandra, 5",
        "cassandra, 9"
    })
    void updateStopsOneNodeAtATime(String name, int nodes) throws IOException {
        AppDefinition app = app(name, "{'node':{'count':" + nodes + "}}");
        for (int done = 0; done < nodes; done++) {
            int old = nodes - done;
            assertThat(ReplaceRules.of(app, new ReplaceRules.Count(old, 0, done, 0, 0)))
                    .as("%s of %s nodes are new and serve", done, nodes)
                    .isEqualTo(new ReplaceRules(0, 1));
            assertThat(ReplaceRules.of(app, new ReplaceRules.Count(old - 1, 0, done, 1, 0)))
                    .as("one more starts")
                    .isEqualTo(new ReplaceRules(0, 0));
        }
        assertThat(ReplaceRules.of(app, new ReplaceRules.Count(nodes - 1, 1, 0, 0, 0)))
                .as("a node that is down is replaced first, and alone")
                .isEqualTo(new ReplaceRules(0, 1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"kafka", "cassandra"})
    @SlowTest
    void killGracePeriodIsLongEnoughToDecommissionANode(String name) throws IOException {
        AppDefinition app = app(name, null);
        assertThat(app.env()).containsKey("SLIPWAY_LEAVES");
        assertThat(app.taskKillGracePeriodSeconds()).isGreaterThan(24 * 3600);
    }

    @Test
    void cassandraReadsItsBackupKeyFromASecret() throws IOException {
        assertThat(app("cassandra", null).secrets()).isEmpty();
        assertThat(app("cassandra", "{'backup':{'credentials':'cassandra/backup'}}")
                        .secrets())
                .containsKey("backup");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kafka", "cassandra"})
    void nodesGetHostsOfTheirOwnByDefault(String name) throws IOException {
        assertThat(app(name, null).labels()).containsEntry("SLIPWAY_UNIQUE_HOSTS", "true");
        assertThat(app(name, "{'node':{'unique-hosts':false}}").labels())
                .containsEntry("SLIPWAY_UNIQUE_HOSTS", "false");
    }
}
