package org.quorate.clusterfs.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.replica.Partitions.apply;
import static org.quorate.clusterfs.replica.Partitions.files;
import static org.quorate.clusterfs.replica.Partitions.put;

import java.util.Set;
import java.util.TreeSet;
import org.quorate.clusterfs.tree.Change.Delete;
import org.quorate.clusterfs.tree.Change.Mkdir;
import org.quorate.clusterfs.tree.Change.Rename;
import org.quorate.clusterfs.tree.Change.SetTime;
import org.quorate.clusterfs.tree.Tree;

/** Makes the changes of Proxmox VE's HA daemons for one service, VM 100. */
final class ProxmoxHa {
    static final String STATUS = "ha/manager_status";
    static final String RESOURCES = "ha/resources.cfg";

    private static final int ROUND_SECONDS = 10;

    final SimulatedGroup group;

    /** The nodes whose agents hold their locks. */
    private final Set<Integer> agents = new TreeSet<>();

    /** Starts the service on node 2 of a started group. */
    ProxmoxHa(SimulatedGroup group) {
        this.group = group;
        apply(group, 2, new Mkdir("priv"), new Mkdir("priv/lock"));
        group.nodes.keySet().forEach(id -> put(group, 2, "nodes/n" + id + "/qemu-server/keep", ""));
        put(group, 2, guest(2), "memory: 64");
        put(group, 2, RESOURCES, "ct: 7\n\tstate ignored\n\nvm: 100\n\tstate started\n");
        put(group, 2, STATUS, "n2");
        startAgent(2);
        run(60);
    }

    static String guest(int node) {
        return "nodes/n" + node + "/qemu-server/100.conf";
    }

    static String lock(int node) {
        return "priv/lock/ha_agent_n" + node + "_lock";
    }

    /** Lets time pass, in which the agents renew their locks. */
    void run(int seconds) {
        for (int passed = 0; passed < seconds; passed += ROUND_SECONDS) {
            group.pass(ROUND_SECONDS);
            agents.forEach(this::renew);
        }
    }

    void renew(int node) {
        apply(group, node, new SetTime(lock(node), group.node(node).now().seconds()));
    }

    void startAgent(int node) {
        take(node, lock(node));
        agents.add(node);
    }

    /** Releases the lock, as a clean stop does. */
    void stopAgent(int node) {
        agents.remove(node);
        apply(group, node, new Delete(lock(node)));
    }

    /** Stops the renewals of an agent that has lost quorum. */
    void hang(int node) {
        agents.remove(node);
    }

    void powerOff(int... nodes) {
        for (int node : nodes) {
            agents.remove(node);
            group.node(node).commit();
            group.node(node).crash();
        }
        group.settle();
    }

    /** Takes the failed node's lock after it has expired, moves the guest and starts it. */
    void recover(int from, int to) {
        run(130);
        take(to, lock(from));
        apply(group, to, new Rename(guest(from), guest(to)));
        put(group, to, STATUS, "n" + to);
        if (!agents.contains(to)) {
            startAgent(to);
        }
        run(60);
    }

    private void take(int node, String lock) {
        if (group.settle().node(node).tree().find(lock) != null) {
            apply(group, node, new Delete(lock));
        }
        apply(group, node, new Mkdir(lock));
    }

    static boolean holdsLock(Tree tree, int node) {
        var lock = tree.find(lock(node));
        return lock != null && lock.writer() == node;
    }

    /** Asserts that all nodes have the guest's configuration and the manager's status for this node. */
    void assertServiceOn(int node) {
        assertThat(files(group.agreed())).containsKey(guest(node)).containsEntry(STATUS, "n" + node);
    }
}
