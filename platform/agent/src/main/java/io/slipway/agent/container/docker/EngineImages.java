package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.agent.container.ImageCatalog;
import io.slipway.agent.container.ImageSource;
import io.slipway.agent.container.LaunchException;
import io.slipway.artifacts.image.ImageName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The images of an engine, and of the registries that it reaches. */
record EngineImages(Engine engine, DockerSettings settings, EngineCleanup cleanup, Images pulls)
        implements ImageCatalog {
    /** Less than the masters wait for an agent. */
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private interface Work<T> {
        T get() throws IOException;
    }

    private <T> CompletableFuture<T> later(Work<T> work) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return work.get();
                    } catch (IOException | IllegalArgumentException e) {
                        throw new LaunchException(String.valueOf(e.getMessage()), e);
                    }
                },
                engine.threads());
    }

    @Override
    public CompletableFuture<List<Image>> list() {
        return later(() -> {
            List<String> used = engine.get("/containers/json?all=1").findValuesAsText("ImageID");
            List<Image> images = new ArrayList<>();
            for (JsonNode image : engine.get("/images/json")) {
                String id = image.path("Id").asText();
                List<String> tags = names(image.path("RepoTags"));
                images.add(new Image(
                        id,
                        tags.isEmpty() ? names(image.path("RepoDigests")) : tags,
                        image.path("Size").asLong(),
                        Instant.ofEpochSecond(image.path("Created").asLong()),
                        Collections.frequency(used, id)));
            }
            return images;
        });
    }

    @Override
    public CompletableFuture<List<String>> prune() {
        return later(cleanup::deleteUnusedImages);
    }

    @Override
    public CompletableFuture<Void> pull(String image, boolean force, Path sandbox, ImageSource source) {
        return pulls.provide(image, force, sandbox, source, progress -> {});
    }

    @Override
    public CompletableFuture<List<String>> volumes(String image) {
        return pull(image, false, settings.state(), new ImageSource(null, null, null))
                .thenCompose(done -> later(() -> pulls.find(ImageName.parse(image)).stream()
                        .flatMap(present ->
                                present.inspected().at("/Config/Volumes").propertyStream())
                        .map(Map.Entry::getKey)
                        .toList()));
    }

    private static List<String> names(JsonNode array) {
        return array.valueStream()
                .map(JsonNode::asText)
                .filter(name -> !name.startsWith("<none>"))
                .toList();
    }

    @Override
    public CompletableFuture<Check> check(String image, @Nullable String logins) {
        return later(() -> {
            ImageName name = ImageName.parse(image);
            Logins.Attempt login = Logins.find(name, new ImageSource(logins, null, null), null, settings.logins())
                    .attempt(name);
            boolean present = engine.find("/images/" + name + "/json").isPresent();
            try {
                Engine.Call call =
                        new Engine.Call("GET", "/distribution/" + name + "/json", login.headers(), null, null);
                return check(engine.within(PATIENCE, call, Engine::json), engine.get("/version"), present);
            } catch (EngineException e) {
                return new Check(e.getMessage() + login.remark(), "", List.of(), present);
            }
        });
    }

    private static Check check(JsonNode manifest, JsonNode version, boolean present) {
        List<String> platforms = manifest.path("Platforms")
                .valueStream()
                .map(platform -> platform.path("os").asText() + "/"
                        + platform.path("architecture").asText())
                .distinct()
                .toList();
        String own = version.path("Os").asText() + "/" + version.path("Arch").asText();
        return new Check(
                platforms.isEmpty() || platforms.contains(own)
                        ? ""
                        : "it is for " + String.join(", ", platforms) + ", not for " + own,
                manifest.at("/Descriptor/digest").asText(),
                platforms,
                present);
    }

    @Override
    public CompletableFuture<Resolved> resolve(Tag tag) {
        return later(() -> own(tag))
                .thenCompose(own -> own.map(CompletableFuture::completedFuture)
                        .orElseGet(() -> check(tag.image(), tag.logins().orElse(null))
                                .thenCompose(check -> later(() -> ofRegistry(tag, check)))));
    }

    private Optional<Resolved> own(Tag tag) throws IOException {
        ImageName name = ImageName.parse(tag.image());
        Optional<Images.Present> own = pulls.find(name)
                .filter(present -> !tag.force()
                        && (Images.digests(name, present).isEmpty() || (tag.alone() && !pulls.hasPulled(present))));
        return own.isEmpty()
                ? Optional.empty()
                : Optional.of(resolved(name, id(own.get().inspected().path("Id").asText()), true, own));
    }

    private Resolved ofRegistry(Tag tag, Check check) throws IOException {
        if (check.digest().isEmpty()) {
            return new Resolved(check.problem(), "", false, List.of(), false);
        }
        ImageName name = ImageName.parse(tag.image() + "@" + check.digest());
        return resolved(name, check.digest(), false, pulls.find(name));
    }

    private Resolved resolved(ImageName name, String digest, boolean local, Optional<Images.Present> copy)
            throws IOException {
        List<String> aliases = new ArrayList<>();
        copy.ifPresent(present -> {
            aliases.add(id(present.inspected().path("Id").asText()));
            aliases.addAll(Images.digests(name, present));
        });
        boolean unused = engine.get("/containers/json").findValuesAsText("ImageID").stream()
                .map(EngineImages::id)
                .noneMatch(aliases::contains);
        return new Resolved("", digest, local, aliases, unused);
    }

    /** Some engines leave out the name of the hash. */
    private static String id(String text) {
        return text.contains(":") ? text : "sha256:" + text;
    }
}
