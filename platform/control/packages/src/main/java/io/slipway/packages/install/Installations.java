package io.slipway.packages.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.marathonapi.RetentionVariables;

/**
 * Gives the apps that delete old data the id of their installation. They record it beside their data, and so notice
 * data of an earlier installation, about whose retention nobody was asked. Pure.
 */
final class Installations {
    private static final String VARIABLE = "SLIPWAY_INSTALLATION";

    private Installations() {}

    /** Returns a copy of a rendered app or group with the id. */
    static ObjectNode mark(ObjectNode rendered, String id) {
        ObjectNode marked = rendered.deepCopy();
        for (ObjectNode app : AppChanges.apps("", marked).values()) {
            if (app.path("labels").has(RetentionVariables.LABEL)) {
                app.withObjectProperty("env").put(VARIABLE, id);
            }
        }
        return marked;
    }

    /** Writes the id of a running app into its next definition. */
    static void keep(JsonNode running, ObjectNode next) {
        if (running.path("env").has(VARIABLE)) {
            next.withObjectProperty("env").set(VARIABLE, running.path("env").path(VARIABLE));
        }
    }
}
