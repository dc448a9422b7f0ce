package org.quorate.clusterfs.operations;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.pve.edit.TreePath;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.MergeConflicts;

/** The changes that could not be merged after a partition. They are kept below {@code priv}. */
@Component
public final class ConflictOperations implements OperationProvider {
    private final MergeConflicts merges;
    private final ClusterTree tree;

    /** A conflict; {@code copy} is the path of the version that is not in effect, unless that version is a deletion. */
    public record Conflict(String path, String reason, Optional<String> copy) implements Reply {}

    /** The conflicts of one merge, and the directory with its report and copies. */
    public record Merge(String id, String directory, List<Conflict> conflicts) implements Reply {}

    /** Creates the operations. */
    @Activate
    public ConflictOperations(@Reference MergeConflicts merges, @Reference ClusterTree tree) {
        this.merges = merges;
        this.tree = tree;
    }

    @Operation("List the changes that could not be merged after a partition.")
    @Route(value = "GET /cluster/files/conflicts", view = "withCopies")
    @Command("file|tree conflicts")
    @Allowed(TreePath.ROOT_EQUIVALENT)
    public List<MergeConflicts.Unacknowledged> list() {
        return merges.unacknowledged();
    }

    List<Merge> withCopies(List<MergeConflicts.Unacknowledged> result) {
        return result.stream()
                .map(merge -> new Merge(
                        merge.id(),
                        merge.directory(),
                        merge.conflicts().stream()
                                .map(line -> conflict(merge.directory(), line))
                                .toList()))
                .toList();
    }

    /** Parses {@code /PATH: REASON}. */
    private Conflict conflict(String directory, String line) {
        int end = line.lastIndexOf(": ");
        var path = line.substring(1, end < 0 ? line.length() : end);
        var copy = Stream.of("/files/", "/overwritten/")
                .map(kind -> directory + kind + path)
                .filter(tree::has)
                .findFirst();
        return new Conflict(path, end < 0 ? "" : line.substring(end + 2), copy);
    }

    @Operation("Acknowledge the conflicts of a merge, and delete the files that were kept for them.")
    @Route("DELETE /cluster/files/conflicts/{id}")
    @Command("file|tree acknowledge {id}")
    @Allowed(TreePath.ROOT_EQUIVALENT)
    public void acknowledge(OperationContext context, @Field("merge ID, from the list of conflicts") String id)
            throws InterruptedException {
        // A command receives the refusal of the service, which lists the valid IDs.
        if (!context.isCommand()
                && list().stream().noneMatch(merge -> merge.id().equals(id))) {
            throw OperationException.notFound("merge '" + id + "'");
        }
        FileAccess.perform(() -> merges.acknowledge(id));
    }
}
