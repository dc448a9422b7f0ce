package org.quorate.clusterfs.sqlite;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.ExecutorService;
import javax.sql.DataSource;
import org.quorate.threads.Supervised;

/**
 * Brings what is in the log into the file, beside the writer: some MiB take a disk many milliseconds, for which no change
 * waits.
 *
 * <p>SQLite begins its log anew when all of it is in the file, and a writer that never rests adds to it meanwhile. So the
 * last pages, which are few, are brought over by the writer itself, between two transactions.
 *
 * <p>A checkpoint that fails loses nothing: what it did not bring over stays in the log, and the next one finds it.
 */
final class Checkpoints implements AutoCloseable {
    /** About how long the log becomes; it is read whole when the file is opened after a crash. */
    private static final int LOG_BYTES = 4 << 20;

    /** What the writer is left with at most, if the disk is not slower than the writer. */
    private static final int REST_PAGES = 64;

    private static final int PAGE_BYTES = 4096;

    /** Of a row, but for its content. */
    private static final int ROW_BYTES = 64;

    /** Inodes that are no further apart are taken to be on one page. */
    private static final int NEIGHBOURS = 16;

    private static final int MAX_PASSES = 4;
    private static final String PASS = "PRAGMA wal_checkpoint(PASSIVE)";

    private final DataSource source;
    private final ExecutorService thread;

    /** Whether the log is short enough for the writer; set by the thread. */
    private volatile boolean nearlyDone;

    // ---- of the writer

    private long loggedBytes;
    private long lastInode = -1;
    private boolean underWay;

    /** For the file of that source; nothing is opened before it is needed. */
    Checkpoints(DataSource source) {
        this.source = source;
        this.thread = Supervised.executor(Thread.ofPlatform()
                .name("quorate-clusterfs-checkpoint")
                .daemon()
                .factory());
    }

    /** To be called by the writer for each row. It adds a page to the log, unless it shares that with the row before, as new files do. */
    void written(long inode, int contentBytes) {
        boolean shares = lastInode >= 0 && Math.abs(inode - lastInode) <= NEIGHBOURS;
        loggedBytes += contentBytes + (shares ? ROW_BYTES : PAGE_BYTES);
        lastInode = inode;
    }

    /** To be called by the writer after each transaction. */
    void committed(Connection writer) {
        lastInode = -1;
        if (nearlyDone) {
            nearlyDone = false;
            underWay = false;
            finish(writer);
        } else if (!underWay && loggedBytes >= LOG_BYTES) {
            underWay = true;
            loggedBytes = 0;
            thread.execute(this::begin);
        }
    }

    private void begin() {
        try (var connection = source.getConnection();
                var statement = connection.createStatement()) {
            int left = Integer.MAX_VALUE;
            for (int pass = 0; pass < MAX_PASSES && left > REST_PAGES; pass++) {
                left = pass(statement);
            }
        } catch (SQLException _) {
            // The writer tries it.
        }
        nearlyDone = true;
    }

    private static void finish(Connection writer) {
        try (var statement = writer.createStatement()) {
            pass(statement);
        } catch (SQLException _) {
            // Somebody reads an older state, or the disk is full: the log becomes longer, and writing goes on.
        }
    }

    /** Answers how many pages are still in the log only. */
    private static int pass(Statement statement) throws SQLException {
        try (var result = statement.executeQuery(PASS)) {
            return result.next() ? result.getInt("log") - result.getInt("checkpointed") : 0;
        }
    }

    /** Lets a checkpoint that is under way come to its end. */
    @Override
    public void close() {
        thread.close();
    }
}
