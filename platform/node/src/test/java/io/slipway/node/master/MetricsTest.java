package io.slipway.node.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.access.enforcement.Enforcement;
import io.slipway.access.http.Gate;
import io.slipway.access.login.Login;
import io.slipway.access.names.NameGuard;
import io.slipway.access.secrets.Secrets;
import io.slipway.access.sso.SingleSignOn;
import io.slipway.access.teamsetup.TeamsApi;
import io.slipway.admission.CertificateHealth;
import io.slipway.agent.AgentMeters;
import io.slipway.alerts.Alerts;
import io.slipway.autoscale.Autoscaler;
import io.slipway.backups.ScheduledBackups;
import io.slipway.events.EventFile;
import io.slipway.history.History;
import io.slipway.http.Admission;
import io.slipway.http.MeasuredHandler;
import io.slipway.jobs.JobsMeters;
import io.slipway.master.Gauges;
import io.slipway.membership.LogMetrics;
import io.slipway.node.process.ProcessContext;
import io.slipway.packages.http.CosmosHandler;
import io.slipway.problems.ClusterMeters;
import io.slipway.replication.MeasuredLog;
import io.slipway.runtime.metrics.Meter;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.scheduler.SchedulerMeters;
import io.slipway.testing.Checkout;
import io.slipway.testing.SourceTree;
import io.slipway.volumes.VolumesApi;
import io.slipway.volumes.backups.VolumeBackups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The reference of metrics lists all metrics that are served, and nothing else. */
class MetricsTest {
    /** What masters and agents serve at {@code /metrics}, besides the metrics of the JVM. */
    private static final List<Meter> ALL = Stream.of(
                    ProcessContext.METERS,
                    LogMetrics.METERS,
                    MeasuredLog.METERS,
                    MeasuredHandler.METERS,
                    Admission.METERS,
                    Gauges.METERS,
                    SchedulerMeters.ALL,
                    JobsMeters.ALL,
                    ClusterMeters.ALL,
                    Alerts.METERS,
                    Autoscaler.METERS,
                    ScheduledBackups.METERS,
                    VolumeBackups.METERS,
                    VolumesApi.METERS,
                    History.METERS,
                    CosmosHandler.METERS,
                    AgentMeters.ALL,
                    EventFile.METERS,
                    Gate.METERS,
                    CertificateHealth.METERS,
                    Secrets.METERS,
                    Enforcement.METERS,
                    SingleSignOn.METERS,
                    NameGuard.METERS,
                    TeamsApi.METERS,
                    Login.METERS)
            .flatMap(List::stream)
            .toList();

    private static final Pattern USE =
            Pattern.compile("\\bmetrics(?:\\(\\))?\\s*\\.(?:count|gauge|gauges|time)\\(\\s*\"([a-z0-9.]+)\"");
    private static final Pattern FAMILY = Pattern.compile("(?m)^# TYPE (\\S+) ");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([a-z0-9_]+)` \\|");

    @Test
    void everyMetricIsInTheReference() throws IOException {
        String table = ALL.stream()
                .sorted(Comparator.comparing(Meter::exposedName))
                .map(MetricsTest::row)
                .collect(Collectors.joining("\n"));

        assertThat(page()).contains(table + "\n");
    }

    @Test
    void everyRowOfTheReferenceIsAMetric() throws IOException {
        Set<String> served = ALL.stream().map(Meter::exposedName).collect(Collectors.toCollection(TreeSet::new));
        served.addAll(jvm());

        Set<String> rows = rows();
        assertThat(rows).containsAll(served);
        rows.removeAll(served);
        assertThat(rows).as("rows that nothing serves").allMatch(row -> row.startsWith("jvm_gc_"));
    }

    @Test
    void everyUsedMetricIsDeclaredAndViceVersa() throws IOException {
        Set<String> used = new TreeSet<>();
        for (Path file :
                SourceTree.files(".java").stream().filter(MetricsTest::isSource).toList()) {
            Matcher matcher = USE.matcher(Files.readString(file));
            while (matcher.find()) {
                used.add(matcher.group(1));
            }
        }

        assertThat(used).isEqualTo(ALL.stream().map(Meter::name).collect(Collectors.toCollection(TreeSet::new)));
    }

    private static boolean isSource(Path file) {
        String path = file.toString();
        return path.contains("/src/main/java/")
                && file.startsWith(Checkout.path("platform"))
                && !path.contains("/simulation/");
    }

    /** The metrics of a process without components. */
    private static Set<String> jvm() {
        try (Metrics metrics = new Metrics()) {
            Set<String> families = new TreeSet<>();
            Matcher matcher = FAMILY.matcher(metrics.scrape());
            while (matcher.find()) {
                families.add(matcher.group(1));
            }
            return families;
        }
    }

    private static Set<String> rows() throws IOException {
        Set<String> rows = new TreeSet<>();
        Matcher matcher = ROW.matcher(page());
        while (matcher.find()) {
            rows.add(matcher.group(1));
        }
        return rows;
    }

    private static String row(Meter meter) {
        String tags = meter.tags().stream().map(tag -> "`" + tag + "`").collect(Collectors.joining(", "));
        return "| `" + meter.exposedName() + "` | " + meter.exposedKind() + " | " + tags + (tags.isEmpty() ? "" : " ")
                + "| " + meter.help() + " |";
    }

    private static String page() throws IOException {
        return Files.readString(Checkout.path("docs/reference/metrics.md"));
    }
}
