package io.slipway.deploy.apply;

import io.slipway.client.ClientException;
import io.slipway.client.Folders;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.file.Definition;
import io.slipway.definitions.file.Variables;
import io.slipway.deploy.FolderPlan;
import io.slipway.deploy.apply.kinds.Cluster;
import io.slipway.deploy.apply.kinds.ObjectKind;
import io.slipway.deploy.apply.kinds.OwnVolumes;
import io.slipway.deploy.apply.source.FolderReader;
import io.slipway.deploy.apply.source.ObjectType;
import io.slipway.deploy.apply.source.Source;
import io.slipway.deploy.release.Releaser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a folder, plans it, and unless this is a dry run applies it. */
public record FolderRun(Releaser releaser, Choices chosen) {
    /**
     * What the caller has chosen.
     *
     * @param confirmation gets the question before data is deleted; without it, only wiping deletes data
     * @param saved where the plan of a dry run is saved
     * @param reviewed a plan that this one has to match
     */
    public record Choices(
            Map<String, String> variables,
            List<Path> variableFiles,
            Leftover.Rights rights,
            Optional<Consumer<String>> confirmation,
            boolean preview,
            boolean takeOver,
            boolean showsEnv,
            Optional<Path> saved,
            Optional<Path> reviewed) {}

    /** Reports the plan before anything is changed, and returns it with all warnings. */
    public FolderPlan run(Path folder) {
        boolean lacksPrune = chosen.rights.wipe() && !chosen.rights.prune();
        if (lacksPrune || (chosen.saved.isPresent() && !isDryRun())) {
            throw DeployException.invalid(lacksPrune ? "--wipe needs --prune." : "--save-plan needs --dry-run.");
        }
        Source written = source(folder);
        Source source = Repositories.expand(written);
        releaser.warnings().drop(source::resolves);
        releaser.terms().forFolder(source.dependencies());
        Cluster cluster = new Cluster(releaser, source, chosen.rights.prune());
        Kinds kinds = new Kinds(ObjectKind.of(cluster));
        Records records = records(cluster, source);
        Plan plan = new Planner(releaser.client(), cluster, kinds, records).plan(chosen.rights);
        check(records, plan);
        releaser.terms()
                .refuseIfStrict(Stream.concat(releaser.warnings().shown().stream(), cluster.warnings().stream())
                        .distinct()
                        .toList());
        releaser.caller().report(shown(plan, records, List.of()));
        review(plan);
        try {
            OwnVolumes volumes = listData(plan, kinds, cluster);
            List<String> deleting = cluster.listDeletions();
            if (!isDryRun()) {
                confirm(plan, deleting);
                apply(new Applier(releaser.caller(), cluster, kinds, records), plan, volumes);
                new RepositoryReport(releaser.client(), releaser.url(), releaser.caller()::note, cluster::warn)
                        .print(written);
            }
        } finally {
            cluster.warnings().forEach(releaser.caller()::warn);
        }
        return shown(plan, records, cluster.warnings());
    }

    private boolean isDryRun() {
        return releaser.terms().dryRun();
    }

    private Source source(Path folder) {
        FolderReader reader = new FolderReader(
                folder,
                Variables.all(
                        releaser.caller(), releaser.terms().chosen().build(), chosen.variableFiles, chosen.variables));
        Source source =
                reader.read(Stream.of(chosen.variableFiles.stream(), chosen.saved.stream(), chosen.reviewed.stream())
                        .flatMap(some -> some)
                        .toList());
        chosen.variables.keySet().stream()
                .filter(name -> !reader.uses(name))
                .forEach(name ->
                        releaser.caller().note("--var " + name + " has no effect: no file contains ${" + name + "}"));
        return chosen.preview ? PreviewTerms.of(source).protect(source) : source;
    }

    /** As they are when what an earlier run has left going on has ended. */
    private Records records(Cluster cluster, Source source) {
        Records records = new Records(
                releaser.client(),
                cluster,
                source,
                releaser.terms().chosen().build(),
                releaser.caller().environment(),
                chosen.preview ? Optional.of(PreviewTerms.of(source)) : Optional.empty(),
                chosen.takeOver);
        boolean check = !isDryRun()
                || chosen.rights.prune()
                || source.objects().stream().anyMatch(one -> one.is(ObjectType.COMPOSE, ObjectType.PACKAGE));
        Optional<Folders.Folder> earlier = releaser.patiently(() -> records.read(check));
        if (!isDryRun()
                && new Unfinished(releaser.caller(), releaser.client(), releaser.terms()).await(source, earlier)) {
            records.read(check);
        }
        return records;
    }

