package io.slipway.deploy.apply.kinds;

import io.slipway.client.App;
import io.slipway.client.json.Json;
import io.slipway.definitions.translation.Member;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.marathonapi.ReleaseLabels;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An app that gets the host or the volume of one that has left the files, as when it is renamed. */
record Succession(Cluster cluster) {
    /** With the label by which it gets the hosts of the apps that are pruned afterwards, if it needs one. */
    Json labelled(Json app) {
        String earlier = cluster.left.entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .filter(id -> cluster.apps().containsKey(id)
                        && !Collections.disjoint(
                                hosts(app),
                                hosts(Objects.requireNonNull(cluster.apps().get(id))
                                        .json())))
                .collect(Collectors.joining(" "));
        return earlier.isEmpty() ? app : app.with("labels", app.get("labels").with(ReleaseLabels.REPLACES, earlier));
    }

    private static List<String> hosts(Json app) {
        return new App(app)
                .labels().entrySet().stream()
                        .filter(label -> label.getKey().matches("HAPROXY_[0-9]+_VHOST"))
                        .flatMap(label -> Stream.of(
                                label.getValue().toLowerCase(Locale.ROOT).split("[, ]+")))
                        .toList();
    }

    /** Only its owner can decide to stop the earlier app, while nobody knows whether the new one works. */
    void refuseSecondWriter(Declared object) {
        for (String id : cluster.left.keySet()) {
            App earlier = cluster.apps().get(id);
            if (earlier != null && earlier.instances() > 0) {
                volumes(object.json()).stream()
                        .filter(volumes(earlier.json())::contains)
                        .findFirst()
                        .ifPresent(name -> {
                            throw object.wrong(id + " has left the files, but still writes to " + name
                                    + "; first run 'slipway " + (earlier.isPod() ? "pod" : "app") + " remove " + id
                                    + " --wait', which keeps the data");
                        });
            }
        }
    }

    /** Tells the next releases which apps have left the files, so that none leaves their data behind. */
    void announce() {
        cluster.releaser
                .terms()
                .absent(
                        cluster.left.keySet().stream()
                                .flatMap(id -> Stream.ofNullable(cluster.apps().get(id)))
                                .toList(),
                        cluster.prunes);
    }

    /** The names of those that only one app at a time can have. */
    private static List<String> volumes(Json app) {
        return Stream.concat(app.get("volumes").items().stream(), app.at("container", "volumes").items().stream())
                .filter(volume -> volume.get("named").isObject()
                        && !volume.at("named", "shared").flag(false)
                        && !volume.get("mode").text("").equals("RO"))
                .map(volume -> Member.resolved(
                        app.get("id").text("") + "/..",
                        volume.at("named", "name").text("")))
                .toList();
    }
}
