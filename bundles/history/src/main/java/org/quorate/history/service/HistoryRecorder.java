package org.quorate.history.service;

import java.io.File;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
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
import org.quorate.threads.Supervised;
import org.quorate.tree.Prompt;

/**
 * Keeps the history of this node, {@code db/history.db} in its home. A component without references to the tree, which looks
 * for it: so they do not wait for each other. A file that cannot be used is one line in the log, and the tree goes on.
 */
@Component(
        configurationPid = HistoryRecorder.PID,
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        service = {TreeRecorder.class, HistoryRecorder.class},
        property = Prompt.PROPERTY + ":Boolean=true")
@Designate(ocd = HistoryRecorder.Config.class)
public final class HistoryRecorder implements TreeRecorder {
    static final String PID = "org.quorate.history";
    static final String FILE_NAME = "history.db";

    private static final System.Logger LOG = System.getLogger(HistoryRecorder.class.getName());

    /** So much history can be lost with the process or the power. */
    private static final long COMPANY_MILLIS = 1000;

    private static final long RETRY_MILLIS = 10_000;
    private static final long FLUSH_MILLIS = 10_000;
    private static final long MOMENT_MILLIS = 200;

    @ObjectClassDefinition(name = "History of the tree")
    @interface Config {
        @AttributeDefinition(
                name = "Most bytes",
                min = "1048576",
                description = "Of the file. Beyond it the oldest versions are forgotten; the tree itself stays in it.")
        long max_bytes() default 268435456;

        @AttributeDefinition(
                name = "Most days",
                min = "1",
                max = "36500",
                description = "Versions that are older are forgotten when the next change is written.")
        int max_days() default 90;
    }

    private static final Consumer<Lost> NOBODY = lost -> {};

    private final Budget budget;
    private final HistoryFile file;
    private final Backlog backlog = new Backlog();
    private final StepWriter writer;
    private final StepReader reader;
    private final PastReader past;
    private final Thread thread;
    private volatile Consumer<Lost> listener = NOBODY;
    private boolean failing;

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
        this(config, home, context.getDataFile(""));
    }

    /**
     * With a folder for the driver's native library, if it is not loaded yet: a node that is killed leaves its copy behind,
     * and the framework clears that folder up with the next start.
     */
    HistoryRecorder(Config config, NodeHome home, File unpacked) {
        System.getProperties().putIfAbsent("org.sqlite.tmpdir", unpacked.getPath());
        budget = new Budget(config.max_bytes(), config.max_days());
        file = new HistoryFile(home.db().resolve(FILE_NAME));
        try {
            file.prepare();
            writer = new StepWriter(file.connect());
            reader = new StepReader(file.connect());
            past = new PastReader(file.connect());
        } catch (HistoryException e) {
            throw unusable(Objects.toString(e.getMessage()));
        } catch (SQLException e) {
            throw unusable(Objects.toString(file.failure("cannot be opened", e).getMessage()));
        }
        thread = Thread.ofPlatform().name("quorate-history").daemon().start(Supervised.restarting(this::run));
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
            reader.close();
            past.close();
            writer.close();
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

    /** Reads all that was recorded until now. */
    StepReader reader() throws HistoryException {
        try {
            if (backlog.flush(FLUSH_MILLIS)) {
                return reader;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new HistoryException(file.path() + ": is behind the tree; see the log, and try again");
    }

    /** Trees that are in the file already. */
    PastReader past() {
        return past;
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
                write(backlog.take(COMPANY_MILLIS));
            }
            write(backlog.take(0));
        } catch (InterruptedException e) {
            throw new AssertionError("nobody interrupts the thread of the history", e);
        }
    }

    private void write(List<Waiting> batch) throws InterruptedException {
        try {
            writer.write(batch)
                    .forEach(lost ->
                            Supervised.logged(() -> listener.accept(lost)).run());
        } catch (RuntimeException | Error e) {
            if (!backlog.isClosed()) {
                backlog.putBack(batch); // written again when the thread restarts
            }
            throw e;
        } catch (SQLException e) {
            failed(e);
            backlog.putBack(batch);
            backlog.pause(RETRY_MILLIS);
            return;
        }
        try {
            writer.forget(budget);
            failing = false;
        } catch (SQLException e) {
            failed(e);
        }
        backlog.written(); // who waits for this batch is not shown versions that it has put beyond the budget
    }

    /** Told once, until it goes well again. */
    private void failed(SQLException e) {
        if (!failing) {
            LOG.log(Level.ERROR, file.failure("cannot be written", e).getMessage());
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

    HistoryException failure(SQLException e) {
        return file.failure("cannot be read", e);
    }
}
