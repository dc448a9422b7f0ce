package org.quorate.simulator.ha;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.control.Ports;
import org.quorate.ha.manager.Duty;
import org.quorate.simulator.ha.Machine.Extent;
import org.quorate.simulator.plugin.SimulatedMachine;
import org.quorate.spi.ha.Resource;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.spi.ha.ResourceRuntime;

/**
 * Calls a plugin's runtime during one life of a node's process, is the machine behind it, and compares each result with
 * what really runs.
 */
final class PluginRuntime implements Ports.Agents, SimulatedMachine {
    private static final String TYPE = "sim:";

    private final RingWorld world;
    private final PluginGuard guard;
    private final NodeProcess process;
    private final Machine machine;
    private final PluginRun.Runtime subject;
    private @Nullable ResourceRuntime runtime;
    private @Nullable Call call;

    private enum Operation {
        MONITOR,
        START,
        STOP
    }

    /** Drawn once per call, so that the number of the runtime's requests does not change the run. */
    private enum Fault {
        NONE,
        FAILS,
        FAILS_SILENTLY
    }

    private record Call(Machine machine, Operation operation, String service, Fault fault) {
        @Override
        public String toString() {
            return operation + " of " + service + " on " + machine
                    + (fault == Fault.NONE ? "" : " (machine " + fault + ")");
        }
    }

    PluginRuntime(RingWorld world, PluginGuard guard, NodeProcess process, PluginRun.Runtime subject) {
        this.world = world;
        this.guard = guard;
        this.process = process;
        this.machine = process.machine;
        this.subject = subject;
    }

    @Override
    public boolean isMissing(String service) {
        return false;
    }

    @Override
    public boolean isAwaited(String service) {
        return false;
    }

    /** A start takes effect at its beginning and a stop at its end, so that a service occupies its machine for longest. */
    @Override
    public void begin(Duty duty, String service, Map<String, String> options, Consumer<ResourceAnswer> done) {
        long millis = world.chance.between(20, duty == Duty.START || duty == Duty.STOP ? 3000 : 200);
        if (duty == Duty.START) {
            var answer = run(Operation.START, service, machine.startsFailUntil);
            process.after(millis, () -> done.accept(answer));
        } else if (duty == Duty.STOP) {
            process.after(millis, () -> done.accept(run(Operation.STOP, service, machine.stopsFailUntil)));
        } else {
            process.after(millis, () -> done.accept(run(Operation.MONITOR, service, 0)));
        }
    }

    private ResourceAnswer run(Operation operation, String service, long failsUntil) {
        var fault = world.now() >= failsUntil ? Fault.NONE : world.chance.oneIn(2) ? Fault.FAILS : Fault.FAILS_SILENTLY;
        var current = new Call(machine, operation, service, fault);
        call = current;
        var before = stateOf(service);
        ResourceAnswer answer = guard.<ResourceAnswer>call(current.toString(), () -> invoke(current))
                .orElse(new ResourceAnswer.Failed("the runtime is faulty", ResourceAnswer.Remedy.HERE));
        var problem = problem(current, before, answer);
        if (!problem.isEmpty()) {
            world.checks.pluginFailed(current + " returned " + answer + ", but " + problem);
        } else if (operation != Operation.MONITOR) {
            world.note(current + " returned " + answer);
        }
        return answer;
    }

    private ResourceAnswer invoke(Call current) throws InterruptedException {
        var instance = runtime == null ? subject.factory().apply(this) : runtime;
        runtime = instance;
        var name = current.service.substring(TYPE.length());
        var options = new HashMap<>(subject.options().apply(name));
        for (var option : instance.metadata().options()) {
            option.defaultValue().ifPresent(value -> options.putIfAbsent(option.name(), value));
        }
        var resource = new Resource(name, options);
        var timeout = guard.timeout(current.fault != Fault.NONE);
        return switch (current.operation) {
            case MONITOR -> instance.monitor(resource, timeout);
            case START -> instance.start(resource, timeout);
            case STOP -> instance.stop(resource, timeout);
        };
    }

    private String problem(Call current, State before, ResourceAnswer answer) {
        var state = stateOf(current.service);
        boolean mayFail =
                current.fault != Fault.NONE || (before == State.PARTIAL && current.operation != Operation.STOP);
        var truth = "the resource is " + state;
        return switch (answer) {
            case ResourceAnswer.Running _ -> state == State.RUNNING ? "" : truth;
            case ResourceAnswer.Stopped _ -> state == State.STOPPED ? "" : truth;
            case ResourceAnswer.Failed _ -> mayFail ? "" : "the machine works and " + truth;
        };
    }

    private State stateOf(String service) {
        return switch (machine.services.get(service)) {
            case WHOLE -> State.RUNNING;
            case PART, HIDDEN_PART -> State.PARTIAL;
            case null -> State.STOPPED;
        };
    }

    @Override
    public String name() {
        return machine.name;
    }

    @Override
    public State state(String resource) throws IOException {
        synchronized (guard) {
            guard.requireCall();
            return stateOf(TYPE + resource);
        }
    }

    @Override
    public void start(String resource) throws IOException {
        synchronized (guard) {
            var current = command(resource, Operation.START);
            if (stateOf(current.service) != State.RUNNING) {
                machine.services.put(current.service, current.fault == Fault.NONE ? Extent.WHOLE : Extent.PART);
                world.checks.started(machine, current.service);
                failIfReported(current);
            }
        }
    }

    @Override
    public void stop(String resource) throws IOException {
        synchronized (guard) {
            var current = command(resource, Operation.STOP);
            if (current.fault == Fault.NONE || current.operation == Operation.START) {
                machine.services.remove(current.service);
            } else {
                failIfReported(current);
            }
        }
    }

    /** A start may also stop its resource, to remove the remains of a failed attempt. */
    private Call command(String resource, Operation command) throws IOException {
        guard.requireCall();
        var current = call;
        if (current != null
                && current.service.equals(TYPE + resource)
                && (current.operation == command
                        || (current.operation == Operation.START && stateOf(current.service) != State.RUNNING))) {
            return current;
        }
        world.checks.pluginFailed(current + " sent " + command + " for " + resource + " to " + machine);
        throw new IOException("unexpected command");
    }

    private static void failIfReported(Call current) throws IOException {
        if (current.fault == Fault.FAILS) {
            throw new IOException("exit code 1");
        }
    }
}
