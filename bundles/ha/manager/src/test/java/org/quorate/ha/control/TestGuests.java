package org.quorate.ha.control;

import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.quorate.spi.ha.MovableRuntime.StartObstacle;
import org.quorate.spi.ha.ResourceAnswer;

/** The runtime for the type {@code vm} on one node of a {@link TestCluster}. */
final class TestGuests implements Ports.Guests {
    boolean hasStorage = true;
    boolean shared = true;
    boolean checksHang;
    boolean movesFail;
    int moves;

    private final TestCluster.Node node;
    private final Map<String, String> locations;
    private final Executor later;

    TestGuests(TestCluster.Node node, Map<String, String> locations, Executor later) {
        this.node = node;
        this.locations = locations;
        this.later = later;
    }

    boolean lacks(String service) {
        return !hasStorage && locations.containsKey(service);
    }

    @Override
    public Set<String> types() {
        return Set.of("vm");
    }

    @Override
    public Optional<String> location(String service) {
        return Optional.ofNullable(locations.get(service));
    }

    @Override
    public void findStopped(Collection<String> services, Consumer<Set<String>> done) {
        var stopped = new HashSet<>(services);
        stopped.removeAll(node.services);
        later.execute(() -> done.accept(stopped));
    }

    @Override
    public Optional<String> recoveryObstacle(String service, String target) {
        return Optional.empty();
    }

    @Override
    public void checkStart(String service, Consumer<Optional<StartObstacle>> done) {
        if (!checksHang) {
            later.execute(() -> done.accept(
                    Optional.of(new StartObstacle("nas is not mounted", shared)).filter(_ -> !hasStorage)));
        }
    }

    @Override
    public void move(String service, String target, boolean live, Consumer<String> done) {
        moves++;
        if (!movesFail) {
            node.services.remove(service);
            locations.put(service, target);
        }
        later.execute(() -> done.accept(movesFail ? "it is locked" : ""));
    }

    @Override
    public void recover(String service, String source, Consumer<String> done) {
        throw new AssertionError("no node has failed");
    }

    @Override
    public void stop(String service, Duration timeout, Consumer<ResourceAnswer> done) {
        node.services.remove(service);
        later.execute(() -> done.accept(new ResourceAnswer.Stopped()));
    }

    @Override
    public void abort(String service) {}
}
