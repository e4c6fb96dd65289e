package io.slipway.dns.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.dns.Directory;
import io.slipway.dns.copy.ZoneChanges;
import io.slipway.dns.names.Entry;
import io.slipway.dns.names.Zone;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MesosDnsApiTest {
    private static final Entry.Task TASK = new Entry.Task(
            "f", "web.1", "marathon", "web", "m-S1", List.of(new Entry.Port(31000, "", "tcp")), List.of(31000));
    private static final String CANONICAL = "web-" + TASK.unique() + ".marathon.mesos.";

    private Zone zone =
            Zone.EMPTY.with(new Entry.Agent("m-S1", "10.0.1.1", 7072)).with(TASK);

    private String get(String path) {
        Directory directory = new Directory(name -> List.of(), Runnable::run);
        directory.change(empty -> zone);
        HttpResponse response = new MesosDnsApi(
                        directory, new ZoneChanges(directory, "p"), Optional::empty, "1", Runnable::run)
                .handle(HttpRequest.get(path))
                .toCompletableFuture()
                .join();
        return ((HttpResponse.Full) response).text().replace('"', '\'');
    }

    @Test
    void findsHostsAndServicesInAnyCase() {
        assertThat(get("/v1/hosts/Web.Marathon.mesos")).isEqualTo("[{'host':'web.marathon.mesos.','ip':'10.0.1.1'}]");
        assertThat(get("/v1/services/_web._tcp.marathon.mesos."))
                .isEqualTo("[{'service':'_web._tcp.marathon.mesos.','host':'" + CANONICAL
                        + "','ip':'10.0.1.1','port':'31000'}]");
    }

    @Test
    void listsThePortsBehindAName() {
        zone = zone.with(new Entry.Task("f", "web.2", "marathon", "web", "m-S1", null, List.of(31001)));

        assertThat(get("/v1/hosts/web.marathon.slave.mesos/ports"))
                .isEqualTo(
                        "[{'host':'web.marathon.slave.mesos.','ip':'10.0.1.1','port':'31000','name':'','protocol':'tcp'},"
                                + "{'host':'web.marathon.slave.mesos.','ip':'10.0.1.1','port':'31001','name':'','protocol':''}]");
        assertThat(get("/v1/hosts/" + CANONICAL + "/ports")).contains("31000").doesNotContain("31001");
        assertThat(get("/v1/hosts/db.marathon.mesos/ports")).isEqualTo("[]");
    }

    @ParameterizedTest
    @CsvSource({
        "hosts/web.marathon.autoip.dcos.thisdcos.directory, 10.0.1.1",
        "services/_web._tcp.marathon.mesos, 31000",
        "hosts/, expected /net"
    })
    void hasThePathsAndZonesOfDcosNet(String path, String expected) {
        HttpResponse response = new NodesApi(() -> zone)
                .handle(HttpRequest.get("/net/v1/" + path))
                .toCompletableFuture()
                .join();

        assertThat(((HttpResponse.Full) response).text()).contains(expected);
    }

    @Test
    void anUnknownNameIsOneEmptyEntry() {
        assertThat(get("/v1/hosts/web.marathon")).isEqualTo("[{'host':'','ip':''}]");
        assertThat(get("/v1/services/_db._tcp.marathon.mesos"))
                .isEqualTo("[{'service':'','host':'','ip':'','port':''}]");
    }

    @Test
    void listsAllRecordsUpToALimit() {
        assertThat(get("/v1/enumerate"))
                .startsWith("{'frameworks':[{'name':'marathon','tasks':[{'name':'web','id':'web.1','records':[")
                .contains("{'name':'_web._tcp.marathon.mesos.','host':'" + CANONICAL + ":31000','rtype':'SRV'}");
        assertThat(get("/v1/axfr")).contains("'slave.mesos.':['10.0.1.1']");

        for (int i = 0; i < MesosDnsApi.TASKS_MAX; i++) {
            zone = zone.with(new Entry.Agent("S" + i, "10.0.1.1", 1));
        }
        assertThat(get("/v1/axfr")).contains("more than 20000");
    }
}
