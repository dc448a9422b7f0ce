package org.quorate.rest.files;

import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.MergeConflicts;

/** {@code /cluster/files/conflicts}: the changes that could not be merged after a partition. They are kept below {@code priv}. */
@Component(service = ConflictsResource.class)
@JakartarsResource
@Path("cluster/files/conflicts")
public final class ConflictsResource {
    private final MergeConflicts merges;
    private final ClusterTree tree;

    /** A conflict; {@code copy} is the path of the version that is not in effect, unless that version is a deletion. */
    public record Conflict(String path, String reason, Optional<String> copy) implements Reply {}

    /** The conflicts of one merge, and the directory with its report and copies. */
    public record Merge(String id, String directory, List<Conflict> conflicts) implements Reply {}

    /** Creates the resource. */
    @Activate
    public ConflictsResource(@Reference MergeConflicts merges, @Reference ClusterTree tree) {
        this.merges = merges;
        this.tree = tree;
    }

    /** Lists the merges whose conflicts are not acknowledged. */
    @GET
    @Allowed(FilePaths.ROOT_EQUIVALENT)
    public List<Merge> list() {
        return merges.unacknowledged().stream()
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

    /** Acknowledges the conflicts of a merge, and deletes their copies. */
    @DELETE
    @Path("{id}")
    @Allowed(FilePaths.ROOT_EQUIVALENT)
    public void acknowledge(@PathParam("id") @Field("merge ID") String id) throws InterruptedException {
        if (merges.unacknowledged().stream().noneMatch(merge -> merge.id().equals(id))) {
            throw ApiException.notFound("merge '" + id + "'");
        }
        FileAccess.perform(() -> merges.acknowledge(id));
    }
}
