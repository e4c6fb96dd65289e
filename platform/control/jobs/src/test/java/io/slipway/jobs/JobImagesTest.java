package io.slipway.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.jobs.definition.Job;
import io.slipway.jobs.definition.JobApp;
import io.slipway.jobs.definition.JobJson;
import io.slipway.json.Json;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Container;
import io.slipway.marathonapi.ValidationFailure;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobImagesTest {
    private static Job job(String run) throws Exception {
        String json = "{'id':'a','run':{" + run + "}}";
        return JobJson.job(Json.parse(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8)), null)
                .job();
    }

    @Test
    void aDockerJobNeedsNoCommandAndKeepsItsFields() throws Exception {
        Job job = job("'docker':{'image':'report:2','forcePullImage':true,'parameters':[{'key':'user','value':'7'}]},"
                + "'networks':[{'mode':'container/bridge'}],"
                + "'volumes':[{'containerPath':'/in','hostPath':'/srv/in','mode':'RO'}]");

        AppDefinition app = JobApp.of(job);

        assertThat(app.container().type()).isEqualTo(Container.Type.DOCKER);
        assertThat(app.container().docker().forcePullImage()).isTrue();
        assertThat(app.container().docker().parameters()).hasSize(1);
        assertThat(app.container().volumes()).hasSize(1);
        assertThat(app.usesHostNetwork()).isFalse();
        assertThat(app.portRequests()).isEmpty();
        assertThat(JobJson.job(JobJson.write(job), null).job())
                .as("read from the log")
                .isEqualTo(job);
    }

    @Test
    void aUcrJobBecomesAContainerOfTheTypeMesos() throws Exception {
        Job job = job("'cmd':'report','ucr':{'image':{'id':'report:2'}}");

        assertThat(JobApp.of(job).container().type()).isEqualTo(Container.Type.MESOS);
        assertThat(JobApp.of(job).images()).containsExactly("report:2");
        assertThat(JobJson.job(JobJson.write(job), null).job()).isEqualTo(job);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        'docker':{}                                                      | /run/docker/image
        'docker':{'image':'a'},'ucr':{'image':{'id':'a'}}                | /run/ucr
        'ucr':{'image':{'id':'a','kind':'appc'}}                         | /run/ucr/image/kind
        'docker':{'image':'a'},'volumes':[{'containerPath':'a'}]         | /run/volumes(0)
        'cmd':'true','volumes':[{'containerPath':'a','hostPath':'/b'}]   | /run/volumes(0)
        'cmd':'true','networks':[{'name':'a'}, {'name':'bc'}]            | /run/networks
        """)
    void namesTheFieldThatIsRefused(String run, String path) {
        assertThatThrownBy(() -> job(run))
                .isInstanceOfSatisfying(
                        ValidationFailure.class,
                        failure -> assertThat(failure.violations())
                                .singleElement()
                                .satisfies(violation ->
                                        assertThat(violation.path()).isEqualTo(path)));
    }
}
