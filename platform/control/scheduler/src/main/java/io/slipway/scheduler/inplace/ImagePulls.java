package io.slipway.scheduler.inplace;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Container;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.template.ContainerTemplate;
import io.slipway.marathonapi.template.TaskTemplate;
import io.slipway.mesosapi.PullLogin;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.scheduler.instance.Failure;
import io.slipway.scheduler.instance.ImageVolumes;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The images that agents fetch while the previous version still runs. In memory only: a new leader asks again. On the
 * owner's loop.
 */
public final class ImagePulls {

    private static final long RETRY_SECONDS_MAX = 60;

    private final EventLoop loop;
    private final Ids ids;
    private final SchedulerCore core;
    private final Consumer<Failure> failures;
    private final Map<Key, Progress> pulls = new HashMap<>();
    private final ImagePuller puller;

    private record Key(ImagePuller.Pull pull, Instant version) {}

    private static final class Progress {
        boolean done;
        String problem = "";
        long retrySeconds = 1;
    }

    /** @param failures gets each failed pull as a task of the new version that could not start */
    public ImagePulls(EventLoop loop, Ids ids, SchedulerCore core, ImagePuller puller, Consumer<Failure> failures) {
        this.core = core;
        this.loop = loop;
        this.ids = ids;
        this.puller = puller;
        this.failures = failures;
    }

    /** Fetches the images for the next versions of these instances, and forgets all others. */
    void keep(Map<Instance, RunSpec> next) {
        Set<Key> wanted = new HashSet<>();
        next.forEach((instance, app) -> keys(app, instance).forEach(key -> {
            wanted.add(key);
            Progress fresh = new Progress();
            if (pulls.putIfAbsent(key, fresh) == null) {
                ask(key, fresh, instance);
            }
        }));
        pulls.keySet().retainAll(wanted);
    }

    /** Why the agent of an instance does not have all images of {@code app} yet. */
    Optional<String> missing(RunSpec app, Instance instance) {
        for (Key key : keys(app, instance)) {
            Progress progress = pulls.getOrDefault(key, new Progress());
            if (!progress.done) {
                return Optional.of(
                        progress.problem.isEmpty()
                                ? "agent " + instance.placed().hostname() + " is pulling "
                                        + key.pull().image()
                                : progress.problem);
            }
        }
        return Optional.empty();
    }

    private void ask(Key key, Progress progress, Instance instance) {
        if (pulls.get(key) != progress) {
            return;
        }
        puller.pull(key.pull())
                .whenCompleteAsync(
                        (done, failure) -> {
                            if (failure == null) {
                                progress.done = done;
                                progress.problem = "";
                                if (!done) {
                                    ask(key, progress, instance);
                                }
                            } else if (pulls.get(key) == progress) {
                                progress.problem =
                                        String.valueOf(Objects.requireNonNullElse(failure.getCause(), failure)
                                                .getMessage());
                                failures.accept(failure(instance, key.version(), progress.problem));
                                progress.retrySeconds = Math.min(RETRY_SECONDS_MAX, progress.retrySeconds * 2);
                                EventLoop.Timer _ = loop.schedule(
                                        Duration.ofSeconds(progress.retrySeconds), () -> ask(key, progress, instance));
                            }
                        },
                        loop);
    }

    private Failure failure(Instance instance, Instant version, String problem) {
        Instant now = loop.clock().now();
        InstanceId id = InstanceId.generate(InstanceId.prefix(instance.app()), now, ids.random());
        return new Failure(
                instance.app(),
                Instance.scheduled(id, instance.app(), version, version, instance.index(), now)
                        .taskId(),
                TaskState.TASK_FAILED,
                TaskStatus.Source.SOURCE_AGENT,
                TaskStatus.Reason.REASON_CONTAINER_LAUNCH_FAILED,
                problem + "; the previous version keeps running",
                null,
                instance.placed().agentId(),
                instance.placed().hostname(),
                version,
                now);
    }

    private List<Key> keys(RunSpec app, Instance instance) {
        List<Key> keys = new ArrayList<>();
        if (app instanceof PodDefinition pod) {
            for (int i = 0; i < pod.containers().size(); i++) {
                var image = pod.containers().get(i).image();
                if (image != null) {
                    keys.add(key(app, instance, i, image.id(), image.forcePull(), image.pullSecret()));
                }
            }
        } else {
            Optional.ofNullable(((AppDefinition) app).container())
                    .map(Container::docker)
                    .ifPresent(docker -> keys.add(
                            key(app, instance, 0, docker.image(), docker.forcePullImage(), docker.pullSecret())));
        }
        return keys;
    }

    private Key key(
            RunSpec app, Instance instance, int container, String image, boolean force, @Nullable String secret) {
        List<TaskId> tasks = instance.taskIds();
        String digest = core.images().digests(app).get(image);
        ContainerTemplate next = TaskTemplate.of(app).containers().get(container);
        List<String> inherited = ImageVolumes.of(app, core.volumes(app.id())).stream()
                .filter(one -> ImageVolumes.isFor(
                        app, one, instance.index(), instance.placed().agentId()))
                .filter(one ->
                        ImageVolumes.container(app, one).filter(next::equals).isPresent())
                .map(ImageVolumes::path)
                .toList();
        return new Key(
                new ImagePuller.Pull(
                        instance.placed().agentId(),
                        tasks.get(Math.min(container, tasks.size() - 1)),
                        digest == null ? image : image + "@" + digest,
                        force && digest == null,
                        secret == null
                                ? PullLogin.path(app.id().toString(), image).orElse(null)
                                : app.secrets().getOrDefault(secret, secret),
                        app.labels(),
                        inherited,
                        ImageVolumes.mounted(next)),
                app.version());
    }
}
