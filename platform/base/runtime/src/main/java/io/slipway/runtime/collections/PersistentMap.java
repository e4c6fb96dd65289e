package io.slipway.runtime.collections;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An immutable sorted map. A changed copy shares everything except the path to the change, and a comparison skips
 * shared parts, so both cost only as much as the change. An AVL tree. Thread-safe.
 *
 * @param <K> keys, in their natural order
 * @param <V> values
 */
@SuppressWarnings("JdkObsolete") // the additional methods of NavigableMap are not needed
public final class PersistentMap<K extends Comparable<? super K>, V> extends AbstractMap<K, V>
        implements SortedMap<K, V> {
    private final @Nullable Node<K, V> root;

    private PersistentMap(@Nullable Node<K, V> root) {
        this.root = root;
    }

    private static final class Node<K extends Comparable<? super K>, V> {
        private final @Nullable Node<K, V> left;
        private final K key;
        private final V value;
        private final @Nullable Node<K, V> right;
        private final int height;
        private final int size;

        Node(@Nullable Node<K, V> left, K key, V value, @Nullable Node<K, V> right) {
            this.left = left;
            this.key = key;
            this.value = value;
            this.right = right;
            this.height = Math.max(height(left), height(right)) + 1;
            this.size = size(left) + size(right) + 1;
        }
    }

    /** Receives the differences between two maps. */
    @FunctionalInterface
    public interface Changes<K, V> {
        /**
         * Called for each key that has another object as its value.
         *
         * @param before null if the key was added
         * @param after null if it was removed
         */
        void changed(K key, @Nullable V before, @Nullable V after);
    }

    /** An empty map. */
    public static <K extends Comparable<? super K>, V> PersistentMap<K, V> of() {
        return new PersistentMap<>(null);
    }

    /** A map with the same entries; {@code map} itself if it is a persistent map. */
    public static <K extends Comparable<? super K>, V> PersistentMap<K, V> copyOf(Map<K, V> map) {
        if (map instanceof PersistentMap<K, V> same) {
            return same;
        }
        boolean sorted = map instanceof SortedMap<K, V> other && other.comparator() == null;
        List<Entry<K, V>> entries = new ArrayList<>((sorted ? map : new TreeMap<>(map)).entrySet());
        return new PersistentMap<>(balanced(entries));
    }

    private static <K extends Comparable<? super K>, V> @Nullable Node<K, V> balanced(List<Entry<K, V>> sorted) {
        if (sorted.isEmpty()) {
            return null;
        }
        int middle = sorted.size() / 2;
        Entry<K, V> entry = sorted.get(middle);
        return new Node<>(
                balanced(sorted.subList(0, middle)),
                entry.getKey(),
                entry.getValue(),
                balanced(sorted.subList(middle + 1, sorted.size())));
    }

    /** Returns a copy with this value for the key, or this map if nothing changes. */
    public PersistentMap<K, V> with(K key, V value) {
        Node<K, V> changed = with(root, key, value);
        return changed == root ? this : new PersistentMap<>(changed);
    }

    /** Returns a copy without the key, or this map if it does not contain it. */
    public PersistentMap<K, V> without(K key) {
        Node<K, V> changed = without(root, key);
        return changed == root ? this : new PersistentMap<>(changed);
    }

    /** Reports every key that has another object as its value in {@code after}, in the order of the keys. */
    public void changesTo(PersistentMap<K, V> after, Changes<? super K, ? super V> changes) {
        compare(root, after.root, changes);
    }

    @Override
    public int size() {
        return size(root);
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return find(key) != null;
    }

    @Override
    public @Nullable V get(@Nullable Object key) {
        Node<K, V> found = find(key);
        return found == null ? null : found.value;
    }

    @SuppressWarnings("unchecked") // as in TreeMap, keys of another class are not allowed
    private @Nullable Node<K, V> find(@Nullable Object key) {
        return key == null ? null : find(root, (K) key);
    }

    @Override
    public @Nullable Comparator<? super K> comparator() {
        return null;
    }

    @Override
    public K firstKey() {
        return first(present(root)).key;
    }

    @Override
    public K lastKey() {
        Node<K, V> last = present(root);
        for (Node<K, V> next = last.right; next != null; next = next.right) {
            last = next;
        }
        return last.key;
    }

    private static <T> T present(@Nullable T node) {
        if (node == null) {
            throw new NoSuchElementException("the map is empty");
        }
        return node;
    }

    @Override
    public PersistentMap<K, V> headMap(K to) {
        return new PersistentMap<>(below(root, to));
    }

    @Override
    public PersistentMap<K, V> tailMap(K from) {
        Node<K, V> found = find(root, from);
        Node<K, V> above = above(root, from);
        return new PersistentMap<>(found == null ? above : join(null, found.key, found.value, above));
    }

    @Override
    public PersistentMap<K, V> subMap(K from, K to) {
        return tailMap(from).headMap(to);
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return PersistentMap.this.size();
            }

            @Override
            public Iterator<Entry<K, V>> iterator() {
                return new Walk<>(root);
            }
        };
    }

    /** Iterates in the order of the keys. Its stack contains the nodes whose right side comes later. */
    private static final class Walk<K extends Comparable<? super K>, V> implements Iterator<Entry<K, V>> {
        private final ArrayDeque<Node<K, V>> ahead = new ArrayDeque<>();

        Walk(@Nullable Node<K, V> root) {
            descend(root);
        }

        private void descend(@Nullable Node<K, V> from) {
            for (Node<K, V> node = from; node != null; node = node.left) {
                ahead.push(node);
            }
        }

        @Override
        public boolean hasNext() {
            return !ahead.isEmpty();
        }

        @Override
        public Entry<K, V> next() {
            Node<K, V> node = ahead.pop();
            descend(node.right);
            return Map.entry(node.key, node.value);
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        if (this == other) {
            return true;
        }
        if (!(other instanceof PersistentMap<?, ?>)) {
            return super.equals(other);
        }
        @SuppressWarnings("unchecked") // only compared
        PersistentMap<K, V> that = (PersistentMap<K, V>) other;
        if (size() != that.size()) {
            return false;
        }
        boolean[] differ = {false};
        changesTo(that, (key, before, after) -> differ[0] |= before == null || !before.equals(after));
        return !differ[0];
    }

    @Override
    public int hashCode() {
        return super.hashCode();
    }

    // The tree

    private static int height(@Nullable Node<?, ?> node) {
        return node == null ? 0 : node.height;
    }

    private static int size(@Nullable Node<?, ?> node) {
        return node == null ? 0 : node.size;
    }

    private static <K extends Comparable<? super K>, V> Node<K, V> first(Node<K, V> node) {
        Node<K, V> first = node;
        for (Node<K, V> next = first.left; next != null; next = next.left) {
            first = next;
        }
        return first;
    }

    private static <K extends Comparable<? super K>, V> @Nullable Node<K, V> find(@Nullable Node<K, V> from, K key) {
        Node<K, V> node = from;
        while (node != null) {
            int order = key.compareTo(node.key);
            if (order == 0) {
                return node;
            }
            node = order < 0 ? node.left : node.right;
        }
        return null;
    }

    private static <K extends Comparable<? super K>, V> Node<K, V> with(@Nullable Node<K, V> node, K key, V value) {
        if (node == null) {
            return new Node<>(null, key, value, null);
        }
        int order = key.compareTo(node.key);
        if (order == 0) {
            return node.value == value ? node : new Node<>(node.left, key, value, node.right);
        }
        return order < 0
                ? between(with(node.left, key, value), node, node.right)
                : between(node.left, node, with(node.right, key, value));
    }

    private static <K extends Comparable<? super K>, V> @Nullable Node<K, V> without(@Nullable Node<K, V> node, K key) {
        if (node == null) {
            return null;
        }
        int order = key.compareTo(node.key);
        if (order == 0) {
            return joined(node.left, node.right);
        }
        return order < 0
                ? between(without(node.left, key), node, node.right)
                : between(node.left, node, without(node.right, key));
    }

    /** Combines the entry of {@code node} with these sides; returns the node itself if they are its own. */
    private static <K extends Comparable<? super K>, V> Node<K, V> between(
            @Nullable Node<K, V> left, Node<K, V> node, @Nullable Node<K, V> right) {
        return left == node.left && right == node.right ? node : join(left, node.key, node.value, right);
    }

    /** All entries before {@code key}. */
    private static <K extends Comparable<? super K>, V> @Nullable Node<K, V> below(@Nullable Node<K, V> node, K key) {
        if (node == null) {
            return null;
        }
        int order = key.compareTo(node.key);
        if (order <= 0) {
            return order == 0 ? node.left : below(node.left, key);
        }
        return between(node.left, node, below(node.right, key));
    }

    /** All entries after {@code key}. */
    private static <K extends Comparable<? super K>, V> @Nullable Node<K, V> above(@Nullable Node<K, V> node, K key) {
        if (node == null) {
            return null;
        }
        int order = key.compareTo(node.key);
        if (order >= 0) {
            return order == 0 ? node.right : above(node.right, key);
        }
        return between(above(node.left, key), node, node.right);
    }

    /** Combines two trees; all keys of {@code left} are before those of {@code right}. */
    private static <K extends Comparable<? super K>, V> @Nullable Node<K, V> joined(
            @Nullable Node<K, V> left, @Nullable Node<K, V> right) {
        if (left == null || right == null) {
            return left == null ? right : left;
        }
        Node<K, V> middle = first(right);
        return join(left, middle.key, middle.value, without(right, middle.key));
    }

    /** Combines two trees of any height and the entry between them into a balanced tree. */
    private static <K extends Comparable<? super K>, V> Node<K, V> join(
            @Nullable Node<K, V> left, K key, V value, @Nullable Node<K, V> right) {
        if (left != null && left.height > height(right) + 1) {
            return balanced(left.left, left.key, left.value, join(left.right, key, value, right));
        }
        if (right != null && right.height > height(left) + 1) {
            return balanced(join(left, key, value, right.left), right.key, right.value, right.right);
        }
        return new Node<>(left, key, value, right);
    }

    /** The same for heights that differ by at most 2. */
    private static <K extends Comparable<? super K>, V> Node<K, V> balanced(
            @Nullable Node<K, V> left, K key, V value, @Nullable Node<K, V> right) {
        if (left != null && left.height > height(right) + 1) {
            Node<K, V> inner = left.right;
            return inner == null || height(left.left) >= inner.height
                    ? new Node<>(left.left, left.key, left.value, new Node<>(inner, key, value, right))
                    : new Node<>(
                            new Node<>(left.left, left.key, left.value, inner.left),
                            inner.key,
                            inner.value,
                            new Node<>(inner.right, key, value, right));
        }
        if (right != null && right.height > height(left) + 1) {
            Node<K, V> inner = right.left;
            return inner == null || height(right.right) >= inner.height
                    ? new Node<>(new Node<>(left, key, value, inner), right.key, right.value, right.right)
                    : new Node<>(
                            new Node<>(left, key, value, inner.left),
                            inner.key,
                            inner.value,
                            new Node<>(inner.right, right.key, right.value, right.right));
        }
        return new Node<>(left, key, value, right);
    }

    /** Splits both trees at the root of the higher one, so shared subtrees meet and can be skipped. */
    private static <K extends Comparable<? super K>, V> void compare(
            @Nullable Node<K, V> before, @Nullable Node<K, V> after, Changes<? super K, ? super V> changes) {
        if (before == after) {
            return;
        }
        Node<K, V> higher = height(before) >= height(after) ? present(before) : present(after);
        K key = higher.key;
        Node<K, V> was = find(before, key);
        Node<K, V> is = find(after, key);
        compare(below(before, key), below(after, key), changes);
        V valueBefore = was == null ? null : was.value;
        V valueAfter = is == null ? null : is.value;
        if (valueBefore != valueAfter) {
            changes.changed(key, valueBefore, valueAfter);
        }
        compare(above(before, key), above(after, key), changes);
    }
}
