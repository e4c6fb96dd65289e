package io.slipway.cli.group;

import io.slipway.cli.command.CommandException;
import io.slipway.client.App;
import io.slipway.client.Pod;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.Apps;
import io.slipway.deploy.watch.GroupMembers;
import io.slipway.runtime.words.Suggestions;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A group with everything below it, as the scheduler returns it. */
record Group(Json json) {
    /** @throws CommandException if there is no group with this id; the message suggests a similar one */
    static Group get(SlipwayClient client, String given) {
        String id = Apps.absolute(given);
        return client.groups().find(id).map(Group::new).orElseThrow(() -> {
            List<String> ids = client.groups().find("/").stream()
                    .flatMap(root -> new Group(root).all())
                    .map(Group::id)
                    .toList();
            return new CommandException("there is no group '" + id + "'. "
                    + Suggestions.nearest(id, ids)
                            .map(near -> "Did you mean '" + near + "'?")
                            .orElse("'slipway group list' lists all groups."));
        });
    }

    String id() {
        return json.get("id").text("/");
    }

    /** This group and those below it, each before its subgroups. */
    Stream<Group> all() {
        return Stream.concat(
                Stream.of(this),
                json.get("groups").items().stream()
                        .map(Group::new)
                        .sorted(Comparator.comparing(Group::id))
                        .flatMap(Group::all));
    }

    /** The ids of the apps and pods at any depth. */
    List<String> members() {
        return GroupMembers.of(id(), json);
    }

    List<Json> definitions() {
        return Stream.concat(below("apps"), below("pods")).toList();
    }

    List<App> apps() {
        return below("apps").map(App::new).toList();
    }

    List<Pod> pods() {
        return below("pods")
                .map(spec -> new Pod(Json.object().with("id", spec.get("id")).with("spec", spec)))
                .toList();
    }

    private Stream<Json> below(String kind) {
        return all().flatMap(group -> group.json.get(kind).items().stream());
    }
}
