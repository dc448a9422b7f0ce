package org.quorate.rename;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import org.quorate.spi.rename.RenameChanges;
import org.quorate.support.DurableFiles;
import org.quorate.support.LocalFiles;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** What one service has declared. The dry run and the rename read the same list, so they cannot differ. */
final class ChangeList implements RenameChanges {
    /** Begins the line of an edit in a dry run. The path follows. */
    static final String EDIT = "edit ";

    private interface Action {
        void run() throws TreeException, InterruptedException;
    }

    private final ClusterTree tree;
    private final TreeMoves moves;
    private final List<String> sharedLines = new ArrayList<>();
    private final List<String> localLines = new ArrayList<>();
    private final List<String> obstacles = new ArrayList<>();
    private final List<String> referring = new ArrayList<>();
    private final List<Action> shared = new ArrayList<>();
    private final List<LocalAction> local = new ArrayList<>();

    ChangeList(ClusterTree tree) {
        this.tree = tree;
        this.moves = new TreeMoves(tree);
    }

    @Override
    public void edit(String path, UnaryOperator<String> edit) {
        var before = tree.snapshot().file(path).map(file -> file.content()).orElse(null);
        if (before == null) {
            return;
        }
        var after = edited(before, edit);
        if (after.length > tree.maxFileBytes()) {
            obstacle(path + " would exceed the maximum size of a file; shorten it, or choose a shorter name");
        }
        if (!Arrays.equals(before, after)) {
            sharedLines.add(EDIT + path);
            referring.add(path);
            shared.add(() -> tree.update(path, content -> edited(content, edit)));
        }
    }

    /** A file that is not UTF-8 keeps its bytes too. */
    private static byte[] edited(byte[] content, UnaryOperator<String> edit) {
        var charset = Arrays.equals(new String(content, UTF_8).getBytes(UTF_8), content) ? UTF_8 : ISO_8859_1;
        return edit.apply(new String(content, charset)).getBytes(charset);
    }

    @Override
    public void move(String from, String to) {
        if (tree.has(from)) {
            sharedLines.add("move " + from + " to " + to);
            referring.add(from);
            shared.add(() -> {
                moves.move(from, to);
                moves.deleteDirectories(from);
            });
        }
    }

    @Override
    public void delete(String path) {
        if (tree.has(path)) {
            sharedLines.add("delete " + path);
            shared.add(() -> moves.delete(path));
        }
    }

    @Override
    public void moveLocal(Path from, Path to) {
        if (Files.exists(from)) {
            runLocal("move " + from + " to " + to, () -> moveFiles(from, to));
        }
    }

    private static void moveFiles(Path from, Path to) throws IOException {
        if (Files.isDirectory(from, LinkOption.NOFOLLOW_LINKS) && Files.isDirectory(to)) {
            for (var name : LocalFiles.names(from).toList()) {
                moveFiles(from.resolve(name), to.resolve(name));
            }
            DurableFiles.delete(from);
        } else {
            DurableFiles.move(from, to);
        }
    }

    @Override
    public void runLocal(String description, LocalAction action) {
        localLines.add(description);
        local.add(action);
    }

    @Override
    public void note(String text) {
        localLines.add(text);
    }

    @Override
    public void obstacle(String text) {
        obstacles.add(text);
    }

    /** Returns the paths in the cluster file system that refer to the old name. */
    List<String> referring() {
        return referring;
    }

    Report report() {
        return new Report(sharedLines, localLines, obstacles);
    }

    /** Applies the changes of the cluster file system. */
    void applyShared() throws TreeException, InterruptedException {
        for (var action : shared) {
            action.run();
        }
    }

    /** Applies the changes of this machine. */
    void applyLocal() throws IOException, InterruptedException {
        for (var action : local) {
            action.run();
        }
    }
}
