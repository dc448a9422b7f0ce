package org.quorate.history.service;

import java.io.File;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.quorate.history.HistoryException;
import org.quorate.history.service.Backlog.Waiting;
import org.quorate.history.service.StepWriter.Lost;
import org.quorate.node.NodeHome;
import org.quorate.spi.history.TreeRecorder;
import org.quorate.spi.history.TreeStep;
import org.quorate.support.SteadyClock;
import org.quorate.threads.Supervised;
import org.quorate.tree.Prompt;

/**
 * Keeps the history of this node, {@code db/history.db} in its home. A component without references to the tree, which looks
 * for it: so they do not wait for each other. A damaged file is set aside and a new one is started. A file that
 * cannot be used for another reason is one line in the log, and the tree goes on.
 */
@Component(
        configurationPid = HistoryRecorder.PID,
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        service = {TreeRecorder.class, HistoryRecorder.class},
        property = Prompt.PROPERTY + ":Boolean=true")
@Designate(ocd = HistoryRecorder.Config.class)
@SuppressWarnings("deprecation") // scheduling hints are deprecated for plugins only
public final class HistoryRecorder implements TreeRecorder {
    static final String PID = "org.quorate.history";
    static final String FILE_NAME = "history.db";

    private static final System.Logger LOG = System.getLogger(HistoryRecorder.class.getName());

    /** The wait for further changes after the first. */
    private static final long COMPANY_MILLIS = 1000;

    /** A transaction writes some 40 KiB even for one change, so they are this far apart. A crash can lose so much history. */
    private static final long INTERVAL_MILLIS = 10_000;

    private static final long RETRY_MILLIS = 10_000;
    private static final long FLUSH_MILLIS = 10_000;
    private static final long MOMENT_MILLIS = 200;

    @ObjectClassDefinition(name = "Cluster file system history")
    @interface Config {
        @AttributeDefinition(
                name = "Maximum size",
                min = "1048576",
                description =
                        "Size limit of the history file, in bytes. Above it the oldest versions are deleted; the current version is always kept.")
        long max_bytes() default 268435456;

        @AttributeDefinition(
                name = "Maximum age",
                min = "1",
                max = "36500",
                description =
                        "Retention time in days. Older versions are deleted when a change is recorded, once the clock has run steadily for a day.")
        int max_days() default 90;
    }

    private static final Consumer<Lost> NOBODY = lost -> {};

    private final Budget budget;
    private final HistoryFile file;
    private final Backlog backlog = new Backlog();
    private final Thread thread;
    private volatile Consumer<Lost> listener = NOBODY;
    private volatile Runnable requestTree = () -> {};
    private volatile OpenHistory open;

    /** Whether a reader or the writer has found the open file damaged. */
    private volatile boolean damaged;

    /** For the cluster log, once there is a listener. */
    private final AtomicReference<@Nullable String> notice = new AtomicReference<>();

    private volatile @Nullable Consumer<String> notices;

    // ---- of the thread

    private boolean failing;

    /** Whether the damaged file was moved and its successor could not be created yet. */
    private boolean isSetAside;

    /** Whether the file is new and lacks the tree: steps before the next {@link TreeStep.Found} cannot be written. */
    private volatile boolean awaitsTree;

