package io.slipway.deploy.apply;

import io.slipway.client.Auth;
import io.slipway.client.Capacity;
import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.translation.Member;
import io.slipway.deploy.apply.kinds.Cluster;
import io.slipway.deploy.apply.kinds.ObjectKind;
import io.slipway.deploy.apply.kinds.Step;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.FolderReader;
import io.slipway.deploy.apply.source.ObjectType;
import io.slipway.deploy.apply.source.Source;
import io.slipway.deploy.release.ReleaseTerms;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares a folder with the cluster. It changes nothing. */
record Planner(SlipwayClient client, Cluster cluster, Kinds kinds, Records records) {
    /** Throws a usage error with all mistakes, if there are any. */
    Plan plan(Leftover.Rights rights) {
        Source source = records.source();
        requireSight(source.path());
        List<String> errors = new ArrayList<>();
        List<Declared> objects = source.objects().stream()
                .filter(object -> isAllowed(object, errors))
                .toList();
        List<Leftover> leftovers = leftovers(rights);
        leftovers.stream()
                .filter(one -> one.is(ObjectType.APP, ObjectType.POD) && one.fate() != Leftover.Fate.FORGET)
                .forEach(one -> cluster.hasLeft(one.item().id(), one.fate() == Leftover.Fate.REMOVE));
        List<Step> steps = new ArrayList<>();
        for (ObjectKind kind : kinds.all()) {
            cluster.awaitRights(steps);
            cluster.awaitImages(steps.stream()
                    .anyMatch(step -> step.action().changes()
                            && step.object().is(ObjectType.SECRET, ObjectType.TEAM, ObjectType.PACKAGE)));
            steps.addAll(kind.plan(
                    objects.stream().filter(object -> kind.has(object.type())).toList(), errors));
        }
        cluster.awaitRights(List.of());
        cluster.awaitImages(false);
        if (errors.isEmpty()) {
            records.preview().ifPresent(terms -> errors.addAll(terms.objections(workloads(steps.stream()))));
        }
        if (rights.prune() && source.objects().isEmpty()) {
            errors.add("the folder has no objects, so --prune would remove all; remove the last ones by hand");
        }
        FolderReader.refuse(errors);
        if (cluster.isStrict()) {
            ReleaseTerms.warningsOf(workloads(
                            steps.stream().filter(step -> step.action().changes())))
                    .forEach(cluster::warn);
        }
        Map<String, Step> open = new LinkedHashMap<>();
        steps.stream()
                .filter(Step::isOpen)
                .forEach(step -> open.put(step.object().key(), step));
        List<List<Declared>> waves =
                Order.waves(open.values().stream().map(this::node).toList());
        List<Step> sorted = Stream.concat(
                        waves.stream()
                                .flatMap(List::stream)
                                .map(object -> Objects.requireNonNull(open.get(object.key()))),
                        steps.stream()
                                .filter(step -> !open.containsKey(step.object().key())))
                .toList();
        return new Plan(source, sorted, waves, leftovers, forecast(sorted));
    }

    /** To a caller without a role for the path, objects that are hidden would look missing. */
    private void requireSight(String path) {
        Auth.Account caller;
        try {
            caller = client.accounts().whoami();
        } catch (ClientException e) {
            if (e.status() == 403 || e.status() == 404) {
                return; // a task, or a cluster without logins
            }
            throw e;
        }
        List<String> paths = caller.allGrants().stream()
                .map(grant -> grant.path().orElse("/"))
                .toList();
        if (!paths.isEmpty() && paths.stream().noneMatch(own -> Source.isWithin(path, own))) {
            throw DeployException.invalid("the folder has the path " + path + ", but "
                    + caller.uid() + " only has roles for " + String.join(", ", paths)
                    + "; write one of these in 'path' of the folder.");
        }
    }

    private boolean isAllowed(Declared object, List<String> errors) {
        String path = records.source().path();
        if (!object.isForeign() && !Source.isWithin(kinds.of(object).path(object.id(), object.json()), path)) {
            errors.add(object.placed("it is not within " + path + ", the path of the folder"));
            return false;
        }
        records.otherOwner(object)
                .ifPresent(other -> errors.add(object.placed("it belongs to the folder '" + other.name() + "' of "
                        + other.path() + "; remove it there, and add --take-over here")));
        return true;
    }

    private Order.Node node(Step step) {
        Declared object = step.object();
        ObjectKind kind = kinds.of(object);
        return new Order.Node(object, kinds.rank(object), kind.after(object), kind.mentions(object));
    }

    /** In the order of their removal. */
    private List<Leftover> leftovers(Leftover.Rights rights) {
        Source source = records.source();
        Set<String> owned = source.objects().stream()
                .filter(one -> !one.isForeign())
                .map(Declared::key)
                .collect(Collectors.toSet());
        List<Leftover> all = records.own().stream()
                .filter(item -> !owned.contains(item.kind() + " " + item.id()))
                .map(item -> spared(Leftover.of(item, source, kinds.find(item), rights)))
                .sorted(Comparator.comparing(one -> kinds.find(one.item())
                        .filter(kind -> kind.needsOthers(one.item().id()))
                        .isEmpty()))
                .sorted(Comparator.comparingInt(
                        one -> -kinds.find(one.item()).map(kinds.all()::indexOf).orElse(0)))
                .toList();
        Set<String> services = all.stream()
                .filter(one -> one.fate() == Leftover.Fate.REMOVE && one.is(ObjectType.PACKAGE))
                .map(one -> one.item().id())
                .collect(Collectors.toSet());
        return all.stream()
                .map(one -> one.is(ObjectType.TOPIC, ObjectType.USER, ObjectType.CONNECTOR)
                                && services.contains(Member.resolved(one.item().id(), ".."))
                        ? new Leftover(one.item(), Leftover.Fate.FORGET, "it is part of the data of its service")
                        : one)
                .toList();
    }

    /** A secret stays while the files use it. Removing a team would delete all its secrets and volumes. */
    private Leftover spared(Leftover one) {
        String path = "/" + one.item().id();
        if (one.fate() == Leftover.Fate.REMOVE && one.is(ObjectType.SECRET)) {
            return records.source().objects().stream()
                    .filter(object ->
                            object.json().toString().contains(one.item().id() + "\""))
                    .findFirst()
                    .map(user -> new Leftover(one.item(), Leftover.Fate.KEEP, "the " + user.key() + " still uses it"))
                    .orElse(one);
        }
        if (one.fate() != Leftover.Fate.REMOVE || !one.is(ObjectType.TEAM)) {
            return one;
        }
        return records.source().objects().stream()
                .filter(object -> Source.isWithin(kinds.of(object).path(object.id(), object.json()), path))
                .map(object -> "the files still have the " + object.key())
                .findFirst()
                .or(() -> records.foreignAt(path))
                .map(why -> new Leftover(one.item(), Leftover.Fate.KEEP, why + "; remove that first"))
                .orElse(one);
    }

    private List<Json> workloads(Stream<Step> steps) {
        return steps.filter(Step::compared)
                .flatMap(step -> kinds.of(step.object()).workloads(step).stream())
                .toList();
    }

    private Optional<Capacity.Forecast> forecast(List<Step> steps) {
        try {
            List<Json> apps =
                    workloads(steps.stream().filter(step -> step.action().changes()));
            return apps.isEmpty()
                    ? Optional.empty()
                    : Optional.of(client.capacity().fit(Json.array(apps)));
        } catch (ClientException e) {
            cluster.warn("the cluster cannot say whether it fits: " + e.getMessage());
            return Optional.empty();
        }
    }
}
