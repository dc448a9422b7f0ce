package org.quorate.ha.ocf;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.spi.ha.Operation;
import org.quorate.spi.ha.OptionProblem;
import org.quorate.spi.ha.Resource;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.spi.ha.ResourceAnswer.Failed;
import org.quorate.spi.ha.ResourceAnswer.Remedy;
import org.quorate.spi.ha.ResourceAnswer.Running;
import org.quorate.spi.ha.ResourceAnswer.Stopped;
import org.quorate.spi.ha.ResourceRuntime;
import org.quorate.spi.ha.RuntimeMetadata;

/** Runs ordered groups. A group is one service, so its members share one claim and move together. */
@Component(
        service = {ResourceRuntime.class, GroupRuntime.class},
        property = {ResourceRuntime.TYPE + "=" + Group.TYPE, ResourceRuntime.RESTARTS_IN_PLACE + "=true"})
public final class GroupRuntime implements ResourceRuntime {
    private final Agents agents;

    /** By instance name. */
    private final Map<String, MemberState> states = new ConcurrentHashMap<>();

    /** The members that may have run here since their last stop. */
    private final Set<String> active = ConcurrentHashMap.newKeySet();

    /** Creates the runtime. */
    @Activate
    public GroupRuntime(@Reference Agents agents) {
        this.agents = agents;
    }

    @Override
    public RuntimeMetadata metadata() {
        var members = RuntimeMetadata.Option.required(Group.MEMBERS, "names in start order; each needs NAME-agent");
        return new RuntimeMetadata("Ordered groups of OCF resource agents", List.of(members), true);
    }

    @Override
    public List<String> validate(Resource group) {
        var problems = new ArrayList<>(Group.problems(group));
        Group.members(group).forEach(member -> problems.addAll(agents.validate(member)));
        return problems;
    }

    @Override
    public List<OptionProblem> inspect(Resource group) {
        var query = Agents.query();
        return Group.members(group).stream()
                .flatMap(member -> ParameterCheck.of(member, agents.metadata(member, query), true).stream())
                .toList();
    }

    @Override
    public Optional<Duration> timeout(Resource group, Operation operation) {
        var query = Agents.query();
        return Group.members(group).stream()
                .map(member -> switch (operation) {
                    case START -> agents.timeout(member, query, Action.MONITOR, Action.STOP, Action.START);
                    case STOP -> agents.timeout(member, query, Action.STOP);
                    default -> agents.timeout(member, query, Action.MONITOR);
                })
                .reduce(Duration::plus);
    }

    @Override
    public Optional<Duration> monitorInterval(Resource group) {
        return Durations.parse(group.options().get(Primitive.INTERVAL));
    }

    /** Returns the states on this node by member name. */
    Map<String, MemberState> states(Resource group) {
        return Group.members(group).stream().collect(Collectors.toMap(Group::name, this::state));
    }

    private MemberState state(Primitive member) {
        return states.getOrDefault(member.instance(), MemberState.STOPPED);
    }

    /** A group counts as running if any member is, so that HA completes or stops it before a start on another node. */
    @Override
    public ResourceAnswer monitor(Resource group, Duration timeout) throws InterruptedException {
        var deadline = Deadline.after(timeout);
        boolean running = false;
        Failed unclear = null;
        for (var member : Group.members(group)) {
            var run = check(member, deadline, Duration.ZERO);
            running |= run.isActive();
            if (unclear == null && state(member) == MemberState.FAILED) {
                unclear = new Failed(failure(member, run).reason(), Remedy.HERE);
            }
        }
        return running ? new Running() : unclear == null ? new Stopped() : unclear;
    }

    @Override
    public ResourceAnswer monitor(Resource group, Duration timeout, Duration interval) throws InterruptedException {
        var deadline = Deadline.after(timeout);
        for (var member : Group.members(group)) {
            var run = check(member, deadline, interval);
            if (!run.isActive()) {
                states.put(member.instance(), MemberState.FAILED);
                return failure(member, run.isStopped() ? new AgentRun(run.status(), "it exited unexpectedly") : run);
            }
        }
        return new Running();
    }

    /** An agent may refuse to work while an earlier member, such as its file system, is stopped. It has then started nothing. */
    private AgentRun check(Primitive member, Deadline deadline, Duration interval) throws InterruptedException {
        var run = agents.step(member, Action.MONITOR, deadline, interval);
        if (run.isStopped() || run.isRefusal() && !active.contains(member.instance())) {
            states.remove(member.instance());
        } else {
            states.put(member.instance(), run.isActive() ? MemberState.STARTED : MemberState.FAILED);
            if (run.isActive()) {
                active.add(member.instance());
            }
        }
        return run;
    }

    /** Keeps the members before the first one that is not running. Stops what is left of the others, then starts them in order. */
    @Override
    public ResourceAnswer start(Resource group, Duration timeout) throws InterruptedException {
        var problems = validate(group);
        if (!problems.isEmpty()) {
            return new Failed(String.join("; ", problems), Remedy.NOWHERE);
        }
        var deadline = Deadline.after(timeout);
        var members = Group.members(group);
        for (var member : members) {
            if (state(member) != MemberState.FAILED) { // a probe may miss what a deeper monitor has found
                check(member, deadline, Duration.ZERO);
            }
        }
        var rest = members.stream()
                .dropWhile(member -> state(member) == MemberState.STARTED)
                .toList();
        var leftovers = rest.stream()
                .filter(member -> state(member) != MemberState.STOPPED || active.contains(member.instance()))
                .toList();
        if (stop(leftovers, deadline) instanceof Failed failed) {
            return failed;
        }
        for (var member : rest) {
            states.put(member.instance(), MemberState.FAILED); // until the start has succeeded
            var run = agents.step(member, Action.START, deadline);
            if (!run.isRefusal()
                    || !agents.step(member, Action.MONITOR, deadline).isRefusal()) {
                active.add(member.instance());
            }
            if (!run.isSuccess()) {
                return failure(member, run);
            }
            states.put(member.instance(), MemberState.STARTED);
        }
        return new Running();
    }

    @Override
    public ResourceAnswer stop(Resource group, Duration timeout) throws InterruptedException {
        return stop(Group.members(group), Deadline.after(timeout));
    }

    /** Ends at the first failure, because that member may still use the earlier ones. */
    private ResourceAnswer stop(List<Primitive> members, Deadline deadline) throws InterruptedException {
        for (var member : members.reversed()) {
            var run = agents.step(member, Action.STOP, deadline);
            if (run.status() != 0 && !(run.isRefusal() && neverRan(member, deadline))) {
                states.put(member.instance(), MemberState.FAILED);
                return new Failed(
                        failure(member, run).reason(), Remedy.HERE); // never a refusal: other members may be running
            }
            states.remove(member.instance());
            active.remove(member.instance());
        }
        return new Stopped();
    }

    private boolean neverRan(Primitive member, Deadline deadline) throws InterruptedException {
        check(member, deadline, Duration.ZERO);
        return state(member) == MemberState.STOPPED && !active.contains(member.instance());
    }

    private static Failed failure(Primitive member, AgentRun run) {
        return run.failure("member " + Group.name(member) + ": ");
    }
}
