package org.quorate.storage.claims;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.pve.formats.GuestType;
import org.quorate.storage.ClaimedVolume;
import org.quorate.storage.StorageException;
import org.quorate.tree.AbsentNode;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/**
 * Reads the claims of the other nodes, and decides which still bind this one. A claim never expires, because the process behind it does not.
 *
 * @param removed accepts the name of a node that is known not to belong to the cluster
 */
public record OtherNodes(ClaimFiles files, String self, Predicate<String> removed) {
    /** Returns the claims of the other nodes on volumes with the same owner as that of a claim. */
    public List<Claim> claimsNear(Claim claim) throws TreeException {
        var claims = new ArrayList<Claim>();
        for (var node : files.nodes()) {
            if (!node.equals(self)) {
                claims.addAll(files.read(node, claim.owner()));
            }
        }
        return claims;
    }

    /**
     * An online node withdraws its own claims. For an offline one, the cluster has already decided: HA moves a guest only after a fence, and an
     * operator who moves it by hand vouches for the same.
     */
    public boolean binds(Claim claim) {
        if (removed.test(claim.node())) {
            return false;
        }
        return absence(claim.node())
                .map(node -> !node.fenced() && (claim.guest() == Claim.NO_GUEST || keepsGuest(claim)))
                .orElse(true);
    }

    /** Returns whether a node is offline, and may still run its processes. */
    public boolean isUnfenced(String node) {
        return absence(node).filter(absent -> !absent.fenced()).isPresent();
    }

    /** Returns an offline node that may have a newer copy of the cluster file system, with configurations and claims that this one lacks. */
    public Optional<String> possiblyAhead() {
        return files.tree().absentNodes().stream()
                .filter(AbsentNode::mayBeAhead)
                .map(AbsentNode::name)
                .findFirst();
    }

    private Optional<AbsentNode> absence(String node) {
        return files.tree().absentNodes().stream()
                .filter(absent -> absent.name().equals(node))
                .findFirst();
    }

    private boolean keepsGuest(Claim claim) {
        return Stream.of(GuestType.values()).anyMatch(type -> files.tree().has(type.path(claim.node(), claim.guest())));
    }

    /**
     * Deletes the claims that a recovered guest has left on offline nodes. They would bind again when such a node returns, and stay if it runs no
     * guests then. A node that still has the process publishes them again.
     */
    public void takeOver(List<Claim> claims) throws InterruptedException {
        try {
            for (var claim : claims) {
                for (var node : files.nodes()) {
                    var kept = new ArrayList<>(files.read(node, claim.owner()));
                    if (!node.equals(self) && kept.removeIf(old -> old.guest() == claim.guest() && !binds(old))) {
                        files.write(node, claim.owner(), kept);
                    }
                }
            }
        } catch (TreeException _) {
            // The guest may start regardless, and its next start tries again.
        }
    }

    /** Lists the published claims of all nodes, including this one. */
    public List<ClaimedVolume> list() throws TreeException {
        var claims = new ArrayList<ClaimedVolume>();
        for (var node : files.nodes()) {
            for (long owner : files.owners(node)) {
                for (var claim : files.read(node, owner)) {
                    claims.add(new ClaimedVolume(
                            claim.volume(),
                            node,
                            claim.guest() == Claim.NO_GUEST ? OptionalLong.empty() : OptionalLong.of(claim.guest()),
                            claim.access().id(),
                            claim.operation(),
                            binds(claim)));
                }
            }
        }
        return claims;
    }

    /** Deletes the claims of a node, which without {@code force} must be offline or removed, and returns their number. */
    public int release(String node, boolean force) throws StorageException, TreeException, InterruptedException {
        ClusterTree.await(files.tree().sync());
        if (!files.nodes().contains(node)) {
            throw new StorageException("node '" + node + "' has no claims; see 'pvesm claims'");
        }
        if (!force && absence(node).isEmpty() && !removed.test(node)) {
            throw new StorageException(
                    "node " + node
                            + " is online, and releases its own claims; stop the guest or the task there. If it runs no guests, use --force");
        }
        int count = 0;
        for (long owner : files.owners(node)) {
            count += files.read(node, owner).size();
            files.write(node, owner, List.of());
        }
        return count;
    }
}
