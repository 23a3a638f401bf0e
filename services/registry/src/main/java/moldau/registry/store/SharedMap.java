package moldau.registry.store;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// An immutable map in the order of its keys. A changed map shares all but the path to the key with the earlier one, so
/// a snapshot of the registry costs only what has changed. It is an AVL tree.
final class SharedMap<K extends Comparable<K>, V> implements Iterable<Map.Entry<K, V>> {
    private record Node<K, V>(K key, V value, Node<K, V> left, Node<K, V> right, int height) {
        Node<K, V> over(Node<K, V> newLeft, Node<K, V> newRight) {
            return new Node<>(key, value, newLeft, newRight, Math.max(heightOf(newLeft), heightOf(newRight)) + 1);
        }
    }

    /// Null if the map is empty.
    private final Node<K, V> root;

    SharedMap() {
        this(null);
    }

    private SharedMap(Node<K, V> root) {
        this.root = root;
    }

    boolean isEmpty() {
        return root == null;
    }

    /// @return null if there is none
    V get(K key) {
        for (Node<K, V> node = root; node != null; ) {
            int order = key.compareTo(node.key);
            if (order == 0) return node.value;
            node = order < 0 ? node.left : node.right;
        }
        return null;
    }

    /// @param value null to remove the key
    SharedMap<K, V> with(K key, V value) {
        return new SharedMap<>(with(root, key, value));
    }

    @Override
    public Iterator<Map.Entry<K, V>> iterator() {
        return ascending().map(node -> Map.entry(node.key, node.value)).iterator();
    }

    Stream<K> keys() {
        return ascending().map(Node::key);
    }

    Stream<V> values() {
        return ascending().map(Node::value);
    }

    Stream<V> valuesDescending() {
        return walk(Node::right, Node::left, _ -> true).map(Node::value);
    }

    /// The values from one key on, for as long as their keys pass the test.
    Stream<V> valuesFrom(K first, Predicate<K> isInRange) {
        return walk(Node::left, Node::right, key -> key.compareTo(first) >= 0)
                .takeWhile(node -> isInRange.test(node.key)).map(Node::value);
    }

    private Stream<Node<K, V>> ascending() {
        return walk(Node::left, Node::right, _ -> true);
    }

    /// Visits the nodes lazily.
    ///
    /// @param hasBegun false for the keys before the first one to visit
    private Stream<Node<K, V>> walk(
            UnaryOperator<Node<K, V>> earlier, UnaryOperator<Node<K, V>> later, Predicate<K> hasBegun) {
        Deque<Node<K, V>> path = new ArrayDeque<>();
        UnaryOperator<Node<K, V>> firstBelow = top -> {
            Node<K, V> node = top;
            while (node != null) {
                boolean isVisited = hasBegun.test(node.key);
                if (isVisited) path.push(node);
                node = (isVisited ? earlier : later).apply(node);
            }
            return path.poll();
        };
        return Stream.iterate(
                firstBelow.apply(root), node -> node != null, node -> firstBelow.apply(later.apply(node)));
    }

    private Node<K, V> with(Node<K, V> node, K key, V value) {
        if (node == null) return value == null ? null : new Node<>(key, value, null, null, 1);
        int order = key.compareTo(node.key);
        if (order < 0) return balanced(node, with(node.left, key, value), node.right);
        if (order > 0) return balanced(node, node.left, with(node.right, key, value));
        if (value != null) return new Node<>(key, value, node.left, node.right, node.height);
        if (node.right == null) return node.left;
        Node<K, V> next = node.right;
        while (next.left != null) next = next.left;
        return balanced(next, node.left, with(node.right, next.key, null));
    }

    /// Returns the entry of `top` over two trees whose heights differ by at most two.
    private Node<K, V> balanced(Node<K, V> top, Node<K, V> left, Node<K, V> right) {
        int lean = heightOf(left) - heightOf(right);
        if (lean > 1) {
            Node<K, V> inner = left.right;
            return heightOf(left.left) >= heightOf(inner) ? left.over(left.left, top.over(inner, right))
                    : inner.over(left.over(left.left, inner.left), top.over(inner.right, right));
        }
        if (lean < -1) {
            Node<K, V> inner = right.left;
            return heightOf(right.right) >= heightOf(inner) ? right.over(top.over(left, inner), right.right)
                    : inner.over(top.over(left, inner.left), right.over(inner.right, right.right));
        }
        return top.over(left, right);
    }

    private static int heightOf(Node<?, ?> node) {
        return node == null ? 0 : node.height;
    }
}
