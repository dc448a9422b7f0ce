package org.quorate.shell.command;

import java.util.List;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.Required;
import org.quorate.tree.MergeConflicts;
import org.quorate.tree.TreeException;

/** Commands for the conflicts that remain when two writable partitions have been merged. */
@Component(service = MergeCommands.class)
@GogoCommand(
        scope = "tree",
        function = {"conflicts", "acknowledge"})
public final class MergeCommands {
    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable MergeConflicts merges;

    /** Returns the unacknowledged conflicts. */
    @Descriptor("Lists the changes that could not be merged after a partition")
    public List<MergeConflicts.Unacknowledged> conflicts() throws CommandFailedException {
        return Required.service(merges, "cluster file system").unacknowledged();
    }

    /** Acknowledges the conflicts of one merge. */
    @Descriptor("Acknowledges the conflicts of a merge, and deletes the files that were kept for them")
    @Audited
    public void acknowledge(@Descriptor("merge id, as tree:conflicts shows it") String id)
            throws CommandFailedException {
        try {
            Required.service(merges, "cluster file system").acknowledge(id);
        } catch (TreeException e) {
            throw new CommandFailedException(e.getMessage() + " (" + e.error() + ")");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("interrupted; run tree:acknowledge " + id + " again");
        }
    }
}
