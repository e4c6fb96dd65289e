package io.slipway.cli.service;

import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import picocli.CommandLine.ParentCommand;

/** A command about the nodes of a service. */
abstract class NodeCall extends ServiceCall {
    @ParentCommand
    private ServiceCommand parent = new ServiceCommand();

    NodeCall(Context context) {
        super(context);
    }

    @Override
    final String name() {
        return parent.name();
    }

    /** Prints the answer to a change of one node. */
    final void report(Json answer, String sentence) {
        if (json()) {
            terminal().json(answer);
        } else {
            terminal().line(sentence);
        }
    }
}
