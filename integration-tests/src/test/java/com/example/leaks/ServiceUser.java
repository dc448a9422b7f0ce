package com.example.leaks;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.group.GroupListener;
import org.quorate.group.GroupMember;
import org.quorate.group.MembershipChange;
import org.quorate.group.ProcessGroups;
import org.quorate.health.Finding;
import org.quorate.quorum.QuorumListener;
import org.quorate.quorum.QuorumStatus;
import org.quorate.spi.health.HealthCheck;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;

/** Records for each kind of call whether {@link ServiceLoader} has found this bundle's provider. */
@Component(
        immediate = true,
        property = {HealthCheck.NAME + "=services", "osgi.command.scope=services", "osgi.command.function=found"},
        service = {HealthCheck.class, QuorumListener.class, OperationProvider.class})
public final class ServiceUser implements HealthCheck, QuorumListener, OperationProvider, GroupListener {
    /** The service type. */
    public interface Codec {}

    /** Its provider. */
    public static final class Plain implements Codec {}

    private final Map<String, Boolean> found = new ConcurrentSkipListMap<>();

    /** Also starts a thread that inherits the context class loader and outlives the plugin, as a shared pool does. */
    @Activate
    public ServiceUser(@Reference ProcessGroups groups) {
        load("constructor");
        groups.join("services", this);
        var _ = new ScheduledThreadPoolExecutor(
                        1, Thread.ofPlatform().daemon().name("shared pool").factory())
                .prestartCoreThread();
    }

    private void load(String call) {
        found.merge(call, ServiceLoader.load(Codec.class).findFirst().isPresent(), Boolean::logicalAnd);
    }

    /** Returns the results so far. */
    public String found() {
        load("command");
        return found.toString();
    }

    @Operation("Load the provider.")
    @Command("services load")
    public void operation() {
        load("operation");
    }

    @Override
    public List<Finding> check() {
        load("check");
        return List.of();
    }

    @Override
    public void quorumChanged(QuorumStatus status) {
        load("queue");
    }

    @Override
    public void membershipChanged(MembershipChange change) {
        load("watch");
    }

    @Override
    public void delivered(GroupMember sender, ByteBuffer message) {}

    @Override
    public void expelled(String reason) {}
}
