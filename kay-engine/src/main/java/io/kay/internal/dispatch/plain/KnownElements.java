package io.kay.internal.dispatch.plain;

import java.util.function.ObjIntConsumer;

import org.jspecify.annotations.Nullable;

/**
 * Objects for some indexes of a list, which follow when elements before them come or go. It is a treap whose nodes know
 * only the distance to their parent, so each step takes a logarithm of the objects, however far apart they are.
 */
final class KnownElements<E> {

    private @Nullable Node<E> root;
    private int random = 1;

    private static final class Node<E> {

        final int priority;
        /** Its index, less that of its parent. */
        int distance;
        @Nullable E element;
        @Nullable Node<E> left;
        @Nullable Node<E> right;

        Node(int priority, int distance, @Nullable E element) {
            this.priority = priority;
            this.distance = distance;
            this.element = element;
        }
    }

    @Nullable
    E get(int index) {
        for (Node<E> node = root; node != null; node = index < 0 ? node.left : node.right) {
            index -= node.distance;
            if (index == 0) {
                return node.element;
            }
        }
        return null;
    }

    void put(int index, @Nullable E element) {
        root = put(root, index, element);
    }

    private Node<E> put(@Nullable Node<E> node, int index, @Nullable E element) {
        if (node == null) {
            random = random * 1664525 + 1013904223;
            return new Node<>(random, index, element);
        }
        if (index == node.distance) {
            node.element = element;
            return node;
        }
        boolean left = index < node.distance;
        Node<E> child = put(left ? node.left : node.right, index - node.distance, element);
        boolean rises = child.priority > node.priority;
        if (left) {
            node.left = rises ? moved(child.right, child.distance) : child;
            child.right = rises ? node : child.right;
        } else {
            node.right = rises ? moved(child.left, child.distance) : child;
            child.left = rises ? node : child.left;
        }
        if (rises) {
            child.distance += node.distance;
            node.distance -= child.distance;
        }
        return rises ? child : node;
    }

    /** Adds a distance to all indexes from one on. */
    void shift(int from, int distance) {
        boolean parentMoves = false;
        for (Node<E> node = root; node != null; node = parentMoves ? node.left : node.right) {
            from -= node.distance;
            boolean moves = from <= 0;
            node.distance += (moves ? distance : 0) - (parentMoves ? distance : 0);
            parentMoves = moves;
        }
    }

    /** Forgets a range, and closes the gap. */
    void remove(int from, int to) {
        root = without(root, from, to);
        shift(to, from - to);
    }

    private @Nullable Node<E> without(@Nullable Node<E> node, int from, int to) {
        if (node == null) {
            return null;
        }
        int index = node.distance;
        if (from < index) {
            node.left = without(node.left, from - index, to - index);
        }
        if (index + 1 < to) {
            node.right = without(node.right, from - index, to - index);
        }
        return index < from || index >= to ? node : moved(joined(node.left, node.right), index);
    }

    private @Nullable Node<E> joined(@Nullable Node<E> left, @Nullable Node<E> right) {
        if (left == null || right == null) {
            return left == null ? right : left;
        }
        if (left.priority > right.priority) {
            left.right = joined(left.right, moved(right, -left.distance));
            return left;
        }
        right.left = joined(moved(left, -right.distance), right.left);
        return right;
    }

    private @Nullable Node<E> moved(@Nullable Node<E> node, int distance) {
        if (node != null) {
            node.distance += distance;
        }
        return node;
    }

    void clear() {
        root = null;
    }

    /** Gives each object with its index, in ascending order. */
    void forEach(ObjIntConsumer<E> action) {
        forEach(root, 0, action);
    }

    private void forEach(@Nullable Node<E> node, int index, ObjIntConsumer<E> action) {
        for (; node != null; node = node.right) {
            index += node.distance;
            forEach(node.left, index, action);
            if (node.element != null) {
                action.accept(node.element, index);
            }
        }
    }
}
