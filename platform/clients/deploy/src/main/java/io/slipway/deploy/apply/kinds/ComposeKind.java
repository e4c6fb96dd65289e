package io.slipway.deploy.apply.kinds;

import io.slipway.client.App;
import io.slipway.client.ReleasePlan;
import io.slipway.client.ReleasePolicy;
import io.slipway.client.json.Json;
import io.slipway.compose.group.Build;
import io.slipway.compose.group.Translation;
import io.slipway.deploy.Caller;
import io.slipway.deploy.Event;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import io.slipway.deploy.compose.ComposeDeployment;
import io.slipway.deploy.compose.ComposeFiles;
import io.slipway.deploy.release.Releaser;
import io.slipway.runtime.files.Sha256;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compose projects. Their translation depends on what only a deployment finds out, such as the content of images. So a
 * project counts as unchanged while its translation for a dry run, its build contexts and its apps are as after the
 * last run.
 */
final class ComposeKind extends ObjectKind {
    private static final String STATE = "state";

    private final Function<Declared, ComposeDeployment> translations = cluster.reads.by(this::translate);

    ComposeKind(Cluster cluster) {
        super(ObjectType.COMPOSE, cluster);
    }

    /** An exported folder has their apps. */
    @Override
    Map<String, Json> read() {
        return Map.of();
    }

    @Override
    public Json present(String id) {
        return services(id).isEmpty() ? Json.MISSING : Json.object();
    }

    private List<String> services(String group) {
        return cluster.apps().values().stream()
                .filter(app ->
                        PartKind.service(app.id()).equals(group) && app.labels().containsKey(Translation.SERVICE_LABEL))
                .map(App::id)
                .toList();
    }

    private ComposeDeployment.Request request(Declared object, boolean dryRun) {
        Json file = object.json();
        List<String> files = file.get("files").texts().stream()
                .map(name -> object.beside(name).toAbsolutePath().toString())
                .toList();
        if (files.isEmpty()) {
            throw object.wrong("'files' is empty; expected a Compose file or its folder");
        }
        ComposeFiles options = new ComposeFiles(
                object.id(),
                file.get("envFiles").texts().stream().map(object::beside).toList(),
                file.get("profiles").texts(),
                file.get("hosts").texts(),
                false);
        ComposeFiles.Found found = options.find(cluster.caller, files, cluster.source.variables());
        return new ComposeDeployment.Request(
                found.texts(),
                cluster.source.variables(),
                found.options(),
                file.get("registry").text(),
                cluster.prunes,
                dryRun);
    }

    /** Its notes are left to the deployment, unless they count as errors. */
    private ComposeDeployment translate(Declared object) {
        Caller quiet = cluster.caller.reporting(event -> {
            if (cluster.isStrict() && event instanceof Event.Warning) {
                cluster.warn(event.text());
            }
        });
        return new ComposeDeployment(quiet, client, request(object, true), cluster.releaser::patiently);
    }

    @Override
    Json wanted(Declared object, Json present) {
        return translations.apply(object).definition().json();
    }

    /** It does not depend on where the folder is checked out. */
    private String state(Declared object) {
        StringBuilder all = new StringBuilder(wanted(object, Json.MISSING).toString());
        for (Build build : translations.apply(object).builds()) {
            Path context = Path.of(build.arguments().get(build.arguments().size() - 1));
            all.append(build.input()).append(build.arguments().toString().replace(context.toString(), ""));
            try (Stream<Path> files = Files.isDirectory(context) ? Files.walk(context) : Stream.empty()) {
                for (Path file : files.filter(one -> Files.isRegularFile(one)
                                && !context.relativize(one).startsWith(".git"))
                        .sorted()
                        .toList()) {
                    all.append(context.relativize(file)).append(Sha256.of(file));
                }
            } catch (IOException | UncheckedIOException e) {
                throw object.wrong("cannot read the context " + context + ": " + e);
            }
        }
        return Declared.digest(all.toString());
    }

    @Override
    Step plan(Declared object) {
        ComposeDeployment project = translations.apply(object);
        List<String> notes = new ArrayList<>();
        for (String id : project.orphans()) {
            if (cluster.prunes) {
                notes.add("removes " + id);
            } else {
                cluster.warn(id + " has left " + object.key() + "; --prune removes it");
            }
        }
        boolean same = cluster.notes(object.key()).getOrDefault(STATE, "").equals(state(object));
        cluster.releaser.use(Json.MISSING);
        List<Json> services = Releaser.members(wanted(object, Json.MISSING));
        if (same
                && notes.isEmpty()
                && cluster.releaser.withBuild(services).equals(services)
                && cluster.recorded(object.key())
                        .filter(item -> item.state().equals("applied"))
                        .isPresent()) {
            return Step.of(object, Step.Action.NONE);
        }
        if (!same) {
            project.builds().forEach(build -> notes.add("builds " + build.repository()));
            Releaser.jobs(project.definition().json())
                    .forEach(job -> notes.add("runs the job " + job.get("id").text("")));
        }
        Step step = compared(object, same || project.builds().isEmpty() ? Json.MISSING : Json.of(state(object)))
                .noting(notes);
        if (step.action() != Step.Action.NONE || !step.notes().isEmpty()) {
            return step.action().changes() ? step : step.with(Step.Action.UPDATE);
        }
        cluster.note(object.key(), STATE, state(object));
        return step;
    }

    /**
     * Its services are the fields of one object. So is a hash of what is built, for which a reviewed plan holds.
     */
    private Step compared(Declared object, Json sources) {
        Map<String, Json> apps = byName(Releaser.members(wanted(object, Json.MISSING)), "id", app -> app);
        Map<String, Json> before = new TreeMap<>();
        Map<String, Json> after = new TreeMap<>();
        List<String> restarts = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        ReleasePolicy policy = cluster.releaser.use(Json.MISSING);
        Set<String> provided = new TreeSet<>(translations.apply(object).pending());
        provided.addAll(cluster.provided(List.copyOf(apps.values())));
        for (ReleasePlan.AppChange change : cluster.releaser
                .preview(cluster.releaser.withBuild(List.copyOf(apps.values())), policy, cluster.apps(), provided)
                .changes()) {
            Step one = WorkloadKind.step(cluster, object, Objects.requireNonNull(apps.get(change.id())), change);
            before.put(PartKind.name(change.id()), Json.object(one.before().fields()));
            after.put(PartKind.name(change.id()), Json.object(one.after().fields()));
            restarts.addAll(one.restarts());
            notes.addAll(one.notes());
        }
        return Step.between(
                        object,
                        services(object.id()).isEmpty() ? Json.MISSING : Json.object(before),
                        Json.object(after).with("(sources)", sources))
                .restarting(restarts)
                .noting(notes);
    }

    @Override
    void write(Step step) {
        cluster.releaser.use(Json.MISSING);
        cluster.releaser.release(request(step.object(), false), null);
        cluster.refresh();
        cluster.note(step.object().key(), STATE, state(step.object()));
    }

    @Override
    public List<Json> workloads(Step step) {
        return Releaser.members(wanted(step.object(), Json.MISSING));
    }

    @Override
    public boolean isChecked() {
        return false;
    }

    /** Other apps of its group stay. */
    @Override
    public void remove(String id, boolean wipe) {
        services(id).forEach(app -> cluster.awaitRemoval(client.apps().remove(app, cluster.force(), false), app));
    }

    @Override
    public List<String> volumeUsers(String id) {
        return services(id);
    }
}
