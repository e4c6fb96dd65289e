package io.slipway.marathonapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.marathonapi.ValidationFailure.Violation;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Defaults and wrong values of the parts of an app. */
class AppReaderTest {
    private static final String HTTP = "'gracePeriodSeconds':300,'ignoreHttp1xx':false,'intervalSeconds':60,"
            + "'maxConsecutiveFailures':3,'protocol':'HTTP','timeoutSeconds':20";

    private static JsonNode app(String field) {
        return AppSpecsTest.json("{'id':'/a'," + field + "}");
    }

    @Test
    void anAppWithOnlyAnIdHasAllDefaults() {
        assertThat(AppJson.read(AppSpecsTest.json("{'id':'/a'}")))
                .isEqualTo(AppDefinition.of(PathId.absolute("/a")).build());
    }

    @Test
    void nullCountsAsMissing() {
        assertThat(AppJson.read(app("'cmd':null,'mem':null,'labels':null,'fetch':null,'container':null")))
                .isEqualTo(AppJson.read(AppSpecsTest.json("{'id':'/a'}")));
    }

    @Test
    void limitsThemselvesAreAllowed() {
        AppDefinition app = AppJson.read(app("'taskKillGracePeriodSeconds':0,"
                + "'portDefinitions':[{'port':0},{'port':65535}],'fetch':[{'uri':'/'},{'uri':'" + "x".repeat(1024)
                + "'}]"));

        assertThat(app.taskKillGracePeriodSeconds()).isZero();
        assertThat(app.portDefinitions()).extracting(PortDefinition::port).containsExactly(0, 65535);
        assertThat(app.fetch()).hasSize(2);
        assertThat(AppSpecsTest.violations(() -> AppJson.read(app("'fetch':[{'uri':'" + "x".repeat(1025) + "'}]"))))
                .containsExactly(new Violation("/fetch(0)/uri", "must have 1 to 1024 characters, has 1025"));
    }

    @Test
    void withoutTimesOfChangesTheVersionCounts() {
        Instant version = Instant.parse("2026-01-02T03:04:05Z");

        assertThat(AppJson.read(app("'version':'2026-01-02T03:04:05Z'")).versionInfo())
                .isEqualTo(VersionInfo.at(version));
        assertThat(AppJson.read(app("'versionInfo':{'lastScalingAt':'2026-01-02T03:04:05Z'}"))
                        .versionInfo())
                .isEqualTo(VersionInfo.at(Instant.EPOCH));
    }

    @Test
    void fieldsOfResponsesCanBeSentBack() {
        AppRequests requests = new AppRequests();
        AppUpdate update = requests.app(
                app("'cmd':'x y','tasksRunning':1,'deployments':[],'lastTaskFailure':{}"),
                null,
                AppRequests.Kind.WHOLE);

        assertThat(requests.unknown()).isEmpty();
        assertThat(update.fields()).hasSize(1);
    }

