package org.quorate.spi.quorum;

import java.time.Duration;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Runs the commands of {@code quorum.device.heuristics}, which tell a quorum device whether this node is fit to
 * survive a split. The quorum provider registers this service. It runs nothing on its own: the device calls
 * {@link #run} at startup and after each membership change and, in mode {@link Mode#ON}, once per {@link #interval}.
 * All methods follow the active configuration and are thread safe.
 */
@ProviderType
public interface Heuristics {
    /** The value of {@code quorum.device.heuristics.mode}. */
    enum Mode {
        /** No commands run. */
        OFF,
        /** The commands run at startup and after each membership change. */
        SYNC,
        /** The commands also run periodically. */
        ON
    }

    /** The cause of a run, which selects the deadline. */
    enum Trigger {
        /** Startup or a membership change; the deadline is {@code sync_timeout}. */
        MEMBERSHIP,
        /** The interval has elapsed; the deadline is {@code timeout}. */
        PERIODIC
    }

    /** The combined outcome of all commands. */
    enum Outcome {
        /** Heuristics are off. */
        UNDEFINED,
        /** Every command exited with status 0 before the deadline. */
        PASS,
        /** A command failed, could not be started or exceeded the deadline. */
        FAIL
    }

    /**
     * The result of one run.
     *
     * @param failedCommand the NAME of the {@code exec_NAME} that failed; present only with {@link Outcome#FAIL}
     * @param detail how the command failed, such as "exited with status 1"; otherwise empty
     */
    record Result(Outcome outcome, Optional<String> failedCommand, String detail) {
        /** Heuristics are off. */
        public static final Result UNDEFINED = new Result(Outcome.UNDEFINED, Optional.empty(), "");

        /** Every command succeeded. */
        public static final Result PASS = new Result(Outcome.PASS, Optional.empty(), "");

        /** Returns the result for a failed command. */
        public static Result failed(String command, String detail) {
            return new Result(Outcome.FAIL, Optional.of(command), detail);
        }

        /** Returns a clause for messages, such as "heuristic exec_ping exited with status 1". */
        public String describe() {
            return switch (outcome) {
                case UNDEFINED -> "heuristics are off";
                case PASS -> "heuristics pass";
                case FAIL -> "heuristic exec_" + failedCommand.orElse("") + " " + detail;
            };
        }
    }

    /** Returns the mode; {@link Mode#OFF} also if no command is configured. Does not block. */
    Mode mode();

    /** Returns the time between periodic runs. Does not block. */
    Duration interval();

    /** Returns the time after which a run fails. Does not block. */
    Duration timeout(Trigger trigger);

    /**
     * Runs all commands in parallel and waits for them, for at most {@link #timeout}. Returns
     * {@link Result#UNDEFINED} at once in mode {@link Mode#OFF}.
     *
     * @throws InterruptedException if the caller is interrupted; the commands are killed
     */
    Result run(Trigger trigger) throws InterruptedException;
}
