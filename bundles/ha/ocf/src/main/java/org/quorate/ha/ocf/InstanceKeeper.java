package org.quorate.ha.ocf;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.ha.HaService;
import org.quorate.ha.RequestedState;
import org.quorate.ha.ServiceState;
import org.quorate.spi.ha.ResourceAnswer.Failed;
import org.quorate.threads.Supervised;

/** Starts, monitors and stops the unpromoted instances on this node, and demotes without quorum. Never promotes. One thread calls it. */
final class InstanceKeeper {
    /** The default monitor interval of an unpromoted instance. */
    static final Duration INTERVAL = Duration.ofSeconds(10);

    /** Lets a node that has restarted its process rejoin without a demotion. */
    static final Duration QUORUM_GRACE = Duration.ofSeconds(10);

    private static final System.Logger LOG = System.getLogger(InstanceKeeper.class.getName());

    /** The delay after a failure. */
    private static final Duration RETRY_DELAY = Duration.ofSeconds(30);

    /** Each action also has its own timeout. */
    private static final Duration MAX_WORK = Duration.ofDays(30);

    /** What has to happen to an instance. */
    enum Goal {
        LEAVE,
        RUN,
        DEMOTE,
        STOP
    }

    private record Job(Goal goal, Map<String, String> options, Thread thread) {}

    private record Request(Goal goal, Map<String, String> options) {}

    private final PromotableRuntime runtime;
    private final Map<String, Request> requests = new ConcurrentHashMap<>();
    private final Map<String, Job> jobs = new ConcurrentHashMap<>();
    private final Map<String, Deadline> due = new ConcurrentHashMap<>();
    private final Map<String, String> failures = new ConcurrentHashMap<>();

    InstanceKeeper(PromotableRuntime runtime) {
        this.runtime = runtime;
    }

    /**
     * Decides about the instance of a configured service.
     *
     * @param eligible whether this node may run an instance
     * @param isolated how long this node has been without quorum; empty if it is quorate
     */
    static Goal goal(HaService service, boolean eligible, Optional<Duration> isolated) {
        if (service.state() == ServiceState.IGNORED || service.requested() == RequestedState.IGNORED) {
            return Goal.LEAVE;
        }
        if (isolated.isPresent()) {
            return isolated.get().compareTo(QUORUM_GRACE) < 0 ? Goal.LEAVE : Goal.DEMOTE;
        }
        return eligible && service.requested() == RequestedState.STARTED ? Goal.RUN : Goal.STOP;
    }

    /**
     * Begins the work towards a goal if it is new or due, and no other work on the instance is under way. Except for a demotion, two
     * calls in a row must agree, so that a half-written {@code resources.cfg} stops nothing.
     *
     * @return the thread that does the work; empty if none was begun
     */
    Optional<Thread> pursue(String name, Goal goal, Map<String, String> options) {
        var request = new Request(goal, options);
        boolean settled = request.equals(requests.put(name, request)) || goal == Goal.DEMOTE;
        var last = jobs.get(name);
        var next = due.get(name);
        boolean same = last != null && last.goal() == goal && last.options().equals(options);
        if (goal == Goal.LEAVE
                || !settled
                || last != null && last.thread().isAlive()
                || same && next != null && next.left().isPositive()) {
            return Optional.empty();
        }
        var thread = Thread.ofVirtual().name("ocf-instance-" + name).start(Supervised.logged(() -> {
            try {
                work(name, goal, options);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt(); // the bundle is stopping
            }
        }));
        jobs.put(name, new Job(goal, options, thread));
        return Optional.of(thread);
    }

    void work(String name, Goal goal, Map<String, String> options) throws InterruptedException {
        var interval = Durations.parse(options.get(Primitive.INTERVAL)).orElse(INTERVAL);
        var before = runtime.instance(name).state();
        var answer = runtime.locked(
                name,
                MAX_WORK,
                (instance, deadline) -> PromotableRuntime.answer(
                        switch (goal) {
                            case RUN -> instance.keep(options, deadline, interval);
                            case DEMOTE -> instance.demote(instance.applied(options), deadline);
                            case STOP -> instance.retire(deadline);
                            case LEAVE -> Optional.empty();
                        }));
        var after = runtime.instance(name).state();
        if (answer instanceof Failed(var reason, var _)) {
            if (!reason.equals(failures.put(name, reason))) {
                LOG.log(Level.WARNING, "ocf: the instance of {0}:{1} has failed: {2}", Instance.TYPE, name, reason);
            }
            due.put(name, Deadline.after(RETRY_DELAY));
            return;
        }
        failures.remove(name);
        due.put(name, Deadline.after(goal == Goal.RUN ? interval : Duration.ofSeconds(goal == Goal.STOP ? 2 : 10)));
        if (after != before) {
            var cause = goal == Goal.DEMOTE ? ", because this node has no quorum" : "";
            LOG.log(Level.INFO, "ocf: the instance of {0}:{1} is {2}{3}", Instance.TYPE, name, after.word(), cause);
        }
    }

    /** Aborts the work under way. The instances keep running. */
    void close() {
        jobs.values().forEach(job -> job.thread().interrupt());
    }
}
