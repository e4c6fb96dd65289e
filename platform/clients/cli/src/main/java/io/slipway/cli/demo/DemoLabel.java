package io.slipway.cli.demo;

import io.slipway.client.App;
import io.slipway.client.json.Json;
import java.util.List;

/**
 * The label that demos set on the apps they create. The clean-up only removes apps with this label, so an app that
 * someone has replaced, or created under the same name, is kept. Pure.
 */
enum DemoLabel {
    /** {@code slipway demo}. */
    PIPELINE("pipeline"),
    /** {@code slipway demo ci}. */
    CI("ci");

    /** The name of the label. */
    static final String LABEL = "SLIPWAY_DEMO";

    private final String value;

    DemoLabel(String value) {
        this.value = value;
    }

    /** The value of the label. */
    String value() {
        return value;
    }

    /** Whether the app has this label. */
    boolean isOn(App app) {
        return value.equals(app.labels().get(LABEL));
    }

    /** Adds the label to the definition of an app, or to all apps of a group. */
    Json on(Json definition) {
        Json labelled = definition;
        for (String members : List.of("apps", "groups")) {
            if (definition.get(members).isArray()) {
                labelled = labelled.with(
                        members,
                        Json.array(definition.get(members).items().stream()
                                .map(this::on)
                                .toList()));
            }
        }
        boolean group =
                definition.get("apps").isArray() || definition.get("groups").isArray();
        Json labels = definition.get("labels").isObject() ? definition.get("labels") : Json.object();
        return group ? labelled : labelled.with("labels", labels.with(LABEL, value));
    }
}
