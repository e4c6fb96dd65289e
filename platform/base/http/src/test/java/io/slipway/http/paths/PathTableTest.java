package io.slipway.http.paths;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PathTableTest {
    private static final Component JOBS = Component.of("jobs", "/jobs", "/runs")
            .serves("DELETE", "/jobs/all", Need.OPERATE, "ending all")
            .serves("GET", "/jobs/**", Need.VIEW, "jobs")
            .serves("POST DELETE", "/jobs/*", Need.CHANGE, "changing a job")
            .serves("", "/runs/*/log", Need.FILES, "what a run wrote")
            .followers("GET", "/jobs/[^/]+", Follower.READ)
            .followers("", "/runs/.*", Follower.HERE);

    private static final PathTable TABLE = new PathTable(List.of(
            JOBS, Component.of("page", "/").serves("HEAD", "/", Need.OPEN, "").measured()));

    private static HttpRequest request(String method, String path) {
        return HttpRequest.of(method, path, Headers.NONE, new byte[0]);
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /jobs, VIEW",
        "GET, /jobs/a/b, VIEW",
        "HEAD, /jobs/a, VIEW",
        "DELETE, /jobs/all, OPERATE",
        "DELETE, //jobs//a/, CHANGE",
        "DELETE, /service/marathon/jobs/a, CHANGE",
        "DELETE, /jobs/a/b, ADMINISTER",
        "TRACE, /jobs/a, ADMINISTER",
        "PUT, /runs/1/log, FILES",
        "GET, /runs/1, ADMINISTER",
        "HEAD, /, OPEN",
        "GET, /, ADMINISTER",
        "GET, /new/thing, ADMINISTER"
    })
    void usesTheFirstMatchingRow(String method, String path, Need need) {
        assertThat(TABLE.need(request(method, path))).isEqualTo(need);
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /jobs/a, READ",
        "GET, /service/marathon/jobs/a, READ",
        "POST, /jobs/a, ASK",
        "GET, /jobs/a/b, ASK",
        "PUT, /runs/1/log, HERE",
        "GET, /new/thing, ASK"
    })
    void followersForwardToTheLeaderByDefault(String method, String path, Follower follower) {
        assertThat(TABLE.follower(request(method, path))).isEqualTo(follower);
    }

    @Test
    void measuresComponentsByTheirPrefixesByDefault() {
        assertThat(TABLE.routes()).containsExactly("/jobs", "/runs");
    }

    @Test
    void refusesInvalidPaths() {
        assertThatThrownBy(() -> JOBS.serves("", "/jobs/**/log", Need.VIEW, ""))
                .hasMessageContaining("expected such as /v2/apps/**");
    }
}
