package io.slipway.cli.app;

import io.slipway.cli.connection.Context;
import io.slipway.client.App;
import io.slipway.client.Capacity;
import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;

/** Warns before a change of the number of instances if the new ones would have to wait, or preempt others. */
public record ScaleForecast(Context context, SlipwayClient client) {
    /** A forecast that cannot be made does not hold up the change. */
    public void warn(Supplier<List<Json>> definitions, IntUnaryOperator instances) {
        try {
            List<Json> growing = definitions.get().stream()
                    .map(App::new)
                    .filter(app -> instances.applyAsInt(app.instances()) > app.instances())
                    .map(app -> scaled(app, instances.applyAsInt(app.instances())))
                    .toList();
            if (!growing.isEmpty()) {
                client.capacity().fit(Json.array(growing)).workloads().stream()
                        .filter(fit -> !fit.fits() || !fit.preempts().isEmpty())
                        .forEach(this::warn);
            }
        } catch (ClientException e) {
            if (e.status() / 100 != 4) { // else the cluster refuses the change itself
                context.terminal().note("slipway: warning: cannot tell whether it fits: " + e.getMessage());
            }
        }
    }

    private void warn(Capacity.Fit fit) {
        context.terminal().note("slipway: warning: " + fit.lines().get(0));
        fit.lines().stream().skip(1).forEach(context.terminal()::note);
    }

    /** With {@code autoscale}, the number would only be a start value. */
    private static Json scaled(App app, int instances) {
        Json fixed = app.json().with("autoscale", Json.MISSING);
        return app.isPod()
                ? fixed.with("scaling", fixed.get("scaling").with("instances", instances))
                : fixed.with("instances", instances);
    }
}
