package org.quorate.rename;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.config.ConfigurationException;
import org.quorate.config.FormerNames;
import org.quorate.config.SharedConfiguration;
import org.quorate.rename.Members.Step;
import org.quorate.spi.rename.NodeRename;
import org.quorate.support.Renaming;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/**
 * Takes a recorded rename to its end. The member with the lowest ID does that. It derives each step from the cluster file system, and
 * every step can be repeated, so another member continues after a failure. One thread calls {@link #advance}.
 */
final class Coordinator {
    /** Has what the coordinator is waiting for, or why it has rolled back. The command prints it. */
    static final String MESSAGE = Renaming.DIRECTORY + "/message";

    /** Stopping Proxmox VE's HA, or restarting a node, takes up to two minutes. */
    static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final System.Logger LOG = System.getLogger(Coordinator.class.getName());

    private final ClusterTree tree;
    private final SharedConfiguration configuration;
    private final Members members;
    private final Supplier<ClusterState> state;
    private final LongSupplier nanos;

    private @Nullable RenameRecord seen;
    private long seenNanos;

    Coordinator(
            ClusterTree tree,
            SharedConfiguration configuration,
            Members members,
            Supplier<ClusterState> state,
            LongSupplier nanos) {
        this.tree = tree;
        this.configuration = configuration;
        this.members = members;
        this.state = state;
        this.nanos = nanos;
    }

    /** Lists the changes and obstacles of all members. Any thread may call this. */
    Report plan(NodeRename names) throws InterruptedException {
        var cluster = state.get();
        var reports = ask(Step.PLAN, names);
        var shared = new LinkedHashSet<String>();
        shared.add(ChangeList.EDIT + "corosync.conf");
        shared.addAll(new NodeFiles(tree, names).describe());
        shared.addAll(reports.shared());
        var problems = new ArrayList<>(cluster.obstacles(names));
        if (!tree.snapshot().files("nodes/" + names.newName()).isEmpty()
                && cluster.find(names.newName()).isEmpty()) {
            problems.add("nodes/" + names.newName() + " has files of an earlier node; move or delete them");
        }
        problems.addAll(reports.problems());
        return new Report(List.copyOf(shared), reports.local(), problems);
    }

    /** Asks one member after the other, and names each in its lines. A problem that all of them report appears once. Any thread may call this. */
    Report ask(Step step, NodeRename names) throws InterruptedException {
        var cluster = state.get();
        var all = new Report(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        var reporters = new TreeMap<String, List<String>>();
        for (int id : cluster.capable()) {
            var report = members.ask(id, step, names);
            all.shared().addAll(report.shared());
            report.local().forEach(line -> all.local().add("on " + cluster.name(id) + ": " + line));
            report.problems().stream()
                    .distinct()
                    .forEach(problem -> reporters
                            .computeIfAbsent(problem, _ -> new ArrayList<>())
                            .add(cluster.name(id)));
        }
        reporters.forEach((problem, nodes) -> all.problems()
                .add(
                        nodes.size() == cluster.capable().size()
                                ? problem
                                : "on " + String.join(", ", nodes) + ": " + problem));
        return all;
    }

    /** Performs the steps that are possible now. Fails without quorum. */
    void advance() throws TreeException, InterruptedException {
        ClusterTree.await(tree.sync()); // a commit counts only once a quorum has it
        var rename = RenameRecord.in(tree.snapshot()).orElse(null);
        if (rename == null) {
            return;
        }
        if (!rename.equals(seen)) {
            seen = rename;
            seenNanos = nanos.getAsLong();
        }
        if (rename.committed()) {
            complete(rename);
        } else {
            prepare(rename.names());
        }
    }

    /** Restarts the timeout, because this node has not been able to coordinate. */
    void pause() {
        seen = null;
    }

    private boolean isOverdue() {
        return nanos.getAsLong() - seenNanos > TIMEOUT.toNanos();
    }

    private void prepare(NodeRename names) throws TreeException, InterruptedException {
        var waiting = follow(names);
        if (!waiting.isEmpty() && !isOverdue()) {
            announceWait(waiting);
            return;
        }
        // No migration begins now, so this check holds until the end.
        var obstacles = waiting.isEmpty() ? plan(names).problems() : waiting;
        if (obstacles.isEmpty()) {
            // The commit and a rollback both consume this file, so only one of them succeeds.
            ClusterTree.await(tree.rename(Renaming.PREPARED, Renaming.COMMITTED));
        } else {
            announce("rolled back: " + String.join("; ", obstacles));
            ClusterTree.await(tree.delete(Renaming.PREPARED));
            pause();
        }
    }

    private List<String> follow(NodeRename names) throws InterruptedException {
        var cluster = state.get();
        var waiting = new ArrayList<>(ask(Step.FOLLOW, names).problems());
        cluster.incapable()
                .forEach(
                        id -> waiting.add(
                                "node " + cluster.name(id)
                                        + " is starting or stopping, or runs corosync or a release before 0.4.0, and must be upgraded or stopped"));
        if (!state.get().capable().equals(cluster.capable())) {
            waiting.add("the membership has changed");
        }
        return waiting;
    }

    private void complete(RenameRecord rename) throws TreeException, InterruptedException {
        var names = rename.names();
        var files = new NodeFiles(tree, names);
        if (state.get().find(names.newName()).isEmpty()) {
            announce("changing corosync.conf");
            files.copySettings();
            var failure = changeConfiguration(names);
            if (failure.isPresent()) {
                announceWait(List.of(failure.get()));
                return;
            }
        }
        // No member runs under the old name once all have replied. One that returns later finds its new name in the
        // files.
        var waiting = follow(names);
        if (rename.wasOnline() && !state.get().capable().contains(rename.nodeId()) && !isOverdue()) {
            waiting = List.of("node " + names.newName() + " is restarting");
        }
        if (waiting.isEmpty()) {
            announce("changing the references");
            files.move();
            waiting = ask(Step.APPLY, names).problems();
        }
        if (!waiting.isEmpty()) {
            announceWait(waiting);
            return;
        }
        files.deleteOld();
        new TreeMoves(tree).delete(MESSAGE);
        ClusterTree.await(tree.delete(Renaming.COMMITTED));
        LOG.log(Level.INFO, "node {0} is renamed to {1}", names.oldName(), names.newName());
        pause();
    }

    private Optional<String> changeConfiguration(NodeRename names) throws InterruptedException {
        var addresses = new TreeMap<Integer, String>();
        state.get()
                .find(names.oldName())
                .ifPresent(node -> node.addresses()
                        .forEach((link, address) ->
                                addresses.put(link, address.getAddress().getHostAddress())));
        if (addresses.isEmpty()) {
            return Optional.of("corosync.conf no longer lists " + names.oldName() + "; restore its entry");
        }
        try {
            configuration.change(file -> FormerNames.of(file).contains(names.oldName())
                    ? file
                    : FormerNames.rename(file, names.oldName(), names.newName(), addresses));
            return Optional.empty();
        } catch (ConfigurationException e) {
            return Optional.of(e.problems().getFirst().toString());
        }
    }

    private void announceWait(List<String> reasons) throws TreeException, InterruptedException {
        announce("waiting: " + String.join("; ", reasons));
    }

    private void announce(String message) throws TreeException, InterruptedException {
        if (!message.equals(message(tree))) {
            LOG.log(Level.INFO, "rename: {0}", message);
            ClusterTree.await(tree.put(MESSAGE, message.getBytes(UTF_8)));
        }
    }

    static String message(ClusterTree tree) throws TreeException {
        return new String(tree.contentOrEmpty(MESSAGE), UTF_8);
    }
}