    private FolderPlan shown(Plan plan, Records records, List<String> warnings) {
        return new FolderPlan(
                plan.source().name(),
                plan.source().path(),
                plan.entries(chosen.showsEnv, isDryRun()),
                (int) plan.steps().stream().filter(step -> !step.isOpen()).count(),
                plan.forecast(),
                records.preview().map(PreviewTerms::duration),
                warnings);
    }

    /** A viewer may not ask the masters that. */
    private void check(Records records, Plan plan) {
        try {
            records.check(plan);
        } catch (ClientException e) {
            if (e.status() / 100 != 4 || e.status() == 401) {
                throw e;
            } else if (e.status() != 403 || !isDryRun()) {
                throw DeployException.invalid("nothing was changed: " + e.getMessage() + ".");
            }
        }
    }

    private void review(Plan plan) {
        if (chosen.saved.isEmpty() && chosen.reviewed.isEmpty()) {
            return;
        }
        ReviewedPlan present =
                ReviewedPlan.of(plan, releaser.client().clusterId().orElse(""), chosen.rights.wipe());
        chosen.reviewed.ifPresent(file -> {
            Json json = Definition.of(Definition.text(releaser.caller(), file.toString()))
                    .json();
            List<String> objections = new ReviewedPlan(json).objections(present);
            if (!objections.isEmpty()) {
                throw new DeployException(
                        DeployException.Code.PLAN_OUTDATED,
                        file + " is out of date, so nothing was changed:\n  " + String.join("\n  ", objections)
                                + "\nReview a new dry run.");
            }
        });
        chosen.saved.ifPresent(file -> {
            try {
                Files.writeString(file, present.json().pretty() + "\n");
            } catch (IOException e) {
                throw new DeployException("cannot write " + file + ": " + e + ".");
            }
        });
    }

    /** Shows what wiping deletes, and returns the volumes that go with the pruned workloads. */
    private OwnVolumes listData(Plan plan, Kinds kinds, Cluster cluster) {
        plan.removals()
                .forEach(one -> kinds.find(one.item())
                        .orElseThrow()
                        .listUsers(one.item().id(), chosen.rights.wipe()));
        List<String> users = new ArrayList<>();
        for (Leftover one : chosen.rights.wipe() ? plan.removals() : List.<Leftover>of()) {
            ObjectKind kind = kinds.find(one.item()).orElseThrow();
            kind.listData(one.item().id());
            users.addAll(kind.volumeUsers(one.item().id()));
        }
        OwnVolumes volumes = OwnVolumes.of(
                cluster,
                users,
                chosen.rights.wipe()
                        ? plan.removals().stream().map(Leftover::item).toList()
                        : List.of());
        volumes.list();
        return volumes;
    }

    private void confirm(Plan plan, List<String> deleting) {
        if (!deleting.isEmpty()) {
            String changes = String.join(", ", deleting);
            chosen.confirmation
                    .orElseThrow(() -> DeployException.invalid("nothing was changed, because the change of " + changes
                            + " deletes stored data; set a confirmation that accepts this."))
                    .accept("Change " + changes + " and delete that data?");
        }
        if (chosen.rights.wipe() && !plan.removals().isEmpty()) {
            chosen.confirmation.ifPresent(ask -> ask.accept(plan.removals().stream()
                    .map(Leftover::key)
                    .collect(Collectors.joining(", ", "Delete ", " with their data?"))));
        }
    }

    private void apply(Applier applier, Plan plan, OwnVolumes volumes) {

        try {
            applier.apply(plan, chosen.rights.wipe(), volumes);
            applier.records().finished();
        } catch (DeployException e) {
            applier.kinds().all().forEach(kind -> kind.staying().forEach(applier.cluster()::warn));
            throw e.as(
                    e.code() == DeployException.Code.INVALID ? DeployException.Code.FAILED : e.code(),
                    e.getMessage() + "\nThe earlier steps stay applied. Run it again to go on.");
        }
    }
}
