package org.quorate.tools.bench;

import java.util.List;
import java.util.random.RandomGenerator;
import org.quorate.launcher.StartException;
import org.quorate.tools.demo.DemoNet;

/** The network that connects the Quorate nodes. */
sealed interface Network {
    /** Returns a description for the report. */
    String text();

    /** Returns the address of a node, numbered from 1. */
    String address(int node);

    /** Returns the UDP port of the Quorate nodes. */
    int port();

    /** Returns the prefix that runs a command in the node's network. The prefix must {@code exec} the command. */
    List<String> inside(int node);

    /** Returns whether the nodes have their own mount namespaces. */
    boolean separateMounts();

    /** Removes the network. */
    void down() throws InterruptedException;

    /** An address of the loopback interface for each node. */
    record Loopback(DemoNet net) implements Network {
        static Loopback free(int nodes) throws StartException {
            return new Loopback(DemoNet.free(nodes, RandomGenerator.getDefault()));
        }

        @Override
        public String text() {
            return "loopback, " + net;
        }

        @Override
        public String address(int node) {
            return net.address(node);
        }

        @Override
        public int port() {
            return DemoNet.PORT;
        }

        @Override
        public List<String> inside(int node) {
            return List.of();
        }

        @Override
        public boolean separateMounts() {
            return false;
        }

        @Override
        public void down() {
            // Nothing to remove.
        }
    }

    /** A network namespace for each node, joined by a bridge. */
    record Separate(Namespaces namespaces) implements Network {
        /** Differs from the port of corosync, which runs in the same namespaces. */
        private static final int PORT = DemoNet.PORT + 10;

        @Override
        public String text() {
            return "network namespaces connected by a bridge, addresses from " + namespaces.address(1);
        }

        @Override
        public String address(int node) {
            return namespaces.address(node);
        }

        @Override
        public int port() {
            return PORT;
        }

        @Override
        public List<String> inside(int node) {
            return namespaces.argv("exec", Integer.toString(node));
        }

        @Override
        public boolean separateMounts() {
            return true;
        }

        @Override
        public void down() throws InterruptedException {
            namespaces.down();
        }
    }
}
