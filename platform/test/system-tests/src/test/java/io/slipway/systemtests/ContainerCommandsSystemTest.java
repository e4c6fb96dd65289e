package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Commands;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Terminals of containers, and commands in them. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES})
@SystemTest(shares = "containers")
class ContainerCommandsSystemTest extends ContainerApps {
    @Test
    void aContainerHasItsTerminalLimitsAndSharedMemoryAndRunsCommands() {
        add("tuned", """
            'cmd':'tty; sleep 1000','tty':true,'resourceLimits':{'cpus':1.5,'mem':'unlimited'},
            'container':{'type':'MESOS','docker':{%s},'linuxInfo':{'ipcInfo':{'mode':'PRIVATE','shmSize':7}}}""".formatted(NGINX));
        awaitOutput("tuned", "/dev/");
        slipway.awaitRunning("tuned", 1, SOON);

        String container = engine.docker("ps", "-q").strip();
        assertThat(engine.docker("inspect", "-f", "{{.HostConfig.CpuQuota}} {{.HostConfig.Memory}}", container)
                        .strip())
                .isEqualTo("150000 0");
        assertThat(cli("app", "exec", "tuned", "--", "df", "-k", "/dev/shm")).contains(" 7168 ");
        assertThat(cli("app", "exec", "tuned", "--user", "4711", "--", "id", "-u")
                        .strip())
                .isEqualTo("4711");
        assertThat(slipway.cli("app", "exec", "tuned", "--", "sh", "-c", "cat; echo out; echo err >&2; exit 5"))
                .isEqualTo(new Slipway.Outcome(5, "out\n", "err\n"));
        assertThat(Commands.run(
                        "sh",
                        "-c",
                        "printf 'stty size; exit\\n' | script -qec \"stty rows 33 cols 99; $0 app exec tuned --url $1\" /dev/null",
                        Slipway.LAUNCHER.toString(),
                        slipway.url()))
                .contains("33 99");
    }

    @Test
    void aClientAttachesToTheTerminalOfAContainer() {
        add(
                "shell",
                "'cmd':'read word; echo got $word $(stty size); sleep 1000','tty':true,'container':{'docker':{" + NGINX
                        + "}}");
        JsonNode task = slipway.awaitRunning("shell", 1, SOON).get(0);
        String exec = "/agent/" + task.path("slaveId").asText() + "/exec%s?task="
                + task.path("id").asText();
        String id = slipway.send("POST", exec.formatted(""), "{\"attach\":true}")
                .body()
                .replaceFirst(".*:\"(.*)\"}", "$1");
        String session = exec.formatted("/" + id);

        slipway.send("PUT", session, "{\"rows\":35,\"columns\":95}");
        slipway.send("POST", session, "hello\n");

        Slipway.await(
                "the answer",
                SOON,
                () -> slipway.json(session).findValuesAsText("data").stream()
                                .map(piece -> new String(Base64.getDecoder().decode(piece), StandardCharsets.UTF_8))
                                .collect(Collectors.joining())
                                .contains("got hello 35 95")
                        ? true
                        : null);
        slipway.send("DELETE", session, "");
        assertThat(cli("app", "exec", "shell", "--", "echo", "still there")).contains("still there");
    }

    @Test
    void theAgentsOwnPortRunsSessionsOnlyWithTheJoinToken() {
        add("direct", "'cmd':'sleep 1000','container':{'docker':{" + NGINX + "}}");
        slipway.awaitRunning("direct", 1, SOON);
        String parent = engine.docker("ps", "--latest", "--format", "{{.Label \"slipway.container\"}}")
                .strip();
        String call = """
            {"type":"LAUNCH_NESTED_CONTAINER_SESSION","launch_nested_container_session":{
             "container_id":{"value":"s","parent":{"value":"%s"}},"command":{"value":"echo hello"}}}""".formatted(parent);
        Slipway port = Slipway.at(slipway.url().replace(":7070", ":5051"));

        assertThat(port.send("POST", "/api/v1", call).statusCode()).isEqualTo(401);
        assertThat(port.send("POST", "/api/v1", call, "Authorization", "Bearer " + MasterFleet.TOKEN)
                        .body())
                .contains(Base64.getEncoder().encodeToString("hello\n".getBytes(StandardCharsets.UTF_8)));
    }
}
