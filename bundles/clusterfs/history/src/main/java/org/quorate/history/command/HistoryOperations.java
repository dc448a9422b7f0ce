package org.quorate.history.command;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.config.KnownNodes;
import org.quorate.history.Difference;
import org.quorate.history.HistoryException;
import org.quorate.history.Restored;
import org.quorate.history.Snapshot;
import org.quorate.history.TreeChange;
import org.quorate.history.TreeHistory;
import org.quorate.pve.edit.TreePath;
import org.quorate.spi.operation.Alias;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Default;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.ReadOnly;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** Shows and restores earlier versions of the cluster file system. Only the node that made a change knows its user. */
@Component
public final class HistoryOperations implements OperationProvider {
    private static final String VERSION = "version number, snapshot name, or now";

    private final TreeHistory history;
    private final KnownNodes nodes;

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

    /** Creates the operations. */
    @Activate
    public HistoryOperations(@Reference TreeHistory history, @Reference KnownNodes nodes) {
        this.history = history;
        this.nodes = nodes;
    }

    @Operation("List the changes at and below a path, newest first.")
    @Command("file|tree history {path}")
    @ReadOnly
    public List<TreeChange> changes(
            @Default("/") @Field(TreePath.DESCRIPTION) TreePath path,
            @Field(value = "maximum number of changes", least = 1, most = 100_000) @Alias("n") @Default("20")
                    int number)
            throws HistoryException {
        return history.changes(path.text(), number);
    }

    @Operation("List the changes at and below a path that the caller may see, newest first.")
    @Route("GET /nodes/{node}/file-history")
    @Allowed("Sys.Audit")
    public List<Change> visibleChanges(
            Caller caller,
            @Default("/") @Field(TreePath.DESCRIPTION) TreePath path,
            @Field(value = "maximum number of changes", least = 1, most = 1000) @Default("50") int limit)
            throws HistoryException {
        try {
            return history.changes(path.visibleTo(caller), limit).stream()
                    .map(change -> reply(change, caller))
                    .filter(change -> !change.entries().isEmpty())
                    .toList();
        } catch (HistoryException e) {
            if (String.valueOf(e.getMessage()).endsWith("not found in any retained version")) {
                return List.of();
            }
            throw e;
        }
    }

    private Change reply(TreeChange change, Caller caller) {
        var entries = change.entries().stream()
                .filter(entry -> TreePath.isVisible(entry.path(), caller))
                .map(entry -> new Changed(
                        entry.path(),
                        entry.kind().name().toLowerCase(Locale.ROOT),
                        entry.from().filter(from -> TreePath.isVisible(from, caller)),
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

    @Operation("Show the differences between two versions, line by line for a file.")
    @Command("file|tree diff {path} {from} {to}")
    @ReadOnly
    public List<Difference> diff(
            @Field(TreePath.DESCRIPTION) TreePath path,
            @Field(VERSION) String from,
            @Field(VERSION) @Default(TreeHistory.NOW) String to)
            throws HistoryException {
        return history.diff(path.text(), from, to);
    }

    @Operation("Restore a file or directory to an earlier version.")
    @Command("file|tree restore {source}")
    public Restored restore(Caller caller, @Field("PATH@VERSION, such as storage.cfg@41") TreePath source)
            throws HistoryException {
        var text = source.text();
        int at = text.lastIndexOf('@');
        if (at < 1) {
            throw OperationException.invalid(
                    "source",
                    "must be PATH@VERSION, for example storage.cfg@41; 'quorate file rollback VERSION' restores the whole cluster file system");
        }
        return history.restore(new TreePath(text.substring(0, at)).text(), text.substring(at + 1), caller.getName());
    }

    @Operation(
            "Roll the cluster file system back to an earlier version.\nRuntime state, guest locations and corosync.conf are kept.")
    @Command("file|tree rollback {version}")
    public Restored rollback(Caller caller, @Field(VERSION) String version) throws HistoryException {
        return history.restore("", version, caller.getName());
    }

    @Operation("List snapshots of replaced local replicas that held changes no other node has.")
    @Command("file|tree snapshots")
    @ReadOnly
    public List<Snapshot> snapshots() throws HistoryException {
        return history.snapshots();
    }
}
