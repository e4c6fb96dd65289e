package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.agent.container.ImageSource;
import io.slipway.agent.container.ImageSpec;
import io.slipway.agent.container.LaunchException;
import io.slipway.artifacts.image.ImageArchive;
import io.slipway.artifacts.image.ImageName;
import io.slipway.runtime.codes.FixedWording;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Brings the images of tasks into the engine: from an imported bundle, from their registry, or by a build. Tasks share
 * a pull, and the image that a login was needed for, only if they have the same login. Thread-safe.
 */
final class Images {
    /** Engines report nothing while they receive an archive. */
    private static final Duration LOAD_TIMEOUT = Duration.ofHours(1);

    private static final Pattern REFUSAL =
            Pattern.compile("(?i)denied|unauthorized|forbidden|no basic auth|(manifest|name) unknown");

    private final Engine engine;
    private final DockerSettings settings;
    private final Clock clock;
    private final ImageRecords records;
    private final SharedWork pulls;
    private final Set<ImageName> fromBundles = ConcurrentHashMap.newKeySet();

    /**
     * What tasks must agree on to share the work.
     *
     * @param bundled the SHA-256 of its archive; empty for none
     */
    private record Wanted(ImageName name, Logins login, boolean force, String bundled) {

        @Override
        public String toString() {
            return name.toString();
        }
    }

    /**
     * An image that the engine has.
     *
     * @param name under which it has it
     */
    record Present(String name, JsonNode inspected) {}

    Images(Engine engine, DockerSettings settings, Clock clock, ImageRecords records) {
        this.engine = engine;
        this.settings = settings;
        this.clock = clock;
        this.records = records;
        this.pulls = new SharedWork(engine::run);
    }

    /** See {@link io.slipway.agent.container.Containerizer#provideImage}. */
    CompletableFuture<Void> provide(
            String image, boolean force, Path sandbox, ImageSource source, Consumer<String> progress) {
        CompletableFuture<Void> result = new CompletableFuture<>();
        engine.run(() -> {
            try {
                EngineSockets.markUsed(settings);
                ImageName name = ImageName.parse(image);
                Logins login = Logins.find(name, source, sandbox, settings.logins());
                ImageSource.Bundled bundled = source.bundled();
                Wanted wanted = new Wanted(name, login, force, bundled == null ? "" : bundled.sha256());
                pulls.join(wanted, words -> provide(wanted, bundled, words), progress, result);
            } catch (IOException | RuntimeException e) {
                String why = e instanceof IllegalArgumentException ? e.getMessage() : e.toString();
                result.completeExceptionally(new LaunchException(FixedWording.CANNOT_PULL.with(image + ": " + why), e));
            }
        });
        return result;
    }

    private void provide(Wanted wanted, ImageSource.@Nullable Bundled bundled, Consumer<String> progress) {
        try {
            Optional<Present> present = find(wanted.name());
            String name = present.map(Present::name).orElse("");
            if (bundled != null && (records.has(name, wanted.bundled()) || load(wanted, bundled, progress))) {
                fromBundles.add(wanted.name());
                return;
            }
            if (PackageImage.isOne(wanted.name())) {
                if (present.isEmpty()) {
                    PackageImage.of(wanted.name()).build(engine, progress);
                    records.add(wanted.name().toString(), List.of(ImageRecords.OPEN), true, clock.now());
                }
                return;
            }
            List<String> origins = wanted.login().origins(wanted.name());
            boolean foreign = present.isPresent() && origins.stream().noneMatch(origin -> records.mayUse(name, origin));
            if (present.isEmpty() || wanted.force() || foreign) {
                Logins.Attempt login = wanted.login().attempt(wanted.name());
                try {
                    // A mirror of Docker Hub may lack an image that the pull then finds.
                    if (wanted.name().hasDigest()
                            && (foreign || !wanted.name().registry().equals(ImageName.DOCKER_HUB))) {
                        requireAccess(wanted.name(), login.headers(), foreign);
                    }
                    pull(wanted, login.headers(), progress);
                } catch (EngineException e) {
                    throw new IOException(e.getMessage() + login.remark(), e);
                }
                records.add(wanted.name().toString(), origins, present.isEmpty(), clock.now());
            } else if (!records.mayUse(name, origins.get(0))) {
                // It is known by its password only, which will change.
                records.add(name, origins, false, clock.now());
            }
        } catch (IOException e) {
            String noBundle = bundled == null ? "" : "; the masters did not send it from an imported bundle either";
            throw new LaunchException(FixedWording.CANNOT_PULL.with(wanted + ": " + e.getMessage() + noBundle), e);
        }
    }

