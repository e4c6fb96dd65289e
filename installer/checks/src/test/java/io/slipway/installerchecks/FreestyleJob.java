package io.slipway.installerchecks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Commands;
import java.time.Duration;
import java.util.Base64;

/**
 * A job of a real controller, with the parameter {@code payload} and one shell step.
 *
 * @param from a host that reaches the controller
 * @param controller its address, without a slash at the end
 * @param password that of its admin
 */
record FreestyleJob(TestHost from, String controller, String password) {
    private static final String DEFINITION = """
            <project><assignedNode>%s</assignedNode><canRoam>false</canRoam>
            <properties><hudson.model.ParametersDefinitionProperty><parameterDefinitions>
            <hudson.model.StringParameterDefinition><name>payload</name><defaultValue/></hudson.model.StringParameterDefinition>
            </parameterDefinitions></hudson.model.ParametersDefinitionProperty></properties>
            <builders><hudson.tasks.Shell><command><![CDATA[%s]]></command></hudson.tasks.Shell></builders></project>""";

    void create(String label, String script) {
        from.script("%s -H 'Content-Type: application/xml' --data-binary @- <<'JOB'\n%s\nJOB\n"
                .formatted(curl("/createItem?name=store"), DEFINITION.formatted(label, script)));
    }

    /** The address that starts a build. */
    String trigger() {
        return controller + "/job/store/buildWithParameters?delay=0sec";
    }

    String authorization() {
        return "Basic " + Base64.getEncoder().encodeToString(("admin:" + password).getBytes(UTF_8));
    }

    /** Waits for the end of a build, which must have succeeded on an agent of the pool, and returns its log. */
    String succeeded(int number) {
        String build = "/job/store/" + number;
        JsonNode ended = Commands.await("the end of build " + number, Duration.ofMinutes(15), () -> {
            JsonNode state = TwoTeams.parse(from.root("sleep 2; " + curl(build + "/api/json") + " || echo {}"));
            return state.path("result").isTextual() && !state.path("building").asBoolean() ? state : null;
        });
        String log = from.root(curl(build + "/consoleText"));
        System.out.println("Build " + number + " took " + ended.path("duration") + " ms:\n" + log);
        assertThat(ended.path("result").asText()).as(log).isEqualTo("SUCCESS");
        assertThat(ended.path("builtOn").asText()).contains("images");
        return log;
    }

    private String curl(String path) {
        return "curl -fsS -H 'Authorization: %s' '%s%s'".formatted(authorization(), controller, path);
    }
}
