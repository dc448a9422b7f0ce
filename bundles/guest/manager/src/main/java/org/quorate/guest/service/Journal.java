package org.quorate.guest.service;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.quorate.events.Severity;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.node.lifecycle.NodeLifecycle;
import org.quorate.pve.formats.GuestType;
import org.quorate.support.DurableFiles;
import org.quorate.support.LocalFiles;
import org.quorate.tasks.Cancellation;
import org.quorate.threads.Supervised;

/**
 * Lets the backups or the restores of a guest take turns, and keeps a durable record of the one that is under way. Whatever ends it, including
 * the end of the node's process, the same {@link Settlement} removes what it has left. Thread safe.
 */
final class Journal {
    private static final Logger LOG = System.getLogger(Journal.class.getName());
    private static final Duration RETRY = Duration.ofSeconds(5);
    private static final int ATTEMPTS = 24;

    /** Completes or undoes an operation. It must be safe to repeat, and to run at any step. */
    @FunctionalInterface
    interface Settlement {
        void run(Entry entry, Consumer<String> log) throws GuestException, InterruptedException;
    }

    private final GuestHost host;
    private final String operation;
    private final Settlement settlement;
    private final Path directory;
    private final Reservations turns = new Reservations();
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    Journal(GuestHost host, String operation, Settlement settlement) {
        this.host = host;
        this.operation = operation;
        this.settlement = settlement;
        directory = host.state().resolve("guest-" + operation + "s");
    }

    /** The turn and the record of one guest. Not thread safe. */
    final class Entry implements AutoCloseable {
        private final GuestId guest;
        private final Consumer<String> log;
        private final Properties values = new Properties();

        private Entry(GuestId guest, Consumer<String> log) {
            this.guest = guest;
            this.log = log;
        }

        GuestId guest() {
            return guest;
        }

        Optional<String> get(String key) {
            return Optional.ofNullable(values.getProperty(key));
        }

        List<String> list(String key) {
            return get(key).orElse("").lines().toList();
        }

        /** Changes the record durably, before the step that it announces. */
        void put(Map<String, String> changes) throws GuestException {
            values.putAll(changes);
            try {
                DurableFiles.write(file(guest), DurableFiles.PRIVATE, out -> values.store(out, null));
            } catch (IOException e) {
                throw failure(e);
            }
        }

        void append(String key, String line) throws GuestException {
            put(Map.of(key, get(key).orElse("") + line + "\n"));
        }

        private void load() throws GuestException {
            try (var in = Files.newInputStream(file(guest))) {
                values.load(in);
            } catch (NoSuchFileException _) {
                // The previous operation has been settled.
            } catch (IOException | IllegalArgumentException e) {
                throw failure(e);
            }
        }

        /** Runs the settlement, and then deletes the record. */
        void settle() throws GuestException, InterruptedException {
            if (!values.isEmpty()) {
                settlement.run(this, log);
                forget();
            }
        }

        /** Deletes the record of an operation that has left nothing. */
        void forget() throws GuestException {
            try {
                DurableFiles.delete(file(guest));
                values.clear();
            } catch (IOException e) {
                throw failure(e);
            }
        }

        private GuestException failure(Exception cause) {
            return guest.error(Kind.FAILED, "cannot use " + file(guest) + ": " + cause);
        }

        /** Ends the turn. A record that remains is settled in the background. */
        @Override
        public void close() {
            turns.release(guest);
            if (!values.isEmpty()) {
                settleLater(guest);
            }
        }
    }

    /** Waits for the guest's turn, and settles what an earlier operation has left. */
    Entry begin(GuestId guest, Duration timeout, Consumer<String> log) throws GuestException, InterruptedException {
        if (!turns.tryAcquire(guest, operation)) {
            log.accept("waiting for another " + operation + " of " + guest);
            try (var _ = Cancellation.interruptible()) {
                turns.acquire(guest, operation, timeout);
            }
        }
        var entry = new Entry(guest, log);
        try {
            entry.load();
            entry.settle();
            return entry;
        } catch (GuestException | InterruptedException | RuntimeException e) {
            turns.release(guest);
            throw e;
        }
    }

    /** Settles the records of an earlier process in the background. */
    void recover() {
        try {
            LocalFiles.names(directory)
                    .filter(name -> name.matches("(qemu|lxc)-[0-9]{1,9}"))
                    .map(name -> name.split("-", 2))
                    .forEach(name -> settleLater(new GuestId(GuestType.of(name[0]), Long.parseLong(name[1]))));
        } catch (IOException e) {
            LOG.log(Level.ERROR, "cannot clean up after interrupted {0}s: {1}", operation, e);
        }
    }

    private void settleLater(GuestId guest) {
        // A settlement uses storage, on which a virtual thread would block its carrier.
        var thread = Thread.ofPlatform()
                .daemon()
                .name("quorate-" + operation + "-cleanup")
                .unstarted(Supervised.logged(() -> {
                    try {
                        retry(guest);
                    } catch (InterruptedException _) {
                        // The next process continues.
                    } finally {
                        threads.remove(Thread.currentThread());
                    }
                }));
        threads.add(thread);
        if (!closed) {
            thread.start();
        }
    }

    /** The other bundles and the storage can need a while after the node's start. */
    private void retry(GuestId guest) throws InterruptedException {
        Consumer<String> log = line -> LOG.log(Level.INFO, "after the " + operation + " of " + guest + ": " + line);
        NodeLifecycle.current().awaitRenamed(); // a settlement must find the guest's file
        for (int attempt = 1; !closed; attempt++) {
            try {
                begin(guest, Duration.ofDays(1), log).close();
                return;
            } catch (GuestException e) {
                if (attempt == ATTEMPTS) {
                    var message = "cannot clean up after the " + operation + " of " + guest + ": " + e.getMessage();
                    LOG.log(Level.ERROR, message);
                    host.record(guest, "failed", Severity.ERROR, message);
                    abandon(guest);
                    return;
                }
            }
            Thread.sleep(RETRY);
            ColdStart.awaitQuorum(host.files().tree(), Thread::sleep);
        }
    }

    /** A record must not prevent all later operations. */
    private void abandon(GuestId guest) {
        if (turns.tryAcquire(guest, operation)) {
            try {
                Files.deleteIfExists(file(guest));
            } catch (IOException e) {
                LOG.log(Level.ERROR, "cannot delete {0}: {1}", file(guest), e);
            } finally {
                turns.release(guest);
            }
        }
    }

    private Path file(GuestId guest) {
        return directory.resolve(guest.type().id() + "-" + guest.id());
    }

    void close() {
        closed = true;
        threads.forEach(Thread::interrupt);
    }
}
