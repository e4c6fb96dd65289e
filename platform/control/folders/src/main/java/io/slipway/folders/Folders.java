package io.slipway.folders;

import io.slipway.access.teams.PreviewPaths;
import io.slipway.folders.ledger.Folder;
import io.slipway.folders.ledger.FolderId;
import io.slipway.folders.ledger.FolderRecord;
import io.slipway.folders.ledger.Ledger;
import io.slipway.marathonapi.PathId;
import io.slipway.replication.Decision;
import io.slipway.replication.ReplicatedLog;
import io.slipway.replication.Shell;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.loop.Failures;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Keeps the {@link Ledger} in the log, and removes the previews that have ended. Thread-safe. */
public final class Folders implements PreviewPaths {
    private static final Duration TICK = Duration.ofSeconds(1);

    private final FoldersCore core = new FoldersCore();
    private final Shell<FoldersCore, FolderRecord, FolderRecord> shell;
    private final ComponentContext context;
    private final FolderCluster cluster;
    private final Set<FolderId> busy = ConcurrentHashMap.newKeySet();
    private final Map<FolderId, List<String>> left = new ConcurrentHashMap<>();
    private volatile boolean leads;

    /** Joins the log, which must not have been started yet. */
    public Folders(ComponentContext context, ReplicatedLog log, FolderCluster cluster) {
        this.context = context;
        this.cluster = cluster;
        this.shell = new Shell<>(context.loop(), log, "folders", core, none -> {}, new Leading());
        context.loop().every(TICK, this::tick);
    }

    /** As this master knows it. */
    public Ledger known() {
        return core.ledger();
    }

    @Override
    public Set<PathId> paths() {
        return core.previews();
    }

    @Override
    public boolean isCurrent() {
        return leads;
    }

    @Override
    public CompletableFuture<List<String>> othersAt(PathId path) {
        return cluster.contents()
                .thenCombineAsync(
                        read(),
                        (contents, ledger) -> core.previews().contains(path)
                                ? List.of()
                                : Stream.concat(
                                                contents.within(path).stream(),
                                                ledger.folders().keySet().stream()
                                                        .filter(id -> id.group().isWithin(path))
                                                        .map(FolderId::toString))
                                        .toList());
    }

    /** Fails like {@link Shell#submit}. */
    CompletableFuture<Ledger> read() {
        return shell.submit((state, now) -> Decision.reply(state.ledger()));
    }

    FolderCluster cluster() {
        return cluster;
    }

    /** What the removal of a preview waits for. */
    List<String> left(FolderId id) {
        return left.getOrDefault(id, List.of());
    }

    /** Completes when the record, if there is one, is durable. Fails like {@link Shell#submit}. */
    CompletableFuture<Boolean> change(BiFunction<Ledger, Instant, Optional<FolderRecord>> decide) {
        return shell.submit((state, now) -> {
            List<FolderRecord> records =
                    decide.apply(state.ledger(), now).stream().toList();
            return new Decision<>(records, List.of(), !records.isEmpty());
        });
    }

    /** Drops the folders of a team that was removed. Its previews are empty by then. */
    public CompletableFuture<Void> forgetWithin(PathId team) {
        return shell.submit((state, now) -> new Decision<>(
                        state.ledger().folders().keySet().stream()
                                .filter(id -> id.group().isWithin(team))
                                .<FolderRecord>map(FolderRecord.Forgotten::new)
                                .toList(),
                        List.<FolderRecord>of(),
                        team))
                .thenAccept(done -> {});
    }

    private void tick() {
        if (shell.isLeading()) {
            Instant now = context.clock().now();
            known().previews()
                    .filter(folder -> hasEnded(folder, now) && busy.add(folder.id()))
                    .forEach(folder -> remove(folder.id()).whenComplete((done, failure) -> {
                        if (failure != null) {
                            left.put(
                                    folder.id(),
                                    List.of(String.valueOf(
                                            Failures.cause(failure).getMessage())));
                        }
                        busy.remove(folder.id());
                    }));
        }
    }

    private static boolean hasEnded(Folder folder, Instant now) {
        return folder.preview()
                .filter(one -> one.removing() || !now.isBefore(one.expires()))
                .isPresent();
    }

    /** The decision to remove is durable before anything is deleted, so no renewal can come in between. */
    private CompletableFuture<?> remove(FolderId id) {
        return change((ledger, now) -> ledger.find(id)
                        .filter(folder -> hasEnded(folder, now) && !folder.isRemoving())
                        .map(folder -> ledger.end(id)))
                .thenCompose(any -> isRemoving(known(), id)
                        ? cluster.clear(id.group()).thenCompose(rest -> cleared(id, rest))
                        : CompletableFuture.completedFuture(false));
    }

    private static boolean isRemoving(Ledger ledger, FolderId id) {
        return ledger.find(id).filter(Folder::isRemoving).isPresent();
    }

    private CompletableFuture<Boolean> cleared(FolderId id, List<String> rest) {
        if (!rest.isEmpty()) {
            left.put(id, rest);
            return CompletableFuture.completedFuture(false);
        }
        left.remove(id);
        return change((ledger, now) ->
                        isRemoving(ledger, id) ? Optional.of(new FolderRecord.Forgotten(id)) : Optional.empty())
                .thenApply(done -> {
                    context.events().log("preview-removed", "app", id.path(), "folder", id.name());
                    return done;
                });
    }

    private final class Leading implements Shell.LeadershipListener<FoldersCore> {
        @Override
        public void leading(FoldersCore present) {
            leads = true;
            left.clear();
        }

        @Override
        public void following() {
            leads = false;
            left.clear();
        }
    }
}
