package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.List;

/** What is known of a secret apart from its values. */
public record Secret(Json json) {

    /**
     * One of the values that it has had.
     *
     * @param created a timestamp; empty if it is from before secrets had versions
     * @param restores the version whose value a rollback has brought back; 0 for a new value
     */
    public record Version(int number, String created, int restores) {}

    /**
     * A workload that uses it.
     *
     * @param kind {@code app}, {@code pod} or {@code job}
     * @param id empty if the caller may not see it
     * @param required false for a package that has the secret in its folder, and may read it while it runs
     * @param instances how many it should have; 0 for a job, and for a service that follows new values by itself
     * @param outdated how many of them were launched before the secret got its value
     */
    public record User(String kind, String id, boolean required, int instances, int outdated) {}

    /** Its path, without a slash in front. */
    public String path() {
        return json.get("path").text("");
    }

    /** The versions that are kept, the current one first. */
    public List<Version> versions() {
        return json.get("versions").items().stream()
                .map(one -> new Version(
                        (int) one.get("number").number(0), one.get("created").text(""), (int)
                                one.get("restores").number(0)))
                .toList();
    }

    /** The apps, pods and jobs that use it. */
    public List<User> users() {
        return json.get("users").items().stream()
                .map(one -> new User(
                        one.get("kind").text(""),
                        one.get("id").text(""),
                        one.get("required").flag(true),
                        (int) one.get("instances").number(0),
                        (int) one.get("outdated").number(0)))
                .toList();
    }
}
