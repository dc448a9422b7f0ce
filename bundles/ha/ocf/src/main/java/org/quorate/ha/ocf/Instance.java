package org.quorate.ha.ocf;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.spi.ha.ResourceAnswer.Failed;
import org.quorate.spi.ha.ResourceAnswer.Remedy;
import org.quorate.spi.ha.ResourceAnswer.Running;

/**
 * This node's instance of a promotable service. Only {@link #promote} promotes, and only the holder of the service's claim calls it. All
 * other methods keep or lower the role. The caller must hold {@link #lock}.
 */
final class Instance {
    static final String TYPE = "ocf-promotable";

    /** The option that lists the nodes with an instance. */
    static final String NODES = "instance_nodes";

    final ReentrantLock lock = new ReentrantLock(true);

    private final Agents agents;
    private final String name;
    private final String node;
    private final InstanceFiles files;
    private volatile MemberState state = MemberState.STOPPED;
    private boolean installed;

    /** Whether a monitor or a promotion has failed since the last stop. A probe may not show that. */
    private boolean broken;

    Instance(Agents agents, String name, String node, InstanceFiles files) {
        this.agents = agents;
        this.name = name;
        this.node = node;
        this.files = files;
    }

    /** Does not need the lock. */
    MemberState state() {
        return state;
    }

    /** Returns whether an instance was started and not stopped since. Does not need the lock. */
    boolean isStarted() {
        return files.isStarted();
    }

