package io.slipway.node.master;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.access.teams.Team;
import io.slipway.folders.ledger.Contents;
import io.slipway.folders.ledger.ObjectKey;
import io.slipway.jobs.definition.JobJson;
import io.slipway.jobs.state.JobEntry;
import io.slipway.jobs.state.JobsState;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ReleaseLabels;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.RunSpecJson;
import io.slipway.master.view.MasterView;
import io.slipway.runtime.files.Sha256;
import io.slipway.scheduler.operations.GroupOperations;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Fingerprints of objects. They leave out what changes without a person: versions, runs, and autoscaling. */
final class FolderContents implements Contents {
    private final FolderWiring parts;
    private final GroupOperations.GroupsWithVolumes stored;
    private final JobsState jobs;
    private final MasterView view;
    private final Map<ObjectKey, Optional<String>> known = new ConcurrentHashMap<>();

    FolderContents(FolderWiring parts, GroupOperations.GroupsWithVolumes stored, JobsState jobs, MasterView view) {
        this.parts = parts;
        this.stored = stored;
        this.jobs = jobs;
        this.view = view;
    }

    @Override
    public Optional<String> fingerprint(ObjectKey key) {
        return known.computeIfAbsent(
                key,
                any -> texts(key)
                        .map(Stream::toList)
                        .map(texts -> texts.isEmpty()
                                ? ABSENT
                                : Sha256.of(String.join("\n", texts)).substring(0, 24)));
    }

    private Optional<Stream<String>> texts(ObjectKey key) {
        String id = key.id();
        PathId path = key.path().orElse(PathId.ROOT);
        return Optional.ofNullable(
                switch (key.kind()) {
                    case "app", "pod", "package", "compose" ->
                        specs(path).map(FolderContents::text).sorted();
                    case "job" -> Stream.ofNullable(jobs.jobs().get(id)).flatMap(FolderContents::texts);
                    case "secret" -> parts.secrets().versionOf(id).stream();
                    case "team" ->
                        Stream.ofNullable(parts.teams().view().teams().get(id)).flatMap(this::texts);
                    case "quota" -> quota(id);
                    case "policy" ->
                        Stream.concat(
                                parts.policies().state().at(path).rules().stream()
                                        .map(rule -> rule.allow() + " " + rule.permit()),
                                Stream.of("storage "
                                        + parts.policies().state().at(path).storageMb()));
                    default -> null;
                });
    }

    private Stream<RunSpec> specs(PathId path) {
        return Stream.concat(
                stored.root().runSpec(path).stream(),
                stored.root().group(path).stream().flatMap(Group::allRunSpecs));
    }

    private static String text(RunSpec spec) {
        ObjectNode json = RunSpecJson.write(spec.autoscale() == null ? spec : spec.withInstances(1))
                .deepCopy();
        json.remove(List.of("version", "versionInfo"));
        json.withObjectProperty("labels").remove(ReleaseLabels.ALL);
        return json.toString();
    }

    private static Stream<String> texts(JobEntry entry) {
        return Stream.concat(
                Stream.of(JobJson.write(entry.job()).toString()),
                entry.schedules().values().stream()
                        .map(one -> JobJson.write(one.schedule()).toString())
                        .sorted());
    }

    /** Members are left out, because owners manage them. */
    private Stream<String> texts(Team team) {
        return Stream.of(
                        Stream.of(team.description(), team.receiverHosts() + " " + team.countsDisk()),
                        team.names().stream()
                                .map(one -> one.name() + " " + one.sharedWith())
                                .sorted(),
                        team.pool().stream().map(pool -> pool.name() + " " + pool.exclusive()),
                        quota(team.name()))
                .flatMap(some -> some);
    }

    private Stream<String> quota(String role) {
        return Stream.ofNullable(view.quotas().get(role))
                .map(quota -> new TreeMap<>(quota.limits()) + " " + new TreeMap<>(quota.guarantees()));
    }

    @Override
    public List<String> within(PathId path) {
        return Stream.of(
                        specs(path).map(spec -> "the " + spec.noun() + " " + spec.id()),
                        jobs.jobs().values().stream()
                                .filter(entry -> entry.job().path().isWithin(path))
                                .map(entry -> "the job " + entry.job().id()),
                        parts.secrets().within(path.toString().substring(1)).stream()
                                .map(one -> "the secret " + one),
                        stored.volumes().stream()
                                .filter(one -> one.isWithin(path))
                                .map(one -> "a volume of " + one))
                .flatMap(some -> some)
                .toList();
    }
}
