package org.quorate.clusterfs.operations;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.pve.edit.TreePath;
import org.quorate.quorum.QuorumExplainer;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.Required;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Default;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.ReadOnly;
import org.quorate.spi.operation.Secret;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeLock;

/** Accesses the replica as the mount does, without locks or validation. A refusal ends with its errno, which scripts read. */
@Component
public final class TreeOperations implements OperationProvider {
    /** Exceeds the deadlines of the file system itself. */
    private static final int TIMEOUT_SECONDS = 120;

    private final Demands demands;

    /** Creates the operations. They exist without a file system, so that {@code ls} and {@code cat} keep their meaning in the shell. */
    @Activate
    public TreeOperations(@Reference Demands demands) {
        this.demands = demands;
    }

    @Operation("Show the state of this node's replica of the cluster file system.")
    @Command("file|tree status")
    @ReadOnly
    public TreeReport status() throws CommandFailedException {
        var self = demands.find(NodeIdentity.class).orElse(null);
        var quorum = demands.find(QuorumExplainer.class).orElse(null);
        var problems = tree().problems();
        boolean blocked = (quorum != null && quorum.explain(Set.of()).lacksStorage())
                || (self != null
                        && problems.stream()
                                .anyMatch(problem -> problem.blocksWrites() && problem.nodeId() == self.nodeId()));
        return TreeReport.of(tree().status(), problems, tree().acknowledgementRule(), blocked);
    }

    @Operation("List a directory of the cluster file system.")
    @Command("file list {path}")
    @Command("tree ls {path}")
    @ReadOnly
    public List<TreeEntry> list(@Default("/") @Field(TreePath.DESCRIPTION) TreePath path)
            throws CommandFailedException {
        var entry = stat(path);
        try {
            return entry.kind() == TreeEntry.Kind.DIRECTORY ? tree().list(entry.inode()) : List.of(entry);
        } catch (TreeException e) {
            throw failed(e);
        }
    }

    @Operation("Show one entry of the cluster file system.")
    @Command("file|tree stat {path}")
    @ReadOnly
    public TreeEntry stat(@Field(TreePath.DESCRIPTION) TreePath path) throws CommandFailedException {
        try {
            return tree().entry(path.text());
        } catch (TreeException e) {
            throw failed(e);
        }
    }

    @Operation("Print a file of the cluster file system.")
    @Command("tree cat {path}")
    @ReadOnly
    public void cat(OperationContext context, @Field(TreePath.DESCRIPTION) TreePath path)
            throws CommandFailedException, IOException {
        try {
            FileOperations.print(tree().content(path.text()), context);
        } catch (TreeException e) {
            throw failed(e);
        }
    }

    @Operation("Create or replace a file in the cluster file system, without validation.")
    @Command("tree put {path} {text}")
    public void put(
            @Field(TreePath.DESCRIPTION) TreePath path,
            @Field(
                            value = "one line of content; default: standard input",
                            pattern = "(?s).*",
                            longest = Integer.MAX_VALUE)
                    @Secret
                    Optional<String> text,
            InputStream input)
            throws CommandFailedException, IOException {
        var content = new FileAccess(tree()).receive(path.text(), text, input);
        await(tree().put(path.text(), content));
    }

    @Operation("Create one directory in the cluster file system, or take a lock in priv/lock.")
    @Command("tree mkdir {path}")
    public void mkdir(@Field(TreePath.DESCRIPTION) TreePath path) throws CommandFailedException {
        await(tree().mkdir(path.text()));
    }

    @Operation("Rename a file or directory, without validation.\nAn existing target is replaced.")
    @Command("tree mv {path} {target}")
    public void move(@Field(TreePath.DESCRIPTION) TreePath path, @Field("new path") TreePath target)
            throws CommandFailedException {
        await(tree().rename(path.text(), target.text()));
    }

    @Operation("Remove any file or empty directory, including locks and runtime state.")
    @Command("tree rm {path}")
    public void remove(@Field(TreePath.DESCRIPTION) TreePath path) throws CommandFailedException {
        await(tree().delete(path.text()));
    }

    @Operation("Wait until this node has applied all earlier changes from every node.")
    @Command("file|tree sync")
    @ReadOnly
    public void sync() throws CommandFailedException {
        await(tree().sync());
    }

    @Operation("Set the modification time of a file or directory.")
    @Command("file|tree touch {path} {seconds}")
    public void touch(
            @Field(TreePath.DESCRIPTION) TreePath path,
            @Field(value = "seconds since 1970", most = 0xFFFF_FFFFL) long seconds)
            throws CommandFailedException {
        await(tree().touch(path.text(), (int) seconds));
    }

    @Operation("List the cluster locks with their holders, and their age as seen by this node.")
    @Command("file|tree locks")
    @ReadOnly
    public List<TreeLock> locks() throws CommandFailedException {
        return tree().locks();
    }

    private ClusterTree tree() throws CommandFailedException {
        return Required.service(demands.find(ClusterTree.class).orElse(null), "cluster file system");
    }

    private static void await(CompletableFuture<Long> change) throws CommandFailedException {
        try {
            change.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof TreeException refused
                    ? failed(refused)
                    : new CommandFailedException("the cluster file system failed: " + e.getCause());
        } catch (TimeoutException _) {
            throw new CommandFailedException(
                    "the cluster file system did not respond within " + TIMEOUT_SECONDS
                            + " s; the change may or may not have been made, see 'quorate file status' and 'quorate ring status'");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("interrupted; the change may or may not have been made");
        }
    }

    private static CommandFailedException failed(TreeException e) {
        return new CommandFailedException(e.getMessage() + " (" + e.error() + ")");
    }
}
