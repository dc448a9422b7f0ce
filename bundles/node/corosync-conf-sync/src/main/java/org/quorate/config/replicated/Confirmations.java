package org.quorate.config.replicated;

import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeWatch;

/**
 * Turns a confirmed text into the shared {@code corosync.conf} in two steps. A node applies that file as soon as it sees it, even if the
 * write never reaches the majority. The text is therefore first committed under another name, and then renamed by any quorate node.
 */
final class Confirmations implements AutoCloseable {
    static final String FILE = "corosync.conf.confirmed";

    private static final System.Logger LOG = System.getLogger(Confirmations.class.getName());
    private static final long RETRY_SECONDS = 2;

    private final ClusterTree tree;
    private final ScheduledExecutorService worker =
            Supervised.executor(Thread.ofVirtual().name("quorate-confirmation").factory());
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final TreeWatch watch;

    Confirmations(ClusterTree tree) {
        this.tree = tree;
        this.watch = tree.watch(FILE, () -> schedule(0));
        schedule(0);
    }

    /** Blocks until the confirmation is committed. */
    void commit(String text) throws TreeException, InterruptedException {
        ClusterTree.await(tree.put(FILE, text.getBytes(StandardCharsets.UTF_8)));
    }

    private void schedule(long seconds) {
        if (!worker.isShutdown() && tree.has(FILE) && scheduled.compareAndSet(false, true)) {
            var _ = worker.schedule(this::publish, seconds, TimeUnit.SECONDS);
        }
    }

    private void publish() {
        scheduled.set(false);
        try {
            byte[] content = tree.content(FILE);
            ClusterTree.await(tree.sync()); // proves that a majority has the file, if it is still there
            if (!Arrays.equals(content, tree.content(FILE))) {
                schedule(0);
            } else if (isNewerThanShared(parse(content))) {
                ClusterTree.await(tree.rename(FILE, SharedFile.FILE));
            } else {
                ClusterTree.await(tree.delete(FILE));
                LOG.log(Level.WARNING, "{0}: discarded, because corosync.conf was changed at the same time", FILE);
            }
        } catch (TreeException e) {
            LOG.log(Level.DEBUG, "{0}: {1}", FILE, e.getMessage()); // no quorum, or another node was faster
            schedule(RETRY_SECONDS);
        } catch (ConfigurationException e) {
            LOG.log(
                    Level.WARNING,
                    "{0}; the file is ignored; remove it",
                    e.problems().getFirst());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isNewerThanShared(ClusterConfig confirmed) {
        try {
            return confirmed.isNewerThan(parse(tree.content(SharedFile.FILE)));
        } catch (TreeException | ConfigurationException _) {
            return true;
        }
    }

    private static ClusterConfig parse(byte[] content) throws ConfigurationException {
        return ClusterConfig.parse(new String(content, StandardCharsets.UTF_8), FILE);
    }

    @Override
    public void close() {
        watch.close();
        worker.shutdownNow();
    }
}
