package io.slipway.autoscale.journal;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.slipway.autoscale.rule.History;
import io.slipway.marathonapi.PathId;
import java.time.Instant;
import java.util.Optional;

/**
 * All that is durable about one autoscaled app. A change is recorded as an intent before the scheduler is asked, so
 * that the next leader can tell from the app whether it was made.
 *
 * @param deployment the last one that the autoscaler has started; empty if there is none, or it is unknown
 */
public record AppRecord(
        @JsonProperty("id") PathId app, @JsonUnwrapped History history, Optional<Intent> intent, String deployment) {
    /**
     * A change that the scheduler may or may not have made.
     *
     * @param configured when the configuration of the app was last changed
     * @param alone whether nobody else was deploying the app
     */
    public record Intent(@JsonUnwrapped History.Change change, Instant configured, boolean alone) {}

    /** For an app without decisions. As a record, it removes what was known. */
    public static AppRecord none(PathId app) {
        return new AppRecord(app, History.NONE, Optional.empty(), "");
    }

    /** The same with another history, and with an intent or without one. */
    public AppRecord with(History next, Optional<Intent> intended) {
        return new AppRecord(app, next, intended, deployment);
    }

    /** After the intended change was made by this deployment. */
    public AppRecord done(String by) {
        Intent made = intent.orElseThrow();
        return new AppRecord(app, history.with(made.change()), Optional.empty(), made.alone() ? by : "");
    }
}
