package org.quorate.spi.rename;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Collects the changes of a rename. A dry run lists them; a real one applies them in this order, after {@code nodes/OLD} has moved. Paths of the
 * cluster file system have no leading slash. A path that does not exist is ignored.
 */
@ProviderType
public interface RenameChanges {
    /** A change outside the cluster file system. It is repeated if the node stops before it has recorded the success. */
    @FunctionalInterface
    interface LocalAction {
        /** Performs the change. */
        void run() throws IOException, InterruptedException;
    }

    /** Edits a text file under its lock. The edit has no side effects, and returns text without the old name unchanged. */
    void edit(String path, UnaryOperator<String> edit);

    /** Moves a file, or a directory file by file. Of two files with the same target path, the one that was written later stays. */
    void move(String from, String to);

    /** Deletes a file. */
    void delete(String path);

    /** Moves a file or directory of this machine, and replaces the files that are in the way. Every node does that once, also one that was off. */
    void moveLocal(Path from, Path to);

    /** Runs an action on this machine, once on every node. The description is a short imperative, such as {@code edit /etc/hosts}. */
    void runLocal(String description, LocalAction action);

    /** Announces a consequence in the dry run, without changing anything. */
    void note(String text);

    /** Prevents the rename, unless it is already committed. The text names the object, the problem and the remedy. */
    void obstacle(String text);
}
