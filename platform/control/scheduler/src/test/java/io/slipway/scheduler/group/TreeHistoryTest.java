package io.slipway.scheduler.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Autoscale;
import io.slipway.marathonapi.Autoscale.Pace;
import io.slipway.marathonapi.ConfigFile;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupChanges;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PortDefinition;
import io.slipway.marathonapi.RunSpec;
import io.slipway.scheduler.app.Versions;
import io.slipway.testing.SlowTest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TreeHistoryTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00.123Z");
    private static final PathId APP = id("/shop/web");

    private final TreeHistory history = new TreeHistory();

    /** Updating the index incrementally gives the same result as rebuilding it. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    @SlowTest
    void incrementalUpdatesMatchARebuild(long seed) {
        Random random = new Random(seed);
        Group root = TreeHistory.EMPTY;
        for (int i = 1; i < 300; i++) {
            Instant then = NOW.plusSeconds(i);
            Group next = changed(changed(root, random, then), random, then);
            history.apply(TreeDiff.between(root, next, then));
            root = next;

            assertThat(history.root()).as("seed %d, step %d", seed, i).isEqualTo(next);
            TreeIndex whole = TreeIndex.of(next);
            for (int port = 0; port < 5; port++) {
                assertThat(history.index().ports().apps(port))
                        .isEqualTo(whole.ports().apps(port));
            }
            assertThat(Remarks.on(next.allApps().keySet(), next, history.index()))
                    .isEqualTo(Remarks.on(next.allApps().keySet(), next, whole));
        }
        same(restored(), history);
    }

    private static Group changed(Group root, Random random, Instant then) {
        PathId group = id(List.of("/a", "/b", "/a/c", "/a/c/d", "/e").get(random.nextInt(5)));
        PathId app = group.child("x" + random.nextInt(5));
        return switch (random.nextInt(7)) {
            case 0 -> root.withoutApp(app, then);
            case 1 -> random.nextInt(3) == 0 ? root.withoutGroup(group, then) : root;
            case 2 ->
                root.update(
                        group,
                        then,
                        found -> found.withDependencies(new TreeSet<>(Set.of(id("/a/x" + random.nextInt(5)))))
                                .withEnforceRole(random.nextBoolean()));
            default ->
                root.withApp(
                        AppDefinition.of(app)
                                .cmd("sleep " + random.nextInt())
                                .dependencies(List.of(id("/b/x" + random.nextInt(5))))
                                .portDefinitions(List.of(
                                        new PortDefinition(1 + random.nextInt(4), "tcp", null, Map.of()),
                                        new PortDefinition(1 + random.nextInt(4), "tcp", null, Map.of())))
                                .version(then)
                                .build(),
                        then);
        };
    }

    private TreeHistory restored() {
        List<RunSpec> oldestFirst = new ArrayList<>();
        history.versions().values().forEach(versions -> {
            List<RunSpec> reversed = new ArrayList<>(versions);
            Collections.reverse(reversed);
            oldestFirst.addAll(reversed);
        });
        List<Group> trees = history.trees();
        TreeHistory restored = new TreeHistory();
        restored.restore(trees.get(trees.size() - 1), TreeHistory.changes(trees), oldestFirst);
        return restored;
    }

    private static void same(TreeHistory one, TreeHistory other) {
        assertThat(one.trees()).isEqualTo(other.trees());
        assertThat(one.versions()).isEqualTo(other.versions());
    }

    @Test
    void autoscalingDoesNotPushOutEarlierDefinitions() {
        Autoscale policy = new Autoscale(1, 99, 70.0, null, null, null, null, List.of(), 0, null, Pace.UP, Pace.DOWN);
        define(app("sleep 0").with().autoscale(policy).build(), 1);
        for (int i = 2; i <= 60; i++) {
            define(app("sleep 1").with().autoscale(policy).instances(i).build(), i);
        }
        assertThat(history.versions(APP)).hasSize(50);
        assertThat(((AppDefinition) history.versions(APP).get(49)).cmd()).isEqualTo("sleep 0");
        same(restored(), history);
    }

    @Test
    void keepsFiftyTreesAndFiftyVersionsOfEachApp() {
        for (int i = 1; i <= 60; i++) {
            define(app("sleep 1").with().instances(i).build(), i);
        }
        assertThat(history.trees()).hasSize(50);
        assertThat(history.versions(APP)).hasSize(50);
        assertThat(history.versions(APP).get(0).instances()).isEqualTo(60);
        same(restored(), history);
    }

    @Test
    void keepsFewerVersionsOfLargeApps() {
        String million = "x".repeat(1_000_000);
        define(app("sleep 1").with().id(id("/shop/small")).build(), 1);
        for (int i = 2; i <= 80; i++) {
            define(app(i + million).with().id(id("/shop/web" + i % 2)).build(), i);
        }
        int versions = history.versions(id("/shop/web0")).size()
                + history.versions(id("/shop/web1")).size();
        assertThat(versions).isBetween(60, 69);
        assertThat(history.trees()).hasSizeBetween(49, 50);
        assertThat(history.versions(id("/shop/small")))
                .as("the current version is kept")
                .hasSize(1);
        same(restored(), history);

        history.apply(TreeDiff.between(history.root(), history.root().withoutGroup(id("/shop"), NOW), NOW));
        assertThat(history.versions()).isEmpty();
    }

    @Test
    void scalingAppsWithLargeFilesPushesOutNothingThatARollbackNeeds() {
        List<ConfigFile> files = List.of(
                new ConfigFile("site", ConfigFile.Source.CONTENT, "x".repeat(ConfigFile.MAX_BYTES), null, null));
        define(app("old"), 1);
        define(app("new"), 2);
        for (int i = 3; i <= 80; i++) {
            define(
                    app(i < 5 ? "old" : "new")
                            .with()
                            .id(id("/site" + i % 2))
                            .files(files)
                            .instances(i)
                            .build(),
                    i);
        }
        assertThat(history.versions(APP)).hasSize(2);
        assertThat(history.versions(id("/site0"))).hasSize(8);
        assertThat(((AppDefinition) history.versions(id("/site0")).get(7)).cmd())
                .isEqualTo("old");
        same(restored(), history);
    }

    /** Otherwise, fifty trees of a large cluster would take fifty times the memory of one. */
    @Test
    void treesShareUnchangedParts() {
        List<AppDefinition> apps = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            apps.add(app("sleep 1").with().id(id("/shop/a" + i)).build());
        }
        Group root = history.root();
        for (AppDefinition app : apps) {
            root = root.withApp(app, NOW);
        }
        history.apply(TreeDiff.between(history.root(), root, NOW));
        define(apps.get(500).with().cmd("other").build(), 1);

        Set<PathId> changed = new HashSet<>();
        List<Group> trees = history.trees();
        trees.get(1)
                .group(id("/shop"))
                .orElseThrow()
                .apps()
                .changesTo(
                        trees.get(0).group(id("/shop")).orElseThrow().apps(), (id, before, after) -> changed.add(id));
        assertThat(changed).containsExactly(id("/shop/a500"));
        assertThat(GroupChanges.between(trees.get(1), trees.get(0)).groups()).hasSize(2);
    }

    private void define(AppDefinition app, int second) {
        Instant then = NOW.plusSeconds(second);
        AppDefinition before = history.root().app(app.id()).orElse(null);
        Group next = history.root().withRunSpec(Versions.stamp(before, app, then), then);
        history.apply(TreeDiff.between(history.root(), next, then));
    }

    private static AppDefinition app(String command) {
        return AppDefinition.of(APP).cmd(command).build();
    }

    private static PathId id(String text) {
        return PathId.absolute(text);
    }
}
