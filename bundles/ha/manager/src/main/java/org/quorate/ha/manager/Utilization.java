package org.quorate.ha.manager;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import org.quorate.ha.manager.Loads.Amount;
import org.quorate.ha.manager.Loads.Node;

/** The load of the usable nodes, as it is or as it would be. Immutable. */
final class Utilization {
    /** Of the average and the highest CPU load, and of the average and the highest memory load. Memory cannot be overcommitted. */
    private static final double[] WEIGHTS = {1, 2, 5, 10};

    private final Map<String, Node> nodes;

    private Utilization(Map<String, Node> nodes) {
        this.nodes = nodes;
    }

    /** Returns the nodes with their measured load or with none; empty unless the capacity of each is known. */
    static Optional<Utilization> of(Set<String> names, Loads loads, boolean measured) {
        var nodes = new TreeMap<String, Node>();
        for (var name : names) {
            var node = loads.nodes().get(name);
            if (node == null || node.capacity().cpu() <= 0 || node.capacity().memory() <= 0) {
                return Optional.empty();
            }
            nodes.put(name, measured ? node : new Node(node.capacity(), Amount.ZERO));
        }
        return Optional.of(new Utilization(nodes));
    }

    /** Returns the index of the best alternative; of several, the first. */
    static int best(List<Utilization> alternatives) {
        return Topsis.best(alternatives.stream().map(Utilization::criteria).toList(), WEIGHTS);
    }

    /** Returns what a guest of that size may use on a node. */
    Amount reserved(Amount size, String name) {
        var node = nodes.get(name);
        return size.cpu() == 0 && node != null ? new Amount(node.capacity().cpu(), size.memory()) : size;
    }

    Utilization plus(String name, Amount amount) {
        var next = new TreeMap<>(nodes);
        next.computeIfPresent(
                name, (_, node) -> new Node(node.capacity(), node.used().plus(amount)));
        return new Utilization(next);
    }

    Utilization minus(String name, Amount amount) {
        var next = new TreeMap<>(nodes);
        next.computeIfPresent(
                name, (_, node) -> new Node(node.capacity(), node.used().minus(amount)));
        return new Utilization(next);
    }

    /** Returns the standard deviation of the nodes' loads divided by their mean. A node's load is the mean of CPU and memory. */
    double imbalance() {
        var loads = sorted(node -> (cpu(node) + memory(node)) / 2);
        double mean = Arrays.stream(loads).average().orElse(0);
        return mean == 0
                ? 0
                : rootMeanSquare(Arrays.stream(loads).map(load -> load - mean).toArray()) / mean;
    }

    private double[] criteria() {
        var cpu = sorted(Utilization::cpu);
        var memory = sorted(Utilization::memory);
        int last = cpu.length - 1;
        return new double[] {1 + rootMeanSquare(cpu), 1 + cpu[last], 1 + rootMeanSquare(memory), 1 + memory[last]};
    }

    /** Sorts the values, so that rounding does not depend on which node has which load. */
    private double[] sorted(ToDoubleFunction<Node> value) {
        return nodes.values().stream().mapToDouble(value).sorted().toArray();
    }

    private static double rootMeanSquare(double[] values) {
        return Math.sqrt(
                Arrays.stream(values).map(value -> value * value).average().orElse(0));
    }

    private static double cpu(Node node) {
        return node.used().cpu() / node.capacity().cpu();
    }

    private static double memory(Node node) {
        return node.used().memory() / node.capacity().memory();
    }
}
