package org.quorate.simulator.node;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.simulator.world.Chance;
import org.quorate.simulator.world.Happening;
import org.quorate.simulator.world.World;

/** Those who use the cluster: they write files, take locks and send messages, now here, now there. */
public final class Client {
    private static final int WRITES = 0;
    private static final int MESSAGES = 1;
    /** The prefix of directories that are created once and deleted later, like an account that is revoked. */
    public static final String REVOCABLE = "r";

    /** The lock that they want. */
    public static final String LOCK = "priv/lock/one";

    /** Less than a lock lives, by any clock: who has not refreshed it for so long has given it up. */
    private static final long HOLDS_NANOS = 100 * World.SECOND;

    /** Where they keep configurations of guests. */
    public static final List<String> PLACES = List.of("nodes/a/qemu-server", "nodes/a/lxc", "nodes/b/qemu-server");

    /** The names of those: few, so that they meet. */
    public static final List<String> GUESTS = List.of("900.conf", "901.conf");

    private static final List<String> ABOVE_PLACES = List.of("nodes", "nodes/a", "nodes/b");

    private static final int SMALL = 300;
    private static final int LARGE = 200_000;

    private final World world;
    private final Chance writes;
    private final Chance messages;
    private final Map<SimulatedNode, Long> holders = new HashMap<>();
    private final FileUpdates updates;
    private int created;
    private int revocable;
    private int lastAcknowledged = -1;
    private int highestAcknowledged = -1;
    private boolean ended;

    /** Idle until it begins. */
    public Client(World world) {
        this.world = world;
        this.writes = world.chance(3);
        this.messages = world.chance(4);
        this.updates = new FileUpdates(world);
    }

    /** Begins. */
    public void begin() {
        beginWrites();
        next(MESSAGES);
    }

    /** Begins only the changes of files and locks. */
    public void beginWrites() {
        next(WRITES);
        updates.begin();
    }

    private void next(int what) {
        var setting = world.setting();
        long after = what == WRITES
                ? writes.exponential(setting.writeMeanNanos())
                : messages.exponential(setting.messageMeanNanos());
        world.at(world.now() + after, Happening.Kind.CLIENT, what, 0, 0, null);
    }

    /** Nobody wants anything any more. */
    public void end() {
        ended = true;
        updates.end();
    }

    /** Somebody does something. */
    public void act(int what) {
        if (ended) {
            return;
        }
        next(what);
        var chance = what == WRITES ? writes : messages;
        var node = world.nodes().get(chance.below(world.nodes().size()));
        int burst = chance.oneIn(8) ? 1 + chance.below(20) : 1;
        int kind = chance.below(26);
        int size = chance.oneIn(40) ? chance.below(LARGE) : chance.below(SMALL);
        if (!node.runs()) {
            return;
        }
        for (int i = 0; i < burst; i++) {
            if (what == WRITES) {
                write(node, kind, size);
            } else {
                send(node, kind, size);
            }
        }
        node.afterRequest();
    }

    private static void send(SimulatedNode node, int kind, int size) {
        if (kind == 0) {
            node.messenger().leaveOrJoin();
        } else {
            node.messenger().send(size);
        }
    }

    private void write(SimulatedNode node, int kind, int size) {
        var tree = node.tree();
        int which = writes.below(8);
        switch (kind) {
            case 0 -> tree.ask(new Change.Mkdir("d" + which), -1);
            case 1 -> tree.ask(new Change.Delete("d" + which), -1);
            case 2 -> tree.ask(new Change.Rename("f" + which, "d" + which + "/f"), -1);
            case 3 -> tree.ask(new Change.Rename("d" + which + "/f", "f" + which), -1);
            case 4, 5 -> tree.ask(new Change.Create("f" + which), -1);
            case 6, 7, 8 -> tree.ask(new Change.Write("f" + which, writes.below(100), content(size)), -1);
            case 9, 10, 11, 12 -> lock(node);
            case 13, 14 -> guest(tree);
            case 15 -> configure(tree);
            case 16 -> createRevocable(node);
            case 17, 18, 19 -> revoke(tree);
            default -> {
                int number = nextWrite();
                tree.ask(new Change.Mkdir(path(number)), number);
            }
        }
    }

    /** Creates an entry that a client will delete later, if the node runs. */
    public void createRevocable(SimulatedNode node) {
        if (node.runs()) {
            node.tree().ask(new Change.Mkdir(REVOCABLE + revocable++), -1);
            node.afterRequest();
        }
    }

    private void revoke(TreeProcess process) {
        var tree = process.tree();
        var entries = tree == null
                ? List.<Entry>of()
                : tree.children(0).stream()
                        .filter(entry -> entry.name().startsWith(REVOCABLE))
                        .toList();
        if (!entries.isEmpty()) {
            process.ask(
                    new Change.Delete(entries.get(writes.below(entries.size())).path()), -1);
        }
    }

