package org.quorate.rename;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.quorate.config.FormerNames;
import org.quorate.node.NodeIdentity;
import org.quorate.rename.Members.Step;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.rename.NodeRename;
import org.quorate.support.Renaming;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Records a rename and reports its progress. The cluster completes it whether or not the command keeps running. */
record RenameCommand(ClusterTree tree, Coordinator coordinator, Supplier<ClusterState> state, NodeIdentity self) {
    /** Excludes other changes of the node list while the record is written. */
    private static final String LOCK = "file-corosync_conf";

    /** The lock of a node that has failed expires after 120 s. */
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(130);

    private static final Duration POLL = Duration.ofMillis(200);
    private static final int MAX_MENTIONS = 20;

    /** Returns the changes. With obstacles, it passes the changes to the consumer instead, and fails. */
    List<String> dryRun(NodeRename names, Consumer<String> progress)
            throws CommandFailedException, TreeException, InterruptedException {
        if (isRecorded(names)) {
            return List.of(isUnderWay(names) ? "The rename is under way." : "Nothing to do: " + result(names));
        }
        var plan = plan(names);
        var lines = new ArrayList<>(plan.shared());
        lines.addAll(plan.local());
        var edited = new HashSet<>(plan.shared());
        lines.addAll(mentions(names).stream()
                .filter(path -> !edited.contains(ChangeList.EDIT + path))
                .map(path -> "keep " + path + ", which mentions " + names.oldName() + "; check it yourself")
                .toList());
        if (!plan.problems().isEmpty()) {
            lines.forEach(progress);
            throw refusal(names, plan.problems());
        }
        lines.add("No obstacle was found. Nothing was changed.");
        return lines;
    }

    /** Blocks until the rename is complete or rolled back. */
    List<String> run(NodeRename names, Consumer<String> progress)
            throws CommandFailedException, TreeException, InterruptedException {
        if (!isRecorded(names)) {
            record(names, progress);
        }
        awaitEnd(names, progress);
        if (!isDone(names)) {
            throw new CommandFailedException(
                    "node " + names.oldName() + " keeps its name; the rename was " + Coordinator.message(tree));
        }
        awaitResumption(names, progress);
        var lines = new ArrayList<>(List.of(result(names)));
        var mentions = mentions(names);
        if (!mentions.isEmpty()) {
            lines.add("These files still mention " + names.oldName() + "; check them: "
                    + mentions.stream().limit(MAX_MENTIONS).collect(Collectors.joining(", "))
                    + (mentions.size() > MAX_MENTIONS ? " and " + (mentions.size() - MAX_MENTIONS) + " more" : ""));
        }
        return lines;
    }

    private String result(NodeRename names) {
        boolean online = state.get()
                .find(names.newName())
                .filter(node -> state.get().ring().contains(node.nodeId()))
                .isPresent();
        return "Node " + names.oldName() + " is now " + names.newName() + "."
                + (online ? "" : " It takes that name when it starts.");
    }

    private List<String> mentions(NodeRename names) {
        return Mentions.of(names.oldName(), tree.snapshot());
    }

    /** Returns whether this rename has begun or is complete. A node that has just restarted needs a moment to know. */
    private boolean isRecorded(NodeRename names) throws TreeException, InterruptedException {
        if (isUnderWay(names) || isDone(names)) {
            return true;
        }
        ClusterTree.await(tree.sync());
        return isUnderWay(names) || isDone(names);
    }

    private boolean isUnderWay(NodeRename names) {
        return RenameRecord.in(tree.snapshot()).map(RenameRecord::names).equals(Optional.of(names));
    }

    private boolean isDone(NodeRename names) {
        var former = FormerNames.of(state.get().config().document());
        return former.ofNode(names.newName()).contains(names.oldName());
    }

