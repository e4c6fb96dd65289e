package io.slipway.marathonapi;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.SlowTest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DependenciesTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final int LONG_CHAIN = 20_000;

    /** The dependencies of every single app: slow, but simple. */
    private static final class Expected {
        private final Map<PathId, Set<PathId>> edges = new HashMap<>();

        Expected(Group root) {
            collect(root, root, Set.of());
        }

        private void collect(Group root, Group group, Set<PathId> inherited) {
            Set<PathId> dependencies = new TreeSet<>(inherited);
            dependencies.addAll(group.dependencies());
            for (AppDefinition app : group.apps().values()) {
                Set<PathId> all = new TreeSet<>(dependencies);
                all.addAll(app.dependencies());
                Set<PathId> apps = edges.computeIfAbsent(app.id(), id -> new TreeSet<>());
                for (PathId dependency : all) {
                    if (root.app(dependency).isPresent()) {
                        apps.add(dependency);
                    }
                    root.group(dependency)
                            .ifPresent(found -> apps.addAll(found.allApps().keySet()));
                }
            }
            group.groups().values().forEach(child -> collect(root, child, dependencies));
        }

        /** -1 when there is a cycle. */
        int layer(PathId app, Set<PathId> way) {
            if (!way.add(app)) {
                return -1;
            }
            int layer = 0;
            for (PathId next : edges.get(app)) {
                int below = layer(next, way);
                if (below < 0) {
                    return -1;
                }
                layer = Math.max(layer, below + 1);
            }
            way.remove(app);
            return layer;
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void findsTheSameCyclesAndLayersAsASimpleSearch(long seed) {
        Random random = new Random(seed);
        Group root = Group.empty(PathId.ROOT, NOW);
        Dependencies dependencies = Dependencies.of(root);
        int cycles = 0;
        for (int i = 0; i < 400; i++) {
            Group next = changed(root, random);
            GroupChanges changes = GroupChanges.between(root, next);
            Dependencies nextDependencies = dependencies.to(next, changes);
            Expected expected = new Expected(next);
            boolean cycle = next.allApps().keySet().stream().anyMatch(app -> expected.layer(app, new TreeSet<>()) < 0);
            assertThat(nextDependencies.cycle(changes).isEmpty())
                    .as("seed %d, step %d: %s", seed, i, changes)
                    .isEqualTo(!cycle);
            if (cycle) {
                cycles++;
                continue; // it is refused, and everything stays as it was
            }
            root = next;
            dependencies = nextDependencies;
            Dependencies.Layers layers = dependencies.layers();
            for (PathId app : root.allApps().keySet()) {
                assertThat(layers.of(app))
                        .as("seed %d, step %d, %s", seed, i, app)
                        .isEqualTo(expected.layer(app, new TreeSet<>()));
            }
        }
        assertThat(cycles).isBetween(10, 390);
    }

    private static Group changed(Group root, Random random) {
        PathId group =
                PathId.absolute(List.of("/", "/a", "/b", "/a/c", "/a/d", "/b/e").get(random.nextInt(6)));
        PathId app = group.child("x" + random.nextInt(4));
        return switch (random.nextInt(6)) {
            case 0 -> root.withoutApp(app, NOW);
            case 1 -> group.isRoot() || random.nextInt(3) > 0 ? root : root.withoutGroup(group, NOW);
            case 2 ->
                root.update(
                        group, NOW, found -> found.withDependencies(new TreeSet<>(some(random, random.nextInt(3)))));
            default ->
                root.withApp(
                        AppDefinition.of(app)
                                .dependencies(some(random, random.nextInt(3)))
                                .build(),
                        NOW);
        };
    }

    private static List<PathId> some(Random random, int count) {
        List<String> ids = List.of(
                "/a", "/b", "/a/c", "/b/e", "/x0", "/x1", "/a/x0", "/a/x1", "/b/x0", "/a/c/x0", "/a/d/x1", "/b/e/x2",
                "/gone");
        List<PathId> some = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            some.add(PathId.absolute(ids.get(random.nextInt(ids.size()))));
        }
        return some;
    }

    @Test
    @SlowTest
    void followsChainsOfThousandsOfApps() {
        Map<PathId, AppDefinition> apps = new HashMap<>();
        for (int i = 0; i < LONG_CHAIN; i++) {
            AppBuilder app = AppDefinition.of(PathId.absolute("/a" + i));
            if (i > 0) {
                app.dependencies(List.of(PathId.absolute("/a" + (i - 1))));
            }
            apps.put(PathId.absolute("/a" + i), app.build());
        }
        Group root = Group.empty(PathId.ROOT, NOW).withApps(apps);
        GroupSpecs.check(root);

        assertThat(Dependencies.of(root).layers().of(PathId.absolute("/a" + (LONG_CHAIN - 1))))
                .isEqualTo(LONG_CHAIN - 1);
    }
}
