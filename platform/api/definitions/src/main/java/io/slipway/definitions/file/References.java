package io.slipway.definitions.file;

import io.slipway.client.json.Json;
import io.slipway.definitions.translation.Member;
import java.util.stream.Stream;

/** What the long form of an app, a pod or a job of a release names, and needs to exist. Pure. */
public final class References {
    private References() {}

    /** As absolute ids. */
    public static Stream<String> dependencies(Json definition) {
        return definition.get("dependencies").texts().stream()
                .map(id -> Member.resolved(definition.get("id").text("") + "/..", id));
    }

    /** Their paths. */
    public static Stream<String> secrets(Json definition) {
        return definition.get("secrets").fields().values().stream()
                .flatMap(secret -> secret.get("source").text().stream());
    }

    /** Of an app, only those that its tasks get as variables or files. */
    public static Stream<String> secretsOfTasks(Json app) {
        return Stream.concat(app.get("env").fields().values().stream(), app.at("container", "volumes").items().stream())
                .flatMap(use -> use.get("secret").text().stream())
                .flatMap(name -> app.at("secrets", name, "source").text().stream());
    }

    /** Their names with their tags. */
    public static Stream<String> images(Json definition) {
        return Stream.concat(
                        Stream.of(definition.at("container", "docker", "image")),
                        definition.get("containers").items().stream().map(one -> one.at("image", "id")))
                .flatMap(image -> image.text().stream());
    }
}
