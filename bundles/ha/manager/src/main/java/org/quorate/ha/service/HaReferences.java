package org.quorate.ha.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.KnownNodes;
import org.quorate.ha.DisarmMode;
import org.quorate.ha.manager.Request;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.spi.rename.NodeReferences;
import org.quorate.spi.rename.NodeRename;
import org.quorate.spi.rename.RenameChanges;
import org.quorate.tree.AbsentNode;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** Disarms HA during a rename, and gives the node's claims its new name. */
@Component
public final class HaReferences implements NodeReferences {
    /** The request that arms HA again. Moving it to the other requests submits it exactly once. */
    private static final String RESTORE = "ha/after-rename";

    private final ClusterTree tree;
    private final HaFiles files;
    private final KnownNodes nodes;
    private final String self;
    private final Demands demands;

    /** Called by the component runtime. */
    @Activate
    public HaReferences(
            @Reference ClusterTree tree,
            @Reference KnownNodes nodes,
            @Reference NodeIdentity self,
            @Reference Demands demands) {
        this.tree = tree;
        this.files = new HaFiles(tree);
        this.nodes = nodes;
        this.self = self.name();
        this.demands = demands;
    }

    private boolean hasServices() {
        return !files.resourceSections().isEmpty() || !files.plan().services().isEmpty();
    }

    @Override
    public void describe(NodeRename rename, RenameChanges changes) {
        var absent = tree.absentNodes();
        var stranded = new TreeSet<String>();
        files.claims()
                .forEach((service, claims) -> claims.forEach(claim -> {
                    if (claim.node().equals(rename.oldName())) {
                        var directory = ClaimIndex.DIRECTORY + "/" + service + "/";
                        changes.move(
                                directory + rename.oldName() + "." + claim.boot(),
                                directory + rename.newName() + "." + claim.boot());
                        stranded.add(service);
                    }
                }));
        changes.move("ha/ocf/" + rename.oldName(), "ha/ocf/" + rename.newName());
        if (isFenced(rename)) {
            // The record of the fence keeps the old name, so the services in this status would count as running again.
            changes.delete(HaFiles.status(rename.newName()));
        }
        if (!hasServices()) {
            return;
        }
        changes.note("disarm HA, and arm it again");
        boolean offline = absent.stream().anyMatch(node -> node.name().equals(rename.oldName()));
        if (offline) {
            demands.find(ResourceManager.class).ifPresent(ha -> stranded.addAll(ha.servicesOn(rename.oldName())));
        }
        if (offline && !stranded.isEmpty()) {
            changes.obstacle("node " + rename.oldName() + " is offline, and has HA services ("
                    + String.join(", ", stranded) + "); start it, or fence it and wait for their recovery");
        }
        if (!hasMajorityWithout(absent)) {
            changes.obstacle("HA needs more than half of the nodes' votes during a rename; start "
                    + String.join(", ", absent.stream().map(AbsentNode::name).toList()) + " first");
        }
    }

    /** Returns whether the renamed node is absent, and HA has nothing left on it. */
    private boolean isFenced(NodeRename rename) {
        return tree.absentNodes().stream().anyMatch(node -> node.name().equals(rename.newName()))
                && files.claims().values().stream()
                        .flatMap(List::stream)
                        .noneMatch(claim -> claim.node().equals(rename.oldName())
                                || claim.node().equals(rename.newName()))
                && tree.has("ha/fenced/" + rename.oldName());
    }

    /** Without a majority, startup fencing relies on what the members remember about the absent nodes, by name. */
    private boolean hasMajorityWithout(List<AbsentNode> absent) {
        var all = nodes.members().nodes();
        int missing = all.stream()
                .filter(node -> absent.stream().anyMatch(other -> other.nodeId() == node.nodeId()))
                .mapToInt(node -> node.votes())
                .sum();
        return missing == 0
                || 2 * missing < all.stream().mapToInt(node -> node.votes()).sum();
    }

    @Override
    public Optional<String> suspend(NodeRename rename) throws TreeException, InterruptedException {
        if (!hasServices()) {
            return Optional.empty();
        }
        // The master deletes a request after it has written the plan, so this order of reads misses neither.
        if (files.requests().isEmpty()) {
            var disarm = files.plan().disarm();
            if (disarm.isEmpty()) { // otherwise the operator's mode stays
                disarm();
            } else if (disarm.get().effective()
                    && demands.find(ResourceManager.class)
                            .filter(ResourceManager::isGuarded)
                            .isEmpty()) {
                return Optional.empty();
            }
        }
        return Optional.of("HA is disarming; see 'ha-manager status'");
    }

    private void disarm() throws TreeException, InterruptedException {
        var restore = new Request.Arming(Optional.empty());
        ClusterTree.await(tree.put(RESTORE, restore.text().getBytes(UTF_8)));
        files.ask(new Request.Arming(Optional.of(DisarmMode.IGNORE)), self);
        if (!tree.has(RESTORE)) { // another node has seen a rollback in between, and its request precedes this one
            ClusterTree.await(tree.put(RESTORE, restore.text().getBytes(UTF_8)));
        }
    }

    @Override
    public void resume() throws TreeException, InterruptedException {
        if (tree.has(RESTORE)) {
            tree.makeFolders(HaFiles.REQUESTS);
            try {
                ClusterTree.await(tree.rename(RESTORE, HaFiles.REQUESTS + "/" + self + "." + System.nanoTime()));
            } catch (TreeException e) {
                if (e.error() != TreeError.ENOENT) { // another node was faster
                    throw e;
                }
            }
        }
    }
}
