package io.slipway.jobs.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.jobs.JobsFixture;
import io.slipway.json.Json;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JobRequestTest {
    private static final String SCHEDULES = "/v1/jobs/a/schedules";
    private static final String MONTHLY = "{'id':'monthly','cron':'0 9 1-7 * 1'}";
    private static final Headers DCOS = Headers.NONE;
    private static final Headers JAVA = Headers.of("User-Agent", "Java/17.0.20");
    private static final Headers SLIPWAY = Headers.of("X-Slipway-Fields", "all");

    private final JobsFixture jobs = new JobsFixture();

    JobRequestTest() {
        send(DCOS, "POST", "/v1/jobs", "{'id':'a','run':{'cmd':'true'}}");
    }

    private JsonNode send(Headers client, String method, String path, String body) {
        HttpResponse.Full response = jobs.send(
                HttpRequest.of(method, path, client, body.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));
        assertThat(response.status()).as(response.text()).isIn(200, 201);
        return Json.parse(response.body());
    }

    private static void assertFirstMondays(JsonNode answer) {
        assertThat(answer.findPath("nextRuns"))
                .extracting(run -> LocalDate.parse(run.asText().substring(0, 10)))
                .hasSize(5)
                .allMatch(day -> day.getDayOfWeek() == DayOfWeek.MONDAY && day.getDayOfMonth() <= 7);
    }

    @Test
    void aScheduleOfMetronomeHasItsMeaningAndKeepsIt() {
        assertFirstMondays(send(DCOS, "POST", SCHEDULES, MONTHLY));
        assertFirstMondays(send(SLIPWAY, "PUT", SCHEDULES + "/monthly", MONTHLY));
        assertFirstMondays(send(
                DCOS, "POST", "/v0/scheduled-jobs", "{'id':'b','run':{'cmd':'true'},'schedules':[" + MONTHLY + "]}"));
    }

    @Test
    void aScheduleOfSlipwayKeepsItsMeaningAndAdditions() {
        JsonNode made = send(
                SLIPWAY,
                "POST",
                SCHEDULES,
                MONTHLY.replace("}", ",'dayFields':'EITHER','missed':'ALL','jitterSeconds':9}"));
        assertThat(made.path("dayFields").asText()).isEqualTo("EITHER");
        assertThat(send(DCOS, "PUT", SCHEDULES + "/monthly", MONTHLY)).isEqualTo(made);
        String job = "{'run':{'cmd':'true'},'schedules':[" + MONTHLY + "]}";
        assertThat(send(DCOS, "PUT", "/v0/scheduled-jobs/a", job).at("/schedules/0"))
                .isEqualTo(made);
        assertThat(send(SLIPWAY, "PUT", "/v0/scheduled-jobs/a", job)
                        .at("/schedules/0/missed")
                        .asText())
                .isEqualTo("LATEST");
    }

    private String refused(String method, String path, String body) {
        HttpResponse.Full response = jobs.send(
                HttpRequest.of(method, path, SLIPWAY, body.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));
        assertThat(response.status()).as(response.text()).isEqualTo(422);
        return response.text();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0 0 2 * * *", "0 9 1-7 * 1"})
    void twoReadingsAreRefusedUnlessTheyAreStoredOrOfMetronome(String cron) {
        String schedule = "{'id':'at','cron':'" + cron + "'}";
        String job = "{'id':'a','run':{'cmd':'true'},'schedules':[" + schedule + "]}";
        assertThat(refused("POST", SCHEDULES, schedule)).contains("has two readings");
        assertThat(refused("POST", "/v0/scheduled-jobs", job.replace("'a'", "'b'")))
                .contains("/schedules(0)/cron", "has two readings");
        send(SLIPWAY, "POST", SCHEDULES, "{'id':'at','cron':'0 2 * * *'}");
        assertThat(refused("PUT", SCHEDULES + "/at", schedule)).contains("has two readings");
        assertThat(refused("PUT", "/v0/scheduled-jobs/a", job)).contains("has two readings");

        JsonNode stored = send(DCOS, "PUT", SCHEDULES + "/at", schedule);
        assertThat(stored.path("nextRunAt").asText())
                .startsWith(cron.endsWith("*") ? "2026-01-02T00" : "2026-01-05T09");
        jobs.failOver(Duration.ofSeconds(1));
        assertThat(send(SLIPWAY, "PUT", "/v0/scheduled-jobs/a", job).at("/schedules/0"))
                .isEqualTo(stored);
    }

    @Test
    void theClientThatFirstUsesBothDayFieldsDecides() {
        send(SLIPWAY, "POST", SCHEDULES, "{'id':'monthly','cron':'0 9 1 * *'}");
        assertFirstMondays(send(DCOS, "PUT", SCHEDULES + "/monthly", MONTHLY));
    }

    @Test
    void aJobKeepsWhatTheDcosCommandDrops() {
        String job = "{'id':'b'%s,'run':{'docker':{'image':'x'}%s,'artifacts':[{'uri':'https://example.com/a'%s}]}}";
        JsonNode made = send(
                SLIPWAY,
                "POST",
                "/v1/jobs",
                job.formatted(
                        ",'dependencies':[{'id':'a'}]",
                        ",'networks':[{'mode':'container/bridge'}]",
                        ",'destPath':'b','sha256':'" + "a".repeat(64) + "'"));
        assertThat(send(DCOS, "PUT", "/v1/jobs/b", job.formatted("", "", ""))).isEqualTo(made);
        assertThat(send(DCOS, "PUT", "/v1/jobs/b", job.formatted(",'dependencies':null", "", ""))
                        .path("dependencies"))
                .isEmpty();
    }

    @Test
    void aJavaProgramWithoutTheHeaderHasTheMeaningOfMetronome() {
        assertFirstMondays(send(JAVA, "POST", SCHEDULES, MONTHLY));
    }

    @Test
    void aJavaProgramWithoutTheHeaderKeepsWhatItLeavesOut() {
        send(JAVA, "POST", "/v1/jobs", "{'id':'b','dependencies':[{'id':'a'}],'run':{'cmd':'true'}}");
        assertThat(send(JAVA, "PUT", "/v0/scheduled-jobs/b", "{'run':{'cmd':'true'}}")
                        .path("dependencies"))
                .hasSize(1);
    }
}
