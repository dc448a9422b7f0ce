package org.quorate.config;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Commit-confirm for {@code corosync.conf}. During a <em>trial</em>, the members run a new configuration from memory, and each returns to
 * its file unless the trial is confirmed in time. A thread-safe service; the changing methods block for up to a minute.
 */
@ProviderType
public interface ConfigurationTrials {
    /** The shortest time for a confirmation. */
    Duration MIN_WINDOW = Duration.ofSeconds(5);

    /** The longest time for a confirmation. */
    Duration MAX_WINDOW = Duration.ofHours(24);

    /**
     * Describes the trial that this node runs.
     *
     * @param version the {@code config_version} that the configuration gets when it is confirmed, unsigned
     * @param remaining the time until this node reverts
     * @param objections why a confirmation without force would be refused now
     */
    record Pending(long version, Duration remaining, List<String> objections) {
        /** Copies the list. */
        public Pending {
            objections = List.copyOf(objections);
        }
    }

    /**
     * Starts a trial on all members, and returns when each of them has loaded the file.
     *
     * @throws ConfigurationException if the file is invalid or cannot be reverted, or if a member cannot take part
     */
    void begin(CorosyncConf file, Duration window) throws ConfigurationException, InterruptedException;

    /**
     * Makes the pending configuration permanent. Needs quorum.
     *
     * @param force whether to proceed despite {@link Pending#objections}
     * @return the confirmed version, unsigned
     */
    long confirm(boolean force) throws ConfigurationException, InterruptedException;

    /**
     * Ends the trial on this node and on all that it reaches. Needs no quorum.
     *
     * @return the discarded version, unsigned
     */
    long revert() throws ConfigurationException, InterruptedException;

    /** Returns the trial that this node runs. Never blocks. */
    Optional<Pending> pending();

    /** Returns how the last trial since this node started has ended, as a sentence. Never blocks. */
    Optional<String> lastOutcome();
}
