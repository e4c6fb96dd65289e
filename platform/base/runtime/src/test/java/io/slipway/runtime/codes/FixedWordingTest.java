package io.slipway.runtime.codes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The sentences are those of release 0.3.0. */
class FixedWordingTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PREEMPTED         | Preempted for /high (priority 9)
            DUMP_NOT_LOADED   | its restored data is not loaded: psql has failed
            CANNOT_PULL       | cannot pull nginx:0: manifest unknown
            PULL_STALLED      | no progress for 120 s, 3 of 9 MB
            STOPPED_ON_REQUEST| it was stopped on request
            RESTORED          | the cluster was restored from a backup, so the result of this run is not known
            EXECUTORS_REFUSED | the cluster refuses its executors: no
            DRIVER_SILENT     | its driver did not respond for 60 s
            """)
    void keepsTheBeginningsThatAreStoredOrSent(FixedWording wording, String released) {
        assertThat(FixedWording.values())
                .filteredOn(one -> one.begins(released))
                .containsExactly(wording);
    }

    @Test
    void findsAFailedPullInTheCauseOfAProblem() {
        assertThat(FixedWording.failedPull(
                        "0 of 1 ready; last on n: cannot pull r:5000/a:1: no progress for 120 s, 3 MB"))
                .contains(new FixedWording.FailedPull(
                        "r:5000/a:1", "no progress for 120 s, 3 MB", Optional.of("no progress for 120 s")));
        assertThat(FixedWording.failedPull("cannot pull the image: no login")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CLAIM_TAKEN         | the deployment group g in / | tls://a.test | the deployment group g in / does not get tls://a.test: /b has it; it moves
            CERTIFICATE_MISSING | ''                          | a.test       | a.test redirects to HTTPS, but has no certificate; store one
            OTHER               | ''                          | ''           | /a does not get the port 80: it is in use or not permitted on this machine
            """)
    void readsFaultsOfEdge(FaultCode code, String service, String claim, String reason) {
        assertThat(FixedWording.edgeFault(reason)).isEqualTo(new FixedWording.EdgeFault(code, service, claim));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            HOST_REFUSED       | /a | a.test/x | /a does not get a.test/x while /b has it; the host moves later; the release would be refused
            HOST_TAKEN         | /a | a.test   | /a does not get a.test while another app has it; the host moves later
            EDGE_MISSING       | /a | a.test   | no edge routes a.test to /a: edge is not installed
            DEPENDENCY_MISSING | /a | /db      | /a depends on /db, which does not exist; the dependency is ignored
            UNKNOWN_FIELD      | '' | /imgae   | unknown field /imgae is ignored; did you mean it?
            OTHER              | '' | ''       | /a does not get the image of that version back, because it is gone
            """)
    void readsWarningsOfMasters(WarningCode code, String app, String subject, String text) {
        assertThat(FixedWording.warning(text)).isEqualTo(new Warning(code, text, app, subject));
    }

    @Test
    void readsTheShortageOfAPool() {
        assertThat(FixedWording.buildWait("the cluster has no free resources for 1 CPU"))
                .isEqualTo(WaitCode.NO_OFFERS);
        assertThat(FixedWording.buildWait("no template has the label 'gpu'")).isEqualTo(WaitCode.OTHER);
    }
}
