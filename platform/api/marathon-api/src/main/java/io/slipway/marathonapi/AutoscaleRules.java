package io.slipway.marathonapi;

import io.slipway.marathonapi.ValidationFailure.Violation;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The rules for the field {@code autoscale}. */
final class AutoscaleRules {
    /** The autoscaler stores what happened in this time. */
    private static final int SECONDS_MAX = 3600;

    private static final int QUERY_MAX = 4096;
    private static final int PERIODS_MAX = 50;

    /** What Kafka allows for topics. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,249}");

    private final RunSpec app;
    private final Autoscale policy;
    private final List<Violation> violations = new ArrayList<>();

    private AutoscaleRules(RunSpec app, Autoscale policy) {
        this.app = app;
        this.policy = policy;
    }

    static List<Violation> check(RunSpec app) {
        Autoscale policy = app.autoscale();
        if (policy == null) {
            return List.of();
        }
        AutoscaleRules rules = new AutoscaleRules(app, policy);
        rules.bounds();
        rules.ofInstances();
        rules.external();
        rules.schedule();
        rules.seconds("/warmUpSeconds", policy.warmUpSeconds());
        rules.seconds("/cooldownSeconds", policy.cooldown().toSeconds());
        rules.pace("/up", policy.up());
        rules.pace("/down", policy.down());
        return rules.violations;
    }

    private void refuseIf(boolean wrong, String path, String message) {
        if (wrong) {
            violations.add(new Violation("/" + AutoscaleJson.FIELD + path, message));
        }
    }

    private void bounds() {
        refuseIf(
                policy.min() > policy.max(),
                "/min",
                "got " + policy.min() + ", expected at most max, which is " + policy.max());
        Autoscale.Query query = policy.prometheus();
        boolean wakes = policy.kafka() != null
                || (query != null && query.total())
                || !policy.schedule().isEmpty();
        boolean measures =
                query != null || policy.cpu() != null || policy.mem() != null || policy.requestsPerInstance() != null;
        refuseIf(
                !wakes && !measures,
                "",
                "has nothing to follow; set cpu, mem, requestsPerInstance, kafka, prometheus or schedule");
        refuseIf(
                policy.min() == 0 && measures && !wakes,
                "/min",
                "got 0, but without instances there is nothing to measure, so the app would never start again; use 1,"
                        + " or add kafka, prometheus with perInstance, or schedule");
        refuseIf(
                app.isResident(),
                "",
                "is not for " + app.noun() + "s with persistent volumes, because scaling down would take data out of"
                        + " service; scale the " + app.noun() + " with 'slipway " + app.noun() + " scale'");
        refuseIf(
                app.isSingleInstance() && policy.max() > 1,
                "/max",
                "got " + policy.max() + ", but the label " + AppDefinition.SINGLE_INSTANCE_LABEL + " allows only 1");
    }

    private void ofInstances() {
        positive("/cpu", policy.cpu());
        positive("/mem", policy.mem());
        positive("/requestsPerInstance", policy.requestsPerInstance());
        refuseIf(policy.cpu() != null && app.cpus() == 0, "/cpu", "is a percentage of cpus, which is 0; set cpus");
        refuseIf(policy.mem() != null && app.mem() == 0, "/mem", "is a percentage of mem, which is 0; set mem");
        refuseIf(
                policy.requestsPerInstance() != null
                        && !app.isBalanced()
                        && ServiceLabels.name(app.labels()).isEmpty(),
                "/requestsPerInstance",
                "needs a proxy that counts the requests; add the label DCOS_SERVICE_NAME or HAPROXY_GROUP");
    }

    private void external() {
        Autoscale.Lag lag = policy.kafka();
        if (lag != null) {
            PathRules.check("/autoscale/kafka/service", lag.service(), violations);
            refuseIf(lag.service().isRoot(), "/kafka/service", "is empty; expected the id of an app, such as /kafka");
            name("/kafka/topic", lag.topic());
            name("/kafka/group", lag.group());
            positive("/kafka/lagPerInstance", lag.lagPerInstance());
        }
        Autoscale.Query query = policy.prometheus();
        if (query != null) {
            refuseIf(
                    query.query().isBlank() || query.query().length() > QUERY_MAX,
                    "/prometheus/query",
                    "has " + query.query().strip().length() + " characters, expected 1 to " + QUERY_MAX);
            positive(query.total() ? "/prometheus/perInstance" : "/prometheus/target", query.target());
        }
    }

    private void schedule() {
        List<Autoscale.Period> periods = policy.schedule();
        refuseIf(
                periods.size() > PERIODS_MAX,
                "/schedule",
                "has " + periods.size() + " entries, expected at most " + PERIODS_MAX);
        for (int i = 0; i < periods.size(); i++) {
            Autoscale.Period period = periods.get(i);
            String at = "/schedule(" + i + ")";
            refuseIf(
                    period.weekdays().isEmpty(),
                    at + "/days",
                    "got '" + period.days() + "', expected such as mon-fri or sat,sun");
            refuseIf(
                    !ZoneId.getAvailableZoneIds().contains(period.timezone()),
                    at + "/timezone",
                    "got '" + period.timezone() + "', expected a time zone such as UTC or Europe/Berlin");
            refuseIf(
                    period.min() > policy.max(),
                    at + "/min",
                    "got " + period.min() + ", expected at most max, which is " + policy.max());
        }
    }

    private void pace(String path, Autoscale.Pace pace) {
        seconds(path + "/windowSeconds", pace.windowSeconds());
        seconds(path + "/periodSeconds", pace.periodSeconds());
        refuseIf(
                pace.instances() == 0 && pace.percent() == 0,
                path,
                "has 0 for instances and percent; set one of them, or \"select\": \"disabled\" for no such changes");
    }

    private void seconds(String path, long value) {
        refuseIf(value > SECONDS_MAX, path, "got " + value + ", expected at most " + SECONDS_MAX);
    }

    private void positive(String path, @Nullable Double value) {
        refuseIf(
                value != null && !(value > 0 && Double.isFinite(value)),
                path,
                "got " + value + ", expected a number above 0");
    }

    private void name(String path, String value) {
        refuseIf(
                !NAME.matcher(value).matches(),
                path,
                "got '" + value + "', expected 1 to 249 letters, digits, dots, dashes and underscores");
    }
}
