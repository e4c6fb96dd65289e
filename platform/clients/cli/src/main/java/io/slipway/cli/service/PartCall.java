package io.slipway.cli.service;

import io.slipway.cli.connection.Context;
import io.slipway.client.StatefulService;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.ParentCommand;

/** A command about the parts of a service that a {@link PartCommand} names. */
abstract class PartCall extends ServiceCall {
    @ParentCommand
    private PartCommand parent = new PartCommand();

    PartCall(Context context) {
        super(context);
    }

    @Override
    final String name() {
        return parent.name();
    }

    /**
     * Changes one part by a plan with one step, and waits for it.
     *
     * @param kind what the part is, such as {@code topic}: also the parameter of the plan that names it
     * @param parameters of the plan besides that
     */
    final void change(StatefulService service, String plan, String kind, String part, Map<String, String> parameters) {
        Map<String, String> all = new LinkedHashMap<>(parameters);
        all.put(kind, part);
        change(service, plan, all, "the " + kind + " " + part);
    }
}
