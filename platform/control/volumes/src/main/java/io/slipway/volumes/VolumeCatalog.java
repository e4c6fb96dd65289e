package io.slipway.volumes;

import io.slipway.client.Volumes.Volume;
import io.slipway.http.HttpHandler;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.master.Master;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.agent.BackupCalls;
import io.slipway.mesosapi.agent.VolumeCalls;
import io.slipway.runtime.loop.Failures;
import io.slipway.scheduler.Scheduler;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.instance.VolumeNames;
import io.slipway.scheduler.operations.VolumeOperations;
import io.slipway.volumes.backups.VolumeBackups;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the scheduler's volumes with the folders on the agents. Thread-safe.
 *
 * @param executor for the work that is too long for an event loop
 */
record VolumeCatalog(
        Scheduler scheduler,
        Master master,
        Function<String, CompletionStage<Optional<HttpHandler>>> agents,
        VolumeBackups backups,
        Executor executor) {
    private static final String NO_FOLDER = "its node has no folder for it";
    private static final long WAIT_SECONDS = 15;

    /**
     * @param known null for a folder that is not on record
     * @param isAbsent whether its node has answered that it has no folder for it
     */
    record Item(
            Volume row, VolumeOperations.@Nullable Known known, VolumeCalls.@Nullable Stored stored, boolean isAbsent) {

        /** Whether it has a restored dump that is not loaded yet. */
        boolean isUnloaded() {
            return stored != null && !stored.unloaded().isEmpty();
        }

        /** Whether that needs a person. */
        boolean isStuck() {
            return isUnloaded() && known != null && !getsLoaded(known);
        }
    }

    /** @param warnings about the agents that could not be asked */
    record Found(String framework, List<Item> items, List<String> warnings) {
        Found only(Predicate<Volume> wanted) {
            return new Found(
                    framework,
                    items.stream().filter(item -> wanted.test(item.row())).toList(),
                    warnings);
        }

        /** @param agent needed only if several have this id */
        Item get(String id, @Nullable String agent) {
            List<Item> named = items.stream()
                    .filter(item -> item.row().id().equals(id)
                            && (agent == null || agent.equals(item.row().agentId())))
                    .toList();
            if (named.size() > 1) {
                throw new ApiError(409, "several nodes have a volume " + id + "; name one by its id");
            }
            return named.stream()
                    .findFirst()
                    .orElseThrow(() ->
                            new ApiError(404, "this app has no volume '" + id + "'; 'slipway volume list' lists them"));
        }
    }

    private record Answer(
            Fleet.Member agent,
            List<VolumeCalls.Stored> volumes,
            @Nullable String problem) {}

    AgentVolumes agent(String id, String host) {
        return new AgentVolumes(host, agents.apply(id));
    }

    /** The volumes of exactly this app, pod or group, without their usage. */
    CompletableFuture<Found> of(PathId app) {
        return find(app, false, any -> true)
                .thenApply(found -> found.only(row -> row.app().equals(app.toString())));
    }

    /** The volumes that belong to an app, a pod or a group, or are mounted there, on the agents with these ids. */
    CompletableFuture<Found> find(PathId path, boolean measure, Predicate<String> on) {
        Predicate<PathId> wanted = app -> app.isWithin(path);
        return scheduler
                .volumes(VolumeOperations::inventory)
                .thenCompose(before -> master.fleet()
                        .thenComposeAsync(
                                fleet -> ask(
                                        fleet.agents().stream()
                                                .filter(one -> on.test(one.id().value())),
                                        before,
                                        path,
                                        measure),
                                executor))
                // Read again: a volume is on record before it has a folder, so a new one is never taken for an orphan.
                .thenCompose(answers -> scheduler
                        .volumes(VolumeOperations::inventory)
                        .thenApplyAsync(
                                inventory -> compare(inventory, answers, wanted).only(row -> on.test(row.agentId())),
                                executor));
    }

    private CompletableFuture<List<Answer>> ask(
            Stream<Fleet.Member> members, VolumeOperations.Inventory inventory, PathId path, boolean measure) {
        Map<AgentId, List<VolumeLocation>> known = inventory.volumes().stream()
                .filter(one -> concerns(one, app -> app.isWithin(path)))
                .map(VolumeOperations.Known::location)
                .collect(Collectors.groupingBy(VolumeLocation::agentId));
        List<CompletableFuture<Answer>> all = members.filter(
                        any -> !inventory.framework().isEmpty())
                .map(member -> ask(
                        member,
                        search(inventory.framework(), path, known.getOrDefault(member.id(), List.of()), measure)))
                .toList();
        return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> all.stream().map(CompletableFuture::join).toList());
    }

    private static boolean concerns(VolumeOperations.Known volume, Predicate<PathId> wanted) {
        return wanted.test(volume.location().app())
                || volume.users().stream().map(RunSpec::id).anyMatch(wanted);
    }

    private static VolumeCalls.Search search(
            String framework, PathId path, List<VolumeLocation> known, boolean measure) {
        return new VolumeCalls.Search(
                framework,
                path.safe(),
                known.stream().map(VolumeLocation::persistenceId).toList(),
                measure,
                known.stream()
                        .filter(one -> one.engine() != null && !one.doomed())
                        .collect(Collectors.toMap(VolumeLocation::persistenceId, one -> String.valueOf(one.engine()))));
    }

    private CompletableFuture<Answer> ask(Fleet.Member member, VolumeCalls.Search search) {
        return agent(member.id().value(), member.hostname())
                .call("list", search, VolumeCalls.Listing.class)
                .thenApply(listing -> new Answer(member, listing.volumes(), null))
                .exceptionally(failure -> new Answer(
                        member,
                        List.of(),
                        String.valueOf(Failures.cause(failure).getMessage())))
                .completeOnTimeout(
                        new Answer(member, List.of(), "node " + member.hostname() + " does not answer"),
                        WAIT_SECONDS,
                        TimeUnit.SECONDS);
    }

    private Found compare(VolumeOperations.Inventory inventory, List<Answer> answers, Predicate<PathId> wanted) {
        Map<AgentId, Answer> byAgent =
                answers.stream().collect(Collectors.toMap(one -> one.agent().id(), one -> one));
        Set<String> recorded = new HashSet<>();
        List<Item> items = new ArrayList<>();
        for (VolumeOperations.Known known : inventory.volumes()) {
            if (!known.location().lost()) { // its machine may have joined again
                recorded.add(known.location().persistenceId());
            }
            if (!known.location().doomed() && concerns(known, wanted)) {
                items.add(item(known, byAgent.get(known.location().agentId())));
            }
        }
        for (Answer answer : answers) {
            answer.volumes().stream()
                    .filter(one -> !recorded.contains(one.id()) && wanted.test(VolumeNames.appOf(one.id())))
                    .forEach(one -> items.add(new Item(orphan(one, answer.agent()), null, one, false)));
        }
        items.sort(Comparator.comparing(item -> item.row().id()));
        return new Found(
                inventory.framework(),
                items,
                answers.stream()
                        .flatMap(one -> Stream.ofNullable(one.problem()))
                        .toList());
    }

    private Item item(VolumeOperations.Known known, @Nullable Answer answer) {
        VolumeLocation at = known.location();
        Optional<VolumeCalls.Stored> stored = Stream.ofNullable(answer)
                .flatMap(one -> one.volumes().stream())
                .filter(one -> one.id().equals(at.persistenceId()))
                .findFirst();
        String missing =
                answer == null ? "its node is not connected" : Objects.requireNonNullElse(answer.problem(), NO_FOLDER);
        String state = known.wanted() ? "in-use" : known.users().isEmpty() ? "orphan" : "kept";
        boolean owned = at.index() != VolumeLocation.NO_INSTANCE;
        Volume row = new Volume(
                at.persistenceId(),
                at.app().toString(),
                owned ? Optional.of((long) at.index()) : Optional.empty(),
                at.containerPath(),
                at.lost() ? "lost" : state,
                at.lost()
                        ? at.loss()
                        : stored.isEmpty() && !at.isHostPath()
                                ? missing
                                : stored.flatMap(one -> dumpNote(known, one.unloaded()))
                                        .orElse(note(known)),
                at.agentId().value(),
                at.hostname(),
                Objects.requireNonNullElse(known.task(), ""),
                Optional.ofNullable(known.sizeMb()),
                stored.map(VolumeCalls.Stored::usedBytes),
                stored.map(VolumeCalls.Stored::freeBytes),
                stored.map(VolumeCalls.Stored::folder).orElse(""),
                owned ? "persistent" : at.isHostPath() ? "host" : at.name() == null ? "engine" : "named",
                at.names(),
                known.users().stream().map(user -> user.id().toString()).toList(),
                Optional.ofNullable(at.engine()),
                true,
                backups.lastBackup(at.origin()));
        boolean absent =
                !at.lost() && stored.isEmpty() && !at.isHostPath() && answer != null && answer.problem() == null;
        return new Item(row, known, stored.orElse(null), absent);
    }

    private static boolean getsLoaded(VolumeOperations.Known known) {
        return known.users().stream()
                .map(RunSpec::labels)
                .anyMatch(labels ->
                        BackupCalls.declaresRestore(labels) || labels.containsKey(BackupCalls.SELF_RESTORING_LABEL));
    }

    private static Optional<String> dumpNote(VolumeOperations.Known known, List<String> unloaded) {
        VolumeLocation at = known.location();
        String name = at.name() != null
                ? at.name()
                : at.index() == VolumeLocation.NO_INSTANCE
                        ? "'" + at.persistenceId() + "'"
                        : at.app() + " --instance " + at.index() + " --path " + at.containerPath();
        return Optional.of("its backup has only " + String.join(", ", unloaded)
                        + (getsLoaded(known)
                                ? ", which is not loaded yet"
                                : ", so its users wait. Declare the command that loads it as backup.restore and"
                                        + " deploy, or start with these files: slipway volume accept " + name))
                .filter(any -> !unloaded.isEmpty());
    }

    private static String note(VolumeOperations.Known known) {
        if (known.location().isHostPath()) {
            return "an instance stays on this node for " + known.location().containerPath();
        }
        if (known.wanted()) {
            return known.location().isOfImage() && known.sizeMb() == null ? "for a VOLUME of its image" : "";
        }
        if (known.location().index() == VolumeLocation.NO_INSTANCE) {
            return known.users().isEmpty() ? "no app, pod or job mounts it" : "none of its users runs now";
        }
        if (known.app() == null) {
            return "its app was removed; one with the same id gets it again";
        }
        return known.sizeMb() == null && known.users().isEmpty()
                ? "its app has no volume at this path any more"
                : "its app was scaled down";
    }

    private static Volume orphan(VolumeCalls.Stored stored, Fleet.Member agent) {
        return new Volume(
                stored.id(),
                VolumeNames.appOf(stored.id()).toString(),
                Optional.empty(),
                "",
                "orphan",
                stored.id().matches(".*@\\d{8}T[\\d.]+Z")
                        ? "the content before a restore"
                        : "the masters have no record of it",
                agent.id().value(),
                agent.hostname(),
                "",
                Optional.empty(),
                Optional.ofNullable(stored.usedBytes()),
                Optional.of(stored.freeBytes()),
                stored.folder(),
                stored.engine() == null ? "persistent" : "engine",
                List.of(),
                List.of(),
                Optional.ofNullable(stored.engine()),
                false,
                Optional.empty());
    }
}
