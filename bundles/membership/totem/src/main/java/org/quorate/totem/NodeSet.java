package org.quorate.totem;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

/**
 * Some nodes, ascending by their ids, which have no sign. With each join it is asked for all nodes there are, which is
 * less work with an array than with a tree.
 */
final class NodeSet {
    private static final int FEW = 8;

    /** Moved down by half of all numbers, so that those without a sign have the order of those with one. */
    private int[] moved = new int[FEW];

    private int size;

    /** Answers whether it was missing. */
    boolean add(int node) {
        int place = place(node);
        if (place >= 0) {
            return false;
        }
        int free = -place - 1;
        if (size == moved.length) {
            moved = Arrays.copyOf(moved, 2 * size);
        }
        System.arraycopy(moved, free, moved, free + 1, size - free);
        moved[free] = node + Integer.MIN_VALUE;
        size++;
        return true;
    }

    void addAll(Collection<Integer> nodes) {
        for (int node : nodes) {
            add(node);
        }
    }

    void remove(int node) {
        int place = place(node);
        if (place >= 0) {
            size--;
            System.arraycopy(moved, place + 1, moved, place, size - place);
        }
    }

    void clear() {
        size = 0;
    }

    int size() {
        return size;
    }

    boolean contains(int node) {
        return place(node) >= 0;
    }

    boolean containsAll(Collection<Integer> nodes) {
        for (int node : nodes) {
            if (!contains(node)) {
                return false;
            }
        }
        return true;
    }

    /** As it is now. */
    List<Integer> toList() {
        return without(new NodeSet());
    }

    /** Those that none of the others has. */
    List<Integer> without(NodeSet... others) {
        var rest = new ArrayList<Integer>(size);
        for (int i = 0; i < size; i++) {
            int node = moved[i] + Integer.MIN_VALUE;
            if (!isInOne(others, node)) {
                rest.add(node);
            }
        }
        return Collections.unmodifiableList(rest);
    }

    private static boolean isInOne(NodeSet[] sets, int node) {
        for (var set : sets) {
            if (set.contains(node)) {
                return true;
            }
        }
        return false;
    }

    private int place(int node) {
        return Arrays.binarySearch(moved, 0, size, node + Integer.MIN_VALUE);
    }
}
