package io.slipway.folders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.client.Folders.Claim;
import io.slipway.client.Folders.FolderChange;
import io.slipway.client.Folders.Terms;
import io.slipway.folders.ledger.Contents;
import io.slipway.folders.ledger.Entry;
import io.slipway.folders.ledger.FolderId;
import io.slipway.folders.ledger.ObjectKey;
import io.slipway.folders.ledger.Recording;
import io.slipway.folders.ledger.Stamp;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecordingTest {
    private static final Stamp NOW =
            new Stamp(Instant.EPOCH, "ann", Optional.of("c0ffee"), Optional.empty(), Optional.empty());
    private static final Optional<Terms> PREVIEW = Optional.of(new Terms(60, 1, 512, 2));
    private static final FolderId SHOP = FolderId.of("/shop", "store");
    private static final ObjectKey WEB = new ObjectKey("app", "/shop/web");

    private final FoldersCore core = new FoldersCore();
    private final List<String> running = new ArrayList<>();

    private Optional<String> repository = Optional.empty();

    private void record(FolderId id, Optional<Terms> preview, boolean takeOver, Claim... items) {
        Contents contents = new Contents() {
            @Override
            public Optional<String> fingerprint(ObjectKey key) {
                return Optional.of("of " + key.id());
            }

            @Override
            public List<String> within(PathId path) {
                return running;
            }
        };
        FolderChange change = new FolderChange(
                NOW.commit(), Optional.empty(), Optional.empty(), preview, List.of(items), List.of(), takeOver, false);
        Stamp stamp = new Stamp(NOW.time(), NOW.user(), NOW.commit(), NOW.buildUrl(), repository);
        core.apply(core.decode(core.encode(new Recording(core.ledger(), id, change, stamp, contents).decide())));
    }

    private void record(FolderId id, Claim... items) {
        record(id, Optional.empty(), false, items);
    }

    private static Claim applied(String kind, String id) {
        return new Claim(kind, id, "file.yaml", Optional.of("digest"), false, Map.of("note", "text"));
    }

    private static Claim creating(String id) {
        return new Claim("app", id, "file.yaml", Optional.empty(), true, Map.of());
    }

    @Test
    void remembersWhoHasCreatedAnObjectThroughLaterRunsAndMoves() {
        record(SHOP, creating("/shop/web"));
        assertThat(core.ledger().get(SHOP).entries().get(WEB).digest()).isEmpty();
        record(SHOP, applied("app", "/shop/web"), applied("app", "/shop/adopted"));
        FolderId other = FolderId.of("/", "all");

        assertThatThrownBy(() -> record(other, applied("app", "/shop/web"))).hasMessageContaining("--take-over");
        record(other, Optional.empty(), true, applied("app", "/shop/web"));

        assertThat(core.ledger().get(other).entries().get(WEB).created()).isTrue();
        assertThat(core.ledger().get(SHOP).entries().values()).singleElement().matches(entry -> !entry.created());
    }

    @Test
    void aClaimKeepsWhatWasApplied() {
        record(SHOP, applied("app", "/shop/web"));
        record(SHOP, creating("/shop/web"));

        Entry entry = core.ledger().get(SHOP).entries().get(WEB);
        assertThat(List.of(entry.digest(), entry.fingerprint(), entry.notes()))
                .containsExactly("digest", Optional.of("of /shop/web"), Map.of("note", "text"));
    }

    @Test
    void aFolderClaimsNothingOutsideItsPath() {
        record(FolderId.of("/", "all"), applied("receiver", "ops"));

        for (Claim item : List.of(
                applied("app", "/shopping/web"),
                applied("app", "/shop/../bank"),
                applied("job", "bank.report"),
                applied("secret", "bank/key"),
                applied("account", "shop"),
                applied("receiver", "ops"))) {
            assertThatThrownBy(() -> record(SHOP, Optional.empty(), true, item))
                    .as("%s", item)
                    .isInstanceOf(ApiError.class);
        }
    }

    @Test
    void aFolderBelongsToOneRepositoryAlsoAfterARunByHand() {
        repository = Optional.of("/shop/blog");
        record(SHOP);
        repository = Optional.empty();
        record(SHOP);

        repository = Optional.of("/shop/wiki");
        assertThatThrownBy(() -> record(SHOP)).hasMessageContaining("the repository /shop/blog, not of /shop/wiki");
        repository = Optional.empty();
        record(SHOP, Optional.empty(), true);
        repository = Optional.of("/shop/wiki");
        record(SHOP);
        assertThat(core.ledger().find(SHOP).orElseThrow().applied().repository())
                .contains("/shop/wiki");
    }

    @Test
    void nothingThatExistsGetsIntoAPreview() {
        FolderId preview = FolderId.of("/shop/pr-1", "store");
        record(FolderId.of("/shop/prod", "store"));
        record(SHOP, applied("volume", "/shop/data/files"));

        assertThatThrownBy(() -> record(FolderId.of("/shop/prod", "store"), PREVIEW, false))
                .hasMessageContaining("cannot become one");
        for (String path : List.of("/shop/prod", "/shop/data")) {
            assertThatThrownBy(() -> record(FolderId.of(path, "other"), PREVIEW, false))
                    .hasMessageContaining("needs an empty path");
        }
        assertThatThrownBy(() -> record(FolderId.of("/bank", "store"), PREVIEW, false))
                .hasMessageContaining("such as /shop/pr-7");
        running.add("the app /shop/pr-1/db");
        assertThatThrownBy(() -> record(preview, PREVIEW, false)).hasMessageContaining("has the app /shop/pr-1/db");
        running.clear();
        record(preview, PREVIEW, false);

        assertThatThrownBy(() -> record(preview)).hasMessageContaining("add --preview");
        assertThatThrownBy(() -> record(SHOP, applied("app", "/shop/pr-1/db")))
                .hasMessageContaining("would be deleted");
        assertThatThrownBy(() -> core.ledger().end(SHOP)).hasMessageContaining("is no preview");
    }

    @Test
    void previewsAreCountedByTeamAndCannotBeRenewedOnceTheyEnd() {
        FolderId first = FolderId.of("/shop/pr-1", "store");
        record(first, PREVIEW, false);
        record(FolderId.of("/shop/pr-2", "store"), PREVIEW, false);
        record(FolderId.of("/bank/pr-1", "store"), PREVIEW, false);

        assertThatThrownBy(() -> record(FolderId.of("/shop/pr-3", "store"), PREVIEW, false))
                .hasMessageContaining("'max'");
        record(first, PREVIEW, false);
        core.apply(core.ledger().end(first));
        assertThatThrownBy(() -> record(first, PREVIEW, false)).hasMessageContaining("is being removed");
    }

    @Test
    void aSnapshotHasAll() {
        record(SHOP, applied("app", "/shop/web"), creating("/shop/new"));
        record(FolderId.of("/shop/pr-1", "store"), PREVIEW, false, applied("secret", "shop/pr-1/key"));
        FoldersCore restored = new FoldersCore();

        restored.restore(core.snapshot());

        assertThat(restored.ledger()).isEqualTo(core.ledger());
    }
}
