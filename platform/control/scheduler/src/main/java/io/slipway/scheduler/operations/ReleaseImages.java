package io.slipway.scheduler.operations;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Container;
import io.slipway.marathonapi.ReleaseLabels;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.template.TaskTemplate;
import io.slipway.mesosapi.AgentId;
import io.slipway.runtime.codes.Warning;
import io.slipway.runtime.codes.WarningCode;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.release.PlannedJob;
import io.slipway.scheduler.state.SchedulerCore;
import io.slipway.scheduler.tags.ImageUse;
import io.slipway.scheduler.tags.TagResolver;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the images that the tags of one release mean with those that run. One object serves one decision. */
final class ReleaseImages {
    private static final int SHOWN = "sha256:".length() + 12;

    private final SchedulerCore core;
    private final Map<String, TagResolver.Answer> answers;

    /** By image: the digest that stays in force because its registry has not answered. */
    private final Map<String, String> kept = new HashMap<>();

    /** @param specs the new definitions of the release */
    ReleaseImages(SchedulerCore core, Map<String, TagResolver.Answer> answers, List<RunSpec> specs) {
        this.core = core;
        this.answers = answers;
        specs.stream()
                .flatMap(spec -> core.runSpec(spec.id()).stream())
                .sorted(Comparator.comparing(spec -> spec.versionInfo().lastConfigChangeAt()))
                .forEach(spec -> kept.putAll(RestoredImages.released(core, spec)));
    }

    /** Returns one question for each tag of these apps, pods and jobs. */
    static List<TagResolver.Question> questions(SchedulerCore core, List<RunSpec> specs) {
        Map<String, ImageUse> uses = new TreeMap<>();
        Map<String, Set<AgentId>> users = new HashMap<>();
        for (RunSpec spec : specs) {
            for (ImageUse use : ImageUse.of(spec)) {
                uses.merge(use.image(), use, ImageUse::and);
                Set<AgentId> agents = users.computeIfAbsent(use.image(), any -> new HashSet<>());
                core.instances(spec.id()).stream()
                        .filter(Instance::isActive)
                        .forEach(one -> agents.add(one.placed().agentId()));
            }
        }
        return uses.values().stream()
                .map(use -> new TagResolver.Question(use, users.getOrDefault(use.image(), Set.of())))
                .toList();
    }

    private Optional<TagResolver.Answer> known(ImageUse use) {
        return Optional.ofNullable(answers.get(use.image())).filter(TagResolver.Answer::isKnown);
    }

    /** The digests with which new tasks of a definition start. An image that only an engine has goes by its tag. */
    Map<String, String> pins(RunSpec spec) {
        Map<String, String> pins = new TreeMap<>();
        for (ImageUse use : ImageUse.of(spec)) {
            Optional<String> digest = known(use).isPresent()
                    ? known(use).filter(answer -> !answer.local()).map(TagResolver.Answer::digest)
                    : Optional.ofNullable(kept.get(use.image())).filter(any -> !use.force());
            digest.ifPresent(one -> pins.put(use.image(), one));
        }
        return pins;
    }

    /** The {@link #pins}, and the ids of images that only an engine has. */
    Map<String, String> noted(RunSpec spec) {
        Map<String, String> noted = pins(spec);
        ImageUse.of(spec).forEach(use -> known(use).ifPresent(answer -> noted.put(use.image(), answer.digest())));
        return noted;
    }

    /** Describes each tag that both definitions have, and that no longer means the image of the first. */
    List<String> moved(RunSpec before, RunSpec after) {
        Map<String, String> running = ReleaseLabels.digests(before);
        running.putAll(core.images().digests(before));
        boolean runs = core.instances().counts(before.id()).running() > 0;
        return ImageUse.of(after).stream()
                .filter(use -> before.images().contains(use.image()))
                .flatMap(use -> {
                    String old = running.get(use.image());
                    return known(use)
                            .filter(answer -> old == null ? runs && answer.unused() : !answer.means(old))
                            .map(answer -> describe(use.image(), old, answer.digest()))
                            .stream();
                })
                .distinct()
                .toList();
    }

    static String describe(String image, @Nullable String old, String digest) {
        return "image " + image + (old == null ? " is now " : " " + shortened(old) + " -> ") + shortened(digest);
    }

    private static String shortened(String digest) {
        return digest.substring(0, Math.min(SHOWN, digest.length()));
    }

    /** Whether the definition asks for the registry's present image, and it is not known which one that is. */
    boolean isUncertain(RunSpec spec) {
        return ImageUse.of(spec).stream()
                .anyMatch(use -> use.force() && known(use).isEmpty());
    }

    /** Returns a job that names the digest of its image. */
    PlannedJob pinned(PlannedJob job) {
        Container container = job.app().container();
        Container.Docker image = container == null ? null : container.docker();
        String digest = image == null ? null : pins(job.app()).get(image.image());
        if (container == null || image == null || digest == null) {
            return job;
        }
        Container.Docker exact = new Container.Docker(
                image.image() + "@" + digest, false, image.privileged(), image.parameters(), image.pullSecret());
        AppDefinition app = job.app()
                .with()
                .container(new Container(
                        container.type(), exact, container.portMappings(), container.volumes(), container.linuxInfo()))
                .build();
        return new PlannedJob(app, job.after(), job.before(), job.timeoutSeconds());
    }

    /** One for each tag of an app, pod or job that could not be resolved. */
    Stream<Warning> warnings(RunSpec spec) {
        return ImageUse.of(spec).stream()
                .filter(use -> answers.containsKey(use.image()) && known(use).isEmpty())
                .map(use -> unresolved(spec, use.image()));
    }

    private Warning unresolved(RunSpec spec, String image) {
        boolean isNew = core.runSpec(spec.id())
                .filter(present -> present.images().contains(image))
                .isEmpty();
        // Only a task has a login that it fetches, and a new tag cannot be mistaken for the running image.
        boolean harmless = spec.instances() == 0 || (isNew && fetchesLogin(spec));
        String digest = kept.get(image);
        return new Warning(
                WarningCode.IMAGE,
                "the image " + image + " of " + spec.id() + " cannot be resolved: "
                        + Objects.requireNonNull(answers.get(image)).problem().replaceFirst("\\.$", "")
                        + (digest == null
                                ? ". Check its name and its login, or name it by its digest"
                                : ". To keep the image that runs, write " + image + "@" + digest),
                spec.id().toString(),
                image,
                harmless ? "" : spec instanceof AppDefinition ? "/container/docker/image" : "/containers");
    }

    private static boolean fetchesLogin(RunSpec spec) {
        return TaskTemplate.of(spec).containers().stream()
                .flatMap(container -> container.program().fetch().stream())
                .anyMatch(file -> file.uri().contains("docker"));
    }
}
