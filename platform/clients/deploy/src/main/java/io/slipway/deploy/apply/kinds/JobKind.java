package io.slipway.deploy.apply.kinds;

import io.slipway.client.ClientException;
import io.slipway.client.Job;
import io.slipway.client.Refusal;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.file.Definition;
import io.slipway.definitions.translation.Kind;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import io.slipway.deploy.apply.source.Source;
import io.slipway.deploy.release.JobRelease;
import io.slipway.validation.MasterRules;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Jobs with their schedules. Those of releases belong to their apps. */
final class JobKind extends ObjectKind {
    JobKind(Cluster cluster) {
        super(ObjectType.JOB, cluster);
    }

    @Override
    Map<String, Json> read() {
        return byName(client.jobs().list().stream().map(Job::json).toList(), "id", JobKind::form);
    }

    private static Json form(Json job) {
        return only(job, "id", "description", "labels", "dependencies", "concurrencyPolicy", "run")
                .with("schedules", JobRelease.schedules(job));
    }

    @Override
    Step plan(Declared object) {
        Step step = super.plan(object);
        if (step.action().changes()) {
            cluster.checkPolicies(object, () -> check(object));
            after(object).stream()
                    .filter(id -> !all().containsKey(id) && !cluster.declares(ObjectType.JOB.key(id)))
                    .findFirst()
                    .ifPresent(id -> {
                        throw object.wrong("there is no job '" + id + "'; add it to the folder, or create it first");
                    });
        }
        return step.action() == Step.Action.CREATE
                ? Step.between(object, Json.MISSING, object.json().with("id", Json.MISSING))
                : step;
    }

    private void check(Declared object) {
        try {
            client.refusing(cluster.awaitsImages() ? Refusal.NOTHING : Refusal.HARMFUL)
                    .jobs()
                    .check(object.id(), object.json());
        } catch (ClientException e) {
            throw e.status() == 422 && !e.details().isEmpty()
                    ? object.wrong(e.details().get(0).errors().get(0))
                    : e;
        }
    }

    @Override
    Json wanted(Declared object, Json present) {
        List<String> broken = MasterRules.check(Kind.JOB, object.json()).stream()
                .map(one -> object.file().definition().places().apply(one.path()) + ": " + one.path() + ": "
                        + one.message())
                .toList();
        if (!broken.isEmpty()) {
            throw DeployException.invalid(String.join("\n  ", broken));
        }
        object.json()
                .at("run", "secrets")
                .fields()
                .values()
                .forEach(one -> cluster.requireSecret(object, one.get("source").text("")));
        return form(MasterRules.storedJob(object.json()));
    }

    @Override
    void write(Step step) {
        Declared job = step.object();
        Json whole = job.json()
                .with("schedules", Json.array(job.json().get("schedules").items()));
        new Definition(whole, job.file().definition().places())
                .sent(json -> step.action() == Step.Action.CREATE
                        ? client.jobs().create(json)
                        : client.jobs().update(job.id(), json));
    }

    @Override
    public List<String> after(Declared object) {
        return texts(object.json().get("dependencies")).toList();
    }

    @Override
    public Map<String, Json> export() {
        Map<String, Json> all = new TreeMap<>();
        all().forEach((id, job) -> {
            if (!isSet(job.at("labels", "SLIPWAY_RELEASE_JOB"))) {
                all.put(id, job);
            } else if (Source.isWithin(path(id, job), cluster.source.path())) {
                cluster.warn("the job " + id + " is part of a release; add it to 'releaseJobs' of its app");
            }
        });
        return all;
    }

    @Override
    public void remove(String id, boolean wipe) {
        client.jobs().remove(id, cluster.force());
    }

    @Override
    public List<String> volumeUsers(String id) {
        return List.of(path(id, Json.MISSING));
    }

    @Override
    public String path(String id, Json json) {
        return "/" + id.replace('.', '/');
    }
}
