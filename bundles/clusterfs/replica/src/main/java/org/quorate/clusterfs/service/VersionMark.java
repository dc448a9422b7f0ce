package org.quorate.clusterfs.service;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.group.ProcessGroups;
import org.quorate.node.NodeHome;
import org.quorate.spi.quorum.Abstention;
import org.quorate.support.UpgradeMark;

/**
 * The highest version of the tree that this node has ever had on disk, in {@code state/tree-version}: 8 bytes, little
 * endian. It is apart from the store, so that a store from an old copy is known. A node that starts does not vote until its tree is in the group
 * and is found {@linkplain #complete() complete}. One that is in its ring already, and has its file system back, votes until
 * the tree is found {@linkplain #incomplete(long) incomplete}: it voted without one, and a majority may need it.
 *
 * <p>It is written after the store was forced, and not forced itself: it survives the end of the process, and after a
 * loss of power it may be lower, never higher, than what the store has. But when the store fails it is the version after that in memory; it takes
 * no new room on a disk that is full.
 */
@Component(service = VersionMark.class, immediate = true)
public final class VersionMark {
    static final String NOT_SYNCHRONISED = "its cluster file system is not synchronised yet";

    private static final System.Logger LOG = System.getLogger(VersionMark.class.getName());

    private final Path path;
    private final long version;
    private final LineageFile lineage;
    private final Function<Abstention, Runnable> abstain;
    private @Nullable FileChannel file;
    private volatile String reason = NOT_SYNCHRONISED;
    private volatile boolean complete;
    private @Nullable Runnable end;

    /** Made by the component runtime; when the node starts, before the ring is opened. */
    @Activate
    public VersionMark(BundleContext context, @Reference NodeHome home) {
        this(
                home.state(),
                () -> Files.exists(home.configFile()),
                context.getServiceReference(ProcessGroups.class) != null,
                abstention -> {
                    var registration = context.registerService(Abstention.class, abstention, null);
                    return registration::unregister;
                });
    }

    /**
     * The mark in a folder.
     *
     * @param inRing whether the node votes already
     * @param abstain makes a reason known, and answers what takes it back
     */
    VersionMark(Path folder, boolean inRing, Function<Abstention, Runnable> abstain) {
        this(folder, () -> true, inRing, abstain);
    }

    private VersionMark(
            Path folder, BooleanSupplier configured, boolean inRing, Function<Abstention, Runnable> abstain) {
        lineage = new LineageFile(folder, configured);
        this.abstain = abstain;
        path = folder.resolve("tree-version");
        version = open();
        end = version == 0 || inRing ? null : abstain.apply(() -> reason);
    }

    private long open() {
        try {
            Files.createDirectories(path.getParent());
            if (Files.notExists(path)) {
                new UpgradeMark(Objects.requireNonNull(path.getParent()))
                        .set(); // no earlier release has used this data
            }
            var opened = FileChannel.open(
                    path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
            file = opened;
            var bytes = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
            return opened.read(bytes, 0) == Long.BYTES ? Math.max(0, bytes.getLong(0)) : 0;
        } catch (IOException e) {
            lost(e);
            return 0;
        }
    }

    private void lost(IOException e) {
        file = null;
        LOG.log(
                Level.WARNING,
                "clusterfs: {0} cannot be used ({1}); a database that is restored from an old copy will not be detected",
                path,
                e);
    }

    /** Returns the file that is kept alongside the mark. */
    LineageFile lineage() {
        return lineage;
    }

    /** Returns the node's state directory. */
    Path directory() {
        return Objects.requireNonNull(path.getParent());
    }

    /** What was stored in the lives of this node before this one; 0 if nothing. */
    long version() {
        return version;
    }

    /** The tree that was read is not complete: this node goes on without votes. */
    synchronized void incomplete(long found) {
        reason = "its database is an old copy, of version " + found
                + (version == Tree.MAX_VERSION ? " from a backup" : " where this node had " + version)
                + "; it votes again when it has synchronised with enough other nodes. If none are left, delete " + path
                + " and restart the node";
        LOG.log(Level.WARNING, "clusterfs: this node does not vote: {0}", reason);
        if (end == null) {
            end = abstain.apply(() -> reason);
        }
    }

    /** Records a version that the failed store lacks. The mark then stays until {@link #complete}. */
    synchronized void storeFailed(long lacking) {
        stored(lacking);
        complete = false;
    }

    /** Withholds the votes of a node whose store has recovered, until {@link #complete}. */
    synchronized void mayHaveMissedChanges() {
        if (end == null) {
            reason = "it may have missed changes when its store failed; it votes again when it has synchronised with"
                    + " a node that was a member then. If all of those are gone permanently, delete " + path
                    + " and restart the node";
            LOG.log(Level.WARNING, "clusterfs: this node does not vote: {0}", reason);
            end = abstain.apply(() -> reason);
        }
    }

    /** Withholds the votes until {@link #complete}, or changes the reason. */
    synchronized void withholdVotes(String why) {
        reason = why;
        if (end == null) {
            end = abstain.apply(() -> reason);
        }
    }

    /** This node may vote. */
    synchronized void complete() {
        complete = true;
        if (end != null) {
            end.run();
            end = null;
        }
    }

    /** A version is on disk, or should have been. Called by one thread, as long as the component is there. */
    void stored(long stored) {
        var open = file;
        if (open != null && complete) {
            var bytes = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
            try {
                open.write(bytes.putLong(stored).flip(), 0);
            } catch (IOException e) {
                lost(e);
            }
        }
    }

    @Deactivate
    synchronized void close() {
        complete();
        try (var _ = file) {
            file = null;
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "the version mark could not be closed", e);
        }
    }
}