    static List<String> nodes(Map<String, String> options) {
        return Pattern.compile("[,\\s]+")
                .splitAsStream(options.getOrDefault(NODES, ""))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    boolean isEligible(Map<String, String> options) {
        return nodes(options).isEmpty() || nodes(options).contains(node);
    }

    /** Does not need the lock. */
    Primitive primitive(Map<String, String> options) {
        var variables = new HashMap<>(Map.of(
                "HA_SBIN_DIR", files.tools().toString(),
                "PATH", files.tools() + ":/usr/sbin:/usr/bin:/sbin:/bin",
                "QUORATE_ATTRIBUTES", files.attributes().toString()));
        Map.of(
                        "on_node", node,
                        "promotable", "true",
                        "clone", Integer.toString(Math.max(0, nodes(options).indexOf(node))),
                        "clone_max",
                                Integer.toString(
                                        nodes(options).isEmpty()
                                                ? 2
                                                : nodes(options).size()),
                        "clone_node_max", "1",
                        "master_max", "1",
                        "master_node_max", "1",
                        "promoted_max", "1",
                        "promoted_node_max", "1",
                        "globally_unique", "false")
                .forEach((key, value) -> variables.put(Primitive.META + key, value));
        variables.put(Primitive.META + "notify", "false");
        variables.put(Primitive.PARAMETER + "crm_feature_set", "3.10.0");
        return new Primitive(TYPE, name, "", withoutNodes(options), variables);
    }

    private static Map<String, String> withoutNodes(Map<String, String> options) {
        var rest = new HashMap<>(options);
        rest.remove(NODES);
        return rest;
    }

    private AgentRun run(Map<String, String> options, Action action, Deadline deadline, Duration interval)
            throws IOException, InterruptedException {
        if (!installed) {
            files.installTools();
            installed = true;
        }
        return agents.step(primitive(options), action, deadline, interval);
    }

    /** Runs a monitor; a probe if the interval is zero. */
    AgentRun check(Map<String, String> options, Deadline deadline, Duration interval)
            throws IOException, InterruptedException {
        var run = run(options, Action.MONITOR, deadline, interval);
        broken |= !interval.isZero() && !run.isActive();
        state = run.isPromoted()
                ? MemberState.PROMOTED
                : run.isSuccess() ? MemberState.UNPROMOTED : run.isStopped() ? MemberState.STOPPED : MemberState.FAILED;
        return run;
    }

    private AgentRun change(Map<String, String> options, Action action, Deadline deadline, MemberState result)
            throws IOException, InterruptedException {
        var run = run(options, action, deadline, Duration.ZERO);
        broken |= !run.isSuccess();
        state = run.isSuccess() ? result : MemberState.FAILED;
        return run;
    }

    /** Does the same as {@link #start}, but leaves a promoted instance to HA, even if its options have changed. */
    Optional<Failed> keep(Map<String, String> options, Deadline deadline, Duration interval)
            throws IOException, InterruptedException {
        var applied = applied(options);
        if (state == MemberState.PROMOTED
                || !withoutNodes(applied).equals(withoutNodes(options))
                        && check(applied, deadline, Duration.ZERO).isPromoted()) {
            return Optional.empty();
        }
        return start(options, deadline, interval);
    }

    /** Ensures that the instance runs with these options, in either role. Restarts it if it has failed. */
    private Optional<Failed> start(Map<String, String> options, Deadline deadline, Duration interval)
            throws IOException, InterruptedException {
        var started = files.started().orElse(null);
        if (started != null && !withoutNodes(started).equals(withoutNodes(options))) {
            var failure = stop(started, deadline);
            if (failure.isPresent()) {
                return failure;
            }
        }
        var found = check(options, deadline, state == MemberState.UNPROMOTED ? interval : Duration.ZERO);
        if (found.isRefusal()) {
            return Optional.of(found.failure(""));
        }
        if (broken || state == MemberState.FAILED) {
            var failure = stop(options, deadline);
            if (failure.isPresent()) {
                return failure;
            }
        }
        if (!files.isStarted()) {
            files.starting(options);
        }
        if (state != MemberState.STOPPED) {
            return Optional.empty();
        }
        var run = change(options, Action.START, deadline, MemberState.UNPROMOTED);
        return run.isSuccess() ? Optional.empty() : Optional.of(run.failure("start: "));
    }

    ResourceAnswer promote(Map<String, String> options, Deadline deadline) throws IOException, InterruptedException {
        if (!isEligible(options)) {
            return new Failed(node + " is not in " + NODES, Remedy.ELSEWHERE);
        }
        var failure = start(options, deadline, Duration.ZERO);
        if (failure.isPresent()) {
            return failure.get();
        }
        if (state == MemberState.PROMOTED) {
            return new Running();
        }
        var found =
                check(options, deadline, InstanceKeeper.INTERVAL); // many agents set their score in a recurring monitor
        if (!found.isActive()) {
            return found.failure("monitor: ");
        }
        var veto = files.veto();
        if (veto.isPresent()) {
            return new Failed(veto.get(), Remedy.ELSEWHERE);
        }
        var run = change(options, Action.PROMOTE, deadline, MemberState.PROMOTED);
        return run.isSuccess() ? new Running() : run.failure("promote: ");
    }

    /** Ensures that the instance is not promoted. Stops it unless a probe confirms that. */
    Optional<Failed> demote(Map<String, String> options, Deadline deadline) throws IOException, InterruptedException {
        if (check(options, deadline, Duration.ZERO).isPromoted()) {
            change(options, Action.DEMOTE, deadline, MemberState.UNPROMOTED);
            check(options, deadline, Duration.ZERO);
        }
        return state == MemberState.UNPROMOTED || state == MemberState.STOPPED
                ? Optional.empty()
                : stop(options, deadline);
    }

    /** Stops the instance that was started, unless it is promoted: that role is HA's to end. */
    Optional<Failed> retire(Deadline deadline) throws IOException, InterruptedException {
        var started = files.started().orElse(null);
        return started == null || check(started, deadline, Duration.ZERO).isPromoted()
                ? Optional.empty()
                : stop(started, deadline);
    }

    /** Returns the options of the running instance, or the given ones if none was started. */
    Map<String, String> applied(Map<String, String> options) throws IOException {
        return files.started().orElse(options);
    }

    private Optional<Failed> stop(Map<String, String> options, Deadline deadline)
            throws IOException, InterruptedException {
        if (state == MemberState.PROMOTED || state == MemberState.FAILED) {
            run(options, Action.DEMOTE, deadline, Duration.ZERO); // the stop decides
        }
        var run = run(options, Action.STOP, deadline, Duration.ZERO);
        if (run.status() != 0) {
            state = MemberState.FAILED;
            return Optional.of(run.failure("stop: "));
        }
        state = MemberState.STOPPED;
        broken = false;
        files.stopped();
        return Optional.empty();
    }
}