    /** Empty unless this agent has pulled the tag: other agents could not get an image that was built or loaded. */
    Optional<String> withDigest(ImageSpec image, Present present) {
        ImageName name = ImageName.parse(image.name());
        boolean pulled = image.container().forcePull() || hasPulled(present);
        if (name.hasDigest() || !pulled || fromBundles.contains(name)) {
            return Optional.empty();
        }
        return digests(name, present).stream().findFirst().map(digest -> image.name() + "@" + digest);
    }

    /** Whether this agent has put the image into the engine. */
    boolean hasPulled(Present present) {
        return records.names().contains(present.name());
    }

    /** The digests that a copy has in the repository of {@code name}; none if it has never been there. */
    static List<String> digests(ImageName name, Present present) {
        return present.inspected()
                .path("RepoDigests")
                .valueStream()
                .flatMap(one -> ImageName.find(one.asText()).stream())
                .filter(one -> one.registry().equals(name.registry())
                        && one.repository().equals(name.repository()))
                .map(ImageName::version)
                .toList();
    }

    /** The engine's copy of an image. Blocks. */
    Optional<Present> find(ImageName image) throws EngineException {
        for (ImageName name : image.hasDigest() ? List.of(image, image.asLoaded()) : List.of(image)) {
            Optional<JsonNode> inspected = engine.find("/images/" + name + "/json");
            if (inspected.isPresent()) {
                records.used(name.toString(), clock.now());
                return Optional.of(new Present(name.toString(), inspected.get()));
            }
        }
        return Optional.empty();
    }

    /** Returns false if the masters do not have the archive, or it has another image. */
    private boolean load(Wanted wanted, ImageSource.Bundled bundled, Consumer<String> progress) throws IOException {
        Optional<Path> archive = bundled.download().get(progress);
        // The task names the archive. That of another image must not open one that was pulled with a login.
        if (archive.isEmpty() || !ImageArchive.isOf(wanted.name(), archive.get())) {
            return false;
        }
        progress.accept("loading the image " + wanted);
        boolean own = find(wanted.name()).isEmpty();
        try (InputStream upload = Files.newInputStream(archive.get())) {
            Engine.Call call = new Engine.Call(
                    "POST", "/images/load?quiet=1", Map.of("Content-Type", "application/x-tar"), null, upload);
            long _ = engine.within(LOAD_TIMEOUT, call, new PullProgress()::read);
        }
        Optional<Present> loaded = find(wanted.name());
        loaded.ifPresent(
                image -> records.add(image.name(), List.of(wanted.bundled(), ImageRecords.OPEN), own, clock.now()));
        return loaded.isPresent();
    }

    /**
     * Docker pulls a digest that it has, under any name, without asking the registry for it. Podman always asks,
     * and answers this request with 404.
     *
     * @param foreign whether the engine has the image from another login; otherwise only a refusal counts
     */
    private void requireAccess(ImageName name, Map<String, String> login, boolean foreign) throws EngineException {
        try {
            Engine.Call call = new Engine.Call("GET", "/distribution/" + name + "/json", login, null, null);
            JsonNode _ = engine.within(settings.pullStall(), call, Engine::json);
        } catch (EngineException e) {
            if (REFUSAL.matcher(String.valueOf(e.getMessage())).find() || (foreign && !e.isNotFound())) {
                throw e;
            }
        }
    }

    private void pull(Wanted wanted, Map<String, String> headers, Consumer<String> words) throws EngineException {
        ImageName name = wanted.name();
        String path = "/images/create?fromImage=" + Engine.encode(name.registry() + "/" + name.repository()) + "&tag="
                + Engine.encode(name.version());

        PullProgress progress = new PullProgress();
        Future<Long> pull = engine.start(new Engine.Call("POST", path, headers, null, null), progress::read);
        try {
            long steps = -1;
            long stepNanos = 0;
            do {
                words.accept("pulling " + wanted + ": " + progress.words());
                if (progress.steps() > steps) {
                    steps = progress.steps();
                    stepNanos = clock.nanoTime();
                } else if (clock.nanoTime() - stepNanos > settings.pullStall().toNanos()) {
                    throw new EngineException(
                            0,
                            FixedWording.PULL_STALLED.with(
                                    settings.pullStall().toSeconds() + " s, " + progress.words()),
                            null);
                }
            } while (!endsSoon(pull));
        } finally {
            pull.cancel(true);
        }
    }

    private boolean endsSoon(Future<Long> pull) throws EngineException {
        try {
            return pull.get(1, TimeUnit.SECONDS) != null;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            throw engine.failure(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EngineException(0, "the pull was cancelled", e);
        }
    }
}
