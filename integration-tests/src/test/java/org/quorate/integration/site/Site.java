package org.quorate.integration.site;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.quorate.integration.nodes.Requires;
import org.quorate.integration.packages.Containers;
import org.quorate.integration.packages.Debian;
import org.quorate.integration.packages.Packages;

/** Three Debian machines with a cluster of the packages, three networks, and local and shared storage. Start one per test class. */
public final class Site implements AutoCloseable {
    private static final int SIZE = 3;

    /** The roles of the three machines. Each shape has three votes. */
    public enum Shape {
        THREE_NODES,
        /** The third machine runs Debian's {@code corosync-qnetd}, which the nodes reach over the management network. */
        TWO_NODES_AND_QDEVICE
    }

    private final Path directory;
    private final Containers machines;
    private final List<Node> clones = new ArrayList<>();
    private final List<Node> hosts;
    private final List<Node> nodes;

    private Site(Path directory, Containers machines, Shape shape) {
        this.directory = directory;
        this.machines = machines;
        hosts = IntStream.rangeClosed(1, SIZE)
                .mapToObj(id -> new Node(id, machines, new Faults(directory, id)))
                .toList();
        nodes = shape == Shape.THREE_NODES ? hosts : hosts.subList(0, 2);
    }

    /** Starts three nodes with the {@linkplain Debian#selected selected release} in an empty directory, and waits until it is healthy. */
    public static Site start(Path directory) throws IOException {
        return start(directory, Debian.selected());
    }

    public static Site start(Path directory, Debian release) throws IOException {
        return start(directory, release, Shape.THREE_NODES);
    }

    public static Site start(Path directory, Debian release, Shape shape) throws IOException {
        Requires.programs("gcc", "nft", "tc");
        Packages.copyTo(directory.resolve("share/first"));
        var site = new Site(directory, new Containers(directory, SIZE, release), shape);
        try {
            var setup = shape == Shape.THREE_NODES
                    ? Scripts.command("site", "setup", directory)
                    : Scripts.command("site", "setup", "--qdevice", directory);
            setup.output();
            site.awaitHealthy();
            return site;
        } catch (AssertionError | RuntimeException e) {
            try (site) {
                site.printJournals();
            }
            throw e;
        }
    }

    /** Returns a node of the cluster; the first is 1. */
    public Node node(int id) {
        return nodes.get(id - 1);
    }

    /** Returns the nodes of the cluster, without the QNetd host. */
    public List<Node> nodes() {
        return nodes;
    }

    /** Returns the machine that runs the unit {@code corosync-qnetd}. */
    public Node qnetdHost() {
        if (!hasQnetdHost()) {
            throw new IllegalStateException("a site of three nodes has no QNetd host");
        }
        return hosts.getLast();
    }

    /** Copies a node's files and IP addresses to a new machine on the same switches. The clone is off, and has a number above 3. */
    public Node cloneOf(Node original) {
        int id = Integer.parseInt(Scripts.command("containers", "clone", directory, original.id())
                .output()
                .strip());
        var clone = new Node(id, machines, new Faults(directory, id));
        clones.add(clone);
        return clone;
    }

    /** Switches a clone off and disconnects it, because the interfaces of a container still answer ARP requests while it is off. */
    public void remove(Node clone) {
        clone.faults().cut(Network.values());
        clone.cutPower();
    }

    private boolean hasQnetdHost() {
        return nodes.size() < hosts.size();
    }

    /** Returns the directory that every node sees as {@code /share}. Its subdirectory {@code storage} is the storage {@code shared}. */
    public Path share() {
        return machines.share();
    }

    /** Returns the directory of a node's storage {@code local-dir}, which can be read while the node is off. */
    public Path disks(Node node) {
        return share().resolveSibling("disks").resolve(Integer.toString(node.id()));
    }

    /** Connects the nodes to a fence device that cuts their power, this long after they were lost. A fenced node stays off. */
    public void enableFencing(Duration delay) {
        delayFencing(delay);
        var devices = new StringBuilder("device pdu fence_site action=off\n");
        for (var node : nodes) {
            node.run("cp /opt/site/fence_site /usr/sbin");
            devices.append("connect pdu node=%s plug=%d\n".formatted(node, node.id()));
        }
        node(1).run("mkdir -p /etc/pve/ha; printf %s " + Scripts.quote(devices.toString()) + " >/etc/pve/ha/fence.cfg");
    }

    /** Changes that delay on the nodes that are on. */
    public void delayFencing(Duration delay) {
        var command = "quorate shell -c 'settings:set org.quorate.ha fence.delay.seconds " + delay.toSeconds() + "'";
        nodes.stream().filter(Node::isOn).forEach(node -> node.run(command));
    }

    /** Begins the description of a VM with an ID from 100 to 254. */
    public GuestBuilder guest(int id) {
        return new GuestBuilder(this, id);
    }

    /** Waits until every node has all votes, reaches its peers on both links, and can write. */
    public void awaitHealthy() {
        for (var node : nodes) {
            node.awaitVotes(SIZE);
            node.await("corosync-cfgtool -s | grep -cw connected", "^" + 2 * (nodes.size() - 1) + "\n");
            node.await("hostname >/etc/pve/local/probe; rm /etc/pve/local/probe; echo written", "^written");
        }
    }

    /** Switches clones off, removes all faults, boots the machines that are off, starts a stopped QNetd server, and waits until the site is healthy. Guests and files remain. */
    public void recover() {
        clones.stream().filter(Node::isOn).forEach(this::remove);
        hosts.forEach(node -> node.faults().heal());
        var off = hosts.stream().filter(node -> !node.isOn()).toList();
        off.forEach(Node::powerOn);
        off.forEach(node -> machines.awaitBoot(node.id()));
        if (hasQnetdHost()) {
            qnetdHost().run("systemctl start corosync-qnetd");
        }
        awaitHealthy();
    }

    /** Prints the end of each node's journal, and the logs of QEMU and of the tasks, for the report of a failed test. */
    public void printJournals() {
        nodes.forEach(node -> node.attempt("""
                journalctl --no-pager -n 150 -u 'quorate*'
                tail -v -n 30 /var/lib/quorate/state/replication/jobs/* || true
                find /var/lib/quorate/run/qemu/*/log /var/log/quorate/tasks -type f -exec tail -v -n 30 {} +"""));
        clones.stream().filter(Node::isOn).forEach(clone -> clone.attempt("journalctl --no-pager -n 80 -u quorate"));
        if (hasQnetdHost()) {
            qnetdHost().attempt("journalctl --no-pager -n 50 -u corosync-qnetd; corosync-qnetd-tool -lv");
        }
    }

    @Override
    public void close() throws IOException {
        machines.close();
    }
}