    /** The reason is reported already, in one line; the framework need not add a trace. */
    private static final class UnusableException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        UnusableException(String message) {
            super(message, null, false, false);
        }
    }

    /** Opens the file, or makes it. */
    @Activate
    public HistoryRecorder(Config config, @Reference NodeHome home, BundleContext context) {
        this(config, home, context.getDataFile(""), new SteadyClock());
    }

    /**
     * With a folder for the driver's native library, if it is not loaded yet: a node that is killed leaves its copy behind,
     * and the framework clears that folder up with the next start.
     */
    HistoryRecorder(Config config, NodeHome home, File unpacked, SteadyClock clock) {
        System.getProperties().putIfAbsent("org.sqlite.tmpdir", unpacked.getPath());
        budget = new Budget(config.max_bytes(), config.max_days(), clock);
        file = new HistoryFile(home.db().resolve(FILE_NAME));
        try {
            open = openOrReplace();
        } catch (HistoryException e) {
            throw unusable(Objects.toString(e.getMessage()));
        } catch (SQLException e) {
            throw unusable(Objects.toString(file.failure("cannot be opened", e).getMessage()));
        }
        thread = Thread.ofPlatform().name("quorate-history").daemon().start(Supervised.restarting(this::run));
    }

    private OpenHistory openOrReplace() throws HistoryException, SQLException {
        try {
            return OpenHistory.of(file);
        } catch (SQLException e) {
            if (!HistoryFile.isDamage(e)) {
                throw e;
            }
            return replace();
        }
    }

    private OpenHistory replace() throws HistoryException, SQLException {
        if (!isSetAside) {
            file.setAside();
            isSetAside = true;
        }
        var created = OpenHistory.of(file);
        isSetAside = false;
        var message = file.path() + " was damaged and is kept as " + file.kept().getFileName()
                + "; the history of this node starts again at the current version";
        LOG.log(Level.WARNING, "history: {0}", message);
        notice.set(message);
        deliverNotice();
        return created;
    }

    private void deliverNotice() {
        var receiver = notices;
        var message = receiver == null ? null : notice.getAndSet(null);
        if (receiver != null && message != null) {
            receiver.accept(message);
        }
    }

    /** Returns whether a new file has replaced the damaged one. */
    private boolean replaceOpenFile() {
        try {
            open.close();
        } catch (SQLException e) {
            LOG.log(Level.DEBUG, "the damaged history could not be closed", e);
        }
        try {
            open = replace();
        } catch (HistoryException e) {
            failed(e);
            return false;
        } catch (SQLException e) {
            failed(file.failure("cannot be created", e));
            return false;
        }
        awaitsTree = true;
        damaged = false;
        requestTree.run();
        return true;
    }

    private static UnusableException unusable(String message) {
        LOG.log(Level.ERROR, "{0}; the node runs without history", message);
        return new UnusableException(message);
    }

    @Deactivate
    void close() {
        backlog.close();
        try {
            thread.join();
            open.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (SQLException e) {
            LOG.log(Level.WARNING, file.failure("cannot be closed", e).getMessage());
        }
    }

    @Override
    public void recorded(TreeStep step) {
        backlog.add(step);
    }

    @Override
    public void attached(Runnable request) {
        requestTree = request;
    }

    /** Reads all that was recorded until now. */
    StepReader reader() throws HistoryException {
        try {
            if (backlog.flush(FLUSH_MILLIS)) {
                return open.reader();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new HistoryException(file.path() + ": lags behind the cluster file system; check the log and try again");
    }

    /** Trees that are in the file already. */
    PastReader past() {
        return open.past();
    }

    /** Whether all that was recorded until now is in the file; waits a moment for it. */
    boolean writesSoon() {
        try {
            return backlog.flush(MOMENT_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void run() {
        try {
            while (!backlog.isClosed()) {
                write(backlog.take(COMPANY_MILLIS, INTERVAL_MILLIS));
            }
            write(backlog.take(0, 0));
        } catch (InterruptedException e) {
            throw new AssertionError("the history thread is never interrupted", e);
        }
    }

    private void write(List<Waiting> taken) throws InterruptedException {
        if (damaged && !replaceOpenFile()) {
            backlog.pause(RETRY_MILLIS); // the steps are of no use to a new file
            return;
        }
        var batch = taken.stream()
                .dropWhile(waiting -> awaitsTree && !(waiting.step() instanceof TreeStep.Found))
                .toList();
        if (awaitsTree && batch.isEmpty()) {
            return;
        }
        awaitsTree = false;
        try {
            open.writer()
                    .write(batch)
                    .forEach(lost ->
                            Supervised.logged(() -> listener.accept(lost)).run());
        } catch (RuntimeException | Error e) {
            if (!backlog.isClosed()) {
                backlog.putBack(batch); // written again when the thread restarts
            }
            throw e;
        } catch (SQLException e) {
            failed(failure("cannot be written", e));
            backlog.putBack(batch);
            backlog.pause(RETRY_MILLIS);
            return;
        }
        try {
            open.writer().forget(budget);
            failing = false;
        } catch (SQLException e) {
            failed(failure("cannot be written", e));
        }
        backlog.written(); // who waits for this batch is not shown versions that it has put beyond the budget
    }

    /** Told once, until it goes well again. */
    private void failed(HistoryException e) {
        if (!failing) {
            LOG.log(Level.ERROR, e.getMessage());
        }
        failing = true;
    }

    /** Who is told of trees that lost. */
    void tell(Consumer<Lost> next) {
        listener = next;
    }

    void tellNobody() {
        listener = NOBODY;
    }

    /** Sets the receiver of messages for the cluster log; null removes it. */
    void sendNoticesTo(@Nullable Consumer<String> receiver) {
        notices = receiver;
        deliverNotice();
    }

    HistoryException failure(SQLException e) {
        return failure("cannot be read", e);
    }

    private HistoryException failure(String what, SQLException e) {
        if (HistoryFile.isDamage(e) && !awaitsTree) { // else it is a late report about the previous file
            damaged = true;
            backlog.wake();
        }
        return file.failure(what, e);
    }
}
