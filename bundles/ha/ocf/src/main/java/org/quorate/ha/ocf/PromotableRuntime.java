package org.quorate.ha.ocf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.NodeHome;
import org.quorate.node.NodeIdentity;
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

/** Runs the promoted role of a promotable service: a start promotes, and a stop demotes. {@link InstanceKeeper} runs the other instances. */
@Component(
        service = {ResourceRuntime.class, PromotableRuntime.class},
        property = ResourceRuntime.TYPE + "=" + Instance.TYPE)
public final class PromotableRuntime implements ResourceRuntime {
    private final Agents agents;
    private final Path directory;
    private final String node;
    private final Map<String, Instance> instances = new ConcurrentHashMap<>();

    /** Work on an instance whose lock is held. */
    interface Work {
        ResourceAnswer on(Instance instance, Deadline deadline) throws IOException, InterruptedException;
    }

    /** Creates the runtime. */
    @Activate
    public PromotableRuntime(@Reference Agents agents, @Reference NodeHome home, @Reference NodeIdentity self) {
        this(agents, home.state().resolve("ocf"), self.name());
    }

    PromotableRuntime(Agents agents, Path directory, String node) {
        this.agents = agents;
        this.directory = directory;
        this.node = node;
    }

    Instance instance(String name) {
        return instances.computeIfAbsent(
                name, _ -> new Instance(agents, name, node, new InstanceFiles(directory.resolve(name))));
    }

    /** Returns the names of the instances that this process or an earlier one has started and not stopped. */
    List<String> started() throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (var entries = Files.list(directory)) {
            return entries.map(entry -> directory.relativize(entry).toString())
                    .filter(name -> instance(name).isStarted())
                    .toList();
        }
    }

    @Override
    public RuntimeMetadata metadata() {
        var nodes = RuntimeMetadata.Option.optional(Instance.NODES, "the nodes that run an instance; default: all");
        return new RuntimeMetadata(
                "OCF services with an instance per node, of which one is promoted",
                List.of(OcfRuntime.AGENT, nodes),
                true);
    }

    private Primitive primitive(Resource resource) {
        return instance(resource.name()).primitive(resource.options());
    }

    @Override
    public List<String> validate(Resource resource) {
        return agents.validate(primitive(resource));
    }

    @Override
    public List<OptionProblem> inspect(Resource resource) {
        var primitive = primitive(resource);
        var metadata = agents.metadata(primitive, Agents.query());
        if (metadata.isPresent() && !metadata.get().actions().containsAll(List.of("promote", "demote"))) {
            var message = primitive.agentName() + " has no promote and demote actions; use the type ocf";
            return List.of(new OptionProblem(Primitive.AGENT, message, true));
        }
        return ParameterCheck.of(primitive, metadata, true);
    }

    /** A start may have to restart a failed instance first, and a stop may have to stop an instance that cannot be demoted. */
    @Override
    public Optional<Duration> timeout(Resource resource, Operation operation) {
        var actions = switch (operation) {
            case START ->
                new Action[] {Action.MONITOR, Action.DEMOTE, Action.STOP, Action.START, Action.MONITOR, Action.PROMOTE};
            case STOP -> new Action[] {Action.MONITOR, Action.DEMOTE, Action.STOP};
            default -> new Action[] {Action.MONITOR, Action.MONITOR}; // may wait for that of the keeper
        };
        return Optional.of(agents.timeout(primitive(resource), Agents.query(), actions));
    }

    @Override
    public Optional<Duration> monitorInterval(Resource resource) {
        return primitive(resource).time(Primitive.INTERVAL);
    }

    @Override
    public ResourceAnswer monitor(Resource resource, Duration timeout) throws InterruptedException {
        return monitor(resource, timeout, Duration.ZERO);
    }

    /** A probe reports a failed promoted instance as running, so that HA demotes it before a promotion elsewhere. */
    @Override
    public ResourceAnswer monitor(Resource resource, Duration timeout, Duration interval) throws InterruptedException {
        return locked(resource.name(), timeout, (instance, deadline) -> {
            var run = instance.check(instance.applied(resource.options()), deadline, interval);
            if (run.isPromoted() || interval.isZero() && run.status() == AgentRun.FAILED_PROMOTED) {
                return new Running();
            }
            if (run.isSuccess() && !interval.isZero()) {
                return new Failed("the instance is no longer promoted", Remedy.HERE);
            }
            return run.isSuccess() || run.isStopped() ? new Stopped() : run.failure("");
        });
    }

    @Override
    public ResourceAnswer start(Resource resource, Duration timeout) throws InterruptedException {
        return locked(resource.name(), timeout, (instance, deadline) -> instance.promote(resource.options(), deadline));
    }

    @Override
    public ResourceAnswer stop(Resource resource, Duration timeout) throws InterruptedException {
        return locked(
                resource.name(),
                timeout,
                (instance, deadline) -> answer(instance.demote(instance.applied(resource.options()), deadline)));
    }

    /** Returns the failure, or that the promoted role is not running. */
    static ResourceAnswer answer(Optional<Failed> failure) {
        return failure.isPresent() ? failure.get() : new Stopped();
    }

    /** Serializes the calls of HA and of the keeper. The wait counts towards the timeout. */
    ResourceAnswer locked(String name, Duration timeout, Work work) throws InterruptedException {
        var deadline = Deadline.after(timeout);
        var instance = instance(name);
        if (!instance.lock.tryLock(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
            return new Failed("another action of the instance is still running", Remedy.HERE);
        }
        try {
            return work.on(instance, deadline);
        } catch (IOException e) {
            return new Failed("the files of the instance in " + directory + " are not usable: " + e, Remedy.HERE);
        } finally {
            instance.lock.unlock();
        }
    }
}
