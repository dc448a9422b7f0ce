package org.quorate.ha.manager;

import java.util.Optional;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.spi.ha.ResourceAnswer.Remedy;

/**
 * What a node knows of a service on itself.
 *
 * @param report what it tells the others; empty until it has looked
 * @param failures to run it since it ran well
 * @param answered the last question whether it runs here that was answered
 * @param refused whether the last probe before any start found that the agent cannot work on this node
 */
public record LocalState(Condition condition, Optional<Report> report, int failures, long answered, boolean refused) {
    /** Nobody has looked. */
    public static final LocalState UNKNOWN = new LocalState(Condition.UNKNOWN, Optional.empty(), 0, 0);

    /** Creates the state of a service whose agent works. */
    public LocalState(Condition condition, Optional<Report> report, int failures, long answered) {
        this(condition, report, failures, answered, false);
    }

    /** What is to be thought of a service. */
    public enum Condition {
        /** Nobody has looked since this process began. */
        UNKNOWN,
        /** It runs. */
        RUNNING,
        /** It does not run. */
        STOPPED,
        /** Something of it may run, and has to be stopped before it is started again. */
        BROKEN,
        /** The same, and it is not started again here. */
        GIVEN_UP
    }

    /** Whether something of it runs, as far as anybody knows. */
    boolean isAlive() {
        return switch (condition) {
            case RUNNING, BROKEN, GIVEN_UP -> true;
            case UNKNOWN, STOPPED -> false;
        };
    }

    /** Whether something of it runs, for all that is known. */
    public boolean mayRun() {
        return isAlive() || condition == Condition.UNKNOWN;
    }

    /** Whether it runs well. */
    public boolean isRunning() {
        return condition == Condition.RUNNING;
    }

    private LocalState to(Condition next, Report said, int count) {
        return new LocalState(next, Optional.of(said), count, answered);
    }

    /**
     * After somebody has looked.
     *
     * @param maxFailures after which it is not started again here
     */
    public LocalState probed(ResourceAnswer answer, int maxFailures) {
        return switch (answer) {
            case ResourceAnswer.Running _ -> running();
            case ResourceAnswer.Stopped _ when isAlive() -> failed("it exited unexpectedly", Remedy.HERE, maxFailures);
            case ResourceAnswer.Stopped _ -> stopped();
            case ResourceAnswer.Failed(var reason, var remedy) when isAlive() -> failed(reason, remedy, maxFailures);
            case ResourceAnswer.Failed(var reason, var remedy) ->
                remedy == Remedy.HERE
                        ? to(condition, new Report.Unclear(reason), failures)
                        : stopped().refusing(true);
        };
    }

    private LocalState refusing(boolean next) {
        return new LocalState(condition, report, failures, answered, next);
    }

    /** Returns the state after {@link Duty#RESUME}. An earlier process may have left a start unfinished, so only running is certain. */
    public LocalState resumed(ResourceAnswer answer) {
        return answer instanceof ResourceAnswer.Running
                ? running()
                : new LocalState(Condition.BROKEN, report, failures, answered);
    }

    /** That look was the answer to a question. */
    public LocalState answering(long question) {
        return new LocalState(condition, report, failures, question, refused);
    }

    /**
     * After {@link Duty#START}. A failed start may have started a part of the service, whatever its exit code, so a stop always follows.
     *
     * @param maxFailures after which it is not tried again here
     */
    public LocalState started(ResourceAnswer answer, int maxFailures) {
        return switch (answer) {
            case ResourceAnswer.Running _ -> running();
            case ResourceAnswer.Stopped _ -> failed("it exited right after its start", Remedy.HERE, maxFailures);
            case ResourceAnswer.Failed(var reason, var remedy) ->
                failed(reason, remedy, maxFailures).refusing(refused && remedy != Remedy.HERE);
        };
    }

    private LocalState failed(String reason, Remedy remedy, int maxFailures) {
        return remedy == Remedy.HERE && failures < maxFailures
                ? new LocalState(Condition.BROKEN, report, failures + 1, answered)
                : to(Condition.GIVEN_UP, new Report.NotStarted(reason, remedy), 0);
    }

    /** After {@link Duty#STOP}. An agent that refused probe, start and stop alike is missing or misconfigured, and started nothing. */
    public LocalState stopped(ResourceAnswer answer) {
        return switch (answer) {
            case ResourceAnswer.Stopped _ -> to(Condition.STOPPED, new Report.Stopped(), failures);
            case ResourceAnswer.Running _ -> notStopped("it is still running");
            case ResourceAnswer.Failed(var reason, var remedy) ->
                refused && remedy != Remedy.HERE ? stopped().refusing(true) : notStopped(reason);
        };
    }

    private LocalState notStopped(String reason) {
        int before = report.orElse(null) instanceof Report.NotStopped(var _, int attempts) ? attempts : 0;
        // The count is capped, so that retries do not change the status file forever.
        int attempts = Math.min(before, Report.NotStopped.MAX_ATTEMPTS) + 1;
        return to(Condition.BROKEN, new Report.NotStopped(reason, attempts), failures);
    }

    /** After {@link Duty#RELEASE}: what was, was on account of a claim that is over. */
    public LocalState released() {
        return isAlive() ? this : stopped().refusing(refused);
    }

    /** It has run for so long that what was before does not count. */
    public LocalState settled() {
        return to(condition, new Report.Running(true), 0);
    }

    private LocalState running() {
        return condition == Condition.RUNNING ? this : to(Condition.RUNNING, new Report.Running(false), failures);
    }

    private LocalState stopped() {
        return to(Condition.STOPPED, new Report.Stopped(), 0);
    }
}
