package io.slipway.marathonapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.marathonapi.AppRequests.Kind;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class AppSpecsTest {
    private static final String BASE = "'id':'/a','cmd':'sleep 1'";

    @Test
    void fillsInMarathonsDefaults() {
        AppDefinition app = create("{'id':'a','cmd':'sleep 1'}");
        assertThat(app.id()).isEqualTo(PathId.absolute("/a"));
        assertThat(app.portDefinitions()).containsExactly(new PortDefinition(0, "tcp", "default", java.util.Map.of()));
        assertThat(app.networks()).containsExactly(Network.HOST);
        assertThat(app.upgradeStrategy()).isEqualTo(UpgradeStrategy.DEFAULT);
        assertThat(app.unreachableStrategy()).isEqualTo(UnreachableStrategy.DEFAULT);
        assertThat(app.backoff()).isEqualTo(new BackoffStrategy(1, 1.15, 300));
        assertThat(app.instances()).isEqualTo(1);
        assertThat(app.mem()).isEqualTo(128);
    }

    @Test
    void keepsAnEmptyListOfPortsEmpty() {
        assertThat(create("{" + BASE + ",'portDefinitions':[]}").portDefinitions())
                .isEmpty();
    }

    @Test
    void givesAppsWithPersistentVolumesTheirOwnDefaults() {
        AppDefinition app = create("{" + BASE + ",'container':{'type':'MESOS','volumes':[{'containerPath':'data',"
                + "'mode':'RW','persistent':{'size':10}}]}}");
        assertThat(app.upgradeStrategy()).isEqualTo(UpgradeStrategy.RESIDENT);
        assertThat(app.unreachableStrategy()).isEqualTo(new UnreachableStrategy.Disabled());
        assertThat(app.residency()).isEqualTo(Residency.DEFAULT);
        assertThat(app.resources().toString()).contains("disk:10");
    }

    @Test
    void aMissingOverCapacityTakesTheDefaultOfItsKindOfApp() {
        String app = "{" + BASE + ",'upgradeStrategy':{'minimumHealthCapacity':0.9}";
        assertThat(create(app + "}").upgradeStrategy()).isEqualTo(new UpgradeStrategy(0.9, 1));
        assertThat(create(app + ",'container':{'type':'MESOS','volumes':[{'containerPath':'data','mode':'RW',"
                                + "'persistent':{'size':10}}]}}")
                        .upgradeStrategy())
                .isEqualTo(new UpgradeStrategy(0.9, 0));
    }

    @Test
    void givesContainerNetworksAContainerAndAPort() {
        AppDefinition app = create("{" + BASE + ",'networks':[{'mode':'container/bridge'}]}");
        assertThat(app.container().type()).isEqualTo(Container.Type.MESOS);
        assertThat(app.container().portMappings()).singleElement().satisfies(mapping -> {
            assertThat(mapping.hostPort()).isZero();
            assertThat(mapping.name()).isEqualTo("default");
        });
        assertThat(app.portDefinitions()).isEmpty();
        AppDefinition overlay = create("{" + BASE + ",'networks':[{'name':'dcos'}],'container':{'type':'MESOS',"
                + "'portMappings':[{'containerPort':80}]}}");
        assertThat(overlay.networks().get(0).mode()).isEqualTo(Network.Mode.CONTAINER);
        assertThat(overlay.container().portMappings().get(0).hostPort()).isNull();
    }

    @ParameterizedTest
    @MethodSource("legacy")
    void translatesDeprecatedFields(String legacy, String canonical) {
        assertThat(AppJson.write(create(legacy)).toPrettyString())
                .isEqualTo(AppJson.write(create(canonical)).toPrettyString());
    }

    static Stream<Arguments> legacy() {
        String docker = "'container':{'type':'DOCKER','docker':{'image':'i'";
        String network = "'networks':[{'mode':'container','name':'n'}]";
        return Stream.of(
                Arguments.of(
                        "{" + BASE + ",'ipAddress':{'networkName':'n','labels':{'a':'b'}}}",
                        "{" + BASE + ",'container':{'type':'MESOS'},"
                                + "'networks':[{'mode':'container','name':'n','labels':{'a':'b'}}]}"),
                Arguments.of(
                        "{" + BASE + "," + network + ",'ports':[9000]}",
                        "{" + BASE + "," + network + ",'container':{'type':'MESOS',"
                                + "'portMappings':[{'containerPort':0,'servicePort':9000}]}}"),
                Arguments.of(
                        "{'id':'/a'," + docker + ",'portMappings':[{'containerPort':80}]}}}",
                        "{'id':'/a'," + docker + "}}}"),
                Arguments.of(
                        "{'id':'/a'," + docker + ",'network':'bridge','portMappings':null}}}",
                        "{'id':'/a'," + docker + "}},'networks':[{'mode':'container/bridge'}]}"),
                Arguments.of("{" + BASE + ",'ports':[0,0]}", "{" + BASE + ",'portDefinitions':[{},{}]}"),
                Arguments.of(
                        "{" + BASE + ",'ports':[],'portDefinitions':[{'port':80}]}",
                        "{" + BASE + ",'portDefinitions':[{'port':80}]}"),
                Arguments.of(
                        "{" + BASE + ",'uris':[],'fetch':[{'uri':'/x'}]}", "{" + BASE + ",'fetch':[{'uri':'/x'}]}"),
                Arguments.of(
                        "{" + BASE + ",'ports':[80,0]}", "{" + BASE + ",'portDefinitions':[{'port':80},{'port':0}]}"),
                Arguments.of("{" + BASE + ",'ports':[]}", "{" + BASE + ",'portDefinitions':[]}"),
                Arguments.of(
                        "{" + BASE + ",'ports':[80],'portDefinitions':[{'port':80,'name':'x'}]}",
                        "{" + BASE + ",'portDefinitions':[{'port':80,'name':'x'}]}"),
                Arguments.of(
                        "{" + BASE + ",'uris':['http://h/a.tgz','http://h/b.jar']}",
                        "{" + BASE + ",'fetch':[{'uri':'http://h/a.tgz','extract':true},"
                                + "{'uri':'http://h/b.jar','extract':false}]}"),
                Arguments.of(
                        "{'id':'/a'," + docker + ",'network':'BRIDGE','portMappings':[{'containerPort':80}]}}}",
                        "{'id':'/a'," + docker + "},'portMappings':[{'containerPort':80,'hostPort':0}]},"
                                + "'networks':[{'mode':'container/bridge'}]}"),
                Arguments.of(
                        "{'id':'/a'," + docker + ",'network':'HOST','portMappings':[{'containerPort':80}]}}}",
                        "{'id':'/a'," + docker + "}},'networks':[{'mode':'host'}]}"),
                Arguments.of(
                        "{'id':'/a'," + docker + ",'network':'USER'}},'ipAddress':{'networkName':'n'}}",
                        "{'id':'/a'," + docker + "}},'networks':[{'mode':'container','name':'n'}]}"),
                Arguments.of(
                        "{" + BASE + ",'ipAddress':{'networkName':'n','discovery':{'ports':[{'number':80,"
                                + "'name':'http','protocol':'tcp'}]}}}",
                        "{" + BASE + ",'container':{'type':'MESOS','portMappings':[{'containerPort':80,"
                                + "'name':'http'}]},'networks':[{'mode':'container','name':'n'}]}"),
                Arguments.of(
                        "{'id':'/a'," + docker + ",'network':'BRIDGE','portMappings':[{'containerPort':80}]}},"
                                + "'ports':[9000,9001]}",
                        "{'id':'/a'," + docker + "},'portMappings':[{'containerPort':80,'hostPort':0},"
                                + "{'containerPort':0,'hostPort':0,'servicePort':9001}]},"
                                + "'networks':[{'mode':'container/bridge'}]}"));
    }

    @Test
    void defaultsFollowTheVolumesOfAnUpdate() {
        String external = "{'container':{'type':'MESOS','volumes':[{'containerPath':'d','external':{'name':'x'}}]}}";
        AppDefinition plain = create("{" + BASE + "}");
        AppDefinition resident = update(
                plain, "{'container':{'type':'MESOS','volumes':[{'containerPath':'d','persistent':{'size':1}}]}}");

        assertThat(resident.upgradeStrategy()).isEqualTo(UpgradeStrategy.RESIDENT);
        assertThat(resident.unreachableStrategy()).isEqualTo(new UnreachableStrategy.Disabled());
        assertThat(resident.residency()).isEqualTo(Residency.DEFAULT);
        assertThat(create("{" + BASE + "," + external.substring(1)).upgradeStrategy())
                .isEqualTo(UpgradeStrategy.RESIDENT);
        assertThat(violations(() -> update(resident, "{'container':{'type':'MESOS'}}")))
                .as("the residency goes with the volumes")
                .extracting(ValidationFailure.Violation::message)
                .singleElement()
                .asString()
                .contains("may not change their volumes");
    }

    @Test
    void anUpdateIsNotModified() {
        AppUpdate update = new AppRequests()
                .app(
                        json("{" + BASE + ",'networks':[{'mode':'container/bridge'}],'container':{'type':'MESOS',"
                                + "'portMappings':[{}]}}"),
                        null,
                        Kind.WHOLE);
        JsonNode before = update.fields().deepCopy();

        AppDefinition app = AppSpecs.apply(update, null, false);
        assertThat(AppSpecs.apply(update, app, true)).isEqualTo(app);
        assertThat(update.fields()).isEqualTo(before);
    }

    @Test
    void defaultsFollowTheNetwork() {
        AppDefinition bridge = create("{" + BASE + ",'requirePorts':true,'dependencies':['/b','../b'],"
                + "'networks':[{'mode':'container/bridge'}],"
                + "'healthChecks':[{},{'portIndex':0},{'protocol':'COMMAND','command':{'value':'x'}}]}");

        assertThat(bridge.requirePorts()).isFalse();
        assertThat(bridge.dependencies()).containsExactly(path("/b"));
        assertThat(bridge.healthChecks()).extracting(AppHealthCheck::portIndex).containsExactly(0, 0, null);
        assertThat(create("{" + BASE + ",'requirePorts':true}").requirePorts()).isTrue();
    }

    @Test
    void aPartialUpdateReplacesWholeFieldsAndKeepsTheRest() {
        AppDefinition before = create("{" + BASE + ",'env':{'A':'1','B':'2'},'mem':64,'executorResources':{}}");
        AppDefinition after = update(before, "{'env':{'C':'3'},'instances':4}");
        assertThat(after.env()).containsOnlyKeys("C");
        assertThat(after.instances()).isEqualTo(4);
        assertThat(after.mem()).isEqualTo(64);
        assertThat(after.cmd()).isEqualTo("sleep 1");
        assertThat(after.executorResources()).isNotNull();
    }

    @Test
    void aWholeUpdateResetsMissingFields() {
        AppDefinition before = create("{" + BASE + ",'mem':64}");
        AppDefinition after = AppSpecs.apply(
                new AppRequests().app(json("{'cmd':'sleep 2'}"), before.id(), Kind.PARTIAL), before, false);
        assertThat(after.mem()).isEqualTo(128);
        assertThat(after.cmd()).isEqualTo("sleep 2");
    }

    @Test
    void cmdAndArgsReplaceEachOther() {
        AppDefinition before = create("{" + BASE + "}");
        AppDefinition args = update(before, "{'args':['sleep','1']}");
        assertThat(args.cmd()).isNull();
        assertThat(update(args, "{'cmd':'sleep 3'}").args()).isEmpty();
    }

    @Test
    void dropsThePortsOfTheOtherKindWhenTheNetworkChanges() {
        AppDefinition host = create("{" + BASE + "}");
        AppDefinition bridge = update(host, "{'networks':[{'mode':'container/bridge'}]}");
        assertThat(bridge.portDefinitions()).isEmpty();
        assertThat(bridge.container().portMappings()).hasSize(1);
        AppDefinition back = update(bridge, "{'networks':[{'mode':'host'}]}");
        assertThat(back.portDefinitions()).hasSize(1);
        assertThat(back.container().portMappings()).isEmpty();
    }

    @Test
    void changesNothingWhenItsOwnOutputIsSentBack() {
        AppDefinition app = create("{" + BASE + ",'healthChecks':[{'path':'/'}],'dependencies':['../b']}");
        assertThat(app.dependencies()).containsExactly(PathId.absolute("/b"));
        JsonNode shown = AppJson.write(app);
        AppRequests requests = new AppRequests();
        AppUpdate update = requests.app(shown, null, Kind.WHOLE);
        assertThat(AppSpecs.apply(update, app, false)).isEqualTo(app);
        assertThat(requests.unknown()).isEmpty();
    }

    @Test
    void acceptsAVersionOnlyWithoutOtherFields() {
        AppUpdate update =
                new AppRequests().app(json("{'version':'2026-01-02T03:04:05+01:00'}"), path("/a"), Kind.PARTIAL);
        assertThat(update.rollbackTo()).isEqualTo(java.time.Instant.parse("2026-01-02T02:04:05Z"));
        assertThatThrownBy(() -> new AppRequests()
                        .app(json("{'version':'2026-01-02T03:04:05Z','cmd':'x y'}"), path("/a"), Kind.PARTIAL))
                .hasMessageContaining("The 'version' field may only be combined with the 'id' field.");
    }

    @Test
    void reportsUnknownFieldsWithASuggestion() {
        AppRequests requests = new AppRequests();
        requests.app(
                json("{" + BASE
                        + ",'instanecs':2,'container':{'type':'MESOS','docker':{'image':'x','imgae':'x'}},'zzz':null}"),
                null,
                Kind.WHOLE);
        assertThat(requests.unknown())
                .extracting(UnknownField::inWords)
                .containsExactly(
                        "unknown field /container/docker/imgae is ignored; did you mean 'image'?",
                        "unknown field /instanecs is ignored; did you mean 'instances'?");
    }

    @Test
    void anAppWithPersistentVolumesCanChangeItsResources() {
        AppDefinition before = create("{" + BASE + ",'container':{'type':'MESOS','volumes':[{'containerPath':'data',"
                + "'mode':'RW','persistent':{'size':10}}]}}");
        assertThat(update(before, "{'mem':256}").mem()).isEqualTo(256);
        assertThat(update(before, "{'instances':3}").instances()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{'cmd':'x y'} | /id | error.path.missing",
                "{'id':5,'cmd':'x y'} | /id | error.expected.jsstring",
                "{'id':'/a','cmd':'x y','instances':'3'} | /instances | error.expected.jsnumber",
                "{'id':'/a','cmd':'x y','instances':1.5} | /instances | error.expected.int",
                "{'id':'/a','cmd':'x y','args':'x'} | /args | error.expected.jsarray",
                "{'id':'/a','cmd':'x y','args':[1]} | /args(0) | error.expected.jsstring",
                "{'id':'/a','cmd':'x y','labels':[]} | /labels | error.expected.jsobject",
                "{'id':'/a','cmd':'x y','requirePorts':'yes'} | /requirePorts | error.expected.jsboolean",
                "{'id':'/a','cmd':'x y','env':{'A':1}} | /env/A | error.expected.jsstring",
                "{'id':'/a','cmd':'x y','mem':'1GB'} | /mem | got \"1GB\", expected a number, in MiB: write 1024",
                "{'id':'/a','cmd':'x y','cpus':'0.01'} | /cpus | got \"0.01\", expected a number: write 0.01",
                "{'id':'/a','cmd':'x y','cpus':'500m'} | /cpus | got \"500m\", expected a number: write 0.5",
                "{'id':'/a','cmd':'x y','disk':'some'} | /disk | got \"some\", expected a number, in MiB",
                "{'id':'/a','cmd':'x y','backoffSeconds':'1m'} | /backoffSeconds "
                        + "| got \"1m\", expected a whole number, in seconds: write 60",
                "{'id':'/a','cmd':'x y','instances':'1.5'} | /instances | got \"1.5\", expected a whole number",
                "{'id':'/a','cmd':'x y','healthChecks':[{'portIndex':'0'}]} | /healthChecks(0)/portIndex "
                        + "| got \"0\", expected a whole number: write 0",
                "{'id':'/a','cmd':'x y','requirePorts':'True'} | /requirePorts "
                        + "| got \"True\", expected true or false: write true",
                "{'id':'/a','cmd':'x y','env':{'DEBUG':true}} | /env/DEBUG "
                        + "| got a boolean, expected text in double quotes",
                "{'id':'/a','cmd':'x y','env':{'A':null}} | /env/A | got null, expected text in double quotes",
                "{'id':'/a','cmd':'x y','env':['A=1']} | /env | got a list, expected an object in { }",
                "{'id':'/a','cmd':'x y','args':'x'} | /args | got \"x\", expected a list in [ ]",
                "{'id':'/a','cmd':'x y','ports':['80']} | /ports(0) "
                        + "| got \"80\", expected a whole number: write 80",
                "{'id':'/a','cmd':'x y','uris':[1]} | /uris(0) | error.expected.jsstring",
                "{'id':'/a','cmd':'x y','uris':'/x'} | /uris | error.expected.jsarray",
                "{'id':'/a','cmd':'x y','container':'x'} | /container | error.expected.jsobject",
                "{'id':'/a','cmd':'x y','container':{'docker':'x'}} | /container/docker | error.expected.jsobject",
                "{'id':'/a','cmd':'x y','container':{'docker':{'network':1}}} | /container/docker/network "
                        + "| error.expected.jsstring",
                "{'id':'/a','cmd':'x y','cpus':-1} | /cpus | is less than 0",
                "{'id':'/a','cmd':'x y','backoffFactor':0.5} | /backoffFactor | is less than 1",
                "{'id':'/a','cmd':'x y','upgradeStrategy':{}} "
                        + "| /upgradeStrategy/minimumHealthCapacity | error.path.missing"
            })
    void refusesWrongShapes(String body, String path, String message) {
        ValidationFailure failure = catchThrowableOfType(ValidationFailure.class, () -> create(body));
        assertThat(failure.violations()).anySatisfy(violation -> {
            assertThat(violation.path()).isEqualTo(path);
            assertThat(message).isIn(violation.message(), violation.hint());
        });
        assertThat(failure.status()).isEqualTo(422);
        assertThat(failure.body().get("message").asText()).isEqualTo("Invalid JSON");
    }

    @Test
    void reportsAWrongIdOnce() {
        assertThat(violations(() -> create("{'id':5,'cmd':'x y'}")))
                .extracting(ValidationFailure.Violation::message)
                .containsExactly("error.expected.jsstring");
    }

    @Test
    void rendersTheBodyGroupedByPath() {
        ValidationFailure failure = catchThrowableOfType(
                ValidationFailure.class,
                () -> create("{" + BASE + ",'upgradeStrategy':{'minimumHealthCapacity':2,'maximumOverCapacity':0}}"));
        assertThat(failure.body())
                .hasToString("{\"message\":\"Object is not valid\",\"details\":[{\"path\":"
                        + "\"/upgradeStrategy/minimumHealthCapacity\",\"errors\":[\"is greater than 1\"]}]}");
    }

    @Test
    void reportsMarathonsKeysWithReadableHints() {
        ValidationFailure failure = catchThrowableOfType(ValidationFailure.class, () -> create("{'id':5}"));
        assertThat(failure.body())
                .hasToString("{\"message\":\"Invalid JSON\",\"details\":[{\"path\":\"/id\",\"errors\":"
                        + "[\"error.expected.jsstring\"],\"hints\":[\"got 5, expected text in double quotes: write"
                        + " \\\"5\\\"\"]}]}");
    }

    static AppDefinition create(String body) {
        return AppSpecs.apply(new AppRequests().app(json(body), null, Kind.WHOLE), null, false);
    }

    private static AppDefinition update(AppDefinition before, String body) {
        return AppSpecs.apply(new AppRequests().app(json(body), before.id(), Kind.PARTIAL), before, true);
    }

    static List<ValidationFailure.Violation> violations(org.assertj.core.api.ThrowableAssert.ThrowingCallable call) {
        return catchThrowableOfType(ValidationFailure.class, call).violations();
    }

    static JsonNode json(String text) {
        return AppRequests.parse(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    static PathId path(String text) {
        return PathId.absolute(text);
    }

    @Test
    void portDefinitionsOfABridgeAppOnlyAddMissingMappings() {
        AppDefinition app = create("""
    {'id':'/b','portDefinitions':[{'port':10101}],'container':{'type':'DOCKER','docker':{'image':'nginx',
     'network':'BRIDGE','portMappings':[{'containerPort':80,'servicePort':10101}]}}}""");
        assertThat(app.portDefinitions()).isEmpty();
        assertThat(AppJson.write(app).findValuesAsText("servicePort")).containsExactly("10101");
        assertThat(AppJson.write(update(app, "{'portDefinitions':[{},{}]}")).findValuesAsText("containerPort"))
                .containsExactly("80", "0");
    }

    @Test
    void mappingsOnTheHostsNetworkAreIgnored() {
        AppDefinition app = create("{" + BASE + ",'container':{'type':'MESOS','portMappings':[{'containerPort':1}]}}");
        assertThat(AppJson.write(app).findValues("portMappings")).isEmpty();
    }
}
