package io.slipway.agent.container.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.agent.container.ContainerLimits;
import io.slipway.agent.container.ContainerSpec;
import io.slipway.agent.container.ImageSpec;
import io.slipway.agent.container.Owner;
import io.slipway.json.Json;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.ContainerInfo.Mount;
import io.slipway.mesosapi.ContainerInfo.Network;
import io.slipway.mesosapi.ContainerInfo.Parameter;
import io.slipway.mesosapi.ContainerInfo.Source;
import io.slipway.mesosapi.DockerParameters;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContainerRequestTest {
    private final ObjectNode engine = Json.object();
    private final ObjectNode inspected = Json.object();
    private boolean borrows;
    private boolean canIdle = true;

    private JsonNode request(String hostname, ContainerInfo.Type type, List<Mount> mounts, Parameter... options) {
        ContainerInfo info = new ContainerInfo(
                type,
                "web",
                false,
                false,
                List.of(options),
                new Network(Network.Mode.USER, "shop"),
                List.of(new ContainerInfo.PortMapping(31000, 80, "tcp")),
                mounts,
                null);
        ImageSpec image =
                new ImageSpec("web", info, null, new TaskId("web.1"), null, TaskOptions.NONE, Map.of(), 0, List.of());
        ContainerSpec spec = new ContainerSpec(
                new ContainerId("c1"),
                Path.of("/records"),
                Path.of("/sandbox"),
                List.of(Path.of("/volumes/a:b")),
                List.of(),
                Map.of("A", "b"),
                "alice",
                new ContainerLimits(500, 64 << 20, null, borrows),
                Set.of(),
                image,
                false,
                null,
                null);
        DockerSettings settings = new DockerSettings(
                Path.of("/socket"),
                Path.of("/state"),
                "agent1",
                hostname,
                null,
                Duration.ofMinutes(5),
                List.of(),
                List.of(),
                new DockerSettings.Limits(true, false, 100, 1024, 1));
        return new ContainerRequest(
                        settings, EngineHost.of(engine, settings, canIdle), spec, image, path -> Path.of("/real", path))
                .json(inspected);
    }

    private JsonNode with(Parameter... options) {
        return request("203.0.113.4", ContainerInfo.Type.DOCKER, List.of(), options);
    }

    private static String text(JsonNode json) {
        return json.toString().replace('"', '\'');
    }

    @Test
    void keepsWhatTheImageSaysAndSetsLimits() {
        JsonNode request = with();
        assertThat(request.fieldNames()).toIterable().doesNotContain("Cmd", "Entrypoint", "User", "WorkingDir");
        assertThat(text(request.path("HostConfig")))
                .contains("'CpuShares':512", "'Memory':67108864", "'MemorySwap':67108864", "'PidsLimit':100")
                .contains("'NetworkMode':'shop'", "'80/tcp':[{'HostIp':'','HostPort':'31000'}]", "'max-size':'10m'")
                .doesNotContain("CpuQuota");
    }

    @Test
    void theTypeMesosRunsAsTheTasksUserInTheSandbox() {
        JsonNode request = request("203.0.113.4", ContainerInfo.Type.MESOS, List.of());
        assertThat(text(request)).contains("'User':'alice'", "'WorkingDir':'/mnt/mesos/sandbox'");
    }

    @Test
    void anAgentOnLoopbackPublishesPortsOnlyThere() {
        assertThat(text(request("127.0.0.2", ContainerInfo.Type.DOCKER, List.of())))
                .contains("{'HostIp':'127.0.0.2','HostPort':'31000'}");
    }

    @Test
    void relativePathsAreInTheSandboxUnlessThereIsAVolumeDriver() {
        List<Mount> mounts = List.of(
                new Mount("/var/lib/db", false, new Source.HostPath("data")),
                new Mount("logs", true, new Source.HostPath("/var/log")),
                new Mount("/x", false, new Source.EngineVolume("rexray", "disk1", Map.of("size", "5"))));
        assertThat(text(request("127.0.0.1", ContainerInfo.Type.DOCKER, mounts)))
                .contains("'Source':'/real/data','Target':'/var/lib/db'")
                .contains("'Source':'/volumes/a:b','Target':'/volumes/a:b'")
                .contains("'Binds':['/var/log:/mnt/mesos/sandbox/logs:ro']")
                .contains("'DriverConfig':{'Name':'rexray','Options':{'size':'5'}}");
        assertThat(text(request(
                        "127.0.0.1", ContainerInfo.Type.DOCKER, mounts, new Parameter("volume-driver", "rexray"))))
                .contains("'data:/var/lib/db:rw'", "'VolumeDriver':'rexray'");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "label | a=b=c | /Labels/a | 'b=c'",
                "label | slipway.agent=other | /Labels/slipway.agent | 'agent1'",
                "env | C=d | /Env | ['A=b','C=d']",
                "user | 1000:50 | /User | '1000:50'",
                "cap-add | NET_ADMIN | /HostConfig/CapAdd | ['NET_ADMIN']",
                "shm-size | 1.5G | /HostConfig/ShmSize | 1610612736",
                "memory-swap | -1 | /HostConfig/MemorySwap | -1",
                "memory | 1m | /HostConfig/MemorySwap | 1048576",
                "cpus | 1.5 | /HostConfig/CpuQuota | 150000",
                "read-only | \"\" | /HostConfig/ReadonlyRootfs | true",
                "oom-kill-disable | false | /HostConfig/OomKillDisable | false",
                "ulimit | nofile=1024:4096 | /HostConfig/Ulimits/0 | {'Name':'nofile','Soft':1024,'Hard':4096}",
                "device | /dev/fuse:r | /HostConfig/Devices/0/PathInContainer | '/dev/fuse'",
                "publish | 10.0.0.4:53:5353/udp | /HostConfig/PortBindings/5353~1udp/0 | {'HostIp':'10.0.0.4','HostPort':'53'}",
                "tmpfs | /run:size=1m | /HostConfig/Tmpfs | {'/run':'size=1m'}",
                "log-driver | syslog | /HostConfig/LogConfig | {'Type':'syslog'}",
                "net-alias | db | /NetworkingConfig/EndpointsConfig/shop/Aliases | ['db']"
            })
    void translatesOptionsOfDockerRun(String key, String value, String pointer, String expected) {
        assertThat(text(with(new Parameter(key, value)).at(pointer))).isEqualTo(expected);
    }

    @Test
    void namesWrongParameters() {
        assertThatThrownBy(() -> with(new Parameter("restart", "always")))
                .hasMessageContaining("'restart' is not supported; expected one of");
        assertThatThrownBy(() -> with(new Parameter("shm-size", "much")))
                .hasMessage("docker parameter 'shm-size' is 'much', expected a size such as 512m");
    }

    @Test
    void findsUsersByNameOrNumber() {
        String passwd = "root:x:0:0::/root:/bin/sh\nbroken\nweb:x:101:102::/:/bin/false\n";
        assertThat(ContainerUsers.of("web", passwd)).contains(new Owner(101, 102));
        assertThat(ContainerUsers.of("101:7", passwd)).contains(new Owner(101, 7));
        assertThat(ContainerUsers.of("5000", "")).contains(new Owner(5000, 0));
        assertThat(ContainerUsers.of("nobody", passwd)).isEmpty();
    }

    @Test
    void portsArePublishedAtTheAgentsAddressIfItsMachineHasThat() {
        assertThat(EngineHost.addresses("a1", name -> List.of("10.0.0.4"))).containsExactly("10.0.0.4", "127.0.0.1");
        assertThat(EngineHost.addresses("behind-nat", name -> List.of())).containsExactly("");
    }

    @ParameterizedTest
    @CsvSource({
        "systemd,name=seccomp,slipway-agent1.slice",
        "cgroupfs,name=seccomp,/slipway.slice/agent1",
        "systemd,name=rootless,''",
        "none,name=seccomp,''"
    })
    void theContainersOfAnAgentHaveOneParent(String driver, String security, String parent) {
        engine.put("CgroupDriver", driver).putArray("SecurityOptions").add(security);
        assertThat(with().at("/HostConfig/CgroupParent").asText()).isEqualTo(parent);
    }

    @Test
    void onlyTheAgentsOwnFoldersAreLabelledForSelinux() {
        engine.putArray("SecurityOptions").add("name=selinux");
        List<Mount> mounts = List.of(new Mount("/logs", true, new Source.HostPath("/var/log")));
        assertThat(text(request("127.0.0.1", ContainerInfo.Type.DOCKER, mounts)))
                .contains("'Binds':['/sandbox:/mnt/mesos/sandbox:rw,z','/var/log:/logs:ro']");
    }

    @ParameterizedTest
    @CsvSource({"redis-server --dir /data,true", "exec 2>&1; serve,true", "prepare && exec serve,false", "/init,false"})
    void theShellCommandOfAnImageIsSupervisedUnlessItsProgramIsToBeFirst(String script, boolean supervised) {
        inspected.withArray("/Config/Cmd").add("/bin/sh").add("-c").add(script);
        assertThat(with().at("/HostConfig/Init").asBoolean()).isEqualTo(supervised);
        assertThat(with().at("/Cmd/2").asText()).isEqualTo(supervised ? script : "");
        assertThat(with(new Parameter("init", "false")).has("Entrypoint")).isFalse();
    }

    @Test
    void aBorrowerYieldsWhateverItsParametersSay() {
        borrows = true;
        assertThat(text(with(new Parameter("cpu-shares", "4096")))).contains("'CpuShares':2,", "'OomScoreAdj':1000");
        engine.put("CgroupDriver", "systemd");
        assertThat(text(with())).contains("'CgroupParent':'slipway_lent-agent1.slice'");
        engine.put("CgroupDriver", "cgroupfs");
        assertThat(text(with())).contains("'CgroupParent':'/slipway_lent.slice/agent1'");
    }

    @Test
    void aBorrowerOfAnAgentWithoutRootHasTheLowestWeightBesideTheOthers() {
        borrows = true;
        canIdle = false;
        engine.put("CgroupDriver", "systemd");
        assertThat(text(with())).contains("'CgroupParent':'slipway-agent1.slice'", "'CpuShares':2,");
    }

    @Test
    void theApiAcceptsExactlyTheParametersThatAgentsApply() {
        assertThat(Parameters.OPTIONS).containsOnlyKeys(DockerParameters.KEYS);
    }
}
