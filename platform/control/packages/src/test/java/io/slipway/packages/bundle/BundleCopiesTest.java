package io.slipway.packages.bundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.artifacts.bundle.Manifest;
import io.slipway.artifacts.bundle.Manifest.Item;
import io.slipway.cosmosapi.Repository;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.time.Clock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two masters: m1 leads, m2 follows. */
class BundleCopiesTest {
    @TempDir
    Path folder;

    private final byte[] file = "x".repeat(3 << 20).getBytes(StandardCharsets.UTF_8);
    private final byte[] manifest = Manifest.of(
                    List.of(), Sha256.of(file), List.of(new Item(Sha256.of(file), file.length, "repository")))
            .toBytes();
    private final String id = Sha256.of(manifest);
    private final AtomicInteger failures = new AtomicInteger();
    private List<Repository> repositories = List.of(new Repository("b", BundleUri.SCHEME + id));
    private BundleStore leaderStore;
    private BundleStore followerStore;
    private BundleCopies leader;
    private BundleCopies follower;
    private LoopbackTransport toLeader;

    @BeforeEach
    void start() {
        leaderStore = new BundleStore(folder.resolve("m1"), Clock.system());
        followerStore = new BundleStore(folder.resolve("m2"), Clock.system());
        leader = new BundleCopies("m1", leaderStore, () -> repositories);
        follower = new BundleCopies("m2", followerStore, () -> repositories);
        BundleApi api = new BundleApi(leaderStore, leader);
        HttpHandler door = http -> {
            if (failures.get() > 0 && http.method().equals("GET") && failures.decrementAndGet() == 0) {
                return CompletableFuture.completedFuture(HttpResponse.empty(503));
            }
            return CompletableFuture.completedFuture(
                    http.method().equals("GET")
                            ? api.part(http, http.path().substring("/package/files/".length()))
                            : http.method().equals("PUT")
                                    ? api.receiveCopy(http, http.path().replaceFirst(".*/", ""))
                                    : api.report(http));
        };
        toLeader = new LoopbackTransport(door);
    }

    private void fillLeader() {
        leaderStore.add(id, 0, manifest.length, manifest);
        leaderStore.add(Sha256.of(file), 0, file.length, file);
    }

    @Test
    void aFollowerCopiesAndTellsTheLeader() {
        fillLeader();
        leader.run(true, toLeader);
        assertThat(leader.states(id)).containsOnlyKeys("m1").containsEntry("m1", BundleCopies.COMPLETE);
        follower.run(false, toLeader);
        assertThat(followerStore.find(Sha256.of(file))).isPresent();
        assertThat(leader.states(id)).containsEntry("m2", BundleCopies.COMPLETE);
    }

    @Test
    void anInterruptedCopyIsContinued() {
        fillLeader();
        failures.set(3); // the manifest, the first part, then an error
        follower.run(false, toLeader);
        assertThat(leader.states(id).get("m2")).contains("status 503");
        assertThat(followerStore.received(Sha256.of(file))).isEqualTo(1 << 20);
        follower.run(false, toLeader);
        assertThat(leader.states(id)).containsEntry("m2", BundleCopies.COMPLETE);
    }

    @Test
    void aLeaderWithoutTheFilesSaysSo() {
        leader.run(true, toLeader);
        assertThat(leader.states(id).get("m1")).contains("import the bundle again");
        follower.run(false, toLeader);
        for (BundleCopies restored : List.of(leader, follower)) {
            assertThat(restored.problems()).singleElement().asString().contains("WARNING", "bundle import");
        }
        fillLeader();
        leader.run(true, toLeader);
        assertThat(leader.states(id)).containsEntry("m1", BundleCopies.COMPLETE);
    }

    @Test
    void aNewLeaderGetsManifestAndFilesFromAFollower() {
        followerStore.add(id, 0, manifest.length, manifest);
        followerStore.add(Sha256.of(file), 0, file.length, file);
        leaderStore.add(Sha256.of(file), 0, file.length, new byte[] {'x'});
        for (String lack : List.of("its manifest is missing", "1 files are missing")) {
            leader.run(true, toLeader);
            assertThat(leader.problems())
                    .singleElement()
                    .asString()
                    .contains("bundle-incomplete:<node>:b", "bundle b is incomplete", lack);
            follower.run(false, toLeader);
        }
        leader.run(true, toLeader);
        assertThat(leader.states(id)).containsEntry("m1", BundleCopies.COMPLETE);
        assertThat(leader.problems()).isEmpty();
    }

    @Test
    void nodesCannotStoreFilesThatNoBundleLacks() {
        leader.run(true, toLeader);
        HttpRequest put = HttpRequest.json("PUT", "/?offset=0&size=2", "{}");
        assertThatThrownBy(() -> new BundleApi(leaderStore, leader).receiveCopy(put, Sha256.of("{}")))
                .hasMessageContaining("no imported bundle lacks");
    }
}
