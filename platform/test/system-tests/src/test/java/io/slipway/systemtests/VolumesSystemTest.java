package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Persistent volumes of apps and pods, their reservations, and further disks. */
@SystemTest(defaultPorts = true)
class VolumesSystemTest {
    private static final Duration SOON = Duration.ofMinutes(1);

    @TempDir
    static Path folder;

    private static Slipway slipway;

    @BeforeAll
    static void up() throws IOException {
        Path mount = Files.createDirectory(folder.resolve("mount"));
        Path shared = Files.createDirectory(folder.resolve("path"));
        slipway = Slipway.withTeam(
                folder.resolve("home"),
                "--agents",
                "1",
                "--resources",
                "cpus:2;mem:1024;disk:100;disk[MOUNT:" + mount + "]:50;disk[PATH:" + shared + "]:200");
    }

    @AfterAll
    static void down() {
        slipway.close();
    }

    private static void send(String method, String path, String json) {
        HttpResponse<String> response = slipway.send(method, path, json.replace('\'', '"'));
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 202);
    }

    private static String app(String id, double cpus, String persistent) {
        return "{'id':'" + id + "','cmd':'echo start >>data/starts; exec sleep 1000','cpus':" + cpus + ",'mem':32,"
                + "'container':{'type':'MESOS','volumes':[{'containerPath':'data','mode':'RW','persistent':"
                + persistent + "}]}}";
    }

    /** The lines of each file with this name on a disk. */
    private static List<Integer> lines(String disk, String name) {
        try (Stream<Path> files = Files.walk(folder.resolve(disk))) {
            List<Integer> lines = new ArrayList<>();
            for (Path file : files.filter(one -> one.endsWith(name)).toList()) {
                lines.add(Files.readAllLines(file).size());
            }
            return lines;
        } catch (IOException | UncheckedIOException e) {
            return List.of(-1); // it was being deleted
        }
    }

    private static void awaitLines(String disk, String name, Integer... expected) {
        Slipway.await(
                List.of(expected) + " lines in " + name,
                SOON,
                () -> lines(disk, name).equals(List.of(expected)) ? true : null);
    }

    private static void awaitClaimed(String... names) {
        Slipway.await("claims of " + List.of(names), SOON, () -> {
            Set<String> claimed = new TreeSet<>();
            slipway.json("/mesos/slaves")
                    .at("/slaves/0/unreserved_resources_full")
                    .forEach(resource -> {
                        if (resource.has("claim")) {
                            claimed.add(resource.path("name").asText());
                        }
                    });
            return claimed.equals(Set.of(names)) ? true : null;
        });
    }

    @Test
    void anInstanceKeepsItsResourcesBetweenItsTasksAndItsMountDiskUntilItIsWiped() {
        send("POST", "/v2/apps", app("db", 1.5, "{'type':'mount','size':20}"));
        awaitLines("mount", "starts", 1);
        send("POST", "/v2/apps", "{'id':'greedy','cmd':'sleep 1000','cpus':1,'mem':32}");
        send("POST", "/v2/apps", app("second", 0.1, "{'type':'mount','size':20}"));
        Slipway.await(
                "the reason",
                SOON,
                () -> slipway.cli("app", "status", "second").out().contains("has no free mount disk of 20 MiB")
                        ? true
                        : null);
        send("DELETE", "/v2/apps/second", "");

        send("DELETE", "/v2/apps/db/tasks", "");
        awaitLines("mount", "starts", 2);
        assertThat(slipway.running("greedy")).isEmpty();

        send("DELETE", "/v2/apps/db", "");
        slipway.awaitRunning("greedy", 1, SOON);
        awaitClaimed("disk");
        send("POST", "/v2/apps", app("db", 0.5, "{'type':'mount','size':30}"));
        awaitLines("mount", "starts", 3);

        send("DELETE", "/v2/apps/db?wipe=true", "");
        send("DELETE", "/v2/apps/greedy", "");
        awaitLines("mount", "starts");
        awaitClaimed();
    }

    @Test
    void theContainersOfAPodShareAPersistentVolume() {
        String container = "{'name':'%s','exec':{'command':{'shell':'echo x >>%s/log; exec sleep 1000'}},"
                + "'resources':{'cpus':0.1,'mem':32},'volumeMounts':[{'name':'data','mountPath':'%2$s'}]}";
        String pod = "{'id':'/pair','volumes':[{'name':'data','persistent':{'type':'path','size':20}}],'containers':["
                + container.formatted("one", "data") + "," + container.formatted("two", "other") + "]}";
        send("POST", "/v2/pods", pod);
        awaitLines("path", "log", 2);
        send("PUT", "/v2/pods/pair?force=true", pod.replace("0.1", "0.2").replace("20", "40"));
        awaitLines("path", "log", 4);
        assertThat(slipway.send(
                                "PUT",
                                "/v2/pods/pair?force=true",
                                pod.replace("20", "10").replace('\'', '"'))
                        .body())
                .contains("cannot shrink from");

        assertThat(slipway.cli("pod", "remove", "pair", "--wipe", "--yes", "--force", "--wait")
                        .out())
                .contains("and its data");
        awaitLines("path", "log");
        awaitClaimed();
    }

    @Test
    void anOperatorReservesResourcesWhichAppsOfThatRoleUse() {
        String agent = slipway.json("/mesos/slaves").at("/slaves/0/id").asText();
        String call = "{'type':'%s_RESOURCES','%s_resources':{'agent_id':{'value':'" + agent
                + "'},'resources':[{'name':'mem',"
                + "'type':'SCALAR','scalar':{'value':900},'reservations':[{'type':'DYNAMIC','role':'web','principal':'ops'}]}]}}";
        send("POST", "/mesos/api/v1", call.formatted("RESERVE", "reserve"));
        assertThat(slipway.json("/mesos/slaves")
                        .at("/slaves/0/reserved_resources_full/web/0/reservation/principal")
                        .asText())
                .isEqualTo("ops");
        send("POST", "/v2/apps", "{'id':'/web/a','role':'web','cmd':'sleep 1000','cpus':0.1,'mem':500}");
        slipway.awaitRunning("web/a", 1, SOON);
        String release = call.formatted("UNRESERVE", "unreserve").replace('\'', '"');
        assertThat(slipway.send("POST", "/mesos/api/v1", release).statusCode()).isEqualTo(409);
        send("DELETE", "/v2/apps/web/a", "");
        Slipway.await(
                "the release",
                SOON,
                () -> slipway.send("POST", "/mesos/api/v1", release).statusCode() == 202 ? true : null);
    }
}
