package org.quorate.history.service;

import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.spi.history.PastEntry;
import org.quorate.spi.history.PastTrees;

/** A folder for each version that is kept, and for each snapshot. What cannot be read is not there, and told in the log. */
@Component
public final class PastFolders implements PastTrees {
    private static final System.Logger LOG = System.getLogger(PastFolders.class.getName());

    private final HistoryRecorder recorder;

    private interface Question<T> {
        T ask(PastReader reader) throws SQLException;
    }

    /** Made by the component runtime. */
    @Activate
    public PastFolders(@Reference HistoryRecorder recorder) {
        this.recorder = recorder;
    }

    @Override
    public Optional<PastEntry> entry(long inode) {
        return ask(reader -> reader.entry(inode), Optional.empty());
    }

    @Override
    public Optional<PastEntry> child(long parent, String name) {
        if (parent != 0) {
            return ask(reader -> withEntry(reader, parent, name), Optional.empty());
        }
        var tree = ask(reader -> reader.tree(name), Optional.<PastEntry>empty());
        return tree.isPresent() || !recorder.writesSoon() ? tree : ask(reader -> reader.tree(name), Optional.empty());
    }

    private static Optional<PastEntry> withEntry(PastReader reader, long parent, String name) throws SQLException {
        var folder = reader.entry(parent);
        return folder.isPresent() ? reader.child(folder.get(), name) : Optional.empty();
    }

    @Override
    public List<PastEntry> list(long inode) {
        return ask(
                reader -> {
                    if (inode == 0) {
                        return reader.trees();
                    }
                    var folder = reader.entry(inode);
                    return folder.isPresent() ? reader.children(folder.get()) : List.of();
                },
                List.of());
    }

    @Override
    public Optional<byte[]> content(long inode) {
        return ask(reader -> reader.content(inode), Optional.empty());
    }

    private <T> T ask(Question<T> question, T otherwise) {
        try {
            return question.ask(recorder.past());
        } catch (SQLException e) {
            LOG.log(Level.WARNING, "history: {0}", recorder.failure(e).getMessage());
            return otherwise;
        }
    }
}
