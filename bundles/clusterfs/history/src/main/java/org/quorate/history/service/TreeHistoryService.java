package org.quorate.history.service;

import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.history.Difference;
import org.quorate.history.HistoryException;
import org.quorate.history.Restored;
import org.quorate.history.Snapshot;
import org.quorate.history.TreeChange;
import org.quorate.history.TreeHistory;
import org.quorate.history.service.StepWriter.Lost;
import org.quorate.status.ClusterLog;
import org.quorate.tree.Author;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeException;

/** Answers from the file of this node, and changes the tree of all. */
@Component(immediate = true) // it writes to the cluster log before any command has asked for it
public final class TreeHistoryService implements TreeHistory {
    private static final System.Logger LOG = System.getLogger(TreeHistoryService.class.getName());

    private final HistoryRecorder recorder;
    private final ClusterTree tree;
    private volatile @Nullable ClusterLog log;

    /** Something that is read. */
    private interface Question<T> {
        T ask(StepReader reader) throws SQLException, HistoryException;
    }

    /** Made by the component runtime. */
    @Activate
    public TreeHistoryService(@Reference HistoryRecorder recorder, @Reference ClusterTree tree) {
        this.recorder = recorder;
        this.tree = tree;
        recorder.tell(this::lost);
    }

    @Deactivate
    void close() {
        recorder.tellNobody();
        recorder.sendNoticesTo(null);
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void bindLog(ClusterLog service) {
        log = service;
        recorder.sendNoticesTo(message -> tellAll(ClusterLog.ERROR, "root", message));
    }

    void unbindLog(ClusterLog service) {
        log = log == service ? null : log;
    }

    private void tellAll(int priority, String user, String message) {
        var cluster = log;
        if (cluster != null) {
            cluster.log(priority, user, "history", message);
        }
    }

    /** The one node that has it tells all. */
    private void lost(Lost tree) {
        var message = "this node's copy, version " + tree.version() + ", had local changes when version "
                + tree.replacedBy() + " from the other nodes replaced it; it is kept on this node as " + tree.name();
        LOG.log(Level.WARNING, "history: {0}", message);
        tellAll(ClusterLog.ERROR, "root", message);
    }

    @Override
    public List<TreeChange> changes(String path, int limit) throws HistoryException {
        var changes = ask(reader -> reader.changes(path, limit));
        if (changes.isEmpty()) {
            throw new HistoryException(path + ": not found in any retained version");
        }
        return changes;
    }

    @Override
    public List<Difference> diff(String path, String from, String to) throws HistoryException {
        return ask(reader -> {
            long before = reader.step(from);
            long after = reader.step(to);
            var deltas = reader.differences(path, before, after);
            if (deltas.isEmpty() && !path.isEmpty() && reader.at(path, after).isEmpty()) {
                throw new HistoryException(path + ": exists neither in version " + from + " nor in " + to);
            }
            var differences = new ArrayList<Difference>(deltas.size());
            for (var delta : deltas) {
                differences.add(difference(reader, delta, delta.path().equals(path)));
            }
            return differences;
        });
    }

    private static Difference difference(StepReader reader, Delta delta, boolean withLines) throws SQLException {
        var present = delta.after().or(delta::before).orElseThrow();
        var lines = withLines && !present.isDirectory()
                ? LineDiff.of(content(reader, delta.before()), content(reader, delta.after()))
                : List.<String>of();
        return new Difference(
                delta.path(),
                delta.kind(),
                present.isDirectory(),
                delta.before().map(State::size).orElse(0),
                delta.after().map(State::size).orElse(0),
                lines);
    }

    private static byte[] content(StepReader reader, Optional<State> state) throws SQLException {
        return state.isPresent() ? reader.content(state.get()) : new byte[0];
    }

    @Override
    public List<Snapshot> snapshots() throws HistoryException {
        return ask(StepReader::snapshots);
    }

    @Override
    public synchronized Restored restore(String path, String version, String user) throws HistoryException {
        var what = path.isEmpty() ? "the cluster file system" : path;
        var author = new Author(user, "restoring " + what + " from version " + version);
        var restoration = ask(reader -> {
            long now = reader.step(NOW);
            return new Restoration(
                    tree, reader, new RestorePlan(reader, path, now, nodes()).to(version), reader.version(now));
        });
        var restored = ScopedValue.where(Author.CURRENT, author).call(() -> restoration.run(path, version));
        if (restored.after() != restored.before()) {
            tellAll(
                    ClusterLog.INFO,
                    user,
                    what + " was restored from version " + version + " as version " + restored.after()
                            + "; previous version: " + restored.before());
        }
        return restored;
    }

    private List<String> nodes() {
        try {
            return tree.list(tree.entry("nodes").inode()).stream()
                    .map(TreeEntry::name)
                    .toList();
        } catch (TreeException _) {
            return List.of();
        }
    }

    private <T> T ask(Question<T> question) throws HistoryException {
        try {
            return question.ask(recorder.reader());
        } catch (SQLException e) {
            throw recorder.failure(e);
        }
    }
}
