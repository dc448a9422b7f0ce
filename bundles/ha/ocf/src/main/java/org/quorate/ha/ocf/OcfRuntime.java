package org.quorate.ha.ocf;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.spi.ha.Operation;
import org.quorate.spi.ha.OptionProblem;
import org.quorate.spi.ha.Resource;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.spi.ha.ResourceAnswer.Running;
import org.quorate.spi.ha.ResourceAnswer.Stopped;
import org.quorate.spi.ha.ResourceRuntime;
import org.quorate.spi.ha.RuntimeMetadata;

/** Runs services that consist of one agent. */
@Component(
        // Release 0.1.0 allows adding a service first and setting its agent afterwards.
        property = {ResourceRuntime.TYPE + "=" + OcfRuntime.NAME, ResourceRuntime.WARN_ONLY + "=true"})
public final class OcfRuntime implements ResourceRuntime {
    static final String NAME = "ocf";
    static final RuntimeMetadata.Option AGENT =
            RuntimeMetadata.Option.required(Primitive.AGENT, "PROVIDER:TYPE, such as heartbeat:apache");

    private final Agents agents;

    /** Creates the runtime. */
    @Activate
    public OcfRuntime(@Reference Agents agents) {
        this.agents = agents;
    }

    private static Primitive primitive(Resource resource) {
        return new Primitive(NAME, resource.name(), "", resource.options(), Map.of());
    }

    @Override
    public RuntimeMetadata metadata() {
        return new RuntimeMetadata("Services with OCF resource agents", List.of(AGENT), true);
    }

    @Override
    public List<String> validate(Resource resource) {
        return agents.validate(primitive(resource));
    }

    @Override
    public List<OptionProblem> inspect(Resource resource) {
        var primitive = primitive(resource);
        return ParameterCheck.of(primitive, agents.metadata(primitive, Agents.query()), false);
    }

    /** An agent advises a minimum, so it never shortens the node's timeout, which is all that release 0.1.0 applied. */
    @Override
    public Optional<Duration> timeout(Resource resource, Operation operation, Duration nodeTimeout) {
        var primitive = primitive(resource);
        var action = switch (operation) {
            case START -> Action.START;
            case STOP -> Action.STOP;
            default -> Action.MONITOR;
        };
        return primitive
                .time(action.timeoutKey())
                .or(() -> agents.advised(primitive, action, Agents.query())
                        .map(time -> Durations.max(time, nodeTimeout)));
    }

    @Override
    public Optional<Duration> monitorInterval(Resource resource) {
        return primitive(resource).time(Primitive.INTERVAL);
    }

    @Override
    public ResourceAnswer monitor(Resource resource, Duration timeout) throws InterruptedException {
        return monitor(resource, timeout, Duration.ZERO);
    }

    @Override
    public ResourceAnswer monitor(Resource resource, Duration timeout, Duration interval) throws InterruptedException {
        var run = agents.run(primitive(resource), Action.MONITOR, timeout, interval);
        return run.isActive() ? new Running() : run.isStopped() ? new Stopped() : run.failure("");
    }

    /** Also starts a service whose probe fails: its agent knows best what to do about it. */
    @Override
    public ResourceAnswer start(Resource resource, Duration timeout) throws InterruptedException {
        var deadline = Deadline.after(timeout);
        var found = monitor(resource, timeout);
        var left = deadline.left();
        if (found instanceof Running || !left.isPositive()) {
            return found;
        }
        var run = agents.run(primitive(resource), Action.START, left, Duration.ZERO);
        return run.isSuccess() ? new Running() : run.failure("");
    }

    @Override
    public ResourceAnswer stop(Resource resource, Duration timeout) throws InterruptedException {
        var run = agents.run(primitive(resource), Action.STOP, timeout, Duration.ZERO);
        return run.status() == 0 ? new Stopped() : run.failure("");
    }
}
