package org.quorate.spi.guest;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.osgi.annotation.versioning.ConsumerType;
import org.quorate.guest.GuestActivity;
import org.quorate.guest.GuestConsole;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestSpec;

/**
 * Runs one type of guest on this machine, and is unaware of the cluster. Guests outlive the node's process, and a new instance of the
 * runtime must find them.
 *
 * <p>Implementations must be thread safe. Calls that change one guest are serialized; {@link #running} and {@link #activity} may overlap with
 * them. The values of a configuration are untrusted text, and must never become options or shell syntax.
 */
@ConsumerType
public interface GuestRuntime {
    /** Service property that names the type of guest: {@code qemu} or {@code lxc}. The runtime with the highest ranking is used. */
    String TYPE = "guest.type";

    /** Returns why this machine cannot run such guests, with the remedy; empty if it can. */
    Optional<String> unavailable();

    /**
     * Checks settings without I/O and regardless of the machine. Keys that do not affect the running guest, such as {@code tags}, are accepted.
     *
     * @param guest may have no volumes
     * @return for each key with an invalid or unsupported value, the problem and the remedy
     */
    Map<String, String> check(GuestSpec guest);

    /** Returns the settings that a guest receives if it is created now and the request does not give them. The default has none. */
    default Map<String, String> creationSettings() throws GuestException, InterruptedException {
        return Map.of();
    }

    /** Returns the IDs of the guests that have a process on this node. */
    Set<Long> running() throws GuestException, InterruptedException;

    /** Returns the state of a guest's process; empty if there is none. Must return within five seconds. */
    Optional<GuestActivity> activity(long id) throws GuestException, InterruptedException;

    /**
     * Initializes a newly allocated volume, for example with a file system or firmware variables. The default leaves it empty.
     *
     * @param guest its volumes include the new one
     * @param key the setting that names the new volume
     */
    default void initialize(GuestSpec guest, String key, Consumer<String> log)
            throws GuestException, InterruptedException {}

    /** Unpacks an archive of an operating system into the initialized volumes of a new guest. */
    default void install(GuestSpec guest, Path template, Consumer<String> log)
            throws GuestException, InterruptedException {
        throw new GuestException(
                GuestException.Kind.UNSUPPORTED,
                "guest " + guest.id() + ": this type of guest cannot be created from a template");
    }

    /**
     * Unpacks an archive, and sets the credentials of the guest's administrator. The default refuses any credentials.
     *
     * @param credentials may have {@code password} in plain text, and {@code ssh-public-keys} with one key per line
     */
    default void install(GuestSpec guest, Path template, Map<String, String> credentials, Consumer<String> log)
            throws GuestException, InterruptedException {
        if (!credentials.isEmpty()) {
            throw new GuestException(
                    GuestException.Kind.UNSUPPORTED,
                    "guest " + guest.id() + ": its runtime cannot set a password or SSH keys; omit them");
        }
        install(guest, template, log);
    }

    /**
     * Throws unless a running guest uses a volume under a key. It does not if its configuration was edited after the start. The default accepts.
     *
     * @param guest has the active volume of the key
     */
    default void requireInUse(GuestSpec guest, String key) throws GuestException, InterruptedException {}

    /**
     * Makes the new space of a grown volume available to a running or stopped guest. The default refuses.
     *
     * @param guest has the active volume of the key
     * @param bytes the new size
     */
    default void resize(GuestSpec guest, String key, long bytes, Consumer<String> log)
            throws GuestException, InterruptedException {
        throw new GuestException(
                GuestException.Kind.UNSUPPORTED, "guest " + guest.id() + ": its runtime cannot resize " + key);
    }

    /** Returns the name of the hardware layout that a copy of this guest must keep; empty if it has none yet, which is the default. */
    default Optional<String> layout(GuestSpec guest) throws GuestException, InterruptedException {
        return Optional.empty();
    }

    /** Gives a new guest the {@link #layout} of its original. The default does nothing. */
    default void adoptLayout(GuestSpec guest, String layout) throws GuestException, InterruptedException {}

    /** Starts a stopped guest and returns once it runs. Nothing remains if this fails. */
    void start(GuestSpec guest, Consumer<String> log) throws GuestException, InterruptedException;

    /** Asks the guest's operating system to shut down, and returns whether the guest stopped within the timeout. */
    boolean shutdown(long id, Duration timeout) throws GuestException, InterruptedException;

    /** Stops the guest at once, and returns when it has no process. Also removes what a guest that stopped by itself left behind. */
    void stop(long id) throws GuestException, InterruptedException;

    /** Pauses a running guest, or lets a paused one continue. */
    default void pause(long id, boolean paused) throws GuestException, InterruptedException {
        throw new GuestException(
                GuestException.Kind.UNSUPPORTED, "guest " + id + ": this type of guest cannot be suspended");
    }

    /** Returns the disks that have halted a guest in the state {@code io-error}. Must return within five seconds. The default has none. */
    default List<BlockedDisk> blockedDisks(long id) throws GuestException, InterruptedException {
        return List.of();
    }

    /**
     * Lets a guest continue if lack of space is the only reason why it does not execute. A guest that was {@linkplain #pause paused}, before or
     * after the error, stays as it is. May overlap with a backup or a replication run.
     *
     * @return whether the guest was resumed; the default is false
     */
    default boolean retryWrites(long id) throws GuestException, InterruptedException {
        return false;
    }

    /** Resets a running guest without a shutdown. */
    default void reset(long id) throws GuestException, InterruptedException {
        throw new GuestException(
                GuestException.Kind.UNSUPPORTED, "guest " + id + ": this type of guest cannot be reset; use reboot");
    }

    /**
     * Ejects, inserts or replaces the medium of a running guest's CD drive, even if the guest has locked the tray. A failure can leave the
     * drive empty.
     *
     * @param guest has at least the drive's new setting and, unless the drive is to be empty, its active volume
     * @return false if nothing was changed, because the process has no such drive or the runtime cannot do this, which is the default
     */
    default boolean changeMedium(GuestSpec guest, String key) throws GuestException, InterruptedException {
        return false;
    }

    /** Returns how to reach a running guest. The parameters are those of {@link org.quorate.guest.Guests#console}. */
    GuestConsole console(long id, String kind, List<String> arguments) throws GuestException, InterruptedException;
}
