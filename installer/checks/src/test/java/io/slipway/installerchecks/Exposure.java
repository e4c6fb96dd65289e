package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The table of what a machine outside, another team's task and a preview reach on a cluster of the three commands. Its
 * rows are whatever runs and listens there, so that no package is open by accident.
 *
 * @param outside a machine on the hosts' switch that is no node
 */
record Exposure(DeskShell shell, List<TestHost> hosts, TestHost outside) {
    /** SSH, DNS, edge, the agent, the master, its log, the pages of teams, and the DNS of an agent beside a master. */
    private static final String OF_NODES = "22|53|80|443|5051|7070|7071|7[23][0-9][0-9]|61053";

    /** Prints those of its arguments that accept a connection. */
    private static final String CONNECT =
            "bash -c 'for to; do timeout 5 bash -c \": </dev/tcp/${to/:/\\/}\" 2>/dev/null && echo $to & done; wait' - ";

    private static final String SETUP = """
        slipway team create bank
        mkdir exposure
        echo 'folder: {name: exposure, path: /shop/pr-1, preview: {cpus: 1, mem: 1Gi}}' >exposure/folder.yaml
        printf 'id: /shop/pr-1/client\\ncmd: exec sleep 9999\\ncpus: 0.1\\nmem: 256Mi' >exposure/client.yaml
        slipway apply exposure --preview
        sed 's#shop/pr-1#bank#' exposure/client.yaml | slipway deploy -f -
        for id in /shop/published /published; do slipway deploy -f - <<END
        id: $id
        cpus: 0.1
        mem: 64
        movable: true
        networks: [{mode: container/bridge}]
        container: {type: DOCKER, docker: {image: "%s"}, portMappings: [{containerPort: %d, hostPort: 0}]}
        END
        done""";

    /** @param image one that the hosts have, and that listens at {@code port} */
    void check(String image, int port) {
        shell.run(SETUP.formatted(image, port));
        Map<String, String> apps = appsByPlace();
        Set<String> places = new TreeSet<>(apps.keySet());
        places.retainAll(reached(hosts.get(0), apps.keySet()));
        assertThat(places.stream().map(apps::get)).contains("/edge", "/shop/published", "/published");

        Set<String> listening = new TreeSet<>(places);
        hosts.forEach(host -> host.root("ss -ltnH | awk '{print $4}' | sed 's/.*://'")
                .lines()
                .forEach(number -> listening.add(host.address() + ":" + number)));
        Set<String> byOutsider = reached(outside, listening);
        Set<String> byTeam = reached("/bank/client", places);
        Set<String> byPreview = reached("/shop/pr-1/client", places);
        System.out.printf("%-24s %-22s %-8s %-8s %s%n", "APP", "PLACE", "OUTSIDE", "BANK", "PREVIEW");
        places.forEach(place -> System.out.printf(
                "%-24s %-22s %-8s %-8s %s%n",
                apps.get(place), place, byOutsider.contains(place), byTeam.contains(place), byPreview.contains(place)));

        assertThat(byOutsider)
                .as("from outside")
                .contains(hosts.get(0).address() + ":22", hosts.get(0).address() + ":80")
                .allMatch(place -> place.matches(".*:(" + OF_NODES + ")"));
        List<String> ofNoTeam = places.stream()
                .filter(place -> !apps.getOrDefault(place, "").startsWith("/shop/"))
                .toList();
        assertThat(byTeam).as("from another team").containsExactlyInAnyOrderElementsOf(ofNoTeam);
        assertThat(byPreview).as("from a preview").containsExactlyInAnyOrderElementsOf(ofNoTeam);

        assertThat(shell.run("slipway network refused")).contains("slipway network share /published --with OUTSIDE");
        shell.run("slipway network share /published --with OUTSIDE");
        assertThat(reached(outside, places).stream().map(apps::get)).containsExactly("/published");
        shell.run("""
            slipway network share /published --with OUTSIDE --remove
            slipway preview remove /shop/pr-1 --yes
            for id in /bank/client /shop/published /published; do slipway app remove $id --force; done""");
    }

    private Map<String, String> appsByPlace() {
        Map<String, String> apps = new TreeMap<>();
        for (JsonNode task : TwoTeams.parse(
                shell.attempt("slipway app tasks --json 2>/dev/null").orFail())) {
            task.path("ports")
                    .forEach(port -> apps.put(
                            task.path("host").asText() + ":" + port.asInt(),
                            task.path("appId").asText()));
        }
        return apps;
    }

    private static Set<String> reached(TestHost from, Collection<String> places) {
        return from.root(CONNECT + String.join(" ", places)).lines().collect(Collectors.toSet());
    }

    private Set<String> reached(String app, Collection<String> places) {
        return shell.run("slipway app exec " + app + " -- " + CONNECT + String.join(" ", places) + " 2>/dev/null")
                .lines()
                .collect(Collectors.toSet());
    }
}