    @Test
    void unknownFieldsAreFoundInLists() {
        AppRequests requests = new AppRequests();
        requests.app(
                app("'cmd':'x y','fetch':[{'uri':'/x'},{'uri':'/y','cached':true}]"), null, AppRequests.Kind.WHOLE);

        assertThat(requests.unknown()).containsExactly(new UnknownField("/fetch(1)/cached", "cache"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'healthChecks':[{}] | [{" + HTTP + "}]",
                "'healthChecks':[{'protocol':'MESOS_TCP'}] | [{'delaySeconds':15,'gracePeriodSeconds':300,"
                        + "'intervalSeconds':60,'ipProtocol':'IPv4','maxConsecutiveFailures':3,'protocol':'MESOS_TCP',"
                        + "'timeoutSeconds':20}]",
                "'healthChecks':[{'command':{'value':'x'}}] | [{'command':{'value':'x'},'delaySeconds':15,"
                        + "'gracePeriodSeconds':300,'intervalSeconds':60,'maxConsecutiveFailures':3,"
                        + "'protocol':'COMMAND','timeoutSeconds':20}]",
                "'readinessChecks':[{}] | [{'name':'readinessCheck','protocol':'HTTP','path':'/',"
                        + "'portName':'http-api','intervalSeconds':30,'timeoutSeconds':10,"
                        + "'httpStatusCodesForReady':[200],'preserveLastResponse':false}]",
                "'check':{'http':{}} | {'http':{'scheme':'HTTP'},'intervalSeconds':60,'timeoutSeconds':20,"
                        + "'delaySeconds':15}",
                "'residency':{} | {'relaunchEscalationTimeoutSeconds':3600,'taskLostBehavior':'WAIT_FOREVER'}",
                "'fetch':[{'uri':'/x'}] | [{'uri':'/x','extract':true,'executable':false,'cache':false}]",
                "'executorResources':{} | {'cpus':0.1,'mem':32,'disk':10}",
                "'networks':[{}] | [{'name':'dcos','mode':'container'}]",
                "'portDefinitions':[{}] | [{'port':0,'protocol':'tcp'}]",
                "'unreachableStrategy':{} | {'inactiveAfterSeconds':0,'expungeAfterSeconds':0}",
                "'container':{'docker':{}} | {'type':'DOCKER','docker':{'image':'','forcePullImage':false,"
                        + "'privileged':false},'volumes':[]}",
                "'container':{'portMappings':[{}]} | {'type':'DOCKER','volumes':[],'portMappings':[{"
                        + "'containerPort':0,'servicePort':0,'protocol':'tcp'}]}",
                "'container':{'volumes':[{'containerPath':'d','hostPath':'/h'}]} | {'type':'DOCKER','volumes':[{"
                        + "'containerPath':'d','hostPath':'/h','mode':'RW'}]}",
                "'container':{'volumes':[{'containerPath':'d','persistent':{'size':1}}]} | {'type':'DOCKER',"
                        + "'volumes':[{'containerPath':'d','mode':'RW','persistent':{'type':'root','size':1}}]}",
                "'container':{'volumes':[{'containerPath':'d','persistent':{'size':1,'profileName':'p'}}]} | {"
                        + "'type':'DOCKER','volumes':[{'containerPath':'d','mode':'RW','persistent':{'type':'mount',"
                        + "'size':1,'profileName':'p'}}]}",
                "'container':{'linuxInfo':{'ipcInfo':{}}} | {'type':'DOCKER','volumes':[],"
                        + "'linuxInfo':{'ipcInfo':{'mode':'PRIVATE'}}}"
            })
    void eachPartHasMarathonsDefaults(String field, String expected) {
        String name = field.substring(1, field.indexOf("':"));

        assertThat(AppJson.write(AppJson.read(app(field))).get(name).toString().replace('"', '\''))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'portDefinitions':[{'port':-1}] | /portDefinitions(0)/port | is less than 0",
                "'portDefinitions':[{'port':65536}] | /portDefinitions(0)/port | is greater than 65535",
                "'portDefinitions':[{'protocol':'icmp'}] | /portDefinitions(0)/protocol "
                        + "| error.unknown.enum.literal: 'icmp' is not one of tcp, udp, udp,tcp",
                "'killSelection':'ANY' | /killSelection "
                        + "| error.unknown.enum.literal: 'ANY' is not one of YOUNGEST_FIRST, OLDEST_FIRST",
                "'taskKillGracePeriodSeconds':-1 | /taskKillGracePeriodSeconds | is less than 0",
                "'instances':-1 | /instances | is less than 0",
                "'executorResources':{'cpus':0.09} | /executorResources/cpus | is less than 0.1",
                "'readinessChecks':[{'intervalSeconds':0}] | /readinessChecks(0)/intervalSeconds | is less than 1",
                "'readinessChecks':[{'httpStatusCodesForReady':['200']}] "
                        + "| /readinessChecks(0)/httpStatusCodesForReady(0) | error.expected.jsnumber",
                "'fetch':[{}] | /fetch(0)/uri | error.path.missing",
                "'fetch':[{'uri':''}] | /fetch(0)/uri | must have 1 to 1024 characters, has 0",
                "'fetch':['/x'] | /fetch(0) | error.expected.jsobject",
                "'secrets':{'s':{}} | /secrets/s/source | error.path.missing",
                "'secrets':{'s':'x'} | /secrets/s | error.expected.jsobject",
                "'constraints':['x'] | /constraints(0) | error.expected.jsarray",
                "'constraints':[['x',1]] | /constraints(0)(1) | error.expected.jsstring",
                "'resourceLimits':{'cpus':'much'} | /resourceLimits/cpus | error.expected.jsnumber",
                "'unreachableStrategy':'never' | /unreachableStrategy "
                        + "| error.expected.jsobject: a text must be \"disabled\"",
                "'residency':{'relaunchEscalationTimeoutSeconds':1.5} | /residency/relaunchEscalationTimeoutSeconds "
                        + "| error.expected.long",
                "'residency':{'relaunchEscalationTimeoutSeconds':'1'} | /residency/relaunchEscalationTimeoutSeconds "
                        + "| error.expected.jsnumber",
                "'container':{'volumes':[{'containerPath':'d','persistent':{}}]} "
                        + "| /container/volumes(0)/persistent/size | error.path.missing",
                "'container':{'volumes':[{'containerPath':'d'}]} | /container/volumes(0)/hostPath | error.path.missing",
                "'check':{'exec':{}} | /check/exec/command | error.path.missing",
                "'version':'today' | /version | error.expected.date.isoformat: Invalid timestamp 'today': expected"
                        + " ISO-8601 such as 2015-09-25T15:13:48.343Z"
            })
    void eachWrongValueIsReportedOnce(String field, String path, String message) {
        List<Violation> violations = AppSpecsTest.violations(() -> AppJson.read(app(field)));

        assertThat(violations).extracting(Violation::path, Violation::message).containsExactly(tuple(path, message));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'check':{} | must have exactly one of http, tcp and exec",
                "'check':{'tcp':{},'exec':{'command':{'shell':'x'}}} | must have exactly one of http, tcp and exec",
                "'check':{'http':{},'tcp':{}} | must have exactly one of http, tcp and exec"
            })
    void aCheckIsOfOneKind(String field, String message) {
        assertThat(AppSpecsTest.violations(() -> AppSpecsTest.create("{'id':'/a','cmd':'x y'," + field + "}")))
                .containsExactly(new Violation("/check", message));
    }
}
