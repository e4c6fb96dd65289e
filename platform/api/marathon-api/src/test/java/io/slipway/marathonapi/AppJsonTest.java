package io.slipway.marathonapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AppJsonTest {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    @Test
    void writesWhatItReadFieldForField() throws Exception {
        JsonNode full = golden("full");
        AppDefinition app = AppJson.read(full);
        assertThat(AppJson.write(app).toPrettyString()).isEqualTo(full.toPrettyString());
        assertThat(AppJson.read(AppJson.write(app))).isEqualTo(app);
    }

    /** The forms that the full app does not have, each with the field that it is in. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "'args':['sleep','1']",
                "'check':{'http':{'port':80,'scheme':'HTTPS'},'intervalSeconds':1,'timeoutSeconds':2,'delaySeconds':3}",
                "'check':{'tcp':{'portIndex':1},'intervalSeconds':1,'timeoutSeconds':2,'delaySeconds':3}",
                "'check':{'tcp':{'port':80},'intervalSeconds':1,'timeoutSeconds':2,'delaySeconds':3}",
                "'check':{'exec':{'command':{'shell':'x'}},'intervalSeconds':1,'timeoutSeconds':2,'delaySeconds':3}",
                "'container':{'type':'DOCKER','docker':{'image':'i','forcePullImage':true,'privileged':true,"
                        + "'parameters':[{'key':'a','value':'b'}]},'volumes':[]}",
                "'container':{'type':'MESOS','docker':{'image':'i','forcePullImage':false,'privileged':false,"
                        + "'pullConfig':{'secret':'s'}},'volumes':[]}",
                "'container':{'type':'MESOS','volumes':[{'containerPath':'d','mode':'RW','persistent':{'type':'mount',"
                        + "'size':1,'maxSize':2,'profileName':'p','constraints':[['path','LIKE','/a']]}}]}",
                "'container':{'type':'MESOS','volumes':[{'containerPath':'d','hostPath':'/h','mode':'RW'}]}",
                "'container':{'type':'MESOS','volumes':[{'containerPath':'d','mode':'RO','external':{'provider':'csi',"
                        + "'options':{},'shared':true}}]}",
                "'container':{'type':'MESOS','volumes':[],'linuxInfo':{'seccomp':{'profileName':'p'}}}",
                "'container':{'type':'MESOS','volumes':[],'linuxInfo':{'ipcInfo':{'mode':'SHARE_PARENT'}}}",
                "'executor':'//cmd'",
                "'fetch':[{'uri':'/x','extract':false,'executable':true,'cache':true}]",
                "'healthChecks':[{'delaySeconds':1,'gracePeriodSeconds':2,'intervalSeconds':3,'ipProtocol':'IPv6',"
                        + "'maxConsecutiveFailures':4,'port':80,'protocol':'MESOS_TCP','timeoutSeconds':5}]",
                "'healthChecks':[{'gracePeriodSeconds':2,'ignoreHttp1xx':true,'intervalSeconds':3,"
                        + "'maxConsecutiveFailures':4,'port':80,'protocol':'HTTPS','timeoutSeconds':5}]",
                "'networks':[{'mode':'container/bridge'}]",
                "'portDefinitions':[{'port':80,'protocol':'udp,tcp','name':'a','labels':{'VIP_0':'/a:80'}}]",
                "'requirePorts':true",
                "'resourceLimits':{'cpus':2,'mem':'unlimited'}",
                "'resourceLimits':{'mem':512}",
                "'tty':false",
                "'unreachableStrategy':'disabled'"
            })
    void keepsEveryFormOfAField(String field) {
        String name = field.substring(1, field.indexOf("':"));
        JsonNode given = AppSpecsTest.json("{'id':'/a'," + field + "}");
        AppDefinition app = AppJson.read(given);

        assertThat(AppJson.write(app).get(name)).hasToString(given.get(name).toString());
        assertThat(AppJson.read(AppJson.write(app))).isEqualTo(app);
    }

    @Test
    void onlyTheStoredFormHasTheTimeOfTheServiceName() {
        Instant since = Instant.parse("2026-01-02T03:04:05.006Z");
        AppDefinition app = app("/a")
                .with()
                .versionInfo(VersionInfo.at(Instant.EPOCH).withServiceNameSince(since))
                .build();

        assertThat(AppJson.read(AppJson.stored(app))).isEqualTo(app);
        assertThat(AppJson.read(AppJson.write(app)).versionInfo().serviceNameSince())
                .isNull();
    }

    @Test
    void leavesOutWhatIsEmptyAndEverythingDeprecated() {
        AppDefinition app = AppDefinition.of(PathId.absolute("/a"))
                .cmd("sleep 1")
                .portDefinitions(List.of())
                .version(Instant.parse("2026-01-02T03:04:05Z"))
                .versionInfo(VersionInfo.at(Instant.parse("2026-01-02T03:04:05Z")))
                .build();
        assertThat(AppJson.write(app))
                .hasToString("{\"id\":\"/a\",\"backoffFactor\":1.15,\"backoffSeconds\":1,"
                        + "\"cmd\":\"sleep 1\",\"cpus\":1,\"disk\":0,\"executor\":\"\",\"instances\":1,\"labels\":{},"
                        + "\"maxLaunchDelaySeconds\":300,\"mem\":128,\"gpus\":0,\"networks\":[{\"mode\":\"host\"}],"
                        + "\"portDefinitions\":[],\"requirePorts\":false,\"role\":\"*\","
                        + "\"upgradeStrategy\":{\"maximumOverCapacity\":1,\"minimumHealthCapacity\":1},"
                        + "\"version\":\"2026-01-02T03:04:05.000Z\","
                        + "\"versionInfo\":{\"lastScalingAt\":\"2026-01-02T03:04:05.000Z\","
                        + "\"lastConfigChangeAt\":\"2026-01-02T03:04:05.000Z\"},"
                        + "\"killSelection\":\"YOUNGEST_FIRST\","
                        + "\"unreachableStrategy\":{\"inactiveAfterSeconds\":0,\"expungeAfterSeconds\":0}}");
    }

    @Test
    void keepsAGroupTreeThroughJson() {
        Instant now = Instant.parse("2026-01-02T03:04:05.678Z");
        Group root = Group.empty(PathId.ROOT, now)
                .withApp(app("/a/b/c"), now)
                .withApp(app("/top"), now)
                .withGroup(Group.empty(PathId.absolute("/a/empty"), now).withEnforceRole(true), now);
        assertThat(GroupJson.read(GroupJson.write(root))).isEqualTo(root);
    }

    private static AppDefinition app(String id) {
        return AppDefinition.of(PathId.absolute(id)).cmd("true").build();
    }

    static JsonNode golden(String name) throws Exception {
        try (InputStream in = AppJsonTest.class.getResourceAsStream("/apps/" + name + ".json")) {
            return MAPPER.readTree(in);
        }
    }
}
