package io.slipway.scheduler.tags;

import io.slipway.marathonapi.EnvValue;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ReleaseLabels;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.template.TaskTemplate;
import io.slipway.scheduler.deployment.Deployment;
import io.slipway.scheduler.journal.Entry.ImagePinned;
import io.slipway.scheduler.release.Release;
import io.slipway.scheduler.state.SchedulerCore;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * All that the scheduler can start again, by a replacement, a rollback or a retry. It is taken on the scheduler's loop
 * and searched on another thread.
 */
public record KeptImages(
        List<Group> trees,
        Map<PathId, List<RunSpec>> versions,
        List<Deployment> deployments,
        List<Release> releases,
        List<ImagePinned> pins) {
    /** Packages name the images of their frameworks' tasks in variables, also inside JSON. */
    private static final Pattern WORDS = Pattern.compile("[^\\w.:/@-]+");

    private static final Pattern NAMED_IMAGE = Pattern.compile(
            "(?:[\\w-]++[.:][\\w.:-]++|localhost)/[a-z0-9._/-]++(?::[\\w.-]++)?(?:@sha256:[0-9a-f]{64})?");

    /** Owner thread only. */
    public static KeptImages of(SchedulerCore core) {
        return new KeptImages(
                core.trees().trees(),
                core.trees().versions(),
                core.deployments(),
                core.releases().all(),
                core.images().all());
    }

    /** Returns the names of the images, by tag and by digest. */
    public Stream<String> names() {
        Set<RunSpec> specs = Collections.newSetFromMap(new IdentityHashMap<>());
        trees.forEach(tree -> tree.allRunSpecs().forEach(specs::add));
        versions.values().forEach(specs::addAll);
        for (Deployment deployment : deployments) {
            specs.addAll(deployment.before().values());
            specs.addAll(deployment.after().values());
        }
        for (Release release : releases) {
            specs.addAll(release.plan().before().values());
            release.plan().jobs().forEach(job -> specs.add(job.definition()));
        }
        return Stream.concat(
                specs.stream().flatMap(KeptImages::names), pins.stream().map(pin -> pin.image() + "@" + pin.digest()));
    }

    /** Returns the images that a definition runs, has been released with, or names in a variable. */
    public static Stream<String> names(RunSpec spec) {
        Set<String> names = new HashSet<>(spec.images());
        ReleaseLabels.digests(spec).forEach((image, digest) -> names.add(image + "@" + digest));
        TaskTemplate.of(spec).containers().stream()
                .flatMap(container -> container.program().environments().stream())
                .flatMap(variables -> variables.values().stream())
                .flatMap(value ->
                        value instanceof EnvValue.Text text ? WORDS.splitAsStream(text.value()) : Stream.empty())
                .filter(NAMED_IMAGE.asMatchPredicate())
                .forEach(names::add);
        return names.stream();
    }
}
