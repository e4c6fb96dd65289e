package io.slipway.scheduler.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.HttpResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleaseApiTest extends MarathonApiCalls {
    private static final String RELEASES = "/slipway/v1/releases";
    private static final String WEB = "{'apps':[{'id':'/web','cmd':'sleep 1'}],'autoRollback':true";

    @Test
    void beginsARelease() {
        HttpResponse.Full response = post(RELEASES + "?force=true", WEB + ",'timeoutSeconds':90.5}");

        assertThat(response.status()).isEqualTo(201);
        assertThat(response.headers().first("Location")).contains(RELEASES + "/release-deployment-1");
        JsonNode release = body(response);
        assertThat(release.get("state").asText()).isEqualTo("deploying");
        assertThat(release.get("ended").asBoolean()).isFalse();
        assertThat(release.get("strategy").asText()).isEqualTo("rolling");
        assertThat(release.get("autoRollback").asBoolean()).isTrue();
        assertThat(release.get("timeoutSeconds").asDouble()).isEqualTo(90.5);
        assertThat(release.get("maxFailures").asInt()).isEqualTo(3);
        assertThat(release.get("minRunningSeconds").asInt()).isEqualTo(5);
        assertThat(release.get("deployments")).hasToString("[\"deployment-1\"]");
        assertThat(release.get("apps")).hasToString("[{\"id\":\"/web\",\"version\":\"2026-01-01T00:00:00.000Z\"}]");
        assertThat(scheduler.calls).containsExactly("updateApps PUT_WHOLE [force=true, dryRun=false, request=null]");
    }

    @Test
    void showsReleasesNewestFirst() {
        post(RELEASES, WEB + "}");
        post(RELEASES, "{'apps':[{'id':'/other','cmd':'sleep 1'}]}");

        assertThat(body(get(RELEASES)).get("releases").findValuesAsText("id"))
                .containsExactly("release-deployment-2", "/other", "release-deployment-1", "/web");
        assertThat(body(get(RELEASES + "/release-deployment-1")).get("id").asText())
                .isEqualTo("release-deployment-1");
        assertThat(get(RELEASES + "/none").status()).isEqualTo(404);
        assertThat(send("DELETE", RELEASES, "").status()).isEqualTo(405);
    }

    @Test
    void warningsAndErrorsHaveCodesButThoseOfMarathonKeepTheirBodies() {
        JsonNode warnings = body(post(
                        RELEASES, "{'apps':[{'id':'/web','cmd':'sleep 1','cpu':1,'dependencies':['/db']}]}"))
                .get("codedWarnings");

        assertThat(warnings.findValuesAsText("code")).containsExactly("unknown-field", "dependency-missing");
        assertThat(warnings.get(0).get("subject").asText()).endsWith("/cpu");
        assertThat(warnings.get(1).get("subject").asText()).isEqualTo("/db");
        assertThat(body(post(RELEASES + "?dryRun=true", "{'apps':[{'id':'/a','cmd':'sleep 1','cpu':1}]}"))
                        .at("/codedWarnings/0/code")
                        .asText())
                .isEqualTo("unknown-field");
        assertThat(body(get(RELEASES + "/none")).path("code").asText()).isEqualTo("not-found");
        assertThat(body(post(RELEASES, "{'apps':[{'id':'/Web'}]}")).path("code").asText())
                .isEqualTo("invalid-definition");
        assertThat(body(post("/v2/apps", "{'id':'/Web'}")).has("code")).isFalse();
    }

    @Test
    void tellsWhatADryRunWouldDo() {
        HttpResponse.Full response = post(RELEASES + "?dryRun=true", WEB + "}");

        assertThat(response.status()).isEqualTo(200);
        assertThat(body(response).get("steps")).hasSize(1);
        assertThat(scheduler.releases).isEmpty();
    }

    @Test
    void warnsOfFieldsOfAPodThatHaveNoEffect() {
        HttpResponse.Full response = post(RELEASES + "?dryRun=true", """
                {'apps':[{'id':'/web','cmd':'true'},{'id':'/p','linuxInfo':{'seccomp':{'unconfined':true}},
                 'containers':[{'name':'a','resources':{'cpus':1,'mem':32},'image':{'kind':'DOCKER','id':'a'}}]}]}""");

        assertThat(response.headers().all("X-Slipway-Warning").toString()).contains("no effect on an executor");
    }

    @Test
    void abortsARelease() {
        post(RELEASES, WEB + "}");

        HttpResponse.Full response = post(RELEASES + "/release-deployment-1/abort?rollback=false", "");

        assertThat(response.status()).isEqualTo(200);
        assertThat(body(response).get("state").asText()).isEqualTo("failed");
        assertThat(body(response).get("problem")).hasToString("{\"kind\":\"aborted\",\"message\":\"it was aborted\"}");
        assertThat(get(RELEASES + "/release-deployment-1/abort").status()).isEqualTo(405);
        assertThat(post(RELEASES + "/none/abort", "").status()).isEqualTo(404);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        {}                                                    | /apps              | error.path.missing
        {'apps':[{'id':'/a','cmd':'run'},{'id':'/p','containers':[]}]} | /apps(1)/containers | must not be empty
            {'apps':[]}                                           | /apps              | must not be empty
        {'apps':{}}                                           | /apps              | error.expected.jsarray
        {'apps':[{'id':'/a','cmd':'x','cpus':'many'}]}        | /apps(0)/cpus      | error.expected.jsnumber
        {'apps':[{'id':'/a','cmd':'x','cpus':-1}]}            | /apps(0)/cpus      | 0
        {'apps':[{'id':'/a','cmd':'x'}],'strategy':'magic'}   | /strategy          | is not one of rolling
        {'apps':[{'id':'/a','cmd':'x'}],'maxFailures':-1}     | /maxFailures       | is less than 0
        {'apps':[{'id':'/a','cmd':'x'}],'timeoutSeconds':1e9} | /timeoutSeconds    | is greater than
        """)
    void namesWhatIsWrongByItsPath(String request, String path, String words) {
        HttpResponse.Full response = post(RELEASES, request);

        assertThat(response.status()).isEqualTo(422);
        assertThat(body(response).at("/details/0/path").asText()).isEqualTo(path);
        assertThat(body(response).at("/details/0/errors/0").asText()).contains(words);
    }

    @Test
    void warnsOfFieldsThatMeanNothing() {
        HttpResponse.Full response = post(RELEASES, WEB + ",'autorollbak':true}");

        assertThat(response.headers().first("X-Slipway-Warning").orElseThrow()).contains("/autorollbak");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "'steps':[];is only for the strategies blue-green and canary",
                "'strategy':'canary','steps':[{'weight':101}];is 101",
                "'strategy':'canary','steps':[{'weight':'ten'}];/steps(0)/weight",
                "'strategy':'canary','steps':[{'weight':2.5}];/steps(0)/weight",
                "'strategy':'canary','steps':[{}];/steps(0)/weight",
                "'strategy':'canary','steps':[{'weight':50},{'weight':10}];weights must not fall",
                "'strategy':'blue-green','steps':[{'weight':50}];use the strategy canary",
                "'strategy':'canary','checks':[{'type':'luck'}];error-rate",
                "'strategy':'canary','checks':[{'type':'command'}];/checks(0)/command",
                "'strategy':'canary','checks':[{'type':'prometheus','query':'up'}];a query needs max"
            })
    void refusesWrongStepsAndChecks(String fields, String message) {
        HttpResponse.Full response = post(RELEASES, WEB + "," + fields + "}");

        assertThat(response.status()).isIn(400, 422);
        assertThat(response.text()).contains(message);
        assertThat(scheduler.calls).isEmpty();
    }

    @Test
    void steersARelease() {
        post(RELEASES, WEB + ",'strategy':'canary'}");
        String release = RELEASES + "/release-deployment-1/";

        assertThat(body(post(release + "promote?full=true&step=2", ""))
                        .get("steps")
                        .findValuesAsText("weight"))
                .containsExactly("10", "50");
        assertThat(post(release + "hold", "").status()).isEqualTo(200);
        assertThat(post(release + "retry", "").status()).isEqualTo(201);
        assertThat(post(release + "promote?step=next", "").text()).contains("step is 'next'");
        assertThat(scheduler.calls)
                .endsWith(
                        "steer release-deployment-1 PROMOTE_FULLY OptionalInt[2]",
                        "steer release-deployment-1 HOLD OptionalInt.empty",
                        "retry release-deployment-1");
    }
}
