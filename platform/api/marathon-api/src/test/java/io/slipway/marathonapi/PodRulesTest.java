package io.slipway.marathonapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.marathonapi.ValidationFailure.Violation;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Breaks every rule for pods once, and checks the path and the message of the error. */
class PodRulesTest {
    private static final String NAME = " is not a valid name: use at most 63 lower-case letters, digits and dashes, and"
            + " no dash at the beginning or end";
    private static final String COMMAND = "'exec':{'command':{'shell':'x'}}";
    private static final String RESOURCES = "'resources':{'cpus':1,'mem':32}";

    /** A valid pod with the containers {@code a} and {@code b} and their endpoints {@code e} and {@code f}. */
    private static final String TWO = "{'id':'/a','containers':[{'name':'a'," + RESOURCES + "," + COMMAND
            + ",'endpoints':[{'name':'e'}]},{'name':'b'," + RESOURCES + "," + COMMAND
            + ",'endpoints':[{'name':'f'}]}]}";

    /** A valid pod with more fields. */
    private static String pod(String fields) {
        return "{'id':'/g/a'," + fields + "'containers':[{'name':'c'," + RESOURCES + "," + COMMAND + "}]}";
    }

    /** A valid pod whose container has more fields, and the endpoint {@code e}. */
    private static String container(String fields) {
        return "{'id':'/g/a','volumes':[{'name':'v'}],'containers':[{'name':'c'," + fields
                + ",'endpoints':[{'name':'e'}]," + RESOURCES + "," + COMMAND + "}]}";
    }

    private static PodSpecs.Parsed read(String body) {
        return PodSpecs.read(AppSpecsTest.json(body), null);
    }