    /** Returns the number for a new checked write. */
    int nextWrite() {
        return created++;
    }

    private static byte[] content(int size) {
        return "x".repeat(size).getBytes(StandardCharsets.US_ASCII);
    }

    /** The folder that a checked write makes: an empty file may be lost. */
    public static String path(int number) {
        return "w" + number;
    }

    /** The number of a checked write, by its folder; -1 for another entry. */
    public static int number(String name) {
        if (name.length() < 2 || name.charAt(0) != 'w') {
            return -1;
        }
        return Integer.parseInt(name, 1, name.length(), 10);
    }

    /** The number of the checked write that was acknowledged last, anywhere; -1 if none was. */
    int lastAcknowledged() {
        return lastAcknowledged;
    }

    /** Begins a checked write, and returns a condition that holds once it or a later one has been acknowledged. */
    public BooleanSupplier writeOn(SimulatedNode node) {
        int number = nextWrite();
        node.tree().ask(new Change.Mkdir(path(number)), number);
        node.afterRequest();
        return () -> highestAcknowledged >= number;
    }

    // ---- the configuration

    /** Mostly the next version, as seen from that node; but also an older one, or a file that is cut short. */
    private void configure(TreeProcess process) {
        var tree = process.tree();
        if (tree != null && tree.find(ConfigurationFollower.FILE) == null) {
            process.ask(new Change.Create(ConfigurationFollower.FILE), -1);
        }
        long version = writes.oneIn(4) ? writes.between(0, process.configVersion()) : process.configVersion() + 1;
        var text = ConfigurationFollower.text(version).getBytes(StandardCharsets.US_ASCII);
        process.ask(
                writes.oneIn(8)
                        ? new Change.Truncate(ConfigurationFollower.FILE, writes.below(text.length))
                        : new Change.Write(ConfigurationFollower.FILE, 0, text),
                -1);
    }

    // ---- guests

    /** One is made, moved, given another id or removed, whatever the others are doing with it. */
    private void guest(TreeProcess process) {
        var tree = process.tree();
        if (tree == null) {
            return;
        }
        Stream.concat(ABOVE_PLACES.stream(), PLACES.stream())
                .filter(folder -> tree.find(folder) == null)
                .forEach(folder -> process.ask(new Change.Mkdir(folder), -1));
        var path = anyGuest();
        process.ask(
                switch (writes.below(3)) {
                    case 0 -> new Change.Create(path);
                    case 1 -> new Change.Rename(path, anyGuest());
                    default -> new Change.Delete(path);
                },
                -1);
    }

    private String anyGuest() {
        return PLACES.get(writes.below(PLACES.size())) + "/" + GUESTS.get(writes.below(GUESTS.size()));
    }

    // ---- the lock

    private void lock(SimulatedNode node) {
        var process = node.tree();
        var tree = process.tree();
        if (tree == null) {
            return;
        }
        if (tree.find("priv") == null) {
            process.ask(new Change.Mkdir("priv"), -1);
        } else if (tree.find("priv/lock") == null) {
            process.ask(new Change.Mkdir("priv/lock"), -1);
        } else if (isHolder(node)) {
            var lock = tree.find(LOCK);
            // A merge or an expiry may have given it to another node.
            boolean own = lock != null && lock.writer() == node.id();
            if (writes.oneIn(3)) {
                holders.remove(node);
                if (lock != null && own) {
                    process.ask(new Change.Unlock(lock.checksum(), LOCK), -1);
                }
            } else if (lock != null && own) {
                process.ask(new Change.SetTime(LOCK, lock.mtimeSeconds()), -1);
            }
        } else {
            process.ask(new Change.Mkdir(LOCK), -1);
            process.askToUnlock(LOCK);
        }
    }

    private boolean isHolder(SimulatedNode node) {
        var until = holders.get(node);
        return until != null && node.now() < until;
    }

    /** Whether somebody on the node still believes that he holds the lock. */
    public boolean believesToHold(SimulatedNode node) {
        return node.isAlive() && isHolder(node);
    }

    /** A change was made. */
    public void acknowledged(SimulatedNode node, Request request) {
        if (request.number() >= 0) {
            lastAcknowledged = request.number();
            highestAcknowledged = Math.max(highestAcknowledged, lastAcknowledged);
        }
        if (request.change() instanceof Change.Mkdir(var path) && path.equals(LOCK)) {
            holders.put(node, request.askedNanos() + HOLDS_NANOS);
            world.judge().acquired(node, request);
        }
        if (request.change() instanceof Change.SetTime(var path, int _)
                && path.equals(LOCK)
                && world.judge().renewalCounts()) {
            holders.replace(node, request.askedNanos() + HOLDS_NANOS);
        }
    }

    /** The process of the node is gone, and what it held with it. */
    public void died(SimulatedNode node) {
        holders.remove(node);
        updates.died(node);
    }
}
