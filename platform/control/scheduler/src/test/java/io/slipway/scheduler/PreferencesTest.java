package io.slipway.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.marathonapi.Task;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Agents a1 and a2 are in rack 1, a3 in rack 2, a4 in none. Each has room for 8 instances; only a3 has an SSD. */
class PreferencesTest {
    private static final String AGENT = "cpus:8;mem:4096;ports:[31000-31999]";

    private final TestCluster cluster = new TestCluster();

    PreferencesTest() {
        cluster.master.agent("a1", AGENT, "rack:r1");
        cluster.master.agent("a2", AGENT, "rack:r1");
        cluster.master.agent("a3", AGENT, "rack:r2;disk:ssd");
        cluster.master.agent("a4", AGENT);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'constraint':['disk','IS','ssd']}                                                  | 5  | 0 0 5 0
            {'constraint':['disk','CLUSTER','ssd']}                                             | 11 | 1 1 8 1
            {'constraint':['disk','LIKE','tape']}                                               | 4  | 1 1 1 1
            {'constraint':['rack','UNLIKE','r1']}                                               | 6  | 0 0 3 3
            {'constraint':['rack','UNIQUE']}                                                    | 8  | 2 2 4 0
            {'constraint':['rack','GROUP_BY']}                                                  | 26 | 8 8 8 2
            {'constraint':['rack','GROUP_BY','1']}                                              | 6  | 3 3 0 0
            {'constraint':['rack','CLUSTER']}                                                   | 6  | 3 3 0 0
            {'constraint':['disk','IS','ssd'],'weight':1},{'constraint':['rack','MAX_PER','3']} | 5  | 1 1 3 0
            {'constraint':['disk','IS','ssd']},{'constraint':['hostname','UNIQUE'],'weight':20} | 6  | 1 1 3 1
            """)
    void placesByWeightAndNeverWaits(String preferences, int instances, String expected) {
        deploy("{'cmd':'web','instances':2,'preferences':[" + preferences + "]}");

        assertThat(deploy("{'instances':" + instances + "}")).isEqualTo(expected);
    }

    @Test
    void constraintsComeFirst() {
        assertThat(deploy("{'cmd':'web','instances':2,'constraints':[['rack','IS','r1']],"
                        + "'preferences':[{'constraint':['disk','IS','ssd'],'weight':100}]}"))
                .isEqualTo("1 1 0 0");
    }

    @Test
    void scalingDownKeepsThePreferredInstances() {
        deploy("{'cmd':'web','instances':11,'killSelection':'OLDEST_FIRST',"
                + "'preferences':[{'constraint':['disk','IS','ssd']}]}");
        cluster.takeSnapshots();
        cluster.crashAndRestart();
        cluster.until(cluster.api()::isLeading);

        assertThat(deploy("{'instances':7}")).isEqualTo("0 0 7 0");
    }

    /** Returns the number of instances on each agent. */
    private String deploy(String json) {
        cluster.put("/web", json);
        cluster.untilDone();
        List<String> hosts = cluster.snapshot().tasks(TestCluster.id("/web")).stream()
                .map(Task::host)
                .toList();
        return IntStream.rangeClosed(1, 4)
                .mapToObj(i -> "" + Collections.frequency(hosts, "a" + i + ".local"))
                .collect(Collectors.joining(" "));
    }
}
