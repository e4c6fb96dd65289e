package io.slipway.deploy.apply;

import io.slipway.definitions.DeployException;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sorts objects into waves. Those of a wave are of one kind, and need only objects of earlier waves. Pure. */
final class Order {
    private Order() {}

    /**
     * An object with what it needs.
     *
     * @param rank of its kind; of the objects that can be applied, those with the lowest come first
     * @param after the ids of objects or groups that must come before it
     * @param mentions texts that may be ids, or lie below them. These come before it too, unless that makes a cycle
     */
    record Node(Declared object, int rank, List<String> after, List<String> mentions) {}

    /** Throws a {@link DeployException} if objects must come after each other. */
    static List<List<Declared>> waves(List<Node> nodes) {
        NavigableMap<String, List<Node>> byPath = new TreeMap<>();
        nodes.forEach(node -> byPath.computeIfAbsent(path(node.object().id()), any -> new ArrayList<>())
                .add(node));
        Map<String, Set<String>> hard = new HashMap<>();
        Map<String, Set<String>> all = new HashMap<>();
        for (Node node : nodes) {
            Set<String> needed = keys(node, node.after().stream().flatMap(id -> named(byPath, path(id))));
            hard.put(node.object().key(), needed);
            Set<String> wanted = keys(node, node.mentions().stream().flatMap(text -> above(byPath, path(text))));
            wanted.addAll(needed);
            all.put(node.object().key(), wanted);
        }
        List<List<Declared>> waves = new ArrayList<>();
        Set<String> done = new HashSet<>();
        List<Node> open = new ArrayList<>(nodes);
        while (!open.isEmpty()) {
            List<Declared> wave = next(open, all, done)
                    .or(() -> next(open, hard, done))
                    .orElseThrow(() -> DeployException.invalid(
                            "these objects have to come after each other, so nothing was changed: "
                                    + open.stream()
                                            .map(node -> node.object().key())
                                            .collect(Collectors.joining(", "))));
            wave.forEach(object -> done.add(object.key()));
            open.removeIf(node -> done.contains(node.object().key()));
            waves.add(wave);
        }
        return waves;
    }

    private static String path(String id) {
        return id.startsWith("/") ? id : "/" + id;
    }

    /** The apps of one file are ordered by their release. */
    private static Set<String> keys(Node node, Stream<Node> others) {
        return others.map(Node::object)
                .filter(other -> !other.key().equals(node.object().key())
                        && !(isReleased(other)
                                && other.file()
                                        .name()
                                        .equals(node.object().file().name())))
                .map(Declared::key)
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static boolean isReleased(Declared object) {
        return object.is(ObjectType.APP, ObjectType.POD);
    }

    /** The objects with this id, and the workloads of a group with it. */
    private static Stream<Node> named(NavigableMap<String, List<Node>> byPath, String path) {
        List<Node> exact = byPath.get(path);
        return exact != null
                ? exact.stream()
                : byPath.subMap(path + "/", path + "0").values().stream()
                        .flatMap(List::stream)
                        .filter(node ->
                                isReleased(node.object()) || node.object().is(ObjectType.PACKAGE));
    }

    private static Stream<Node> above(NavigableMap<String, List<Node>> byPath, String path) {
        return Stream.iterate(path, at -> !at.isEmpty(), at -> at.substring(0, at.lastIndexOf('/')))
                .flatMap(at -> byPath.getOrDefault(at, List.of()).stream());
    }

    private static Optional<List<Declared>> next(List<Node> open, Map<String, Set<String>> needs, Set<String> done) {
        Map<Boolean, List<Node>> byState = open.stream()
                .collect(Collectors.partitioningBy(node ->
                        done.containsAll(needs.getOrDefault(node.object().key(), Set.of()))));
        Set<String> waitingFiles = byState.getOrDefault(false, List.of()).stream()
                .map(Node::object)
                .filter(Order::isReleased)
                .map(object -> object.file().name())
                .collect(Collectors.toSet());
        List<Node> ready = byState.getOrDefault(true, List.of()).stream()
                .filter(node -> !waitingFiles.contains(node.object().file().name()))
                .toList();
        return ready.stream()
                .map(Node::rank)
                .min(Comparator.naturalOrder())
                .map(rank -> ready.stream()
                        .filter(node -> node.rank() == rank)
                        .map(Node::object)
                        .toList());
    }
}
