package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.List;
import java.util.Optional;

/**
 * A team: a top-level path with its role, quota, members, Unix user, secrets and names in the network.
 *
 * @param json the complete object from {@code /slipway/v1/teams}
 */
public record Team(Json json) {
    /** Also the name of its top-level group and of its role. */
    public String name() {
        return json.get("name").text("");
    }

    /** The user that runs its tasks while policies are enforced. */
    public String unixUser() {
        return json.at("unixUser", "name").text("");
    }

    /** The quota of its role, and the present use. */
    public RoleQuota quota() {
        return new RoleQuota(json);
    }

    /** The users with a role at or below its path; empty if the caller may not see them. */
    public List<String> members() {
        return json.get("members").items().stream()
                .map(member -> member.get("name").text(""))
                .distinct()
                .toList();
    }

    /** What needs an admin's attention, or has no effect on this cluster. */
    public List<String> notes() {
        return json.get("notes").texts();
    }

    /** The pool of nodes to which it is bound. Teams from {@link Teams#list} do not have it. */
    public Optional<String> pool() {
        return Optional.of(json.at("pool", "name").text("")).filter(name -> !name.isEmpty());
    }

    /** The ids of its CI accounts; empty unless the caller is an owner or an admin. */
    public List<String> accounts() {
        return json.get("accounts").items().stream()
                .map(account -> account.get("uid").text(""))
                .toList();
    }
}
