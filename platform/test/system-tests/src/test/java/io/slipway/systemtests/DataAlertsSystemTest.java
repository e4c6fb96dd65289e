package io.slipway.systemtests;

import io.slipway.http.HttpRequest;
import io.slipway.testing.Await;
import io.slipway.testing.Checkout;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.Ports;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands and rules of the manual's page about alerts on data, on a cluster with TLS and logins. */
@SystemTest(part = Part.SERVICES)
@LongTest(guards = {"monitoring", "timeseries"})
@Needs({Need.PROMETHEUS, Need.ALERTMANAGER})
class DataAlertsSystemTest {
    private static final Duration SOON = Duration.ofMinutes(8);
    private static final String BLIND = "ALERTS{alertname='SlipwayDataAlertsBlind'}";
    private static final String FAULTY = """
          - name: faulty
            rules:
              - {alert: TooLarge, expr: 'count(many{pipeline="timeseries"})'}
              - {alert: Ambiguous, expr: 'up + on () up'}
        """;

    @TempDir
    private Path folder;

    private TlsCluster cluster;

    @Test
    void alertsFireAndEndOrSayWhyTheyCannot() throws IOException {
        String section = Checkout.section("docs/data/timeseries-query.md", "Alert on your data");
        String[] page = section.split("```\\w*");
        Files.writeString(
                Files.createDirectories(folder.resolve("work")).resolve("sensors.yml"),
                page[1].replaceAll("(interval|for): \\dm", "$1: 3s") + FAULTY);
        try (var started = new TlsCluster(folder)) {
            cluster = started;
            cluster.start("90d", "cpus:8;mem:10240;disk:30000;" + Ports.forTasks());
            TypedCommands admin = cluster.shell();
            admin.run("slipway package install cassandra --set cassandra.ring-delay-ms=3000");
            admin.run("slipway package install timeseries --set security.login=true --set query.max-points=1000"
                    + " --set cassandra.keyspace=sensors");
            admin.run("slipway package install monitoring --set prometheus.interval=3 --wait");
            admin.run(page[3]);
            write("temp,site=warm value=31\ntemp,site=silent value=20 "
                    + (Instant.now().getEpochSecond() - 3700));
            awaitAnswer("timeseries_readable{pipeline='timeseries'}", "403 Forbidden");
            awaitResult(BLIND);

            admin.run(page[5]);
            await("/service/monitoring/alertmanager/api/v2/alerts", "warm has 31 degrees");
            await("/service/monitoring/alertmanager/api/v2/alerts", "silent has sent nothing for an hour");
            write("temp,site=warm value=20\ntemp,site=silent value=20");
            awaitResult("absent(ALERTS{site!=''}) and on () slipway:pipeline_readable == 1");

            write(IntStream.range(0, 100)
                    .mapToObj(i -> "many,n=" + i + " value=1\n")
                    .collect(Collectors.joining()));
            awaitResult("ALERTS{alertname='SlipwayDataReadsRefused'}");
            awaitResult("ALERTS{alertname='SlipwayDataRulesFailing', rule_group='faulty'}");

            admin.run("slipway package uninstall cassandra --wipe --yes");
            awaitResult("slipway:pipeline_readable == 0");
            awaitResult("up{job='slipway'} == 1");
        }
    }

    private void write(String lines) {
        HttpRequest request = HttpRequest.json("POST", "/service/timeseries/write?precision=s", lines);
        Await.despiteErrors("the write", SOON, () -> {
            var answer = cluster.ask(request);
            if (answer.status() != 204) {
                throw new IllegalStateException(answer.text());
            }
            return true;
        });
    }

    private void awaitResult(String query) {
        awaitAnswer(query, "\"value\":");
    }

    private void awaitAnswer(String query, String part) {
        await(
                "/service/monitoring/prometheus/api/v1/query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8),
                part);
    }

    private void await(String path, String part) {
        Await.despiteErrors(part + " at " + path, SOON, () -> {
            String answer = cluster.ask(HttpRequest.get(path)).text();
            if (!answer.contains(part)) {
                throw new IllegalStateException(answer);
            }
            return true;
        });
    }
}
