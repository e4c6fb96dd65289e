package io.slipway.node.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.access.permissions.Owners;
import io.slipway.http.HttpRequest;
import io.slipway.http.paths.Match;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TargetsTest {
    private static List<String> of(String method, String path, String body) {
        return Components.PATHS.match(HttpRequest.json(method, path, body)).targets();
    }

    @ParameterizedTest
    @CsvSource({
        "PUT, /v2/apps/team/a, /team/a",
        "PUT, /service/marathon/v2/apps//team//a/, /team/a",
        "POST, /v2/apps/team/a/restart, /team/a",
        "DELETE, /v2/apps/team/a/tasks, /team/a",
        "DELETE, /v2/apps/team/a/tasks/team_a.instance-1._app.1, /team/a",
        "DELETE, /v2/apps/team/*/tasks, /team",
        "DELETE, /v2/apps/restart, /restart",
        "DELETE, /v2/queue/team/a/delay, /team/a",
        "DELETE, /v2/groups/team, /team",
        "DELETE, /v2/groups, /",
        "DELETE, /v2/apps/team/versions/1, /",
        "POST, /v2/apps/team/a/pause, /team/a",
        "DELETE, /v2/apps/team/pause, /team/pause",
        "DELETE, /v2/pods/team/../bank, /bank",
        "PUT, /v2/apps/tasks/a, /tasks/a",
        "PUT, /v2/pods/team/a, /team/a",
        "DELETE, /v2/pods/team/a::instances/team_a.instance-1, /team/a",
        "POST, /services/team/a/v1/plans/restart/start, /team/a",
        "POST, /services/a/v1/plans/v1/stop, /a",
        "POST, /services/a/v1/pod/a-0/replace, /a",
        "POST, /services/v1/steps/x, /",
        "POST, /v2/other, /",
        "PUT, /v1/jobs/team.daily, /team/daily",
        "POST, /v1/jobs/team.daily/runs/r1/actions/stop, /team/daily",
        "DELETE, /service/metronome/v1/jobs/team.daily/schedules/s, /team/daily",
        "PUT, /v0/scheduled-jobs/team, /team",
        "POST, /service/metronome, /",
        "POST, /service/metronome/v1/other, /"
    })
    void aPathNamesItsAppWithoutWhatFollows(String method, String path, String app) {
        assertThat(of(method, path, "")).containsExactly(app);
    }

    @ParameterizedTest
    @CsvSource({
        "/framework/f/executor/team_a.instance-1._app.1/latest, /team/a",
        "/framework/f/executor/team_a.instance-1._app.1/latest/logs/out, /team/a",
        "/framework/f/executor/team_a.instance-1._app.1/latest/../../x, /",
        "/framework/f/executor/team_a.instance-1._app.1/latestX, /",
        "/var/lib/slipway/frameworks/f/executors/team_a.instance-1._app.1/runs/latest, /team/a",
        "/framework/f/executor/team.daily_20260101000000Ab3dE.1/latest, /team/daily",
        "/framework/f/executor/team.daily_nightly-202606010230.12/latest/stdout, /team/daily",
        "/framework/f/executor/team.daily_other.1/latest, /",
        "/var/log/agent.log, /",
        "'', /"
    })
    void aFileBelongsToTheAppOfItsTask(String path, String app) {
        assertThat(of("GET", "/agent/a/files/read?path=" + path, "")).containsExactly(app);
    }

    @ParameterizedTest
    @CsvSource({
        "GET, ?list=true, true",
        "HEAD, ?list=true, true",
        "GET, ?list=false, false",
        "GET, '', false",
        "PUT, ?list=true, false"
    })
    void onlyAListOfSecretsAsksForNames(String method, String query, boolean expected) {
        assertThat(of(method, "/secrets/v1/secret/default/a" + query, "").isEmpty())
                .isEqualTo(expected);
    }

    @Test
    void everyAppOfAListCounts() {
        assertThat(of("PUT", "/v2/apps", "[{\"id\":\"/a\"},{\"id\":\"b/c\"},{\"cmd\":\"x\"}]"))
                .containsExactly("/a", "/b/c", "/");
        assertThat(of("POST", "/v2/apps", "{\"id\":\"/a\"}")).containsExactly("/a");
        assertThat(of("POST", "/v2/pods", "{\"id\":\"b/c\"}")).containsExactly("/b/c");
        assertThat(of("POST", "/v1/jobs", "{\"id\":\"b.c\"}")).containsExactly("/b/c");
        assertThat(of("POST", "/service/metronome/v0/scheduled-jobs", "{}")).containsExactly("/");
    }

    @Test
    void everythingInAGroupCountsAlsoWhatIsAbsolute() {
        String body = "{\"id\":\"/team\",\"apps\":[{\"id\":\"a\"},{\"id\":\"/other\"},{\"id\":\"../up\"}],"
                + "\"groups\":[{\"id\":\"sub\",\"apps\":[{\"id\":\"b\"}]},{\"id\":\"/far\",\"apps\":[{\"id\":\"c\"}]}]}";

        List<String> all = List.of("/team", "/team/a", "/other", "/up", "/team/sub", "/team/sub/b", "/far", "/far/c");
        assertThat(of("PUT", "/v2/groups", body)).containsExactlyElementsOf(all);
        assertThat(of("PUT", "/v2/groups/team", body)).containsExactlyElementsOf(all);
        assertThat(of("POST", "/v2/groups/x", "{\"id\":\"sub\"}")).containsExactly("/x/sub");
        assertThat(of("POST", "/v2/groups/x", "{\"id\":\"/far\"}")).containsExactly("/far");
        assertThat(of("PUT", "/v2/groups", "{\"apps\":[{\"id\":\"a\"}]}")).containsExactly("/", "/a");
    }

    @Test
    void aReleaseIsAboutTheAppsInIt() {
        assertThat(of("POST", "/slipway/v1/releases", "{\"apps\":[{\"id\":\"/a\"},{\"id\":\"b/c\"}]}"))
                .containsExactly("/a", "/b/c");
        assertThat(of("POST", "/slipway/v1/releases", "{}")).containsExactly("/");
    }

    @Test
    void onlyTheSchedulerKnowsTheAppsOfWhatIsUnderWay() {
        assertThat(underWay("DELETE", "/service/marathon/v2/deployments/d1")).isEqualTo("deployment d1");
        assertThat(underWay("POST", "/slipway/v1/releases/r1/abort")).isEqualTo("release r1");
        assertThat(underWay("POST", "/slipway/v1/releases")).isEmpty();
        assertThat(underWay("PUT", "/v2/apps/deployments")).isEmpty();
    }

    private static String underWay(String method, String path) {
        Match match = Components.PATHS.match(HttpRequest.json(method, path, "{}"));
        return match.targets().isEmpty()
                ? match.route()
                        .target()
                        .names(match.request(), match.parameters())
                        .get(0)
                : "";
    }

    @Test
    void tasksBelongToTheAppInTheirId() {
        assertThat(of("POST", "/v2/tasks/delete", "{\"ids\":[\"team_a.instance-1f._app.1\",\"x.y_z.marathon-2\"]}"))
                .containsExactly("/team/a", "/x.y/z");
        assertThat(of("POST", "/v2/tasks/delete", "{\"ids\":[\"spark-driver\"]}"))
                .containsExactly("/");
        assertThat(of("POST", "/v2/tasks/delete", "{}")).containsExactly("/");
        assertThat(Owners.ofTask("a.instance-b.instance-1f._app.1").toString()).isEqualTo("/a.instance-b");
    }
}