    private Report plan(NodeRename names) throws CommandFailedException, InterruptedException {
        var cluster = state.get();
        if (cluster.find(names.oldName()).isEmpty()) {
            var known = cluster.nodes().nodes().stream().map(ClusterState::name).toList();
            throw new CommandFailedException(
                    "node " + names.oldName() + " does not exist; the nodes are " + String.join(", ", known));
        }
        requireNoOther();
        return coordinator.plan(names);
    }

    private void requireNoOther() throws CommandFailedException {
        if (Renaming.isUnderWay(tree)) {
            throw new CommandFailedException(RenameRecord.in(tree.snapshot())
                    .map(other -> "node %1$s is being renamed; wait for that with 'quorate cluster rename %1$s %2$s'"
                            .formatted(other.names().oldName(), other.names().newName()))
                    .orElse("the record in " + Renaming.DIRECTORY + " is invalid; restore it from the history"));
        }
    }

    private static CommandFailedException refusal(NodeRename names, List<String> obstacles) {
        return new CommandFailedException("node " + names.oldName() + " cannot be renamed, and nothing was changed:"
                + obstacles.stream().map(line -> "\n  " + line).collect(Collectors.joining()));
    }

    private void record(NodeRename names, Consumer<String> progress)
            throws CommandFailedException, TreeException, InterruptedException {
        var obstacles = plan(names).problems();
        if (!obstacles.isEmpty()) {
            throw refusal(names, obstacles);
        }
        if (tree.locks().stream().anyMatch(lock -> lock.name().equals(LOCK) && !lock.expired())) {
            progress.accept("waiting for the lock of corosync.conf, for up to two minutes");
        }
        try (var _ = tree.lock(LOCK, LOCK_TIMEOUT)) {
            ClusterTree.await(tree.sync());
            var node = state.get().find(names.oldName());
            if (!isUnderWay(names) && node.isPresent()) {
                requireNoOther();
                int id = node.get().nodeId();
                var rename = new RenameRecord(id, names, state.get().ring().contains(id), false);
                tree.makeFolders(Renaming.DIRECTORY);
                new TreeMoves(tree).delete(Coordinator.MESSAGE);
                ClusterTree.await(tree.put(Renaming.PREPARED, rename.bytes()));
            }
        }
    }

    /** On the renamed node, the restart ends this wait, and the client repeats the command. */
    private void awaitEnd(NodeRename names, Consumer<String> progress) throws InterruptedException {
        var last = "";
        while (true) {
            String message;
            try {
                if (!isUnderWay(names)) {
                    ClusterTree.await(tree.sync()); // the end counts only once a quorum has it
                    if (!isUnderWay(names)) {
                        return;
                    }
                }
                message = tree.status().quorate() ? Coordinator.message(tree) : "waiting for quorum";
            } catch (TreeException _) {
                message = "waiting for quorum";
            }
            if (self.name().equals(names.oldName()) && isDone(names)) {
                message = "this node restarts, and the rename continues";
            }
            if (!message.isEmpty() && !message.equals(last) && !message.startsWith("rolled back")) {
                progress.accept(message);
            }
            last = message;
            Thread.sleep(POLL);
        }
    }

    private void awaitResumption(NodeRename names, Consumer<String> progress)
            throws CommandFailedException, InterruptedException {
        long deadline = System.nanoTime() + Coordinator.TIMEOUT.toNanos();
        var last = List.<String>of();
        while (!Renaming.isUnderWay(tree)) {
            var waiting = coordinator.ask(Step.FOLLOW, names).problems();
            if (waiting.isEmpty()) {
                return;
            }
            if (System.nanoTime() - deadline > 0) {
                throw new CommandFailedException(result(names)
                        + " Not all services have resumed, and the nodes keep trying: " + String.join("; ", waiting));
            }
            if (!waiting.equals(last)) {
                progress.accept("waiting: " + String.join("; ", waiting));
            }
            last = waiting;
            Thread.sleep(POLL.multipliedBy(5));
        }
    }
}