    @ParameterizedTest
    @MethodSource({"pods", "names", "containers", "unsupported", "commands", "healthChecks", "scheduling"})
    void reportsBrokenRules(String body, String path, String message) {
        assertThat(AppSpecsTest.violations(() -> read(body))).containsExactly(new Violation(path, message));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'role':'g','scheduling':{'placement':{'acceptedResourceRoles':['*','g','slave_public']}},",
                "'role':'slave_public',",
                "'scheduling':{'upgrade':{'minimumHealthCapacity':1,'maximumOverCapacity':1}},",
                "'scheduling':{'unreachableStrategy':{'inactiveAfterSeconds':2,'expungeAfterSeconds':2}},",
                "'scheduling':{'unreachableStrategy':'disabled'},",
                "'secrets':{'s':{'source':'x'}},'environment':{'_a1':{'secret':'s'}},"
                        + "'volumes':[{'name':'k','secret':'s'}],",
                "'volumes':[{'name':'a23456789-123456789-123456789-123456789-123456789-123456789-123'}],",
                "'scaling':{'kind':'fixed','instances':0},",
                "'networks':[{'mode':'container','name':'n'}],"
            })
    void acceptsValidPods(String fields) {
        assertThat(read(pod(fields)).pod().id()).hasToString("/g/a");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'healthCheck':{'tcp':{'endpoint':'e'}}",
                "'healthCheck':{'exec':{'command':{'argv':['x']}}}",
                "'volumeMounts':[{'name':'v','mountPath':'a/..b'}]",
                "'lifecycle':{'killGracePeriodSeconds':0}",
                "'image':{'id':'i'}"
            })
    void acceptsValidContainers(String fields) {
        assertThat(read(container(fields)).unknown()).isEmpty();
    }

    @Test
    void severalEndpointsCanAskForAnyHostPort() {
        String body = container("")
                .replace(",,", ",")
                .replace("{'name':'e'}", "{'name':'e','hostPort':0},{'name':'f','hostPort':0}");

        assertThat(read(body).pod().portRequests())
                .extracting(PortRequest::hostPort)
                .containsExactly(0, 0);
    }

    @Test
    void onlyAnImageCanDoWithoutACommand() {
        String image = "{'id':'/a','containers':[{'name':'c'," + RESOURCES + ",'image':{'id':'i'}}]}";

        assertThat(read(image).pod().images()).containsExactly("i");
    }

    static Stream<Arguments> pods() {
        return Stream.of(
                Arguments.of("{'id':'/a'}", "/containers", "must not be empty"),
                Arguments.of(
                        pod("").replace("/g/a", "/g/tasks"),
                        "/id",
                        "must not end with any of the reserved keywords: restart, tasks, versions, ., .."),
                Arguments.of(pod("'volumes':[{'name':'A'}],"), "/volumes(0)/name", "'A'" + NAME),
                Arguments.of(
                        pod("'volumes':[{'name':'" + "a".repeat(64) + "'}],"),
                        "/volumes(0)/name",
                        "'" + "a".repeat(64) + "'" + NAME),
                Arguments.of(
                        pod("'volumes':[{'name':'v'},{'name':'v'}],"),
                        "/volumes(1)/name",
                        "'v' is used more than once"),
                Arguments.of(
                        pod("'volumes':[{'name':'v','secret':'s'}],"),
                        "/volumes(0)/secret",
                        "references an undefined secret 's'"),
                Arguments.of(
                        pod("'environment':{'1A':'x'},"),
                        "/environment",
                        "'1A' is not a valid name for an environment variable"),
                Arguments.of(
                        pod("'environment':{'A':{'secret':'s'}},"),
                        "/environment/A",
                        "references an undefined secret 's'"),
                Arguments.of(pod("'secrets':{'s':{'source':''}},"), "/secrets/s", "must have a name and a source"),
                Arguments.of(
                        pod("'networks':[{'mode':'host'},{'mode':'container','name':'n'}],"),
                        "/networks",
                        "May specify a single host network, single bridge network, or else 1-to-n container networks"),
                Arguments.of(
                        pod("'linuxInfo':{'ipcInfo':{'mode':'SHARE_PARENT','shmSize':1}},"),
                        "/linuxInfo/ipcInfo",
                        "shmSize needs the mode PRIVATE"),
                Arguments.of(
                        pod(
                                "'volumes':[{'name':'v','persistent':{'size':1}}],'scheduling':{'unreachableStrategy':{'inactiveAfterSeconds':1,'expungeAfterSeconds':2}},"),
                        "/scheduling/unreachableStrategy",
                        "unreachableStrategy must be disabled for pods with persistent volumes"));
    }

    static Stream<Arguments> names() {
        return Stream.of(
                Arguments.of(TWO.replace("'b'", "'a'"), "/containers(1)/name", "'a' is used more than once"),
                Arguments.of(TWO.replace("'b'", "'b-'"), "/containers(1)/name", "'b-'" + NAME),
                Arguments.of(
                        TWO.replace("'f'", "'e'"), "/containers(1)/endpoints(0)/name", "'e' is used more than once"),
                Arguments.of(
                        TWO.replace("'e'", "'e','hostPort':80").replace("'f'", "'f','hostPort':80"),
                        "/containers(1)/endpoints(0)/hostPort",
                        "the port 80 is used more than once"));
    }

    static Stream<Arguments> containers() {
        return Stream.of(
                Arguments.of(
                        container("'lifecycle':{'killGracePeriodSeconds':-0.5}"),
                        "/containers(0)/lifecycle/killGracePeriodSeconds",
                        "is less than 0"),
                Arguments.of(
                        container("'volumeMounts':[{'name':'w','mountPath':'m'}]"),
                        "/containers(0)/volumeMounts(0)/name",
                        "the pod has no volume 'w'"),
                Arguments.of(
                        container("'volumeMounts':[{'name':'v','mountPath':''}]"),
                        "/containers(0)/volumeMounts(0)/mountPath",
                        "'' is not a valid path for a volume"),
                Arguments.of(
                        container("'volumeMounts':[{'name':'v','mountPath':'a/../b'}]"),
                        "/containers(0)/volumeMounts(0)/mountPath",
                        "'a/../b' is not a valid path for a volume"),
                Arguments.of(
                        container("'environment':{'A B':'x'}"),
                        "/containers(0)/environment",
                        "'A B' is not a valid name for an environment variable"),
                Arguments.of(
                        container("'environment':{'A':{'secret':'s'}}"),
                        "/containers(0)/environment/A",
                        "references an undefined secret 's'"),
                Arguments.of(
                        pod("").replace("'cpus':1", "'cpus':0"),
                        "/containers(0)/resources",
                        "needs cpus and mem above 0"),
                Arguments.of(
                        pod("").replace("'mem':32", "'mem':1e18"),
                        "/containers(0)/resources/mem",
                        "is greater than 10000000000"),
                Arguments.of(
                        pod("'executorResources':{'disk':1e18},"),
                        "/executorResources/disk",
                        "is greater than 10000000000"),
                Arguments.of(
                        pod("").replace("'mem':32", "'mem':0"),
                        "/containers(0)/resources",
                        "needs cpus and mem above 0"),
                Arguments.of(
                        container("'artifacts':[{'uri':'/x'},{'uri':'/x','destPath':'../x'}]"),
                        "/containers(0)/artifacts(1)/destPath",
                        "'../x' must lie inside the sandbox"),
                Arguments.of(
                        container("'artifacts':[{'uri':'http://h/ x'}]"),
                        "/containers(0)/artifacts(0)/uri",
                        "URI has invalid syntax."));
    }

    static Stream<Arguments> unsupported() {
        return Stream.of(
                inContainer(
                        "'check':{'tcp':{'endpoint':'none'}}",
                        "/check",
                        "must have a port, or refer to one of the container's endpoints [e]"),
                inContainer(
                        "'resourceLimits':{'mem':0}",
                        "/resourceLimits/mem",
                        "must be \"unlimited\" or not less than the request, 32"),
                Arguments.of(
                        container("'image':{'id':'i','pullConfig':{'secret':'s'}}"),
                        "/containers(0)/image/pullConfig",
                        "references an undefined secret 's'"),
                Arguments.of(
                        TWO.replace("'f'", "'f','containerPort':80")
                                .replace("'e'", "'e','containerPort':80")
                                .replaceFirst("'containers'", "'networks':[{'mode':'container/bridge'}],'containers'"),
                        "/containers(1)/endpoints(0)/containerPort",
                        "the port 80 is used more than once"),
                Arguments.of(
                        TWO.replace("'f'", "'f','networkNames':['n']"),
                        "/containers(1)/endpoints(0)/networkNames",
                        "the pod has no network 'n'"));
    }

    private static Arguments inContainer(String field, String path, String message) {
        return Arguments.of(container(field), "/containers(0)" + path, message);
    }

    static Stream<Arguments> commands() {
        String message = "needs either 'shell' or 'argv' in 'command', unless the container has an image";
        return Stream.of(
                        "",
                        ",'exec':{}",
                        ",'exec':{'command':{}}",
                        ",'exec':{'command':{'shell':''}}",
                        ",'exec':{'command':{'shell':'x','argv':['x']}}",
                        ",'exec':{'command':{'shell':'x','argv':['x']}},'image':{'id':'i'}")
                .map(exec -> Arguments.of(
                        "{'id':'/a','containers':[{'name':'c'," + RESOURCES + exec + "}]}",
                        "/containers(0)/exec",
                        message));
    }

    static Stream<Arguments> healthChecks() {
        String one = "must have exactly one of 'http', 'tcp' and 'exec'";
        return Stream.of(
                healthCheck("", "", one),
                healthCheck("'tcp':{'endpoint':'e'},'exec':{'command':{'shell':'x'}}", "", one),
                healthCheck("'tcp':{'endpoint':'e'},'http':{'endpoint':'e'}", "", one),
                healthCheck("'http':{'endpoint':'f'}", "", "the container has no endpoint 'f'"),
                healthCheck("'exec':{'command':{}}", "/exec/command", "needs either 'shell' or 'argv'"));
    }

    private static Arguments healthCheck(String fields, String path, String message) {
        return Arguments.of(container("'healthCheck':{" + fields + "}"), "/containers(0)/healthCheck" + path, message);
    }

    static Stream<Arguments> scheduling() {
        return Stream.of(
                Arguments.of(
                        pod("'scheduling':{'upgrade':{'minimumHealthCapacity':1.1}},"),
                        "/scheduling/upgrade",
                        "is greater than 1"),
                Arguments.of(
                        pod("'scheduling':{'upgrade':{'maximumOverCapacity':1.1}},"),
                        "/scheduling/upgrade",
                        "is greater than 1"),
                Arguments.of(
                        pod("'scheduling':{'unreachableStrategy':{'inactiveAfterSeconds':2,'expungeAfterSeconds':1}},"),
                        "/scheduling/unreachableStrategy",
                        "inactiveAfterSeconds (2) must be less or equal to expungeAfterSeconds (1)"),
                Arguments.of(
                        pod("'scheduling':{'placement':{'constraints':[{'fieldName':'a','operator':'LIKE'}]}},"),
                        "/scheduling/placement/constraints(0)",
                        "A regular expression value must be provided"),
                Arguments.of(
                        pod("'scheduling':{'placement':{'acceptedResourceRoles':['x','*','y']}},"),
                        "/scheduling/placement/acceptedResourceRoles",
                        "acceptedResourceRoles can only contain * and *, got x, y"),
                Arguments.of(
                        pod("'role':'other',"),
                        "/role",
                        "got other, expected the default role, *, or the name of the top-level group"),
                Arguments.of(
                        pod("'role':'h',").replace("/g/a", "/g/h/a"),
                        "/role",
                        "got h, expected the default role, *, or the name of the top-level group"),
                Arguments.of(
                        pod("'role':'g',").replace("/g/a", "/g"),
                        "/role",
                        "got g, expected the default role, *, or the name of the top-level group"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{'containers':[]} | /id | error.path.missing | ",
                "{'id':'/a','containers':{}} | /containers | error.expected.jsarray | got an object, expected a list"
                        + " in [ ]",
                "{'id':'/a','containers':[{}]} | /containers(0)/name | error.path.missing | ",
                "{'id':'/a','containers':[{'name':'c','resources':{'cpus':-1}}]} | /containers(0)/resources/cpus "
                        + "| is less than 0 | ",
                "{'id':'/a','containers':[{'name':'c','resources':{'mem':'1G'}}]} | /containers(0)/resources/mem "
                        + "| error.expected.jsnumber | got \"1G\", expected a number, in MiB: write 1024",
                "{'id':'/a','environment':{'PIN':1234}} | /environment/PIN | error.expected.jsstring "
                        + "| got a number, expected text in double quotes",
                "{'id':'/a','containers':[{'name':'c','environment':{'PIN':1234}}]} | /containers(0)/environment/PIN "
                        + "| error.expected.jsstring | got a number, expected text in double quotes",
                "{'id':'/a','scaling':{'kind':'free'}} | /scaling/kind "
                        + "| error.unknown.enum.literal: 'free' is not one of fixed | ",
                "{'id':'/a','scaling':{'instances':-1}} | /scaling/instances | is less than 0 | ",
                "{'id':'/a','scheduling':{'backoff':{'backoffFactor':0.9}}} | /scheduling/backoff/backoffFactor "
                        + "| is less than 1 | ",
                "{'id':'/a','scheduling':{'placement':{'constraints':[{'fieldName':'a','operator':'near'}]}}} "
                        + "| /scheduling/placement/constraints(0)/operator "
                        + "| error.unknown.enum.literal: 'NEAR' is not a constraint operator | ",
                "{'id':'/a','executorResources':{'mem':31}} | /executorResources/mem | is less than 32 | ",
                "{'id':'/a','containers':[{'name':'c','healthCheck':{'tcp':{}}}]} "
                        + "| /containers(0)/healthCheck/tcp/endpoint | error.path.missing | ",
                "{'id':'/a','containers':[{'name':'c','endpoints':[{'name':'e','hostPort':65536}]}]} "
                        + "| /containers(0)/endpoints(0)/hostPort | is greater than 65535 | "
            })
    void reportsValuesOfTheWrongType(String body, String path, String message, String hint) {
        assertThat(AppSpecsTest.violations(() -> read(body)))
                .containsExactly(new Violation(path, message, hint == null ? "" : hint));
    }

    @Test
    void reportsUnknownFieldsWithASuggestion() {
        String body = "{'id':'/a','lables':{},'scheduling':{'x':1,'placement':{'y':1}},'containers':[{'name':'c',"
                + "'resources':{'cpu':1,'cpus':1,'mem':32}," + COMMAND + ",'image':{'id':'i','labels':{}},"
                + "'endpoints':[{'name':'e'}],'healthCheck':{'http':{'endpoint':'e','pth':'/'},'intervalSecond':1}}]}";

        assertThat(read(body).unknown())
                .containsExactlyInAnyOrder(
                        new UnknownField("/lables", "labels"),
                        new UnknownField("/scheduling/x", null),
                        new UnknownField("/scheduling/placement/y", null),
                        new UnknownField("/containers(0)/resources/cpu", "cpus"),
                        new UnknownField("/containers(0)/healthCheck/http/pth", "path"),
                        new UnknownField("/containers(0)/healthCheck/intervalSecond", "intervalSeconds"));
    }

    @Test
    void theIdOfTheRequestAndThatOfTheBodyMustBeTheSame() {
        JsonNode body = AppSpecsTest.json(pod(""));

        assertThat(PodSpecs.read(body, PathId.absolute("/g/a")).pod().id()).hasToString("/g/a");
        assertThat(PodSpecs.read(AppSpecsTest.json(pod("").replace("'id':'/g/a',", "")), PathId.absolute("/b"))
                        .pod()
                        .id())
                .hasToString("/b");
        assertThat(AppSpecsTest.violations(() -> PodSpecs.read(body, PathId.absolute("/b"))))
                .containsExactly(new Violation("/id", "'/b' does not match definition's id ('/g/a')"));
    }
}
