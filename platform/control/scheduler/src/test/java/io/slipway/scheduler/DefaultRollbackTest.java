package io.slipway.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.scheduler.FakeTasks.Behaviour;
import io.slipway.scheduler.release.ReleaseStatus.State;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What becomes of a failed release whose request does not say. */
class DefaultRollbackTest {
    private final ReleaseCluster releases = new ReleaseCluster();

    @BeforeEach
    void theBadVersionEnds() {
        releases.cluster.master.tasks.behaviour =
                task -> task.command().value().startsWith("bad") ? Behaviour.FAIL : Behaviour.RUN;
    }

    private static String app(String command, String volume) {
        return "{'id':'/web','cmd':'" + command + "','maxLaunchDelaySeconds':1,'container':{"
                + (volume.contains("hostPath") ? "'type':'DOCKER','docker':{'image':'web'}" : "'type':'MESOS'")
                + ",'volumes':["
                + (volume.isEmpty() ? "" : "{" + volume + "}") + "]}}";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        ""                    | ""                                                       | ROLLED_BACK
        'autoRollback':false, | ""                                                       | FAILED
        ""                    | 'containerPath':'d','mode':'RW','persistent':{'size':10} | FAILED
        'autoRollback':true,  | 'containerPath':'d','mode':'RW','persistent':{'size':10} | ROLLED_BACK
        ""                    | 'containerPath':'/d','mode':'RW','hostPath':'/srv/data'  | FAILED
        ""                    | 'containerPath':'/d','mode':'RO','hostPath':'/srv/data'  | ROLLED_BACK
        ""                    | 'containerPath':'/d','mode':'RW','hostPath':'/var/log'   | ROLLED_BACK
        """)
    void itGoesBackUnlessTheOldVersionWouldMeetChangedData(String policy, String volume, State end) {
        releases.live(app("good", volume));
        releases.start(policy, app("bad", volume));
        assertThat(releases.end().state()).isEqualTo(end);
    }

    @Test
    void aDatabaseCountsOnlyIfItChanges() {
        String db = app("db", "'containerPath':'d','mode':'RW','persistent':{'size':10}")
                .replace("/web", "/db");
        releases.live(db, app("good", ""));
        releases.start("", db, app("bad", ""));
        assertThat(releases.end().state()).isEqualTo(State.ROLLED_BACK);
        releases.start("", db.replace("'db'", "'db2'"), app("bad", ""));
        assertThat(releases.end().state()).isEqualTo(State.FAILED);
    }

    @Test
    void withoutAWorkingVersionItStays() {
        releases.start("", app("bad", ""));
        assertThat(releases.end().state()).isEqualTo(State.FAILED);
        releases.start(TestCluster.FORCE, "", app("bad too", ""));
        assertThat(releases.end().state()).isEqualTo(State.FAILED);
    }
}
