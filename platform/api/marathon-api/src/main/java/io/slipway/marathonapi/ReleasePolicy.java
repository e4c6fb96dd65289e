package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How apps are to be released; not part of Marathon's API.
 *
 * @param strategy how new instances take the place of old ones
 * @param autoRollback whether a release that fails or is late is rolled back; always with {@code staging}
 * @param timeout how long it may take; the same again for a rollback
 * @param maxFailures when so many tasks of the new version have failed, the release has; 0 for never
 * @param minRunning how long the instances of an app without health checks have to run for it to count as live
 * @param staging the steps and checks, unless the strategy is rolling
 */
public record ReleasePolicy(
        Strategy strategy,
        boolean autoRollback,
        Duration timeout,
        int maxFailures,
        Duration minRunning,
        @Nullable Staging staging) {
    private static final double TIMEOUT = 600;
    private static final int MAX_FAILURES = 3;

    /** Most programs that cannot start say so within this time. */
    private static final double MIN_RUNNING = 5;

    private static final double LONGEST = Duration.ofDays(30).toSeconds();

    /** How new instances take the place of old ones. */
    public enum Strategy {
        /** Instance by instance, by the app's {@code upgradeStrategy}. */
        ROLLING("rolling"),
        /** All new instances start beside the old ones, then get all requests at once. */
        BLUE_GREEN("blue-green"),
        /** New instances start beside the old ones, and get a growing share of the requests. */
        CANARY("canary");

        private final String text;

        Strategy(String text) {
            this.text = text;
        }

        /** As JSON has it. */
        public String text() {
            return text;
        }
    }

    /** Without steps and checks. */
    public ReleasePolicy(
            Strategy strategy, boolean autoRollback, Duration timeout, int maxFailures, Duration minRunning) {
        this(strategy, autoRollback, timeout, maxFailures, minRunning, null);
    }

    /** With other steps and checks. */
    public ReleasePolicy with(Staging other) {
        return new ReleasePolicy(strategy, autoRollback, timeout, maxFailures, minRunning, other);
    }

    /** With a rollback after a failure. */
    public ReleasePolicy rollingBack() {
        return new ReleasePolicy(strategy, true, timeout, maxFailures, minRunning, staging);
    }

    /** Reads what {@link #write} wrote. */
    public static ReleasePolicy read(JsonNode json) {
        Findings findings = new Findings();
        ReleasePolicy policy = read(new JsonFields(json, "", findings));
        findings.check();
        return policy;
    }

    static ReleasePolicy read(JsonFields fields) {
        Strategy strategy = fields.choice("strategy", Strategy.class, Strategy.ROLLING, Strategy::text);
        boolean staged = strategy != Strategy.ROLLING;
        Staging.FIELDS.stream()
                .filter(name -> !staged && fields.get(name) != null)
                .forEach(name -> fields.wrong(name, "is only for the strategies blue-green and canary"));
        return new ReleasePolicy(
                strategy,
                fields.flag("autoRollback", false) || staged,
                duration(fields, "timeoutSeconds", TIMEOUT),
                fields.atLeast(0, "maxFailures", MAX_FAILURES),
                duration(fields, "minRunningSeconds", MIN_RUNNING),
                staged ? Staging.read(fields, strategy) : null);
    }

    static Duration duration(JsonFields fields, String name, double otherwise) {
        double seconds = fields.atLeast(0.0, name, otherwise);
        if (seconds > LONGEST) {
            fields.wrong(name, "is greater than " + JsonNumbers.text(LONGEST));
            return Duration.ZERO;
        }
        return Duration.ofMillis(Math.round(seconds * 1000));
    }

    /** As JSON. */
    public ObjectNode write() {
        ObjectNode json = AppJson.object().put("strategy", strategy.text()).put("autoRollback", autoRollback);
        json.set("timeoutSeconds", JsonNumbers.node(timeout.toMillis() / 1000.0));
        json.put("maxFailures", maxFailures);
        json.set("minRunningSeconds", JsonNumbers.node(minRunning.toMillis() / 1000.0));
        return staging == null ? json : json.setAll(staging.write());
    }
}
