package io.slipway.client;

import io.slipway.client.json.Json;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;

/**
 * What to add to a team and what to remove from it; everything else stays. Immutable: start with {@link #NONE}.
 *
 * <p>A role is {@code owner}, {@code developer} or {@code viewer}.
 * A name is {@code host:*.shop.example.com}, {@code port:5432},
 * {@code vip:/cart}, {@code service:wiki} or {@code dns:cart-shop}. A resource is {@code cpus}, {@code gpus}, or in
 * MiB {@code mem} or {@code disk}.
 *
 * @param json the body of the request
 */
public record TeamChange(Json json) {
    /** Changes nothing. */
    public static final TeamChange NONE = new TeamChange(Json.object());

    public TeamChange withDescription(String text) {
        return new TeamChange(json.with("description", text));
    }

    /** Gives an existing user this role, in place of those that it has in the team. */
    public TeamChange withMember(String user, String role) {
        return new TeamChange(
                appended(json, "members", Json.object().with("name", user).with("role", role)));
    }

    public TeamChange withoutMember(String user) {
        return removing("members", Json.of(user));
    }

    /** Gives the users in a group of the identity provider this role. */
    public TeamChange withGroup(String group, String role) {
        return new TeamChange(
                appended(json, "groups", Json.object().with("name", group).with("role", role)));
    }

    public TeamChange withoutGroup(String group) {
        return removing("groups", Json.of(group));
    }

    /** Reserves a name, and lets these other teams use it too. */
    public TeamChange withName(String name, List<String> sharedWith) {
        return new TeamChange(appended(json, "names", shared(name, sharedWith)));
    }

    public TeamChange withoutName(String name) {
        return removing("names", Json.of(name));
    }

    /** The name stays reserved, but these teams may no longer use it. */
    public TeamChange withoutShare(String name, List<String> teams) {
        return removing("shares", shared(name, teams));
    }

    public TeamChange withLimit(String resource, BigDecimal amount) {
        return new TeamChange(json.with("limits", part("limits").with(resource, Json.of(amount))));
    }

    public TeamChange withoutLimit(String resource) {
        return removing("limits", Json.of(resource));
    }

    public TeamChange withGuarantee(String resource, BigDecimal amount) {
        return new TeamChange(json.with("guarantees", part("guarantees").with(resource, Json.of(amount))));
    }

    public TeamChange withoutGuarantee(String resource) {
        return removing("guarantees", Json.of(resource));
    }

    /** Adds the CI account {@code ci:TEAM:NAME} as developer or viewer. See {@link Accounts#newToken}. */
    public TeamChange withAccount(String name, String role) {
        return new TeamChange(
                appended(json, "accounts", Json.object().with("name", name).with("role", role)));
    }

    /** Removes a CI account with its tokens. */
    public TeamChange withoutAccount(String name) {
        return removing("accounts", Json.of(name));
    }

    /** Lets owners send alerts to a host, such as {@code *.example.com} or {@code 10.0.0.9:9093}. */
    public TeamChange withReceiverHost(String host) {
        return new TeamChange(appended(json, "receiverHosts", Json.of(host)));
    }

    public TeamChange withoutReceiverHost(String host) {
        return removing("receiverHosts", Json.of(host));
    }

    /** Binds the team to the nodes whose attribute {@code pool} has this value. */
    public TeamChange withPool(String pool) {
        return new TeamChange(json.with("pool", pool));
    }

    public TeamChange withoutPool() {
        return withPool("");
    }

    /** Sets whether the team's pool is kept for the teams that are bound to it. */
    public TeamChange withExclusivePool(boolean exclusive) {
        return new TeamChange(json.with("exclusive", exclusive));
    }

    /** Sets whether what the team's volumes really hold counts against its limit for disk. */
    public TeamChange withCountedDisk(boolean counts) {
        return new TeamChange(json.with("countsDisk", counts));
    }

    private TeamChange removing(String list, Json item) {
        return new TeamChange(json.with("remove", appended(part("remove"), list, item)));
    }

    private Json part(String field) {
        return Json.object(json.get(field).fields());
    }

    private static Json shared(String name, List<String> teams) {
        return Json.object().with("name", name).with("sharedWith", Json.texts(teams));
    }

    private static Json appended(Json object, String list, Json item) {
        return object.with(
                list,
                Json.array(Stream.concat(object.get(list).items().stream(), Stream.of(item))
                        .toList()));
    }
}
