package org.quorate.rename;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.quorate.config.ClusterConfig;
import org.quorate.config.FormerNames;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginFaultException;
import org.quorate.containment.PluginOrigin;
import org.quorate.spi.rename.NodeReferences;
import org.quorate.spi.rename.NodeRename;
import org.quorate.support.Renaming;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Calls the {@link NodeReferences} of this node. Used by one thread. */
final class Participant {
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration APPLY_TIMEOUT = Duration.ofMinutes(9);

    /** Returns what the service is waiting for. */
    private interface Call {
        Optional<String> run() throws IOException, TreeException, InterruptedException;
    }

    private final ClusterTree tree;
    private final Supplier<ClusterConfig> active;
    private final Supplier<List<NodeReferences>> services;
    private final LocalJournal journal;

    /** The services that have resumed and caught up since they were registered or last suspended. */
    private final Set<NodeReferences> current = Collections.newSetFromMap(new IdentityHashMap<>());

    Participant(
            ClusterTree tree,
            Supplier<ClusterConfig> active,
            Supplier<List<NodeReferences>> services,
            LocalJournal journal) {
        this.tree = tree;
        this.active = active;
        this.services = services;
        this.journal = journal;
    }

    /** Lists the changes and the obstacles. */
    Report plan(NodeRename names) throws InterruptedException {
        var all = new Report(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (var service : services.get()) {
            var changes = new ChangeList(tree);
            call(service, "describe", CALL_TIMEOUT, () -> {
                        service.describe(names, changes);
                        findLeftovers(service, names).forEach(changes::obstacle);
                        return Optional.empty();
                    })
                    .ifPresentOrElse(all.problems()::add, () -> {
                        all.shared().addAll(changes.report().shared());
                        all.local().addAll(changes.report().local());
                        all.problems().addAll(changes.report().problems());
                    });
        }
        return all;
    }

    /** What a removed node has left under the new name, such as its fence device, would apply to the renamed one. */
    private List<String> findLeftovers(NodeReferences service, NodeRename names)
            throws IOException, TreeException, InterruptedException {
        var name = names.newName();
        if (active.get().nodes().stream()
                .anyMatch(node -> FormerNames.withoutDomain(node.name()).equals(name))) {
            return List.of(); // the coordinator reports that
        }
        var reverse = new ChangeList(tree);
        service.describe(new NodeRename(name, names.oldName()), reverse);
        return reverse.referring().stream()
                .map(path -> path + " refers to an earlier node " + name + ", and would apply to " + names.oldName()
                        + "; remove that reference")
                .toList();
    }

    /** Suspends the services, and returns what they are waiting for. */
    List<String> suspend(NodeRename names) throws InterruptedException {
        current.clear();
        var problems = new ArrayList<String>();
        for (var service : services.get()) {
            call(service, "suspend", CALL_TIMEOUT, () -> service.suspend(names)).ifPresent(problems::add);
        }
        return problems;
    }

    /** Changes the references, and returns the failures. */
    List<String> apply(NodeRename names) throws InterruptedException {
        var problems = new ArrayList<String>();
        for (var service : services.get()) {
            call(service, "describe", APPLY_TIMEOUT, () -> {
                        journal.retain(FormerNames.of(active.get().document()));
                        var changes = new ChangeList(tree);
                        service.describe(names, changes);
                        changes.applyShared();
                        applyLocal(service, names);
                        return Optional.empty();
                    })
                    .ifPresent(problems::add);
        }
        return problems;
    }

    private void applyLocal(NodeReferences service, NodeRename names)
            throws IOException, TreeException, InterruptedException {
        if (!journal.contains(names.oldName(), service)) {
            var changes = new ChangeList(tree);
            service.describe(names, changes);
            changes.applyLocal();
            journal.add(names.oldName(), service);
        }
    }

    /** Applies the local changes of missed renames and resumes the services. Returns why that is not complete. */
    List<String> resume() throws InterruptedException {
        var present = services.get();
        current.removeIf(known -> present.stream().noneMatch(service -> service == known));
        if (current.size() == present.size()) {
            return List.of();
        }
        try {
            // A node that is cut off may have seen a rollback which the majority never received.
            ClusterTree.await(tree.sync());
        } catch (TreeException e) {
            return List.of(String.valueOf(e.getMessage()));
        }
        var problems = new ArrayList<String>();
        var former = FormerNames.of(active.get().document());
        for (var service : present) {
            if (!current.contains(service) && !Renaming.isUnderWay(tree)) {
                // A graph that cannot be moved must not keep a service suspended.
                var missed = call(service, "describe", CALL_TIMEOUT, () -> catchUp(service, former));
                var suspended = call(service, "resume", CALL_TIMEOUT, () -> {
                    service.resume();
                    return Optional.empty();
                });
                missed.or(() -> suspended).ifPresentOrElse(problems::add, () -> current.add(service));
            }
        }
        return problems;
    }

    private Optional<String> catchUp(NodeReferences service, FormerNames former)
            throws IOException, TreeException, InterruptedException {
        journal.retain(former);
        for (var name : former.currentNames().entrySet()) {
            applyLocal(service, new NodeRename(name.getKey(), name.getValue()));
        }
        return Optional.empty();
    }

    /** Returns the service's result, or its failure. */
    private static Optional<String> call(NodeReferences service, String method, Duration timeout, Call call)
            throws InterruptedException {
        try {
            return PluginCalls.call(service, "NodeReferences." + method, timeout, () -> {
                try {
                    return call.run();
                } catch (IOException | TreeException e) {
                    return Optional.of(PluginOrigin.of(service).name() + ": " + e.getMessage());
                }
            });
        } catch (PluginFaultException e) {
            return Optional.of(e.getMessage() + "; repair or stop that bundle");
        }
    }
}
