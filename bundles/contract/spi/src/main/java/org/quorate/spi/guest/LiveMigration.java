package org.quorate.spi.guest;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.osgi.annotation.versioning.ConsumerType;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestSpec;

/**
 * Transfers a running guest. Register it with the property {@link GuestRuntime#TYPE}, alongside the runtime. The plugin uses only local
 * Unix sockets; the caller connects them to the other node, and decides where the guest continues. Calls for one guest are serialized.
 */
@ConsumerType
public interface LiveMigration {
    /** The name of the stream with the memory and the device state. The stream of a disk is named after its key. */
    String MEMORY = "memory";

    /** Returns what {@link #receive} must know about a running guest in addition to its configuration. */
    Map<String, String> describe(long id) throws GuestException, InterruptedException;

    /**
     * Returns the file or device that a running guest uses for each key, which can differ from its configuration. The default is empty,
     * which means that the plugin cannot tell.
     */
    default Optional<Map<String, Path>> disks(long id) throws GuestException, InterruptedException {
        return Optional.empty();
    }

    /**
     * Starts a process that waits for a guest. It must not execute the guest or write to shared disks until it is resumed.
     *
     * @param description the result of {@link #describe} on the source
     * @param disks the keys of the empty volumes that the source will fill
     */
    Incoming receive(GuestSpec guest, Map<String, String> description, Set<String> disks, Consumer<String> log)
            throws GuestException, InterruptedException;

    /**
     * Prepares to send a guest.
     *
     * @param bytesPerSecond the bandwidth limit; 0 for none
     */
    Outgoing send(long id, Map<String, String> settings, long bytesPerSecond, Consumer<String> log)
            throws GuestException, InterruptedException;

    /**
     * Lets a guest continue on this node, which is either side of a migration, and cancels any transfer. Must work after a restart of the
     * node's process, and when repeated. Does nothing if the guest has no process.
     *
     * @param run false if the guest was suspended before the migration and must stay so
     */
    void keep(long id, boolean run) throws GuestException, InterruptedException;

    /** Ends the guest's process on this node, if it has one, and removes its files. */
    void discard(long id) throws GuestException, InterruptedException;

    /** The target's side of a transfer. One thread at a time uses it, but any thread may call {@link #socket}. */
    @ConsumerType
    interface Incoming extends AutoCloseable {
        /** Returns the socket that accepts a stream. */
        Path socket(String stream);

        /** Returns whether the complete state has arrived within the timeout. */
        boolean awaitLoaded(Duration timeout) throws GuestException, InterruptedException;

        /** Runs the loaded guest as fast as possible, and returns when it began to run. */
        Instant resume() throws GuestException, InterruptedException;

        /** Releases this object's resources, and leaves the process as it is. */
        @Override
        void close();
    }

    /** The source's side of a transfer. */
    @ConsumerType
    interface Outgoing extends AutoCloseable {
        /**
         * Copies disks while the guest runs, and keeps the copies up to date afterwards.
         *
         * @param sockets for each key, a socket that leads to the stream of that name
         */
        void mirror(Map<String, Path> sockets) throws GuestException, InterruptedException;

        /**
         * Sends the state. On return the guest is paused until {@link LiveMigration#keep}, and the mirrors are complete and durable.
         *
         * @param socket leads to the stream {@link LiveMigration#MEMORY}
         * @return when the guest was paused; empty if it was suspended already
         */
        Optional<Instant> transfer(Path socket) throws GuestException, InterruptedException;

        /** Logs the figures of the completed transfer. Called after the guest was resumed. */
        void report() throws GuestException, InterruptedException;

        /** Releases this object's resources, and leaves the process as it is. */
        @Override
        void close();
    }
}
