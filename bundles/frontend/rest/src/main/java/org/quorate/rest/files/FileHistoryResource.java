package org.quorate.rest.files;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.config.KnownNodes;
import org.quorate.history.HistoryException;
import org.quorate.history.TreeChange;
import org.quorate.history.TreeHistory;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /nodes/NODE/file-history}: a node's history of the cluster file system. Only the node that made a change knows its user. */
@Component(service = FileHistoryResource.class)
@JakartarsResource
@Path("nodes/{node}/file-history")
public final class FileHistoryResource {
    private static final int DEFAULT_LIMIT = 50;
    private static final int UNAVAILABLE = 503;

    private final KnownNodes nodes;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile @Nullable TreeHistory history;

    /** An entry that was {@code added}, {@code changed} or {@code removed}; {@code from} is its path before a rename. */
    public record Changed(String path, String kind, Optional<String> from, boolean directory, int size)
            implements Reply {}

    /**
     * One change.
     *
     * @param version as text, because it can exceed the precision of JavaScript's numbers
     * @param node the name of the node that made the change, or its ID if it has left the cluster
     */
    public record Change(
            String version,
            long time,
            String node,
            Optional<String> user,
            Optional<String> reason,
            List<Changed> entries)
            implements Reply {}

    /** Creates the resource. */
    @Activate
    public FileHistoryResource(@Reference KnownNodes nodes) {
        this.nodes = nodes;
    }

    static TreeHistory running(@Nullable TreeHistory history) {
        if (history == null) {
            throw new ApiException(UNAVAILABLE, "this node keeps no history; start the bundle org.quorate.history");
        }
        return history;
    }

    /** Lists the changes at and below a path, newest first. */
    @GET
    @Allowed(FilePaths.AUDIT)
    public List<Change> changes(
            @PathParam("node") @Field("node name") String node,
            @QueryParam("path")
                    @Field(
                            value = FilePaths.DESCRIPTION,
                            pattern = FilePaths.PATTERN,
                            rule = FilePaths.RULE,
                            longest = FilePaths.MAX_CHARS,
                            optional = true)
                    @Nullable
                    String path,
            @QueryParam("limit")
                    @Field(value = "maximum number of changes; default: 50", least = 1, most = 1000, optional = true)
                    @Nullable
                    Integer limit,
            @Context SecurityContext caller) {
        var place = FilePaths.visible(path, caller);
        try {
            return running(history).changes(place, limit == null ? DEFAULT_LIMIT : limit).stream()
                    .map(change -> reply(change, caller))
                    .filter(change -> !change.entries().isEmpty())
                    .toList();
        } catch (HistoryException e) {
            if (String.valueOf(e.getMessage()).endsWith("not found in any retained version")) {
                return List.of();
            }
            throw ApiException.conflict(e.getMessage());
        }
    }

    private Change reply(TreeChange change, SecurityContext caller) {
        var entries = change.entries().stream()
                .filter(entry -> FilePaths.isVisible(entry.path(), caller))
                .map(entry -> new Changed(
                        entry.path(),
                        entry.kind().name().toLowerCase(Locale.ROOT),
                        entry.from().filter(from -> FilePaths.isVisible(from, caller)),
                        entry.directory(),
                        entry.size()))
                .toList();
        var node = nodes.members().nodes().stream()
                .filter(known -> known.nodeId() == change.nodeId())
                .map(known -> known.name().split("\\.", 2)[0])
                .findFirst()
                .orElse(Integer.toUnsignedString(change.nodeId()));
        return new Change(
                Long.toUnsignedString(change.version()),
                Integer.toUnsignedLong(change.timeSeconds()),
                node,
                change.user().filter(user -> !user.isEmpty()),
                Optional.of(change.reason()).filter(reason -> !reason.isEmpty()),
                entries);
    }
}
