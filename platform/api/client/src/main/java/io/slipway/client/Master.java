package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.OptionalLong;

/**
 * A master, as seen by the one that answered.
 *
 * @param json the complete object
 */
public record Master(Json json) {
    /** The id, which never changes. */
    public String id() {
        return json.get("id").text("");
    }

    /** The address for the other masters, {@code host:port}. */
    public String address() {
        return json.get("host").text("") + ":" + json.get("port").number(0);
    }

    /** {@code leader}, {@code follower} or {@code candidate}. */
    public String role() {
        return json.get("role").text("");
    }

    /** Its version of Slipway; empty if it is not known. */
    public String version() {
        return json.get("version").text("");
    }

    /** The commit of its build; empty if it is not known. */
    public String commit() {
        return json.get("commit").text("");
    }

    /** The URL of its front door; empty if it has never led. */
    public String url() {
        return json.get("url").text("");
    }

    /** How many entries of the log this master has not received yet; empty if this is unknown. */
    public OptionalLong lag() {
        return known("lag");
    }

    /** The time since its last response to the leader; empty if this is unknown. */
    public OptionalLong silentMs() {
        return known("silent_ms");
    }

    private OptionalLong known(String field) {
        return json.get(field).isMissing()
                ? OptionalLong.empty()
                : OptionalLong.of(json.get(field).number(0));
    }
}
