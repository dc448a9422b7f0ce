package org.quorate.guest.migration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.quorate.guest.GuestException;
import org.quorate.pve.formats.DatacenterConfig;
import org.quorate.pve.formats.GuestType;

/** Two nodes with the real migration code, and guest 100 on the first. Each call of a fake is two steps, at which a fault can strike. */
final class FakeCluster {
    static final long GUEST = 100;

    enum Fault {
        /** The call fails: before it has an effect, or afterwards. */
        FAIL,
        CUT,
        KILL_SOURCE,
        KILL_TARGET,
        CRASH_SOURCE,
        CRASH_TARGET
    }

    final GuestType type;
    final FakeNode source;
    final FakeNode target;
    final Map<String, String> settings = new TreeMap<>();
    final Map<String, String> users = new HashMap<>();
    final Map<String, String> files = new ConcurrentHashMap<>();
    final Map<Integer, Fault> faults = new ConcurrentHashMap<>();
    final List<String> steps = new CopyOnWriteArrayList<>();
    final List<String> log = new CopyOnWriteArrayList<>();
    final List<String> violations = new CopyOnWriteArrayList<>();
    final List<String> connections = new CopyOnWriteArrayList<>();
    final Set<FakeConnection> open = ConcurrentHashMap.newKeySet();
    final Queue<Thread> threads = new ConcurrentLinkedQueue<>();
    String sections = "";
    volatile Optional<String> staleCopy = Optional.empty();
    /** The step at which the source's machine fails. */
    String fatalStep = "";

    FakeNode owner;
    int writer;
    long version;
    /** Increases whenever the guest begins to run, which outdates all other copies of its memory. */
    int generation;

    volatile boolean cut;

    /** Whether the source has been removed from the cluster. */
    volatile boolean sourceRemoved;

    FakeCluster(Path directory, GuestType type) throws IOException {
        this.type = type;
        Files.createDirectories(directory);
        source = new FakeNode(this, 1, directory);
        target = new FakeNode(this, 2, directory);
        owner = source;
        files.put("storage.cfg", """
                dir: local
                \tpath /local
                \tcontent images,rootdir

                dir: other
                \tpath /other
                \tcontent images,rootdir
                """);
    }

    /** Counts a step, and returns whether the call must fail. */
    synchronized boolean step(String name) {
        var fault = name.equals(fatalStep) ? Fault.CRASH_SOURCE : faults.get(steps.size());
        steps.add(fault == null ? name : name + " <" + fault + ">");
        switch (fault) {
            case CUT -> {
                cut = true;
                open.forEach(FakeConnection::close);
            }
            case KILL_SOURCE, CRASH_SOURCE -> source.kill(fault == Fault.CRASH_SOURCE);
            case KILL_TARGET, CRASH_TARGET -> target.kill(fault == Fault.CRASH_TARGET);
            case null, default -> {}
        }
        return fault == Fault.FAIL;
    }

    Request request(Map<String, String> parameters) throws GuestException {
        var defaults = DatacenterConfig.parse(source.services().read(DatacenterConfig.FILE));
        return Request.parse(type.id(), GUEST, target.name, parameters, defaults);
    }

    void migrate(Map<String, String> parameters) throws GuestException, InterruptedException {
        migrate(request(parameters));
    }

    void migrate(Request request) throws GuestException, InterruptedException {
        var migrator = source.migrator();
        try {
            migrator.migrate(request, log::add);
        } finally {
            joinThreads();
        }
    }

    /** Repairs the link, restarts the nodes, and lets them settle until nothing remains. */
    void recover(List<FakeNode> order) throws IOException, InterruptedException {
        for (int round = 0; round < 20; round++) {
            boolean remains = false;
            for (var node : order) {
                cut = false;
                try {
                    remains |= node.migrator().settleAll();
                } catch (FakeNode.KilledException _) {
                    remains = true;
                }
                joinThreads();
            }
            if (!remains) {
                return;
            }
        }
        violations.add("the nodes do not finish");
    }

    private void joinThreads() throws InterruptedException {
        for (var thread = threads.poll(); thread != null; thread = threads.poll()) {
            thread.join();
        }
    }

    synchronized String configuration() {
        var text = new StringBuilder();
        settings.forEach(
                (key, value) -> text.append(key).append(": ").append(value).append('\n'));
        return text + sections;
    }
}
