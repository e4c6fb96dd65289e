package io.slipway.deploy.watch;

import io.slipway.client.json.Json;
import java.util.ArrayList;
import java.util.List;

/** The apps and pods of a group's definition, at any depth. Pure. */
public final class GroupMembers {
    private GroupMembers() {}

    /** Their absolute ids. */
    public static List<String> of(String groupId, Json group) {
        List<String> ids = new ArrayList<>();
        for (String kind : List.of("apps", "pods")) {
            group.get(kind).items().forEach(one -> ids.add(below(groupId, one)));
        }
        group.get("groups").items().forEach(inner -> ids.addAll(of(below(groupId, inner), inner)));
        return ids;
    }

    private static String below(String groupId, Json member) {
        String id = member.get("id").text("");
        return id.startsWith("/") ? id : (groupId.equals("/") ? "" : groupId) + "/" + id;
    }
}
