package org.quorate.clusterfs.replica;

import java.util.List;
import org.quorate.clusterfs.merge.AgentRun;
import org.quorate.clusterfs.merge.ForeignHa;
import org.quorate.clusterfs.tree.Applied;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;

/**
 * Derives a copy's {@link AgentRun} from the locks of Proxmox VE's HA agents. Quorate's HA has no such locks, so the result does not depend
 * on the mode of a node.
 *
 * @param atStart the run that was recorded when this process started
 */
record AgentLocks(Identity identity, AgentRun atStart) {
    /** Returns the run of a copy. The lineage does not record each renewal, because the locks show the last one. */
    AgentRun runOf(Tree tree, AgentRun recorded) {
        var directory = tree.find("priv/lock");
        return directory == null ? recorded : with(recorded, tree.children(directory.inode()));
    }

    /** Returns what the lineage must record after a change. That differs only when a run begins or an agent's lock is removed. */
    AgentRun after(Applied applied, AgentRun recorded) {
        for (var entry : applied.put()) {
            if (isHeldByAgent(entry)
                    && !runOf(applied.before(), recorded)
                            .at(entry.mtimeSeconds())
                            .isRunning()) {
                return new AgentRun(entry.version(), entry.mtimeSeconds(), since(entry, applied.before(), recorded));
            }
        }
        return with(recorded, applied.removed());
    }

    /** Returns the start of the run that a change of a lock begins or resumes. */
    private int since(Entry lock, Tree before, AgentRun recorded) {
        // An agent renews only a lock that its own process has taken, so a renewal proves that its host has kept
        // running.
        if (before.find(lock.path()) != null
                && runOf(before, atStart).at(lock.mtimeSeconds()).isRunning()) {
            return atStart.sinceSeconds();
        }
        // Whatever this node's clock says, a new run began after every renewal that its copy has seen.
        int earliest = runOf(before, recorded).lastSeconds() + 1;
        return Integer.compareUnsigned(lock.mtimeSeconds(), earliest) > 0 ? lock.mtimeSeconds() : earliest;
    }

    private AgentRun with(AgentRun recorded, List<Entry> entries) {
        var run = recorded;
        for (var entry : entries) {
            if (isHeldByAgent(entry)) {
                run = run.and(new AgentRun(entry.version(), entry.mtimeSeconds(), 0));
            }
        }
        return run;
    }

    /** The manager takes the lock of a failed node. That does not show that any guest runs. */
    private boolean isHeldByAgent(Entry entry) {
        var node = entry.isDirectory() ? ForeignHa.nodeOfLock(entry.path()) : null;
        return node != null && identity.nodeId(node).stream().anyMatch(id -> id == entry.writer());
    }
}
