package org.quorate.shell.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Process;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.node.NodeIdentity;
import org.quorate.quorum.QuorumExplainer;
import org.quorate.shell.result.TreeReport;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.Required;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeLock;

/** The files that all nodes share. Paths may begin with a slash, for the root of the tree. */
@Component(service = TreeCommands.class)
@GogoCommand(
        scope = "tree",
        function = {"status", "ls", "stat", "cat", "put", "mkdir", "mv", "rm", "touch", "sync", "locks"})
public final class TreeCommands {
    /** The tree answers in a shorter time in every state; this is for a tree that breaks its promise. */
    private static final int PATIENCE_SECONDS = 120;

    /** Of 32 bits. */
    private static final long MOST_SECONDS = 0xFFFF_FFFFL;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable ClusterTree tree;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable NodeIdentity identity;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable QuorumExplainer explainer;

    /** State of the replica. */
    @Descriptor("Shows the state of this node's replica of the cluster file system")
    public TreeReport status() throws CommandFailedException {
        var self = identity;
        var quorum = explainer;
        var problems = tree().problems();
        boolean blocked = (quorum != null && quorum.explain(Set.of()).lacksStorage())
                || (self != null
                        && problems.stream()
                                .anyMatch(problem -> problem.blocksWrites() && problem.nodeId() == self.nodeId()));
        return TreeReport.of(tree().status(), problems, tree().acknowledgementRule(), blocked);
    }

    /** The root. */
    @Descriptor("Lists a directory of the cluster file system (default: the root)")
    public List<TreeEntry> ls() throws CommandFailedException {
        return ls("");
    }

    /** The children of a directory, or the entry itself. */
    @Descriptor("Lists a directory of the cluster file system (default: the root)")
    public List<TreeEntry> ls(@Descriptor("path") String path) throws CommandFailedException {
        try {
            TreeEntry entry = tree().entry(clean(path));
            return entry.kind() == TreeEntry.Kind.DIRECTORY ? tree().list(entry.inode()) : List.of(entry);
        } catch (TreeException e) {
            throw failed(e);
        }
    }

    /** One entry. */
    @Descriptor("Shows one entry of the cluster file system")
    public TreeEntry stat(@Descriptor("path") String path) throws CommandFailedException {
        try {
            return tree().entry(clean(path));
        } catch (TreeException e) {
            throw failed(e);
        }
    }

    /** The bytes as they are. */
    @Descriptor("Prints a file of the cluster file system")
    public void cat(@Descriptor("path") String path) throws CommandFailedException, IOException {
        byte[] content;
        try {
            content = tree().content(clean(path));
        } catch (TreeException e) {
            throw failed(e);
        }
        var out = Process.Utils.current().out();
        out.write(content);
        out.flush();
    }

    /** The whole content, from the input. */
    @Descriptor("Creates or replaces a file in the cluster file system from standard input")
    @Audited(arguments = 1)
    public void put(@Descriptor("path") String path) throws CommandFailedException, IOException {
        InputStream in = Process.Utils.current().in();
        byte[] content = in.readNBytes(tree().maxFileBytes() + 1);
        if (content.length > tree().maxFileBytes()) {
            throw new CommandFailedException(
                    path + ": a file in the cluster file system can have at most " + tree().maxFileBytes() + " bytes");
        }
        await(tree().put(clean(path), content));
    }

    /** The whole content, as a line of text. */
    @Descriptor("Creates or replaces a file in the cluster file system with one line of text")
    @Audited(arguments = 1)
    public void put(@Descriptor("path") String path, @Descriptor("text") String text) throws CommandFailedException {
        await(tree().put(clean(path), (text + "\n").getBytes(UTF_8)));
    }

    /** Its parent must exist. */
    @Descriptor("Creates a directory in the cluster file system")
    @Audited
    public void mkdir(@Descriptor("path") String path) throws CommandFailedException {
        await(tree().mkdir(clean(path)));
    }

    /** Replaces what is there. */
    @Descriptor("Renames a file or directory in the cluster file system")
    @Audited
    public void mv(@Descriptor("from") String from, @Descriptor("to") String to) throws CommandFailedException {
        await(tree().rename(clean(from), clean(to)));
    }

    /** A directory must be empty. */
    @Descriptor("Removes a file or an empty directory in the cluster file system")
    @Audited
    public void rm(@Descriptor("path") String path) throws CommandFailedException {
        await(tree().delete(clean(path)));
    }

    /** For scripts that act on what another node has written. */
    @Descriptor("Waits until this node has applied all earlier changes from every node")
    public void sync() throws CommandFailedException {
        await(tree().sync());
    }

    /** In seconds, unsigned. */
    @Descriptor("Sets the modification time of a file or directory in the cluster file system")
    @Audited
    public void touch(@Descriptor("path") String path, @Descriptor("seconds since 1970") long seconds)
            throws CommandFailedException {
        if (seconds < 0 || seconds > MOST_SECONDS) {
            throw new CommandFailedException("seconds since 1970: found " + seconds + ", must be 0 to " + MOST_SECONDS);
        }
        await(tree().touch(clean(path), (int) seconds));
    }

    /** By name. */
    @Descriptor("Lists the cluster locks with their holders, and their age as seen by this node")
    public List<TreeLock> locks() throws CommandFailedException {
        return tree().locks();
    }

    private ClusterTree tree() throws CommandFailedException {
        return Required.service(tree, "cluster file system");
    }

    private static String clean(String path) {
        return Arrays.stream(path.split("/")).filter(part -> !part.isEmpty()).collect(Collectors.joining("/"));
    }

    private static void await(CompletableFuture<Long> change) throws CommandFailedException {
        try {
            change.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof TreeException refused
                    ? failed(refused)
                    : new CommandFailedException("the cluster file system failed: " + e.getCause());
        } catch (TimeoutException _) {
            throw new CommandFailedException("the cluster file system did not respond within " + PATIENCE_SECONDS
                    + " s; the change may or may not have been made, see tree:status and ring:status");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("interrupted; the change may or may not have been made");
        }
    }

    private static CommandFailedException failed(TreeException e) {
        return new CommandFailedException(e.getMessage() + " (" + e.error() + ")");
    }
}
