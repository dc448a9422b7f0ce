package org.quorate.ha.manager;

import java.util.Map;

/**
 * The capacity and usage of nodes and guests.
 *
 * @param nodes by name; a node that has not reported its capacity is missing
 * @param guests by service id, whether or not HA manages them
 */
public record Loads(Map<String, Node> nodes, Map<String, Guest> guests) {
    /** Nothing is known, so services are counted. */
    public static final Loads UNKNOWN = new Loads(Map.of(), Map.of());

    /** Takes copies. */
    public Loads {
        nodes = Map.copyOf(nodes);
        guests = Map.copyOf(guests);
    }

    /** CPU time in cores, and memory in bytes. */
    public record Amount(double cpu, double memory) {
        /** Nothing. */
        public static final Amount ZERO = new Amount(0, 0);

        /** Returns the sum. */
        public Amount plus(Amount other) {
            return new Amount(cpu + other.cpu, memory + other.memory);
        }

        /** Returns the difference, at least zero. */
        public Amount minus(Amount other) {
            return new Amount(Math.max(0, cpu - other.cpu), Math.max(0, memory - other.memory));
        }
    }

    /** A node and its measured usage, which includes its guests. */
    public record Node(Amount capacity, Amount used) {}

    /**
     * A guest.
     *
     * @param node the node that has its configuration
     * @param size as configured; 0 CPUs stands for all CPUs of the node
     * @param used as measured while it runs
     */
    public record Guest(String node, boolean running, Amount size, Amount used) {}
}
