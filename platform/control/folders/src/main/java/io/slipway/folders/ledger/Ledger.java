package io.slipway.folders.ledger;

import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All folders. Each object belongs to at most one. Immutable. */
public record Ledger(Map<FolderId, Folder> folders) {
    public static final Ledger EMPTY = new Ledger(Map.of());

    /** The state after a record. */
    public Ledger apply(FolderRecord record) {
        Map<FolderId, Folder> next = new LinkedHashMap<>(folders);
        if (record instanceof FolderRecord.Changed changed) {
            List<ObjectKey> keys = changed.set().stream().map(Entry::key).toList();
            next.replaceAll((id, other) -> id.equals(changed.id()) ? other : without(other, keys));
            NavigableMap<ObjectKey, Entry> entries = new TreeMap<>();
            find(changed.id()).ifPresent(old -> entries.putAll(old.entries()));
            changed.dropped().forEach(entries::remove);
            changed.set().forEach(entry -> entries.put(entry.key(), entry));
            next.put(
                    changed.id(),
                    new Folder(changed.id(), changed.applied(), changed.unfinished(), changed.preview(), entries));
        } else {
            next.remove(((FolderRecord.Forgotten) record).id());
        }
        return new Ledger(next);
    }

    private static Folder without(Folder folder, List<ObjectKey> keys) {
        if (keys.stream().noneMatch(folder.entries()::containsKey)) {
            return folder;
        }
        NavigableMap<ObjectKey, Entry> entries = new TreeMap<>(folder.entries());
        keys.forEach(entries::remove);
        return new Folder(folder.id(), folder.applied(), folder.unfinished(), folder.preview(), entries);
    }

    /** The folder with this id. */
    public Optional<Folder> find(FolderId id) {
        return Optional.ofNullable(folders.get(id));
    }

    /** @throws ApiError 404 if there is no such folder */
    public Folder get(FolderId id) {
        return find(id).orElseThrow(
                        () -> new ApiError(404, id + " has not been applied; 'slipway folder list' shows all folders"));
    }

    /** The folders that are previews. */
    public Stream<Folder> previews() {
        return folders.values().stream().filter(folder -> folder.preview().isPresent());
    }

    /** Their paths. */
    public Set<PathId> previewPaths() {
        return previews().map(folder -> folder.id().group()).collect(Collectors.toUnmodifiableSet());
    }

    /** Begins the removal of a preview. @throws ApiError if the folder is none */
    public FolderRecord end(FolderId id) {
        Folder folder = get(id);
        Preview old =
                folder.preview().orElseThrow(() -> new ApiError(409, id + " is no preview, so nothing was removed"));
        return new FolderRecord.Changed(
                id,
                folder.applied(),
                folder.unfinished(),
                Optional.of(new Preview(old.expires(), old.cpus(), old.mem(), true, old.apart())),
                List.of(),
                List.of());
    }

    /** Drops a folder and keeps its objects. @throws ApiError if it is a preview, which would then never end */
    public FolderRecord forget(FolderId id) {
        if (get(id).preview().isPresent()) {
            throw new ApiError(409, id + " is a preview; 'slipway preview remove " + id.path() + "' removes it");
        }
        return new FolderRecord.Forgotten(id);
    }

    /** @throws ApiError 403 if a change of apps and pods exceeds the limits of a preview */
    public void checkLimits(Group before, Group after) {
        previews()
                .forEach(folder ->
                        folder.preview().orElseThrow().check(folder.id().group(), before, after));
    }
}
