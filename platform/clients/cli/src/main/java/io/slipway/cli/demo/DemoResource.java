package io.slipway.cli.demo;

import io.slipway.client.App;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.util.List;

/**
 * Something that a demo created in the cluster: a package with its apps, or a single app. Pure.
 *
 * @param id of the app or group
 * @param name of the package; empty for a single app
 * @param apps the apps with the demo's label
 * @param contents the data in it
 */
record DemoResource(String id, String name, List<App> apps, Contents contents) {
    /** Copies the list. */
    DemoResource {
        apps = List.copyOf(apps);
    }

    /**
     * The data in a service.
     *
     * @param kind such as {@code topics}; empty for a service without data
     * @param made created by the demo
     * @param others created by someone else
     * @param known false if the service did not respond
     */
    record Contents(String kind, List<String> made, List<String> others, boolean known) {
        static final Contents NOTHING = new Contents("", List.of(), List.of(), true);

        /** Copies the lists. */
        Contents {
            made = List.copyOf(made);
            others = List.copyOf(others);
        }

        static Contents unknown(String kind) {
            return new Contents(kind, List.of(), List.of(), false);
        }

        private String describe() {
            if (!known) {
                return "it does not respond, so its " + kind + " are unknown";
            }
            String own = made.isEmpty() ? "" : kind + " " + String.join(", ", made);
            String foreign =
                    others.isEmpty() ? "" : kind + " that the demo did not create: " + String.join(", ", others);
            return own + (own.isEmpty() || foreign.isEmpty() ? "" : "; ") + foreign;
        }
    }

    /** Describes what will be removed. */
    String describe() {
        long mebibytes = apps.stream().mapToLong(DemoResource::diskMib).sum();
        StringBuilder words = new StringBuilder(id);
        if (!name.isEmpty()) {
            words.append(" (package ").append(name).append(')');
        }
        if (mebibytes > 0) {
            words.append(", with the data on its disk of ").append(Format.mebibytes((double) mebibytes));
        }
        String held = contents.describe();
        return words.append(held.isEmpty() ? "" : ": " + held).toString();
    }

    /** The size of the persistent volumes of all instances. */
    private static long diskMib(App app) {
        return app.instances()
                * app.json().at("container", "volumes").items().stream()
                        .mapToLong(volume -> volume.at("persistent", "size").number(0))
                        .sum();
    }

    Json json() {
        return Json.object().with("id", id).with("package", name).with("othersHave", Json.texts(contents.others));
    }
}
