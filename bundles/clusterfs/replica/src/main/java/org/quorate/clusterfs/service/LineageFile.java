package org.quorate.clusterfs.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.merge.Lineage;
import org.quorate.clusterfs.merge.LineageCodec;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.MalformedException;
import org.quorate.clusterfs.tree.Paths;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.support.DurableFiles;

/** Stores the {@link Lineage} in {@code state/tree-lineage}. It can hold files from {@code priv}, so only its owner may read it. */
final class LineageFile {
    private static final String NAME = "tree-lineage";

    private final Path directory;
    private final Path path;
    private final BooleanSupplier configured;

    /** The SHA-256 of the file; an unchanged lineage is not written again. */
    private volatile byte[] digest = {};

    /** @param configured whether the node has its own {@code corosync.conf} */
    LineageFile(Path directory, BooleanSupplier configured) {
        this.directory = directory;
        this.path = directory.resolve(NAME);
        this.configured = configured;
    }

    /** Returns whether the node belongs to no cluster: neither it nor its copy has a {@code corosync.conf}. */
    boolean isStandalone(Tree tree) {
        return !configured.getAsBoolean() && tree.find(Paths.CONFIGURATION) == null;
    }

    /** Returns the stored lineage, or null. A file that cannot be read is set aside and reported. */
    @Nullable
    Lineage load(Consumer<String> report) {
        try {
            var bytes = Files.readAllBytes(path);
            var lineage = LineageCodec.decode(bytes);
            digest = Entry.sha256().digest(bytes);
            return lineage;
        } catch (NoSuchFileException _) {
            return null;
        } catch (IOException | MalformedException e) {
            report.accept(path + " cannot be read (" + e.getMessage() + ")" + setAside()
                    + "; changes that this node made without a majority will not be merged."
                    + " If another copy replaces them, recover them with 'quorate file snapshots'");
            return null;
        }
    }

    private String setAside() {
        var aside = directory.resolve(NAME + ".damaged");
        try {
            DurableFiles.move(path, aside);
            return " and was moved to " + aside;
        } catch (IOException e) {
            return " or moved (" + e.getMessage() + ")";
        }
    }

    /** Replaces the file atomically and durably. Called by the store thread. */
    void save(Lineage lineage) throws IOException {
        var bytes = LineageCodec.encode(lineage);
        var next = Entry.sha256().digest(bytes);
        if (Arrays.equals(next, digest)) {
            return;
        }
        try {
            DurableFiles.write(path, DurableFiles.PRIVATE, bytes);
        } catch (IOException e) {
            throw new IOException(path + " cannot be written (" + e + "); check the disk and the permissions", e);
        }
        digest = next;
    }
}
