package io.slipway.folders.ledger;

import io.slipway.client.Folders.Claim;
import io.slipway.client.Folders.FolderChange;
import io.slipway.client.Folders.Terms;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides about one {@link FolderChange}.
 *
 * @param stamp of the request
 */
public record Recording(Ledger ledger, FolderId id, FolderChange change, Stamp stamp, Contents contents) {
    /** For all folders of one top-level path. */
    static final long BYTES_MAX = 16 << 20;

    static final int FOLDERS_MAX = 1000;
    private static final Duration LIFE_MAX = Duration.ofDays(90);
    private static final int TEXT_MAX = 2048;

    /** @throws ApiError if the change is refused */
    public FolderRecord.Changed decide() {
        require(
                400,
                (stamp.commit() + "" + stamp.buildUrl() + stamp.repository()).length() <= TEXT_MAX,
                "the commit, the URL or the repository is too long");
        Optional<Folder> old = ledger.find(id);
        require(409, old.filter(Folder::isRemoving).isEmpty(), "the preview " + id.path() + " is being removed");
        FolderRecord.Changed record = new FolderRecord.Changed(
                id,
                new Stamp(stamp.time(), stamp.user(), stamp.commit(), stamp.buildUrl(), repository(old)),
                change.unfinished(),
                preview(old),
                change.objects().stream().map(this::entry).toList(),
                change.drop().stream()
                        .map(key -> new ObjectKey(key.kind(), key.id()))
                        .toList());
        List<Folder> team = ledger.apply(record).folders().values().stream()
                .filter(this::isOfSameTeam)
                .toList();
        long bytes = team.stream()
                .flatMap(one -> one.entries().values().stream())
                .mapToLong(Entry::size)
                .sum();
        require(
                409,
                (old.isPresent() || team.size() <= FOLDERS_MAX)
                        && (bytes <= BYTES_MAX || record.set().isEmpty()),
                "a top-level path can have " + FOLDERS_MAX + " folders with " + (BYTES_MAX >> 20)
                        + " MiB of records; drop some with 'slipway folder forget'");
        return record;
    }

    /** Two repositories with one folder would prune each other's objects. A person's run keeps the owner. */
    private Optional<String> repository(Optional<Folder> old) {
        Optional<String> owner =
                old.flatMap(folder -> folder.applied().repository()).filter(any -> !change.takeOver());
        Optional<String> result = stamp.repository().or(() -> owner);
        require(
                409,
                owner.isEmpty() || owner.equals(result),
                id + " is applied by builds of the repository " + owner.orElse("") + ", not of " + result.orElse("")
                        + "; give this folder another 'name', or apply it once with --take-over if it has moved");
        return result;
    }

    private boolean isOfSameTeam(Folder other) {
        return other.id().group().segments().stream()
                .findFirst()
                .equals(id.group().segments().stream().findFirst());
    }

    private Optional<Preview> preview(Optional<Folder> old) {
        old.ifPresent(folder -> require(
                409,
                folder.preview().isPresent() == change.preview().isPresent(),
                id
                        + (change.preview().isPresent()
                                ? " is no preview and cannot become one, because its data would be deleted;"
                                        + " choose another path"
                                : " is a preview, and ends with its data; add --preview, or choose another path")));
        return change.preview().map(terms -> {
            require(
                    400,
                    terms.seconds() > 0 && terms.seconds() <= LIFE_MAX.toSeconds(),
                    "a preview for " + terms.seconds() + " s: expected 1 s to " + LIFE_MAX.toDays() + " days");
            require(400, terms.cpus() > 0 && terms.mem() > 0, "a preview needs cpus and mem above 0");
            if (old.isEmpty()) {
                checkNew(terms);
            }
            return new Preview(stamp.time().plusSeconds(terms.seconds()), terms.cpus(), terms.mem(), false, true);
        });
    }

    /** Its end deletes all at its path, so nothing may be there that it has not brought. */
    private void checkNew(Terms terms) {
        PathId path = id.group();
        require(400, path.segments().size() > 1, "a preview at " + path + ": expected a path such as /shop/pr-7");
        List<String> there = new ArrayList<>(contents.within(path));
        ledger.folders().values().stream()
                .filter(other -> other.id().group().isWithin(path)
                        || (other.preview().isPresent()
                                && path.isWithin(other.id().group()))
                        || other.entries().keySet().stream().anyMatch(key -> key.isWithin(path)))
                .forEach(other -> there.add(other.id().toString()));
        require(
                409,
                there.isEmpty(),
                "a preview needs an empty path, because its end deletes all there, but " + path + " has "
                        + String.join(", ", there.subList(0, Math.min(5, there.size()))) + "; choose another path");
        long others = ledger.previews()
                .filter(other -> isOfSameTeam(other) && other.id().name().equals(id.name()))
                .count();
        require(
                409,
                others < terms.max(),
                "'" + id.name() + "' has " + others + " previews, which is its 'max'; remove one with"
                        + " 'slipway preview remove', or wait until one ends");
    }

    private Entry entry(Claim item) {
        ObjectKey key = new ObjectKey(item.kind(), item.id());
        require(
                400,
                key.kind().matches("[a-z]{1,20}") && (key.id() + item.file() + item.digest()).length() <= TEXT_MAX,
                "an object needs a kind such as app, and an id and a file of at most " + TEXT_MAX + " characters");
        require(
                403,
                key.path()
                        .map(path ->
                                path.isWithin(id.group()) && !path.segments().contains(".."))
                        .orElse(true),
                key + " is not within the path of " + id);
        Optional<Entry> old = Optional.empty();
        for (Folder folder : ledger.folders().values()) {
            Entry found = folder.entries().get(key);
            if (!folder.id().equals(id)) {
                checkOther(folder, key, found != null);
            }
            old = found == null ? old : Optional.of(found);
        }
        boolean created = item.created() || old.filter(Entry::created).isPresent();
        if (item.digest().isEmpty()) {
            return old.map(one -> new Entry(
                            key,
                            item.file(),
                            one.digest(),
                            created,
                            one.notes(),
                            one.fingerprint(),
                            one.applied(),
                            true))
                    .orElse(new Entry(key, item.file(), "", created, item.notes(), Optional.empty(), stamp, true));
        }
        return new Entry(
                key, item.file(), item.digest().get(), created, item.notes(), contents.fingerprint(key), stamp, false);
    }

    private void checkOther(Folder other, ObjectKey key, boolean hasIt) {
        require(
                409,
                other.preview().isEmpty() || !key.isWithin(other.id().group()),
                key + " would be deleted with the preview " + other.id().path() + "; give it another id");
        require(
                409,
                !hasIt
                        || (change.takeOver()
                                && (key.path().isPresent() || other.id().group().isWithin(id.group()))),
                key + " belongs to " + (isOfSameTeam(other) ? other.id() : "another folder")
                        + "; remove it there, and apply this folder with --take-over");
    }

    private static void require(int status, boolean valid, String otherwise) {
        if (!valid) {
            throw new ApiError(status, otherwise);
        }
    }
}
