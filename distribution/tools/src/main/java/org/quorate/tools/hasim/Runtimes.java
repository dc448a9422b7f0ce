package org.quorate.tools.hasim;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.ha.control.Ports;
import org.quorate.ha.manager.Duty;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.spi.ha.ResourceAnswer.Remedy;

/** Starts, stops and moves the simulated guests for one process. A call takes effect when it ends. */
record Runtimes(Cluster cluster, NodeProcess process, String self) implements Ports.Agents, Ports.Guests {
    private static final long ACTION_SECONDS = 1;
    private static final long MOVE_SECONDS = 5;

    @Override
    public boolean isMissing(String service) {
        return false;
    }

    @Override
    public boolean isAwaited(String service) {
        return false;
    }

    @Override
    public void begin(Duty duty, String service, Map<String, String> options, Consumer<ResourceAnswer> done) {
        var guest = cluster.guests.get(service);
        if (guest == null) {
            process.after(0, () -> done.accept(new ResourceAnswer.Stopped()));
        } else if (duty == Duty.START) {
            work(ACTION_SECONDS, () -> done.accept(answer(guest, guest.start(self))));
        } else if (duty == Duty.STOP) {
            work(ACTION_SECONDS, () -> done.accept(answer(guest, guest.stop(self))));
        } else {
            process.after(0, () -> done.accept(answer(guest, Optional.empty())));
        }
    }

    private ResourceAnswer answer(Guest guest, Optional<String> failure) {
        if (failure.isPresent()) {
            return new ResourceAnswer.Failed(failure.get(), Remedy.HERE);
        }
        return guest.runsOn.contains(self) ? new ResourceAnswer.Running() : new ResourceAnswer.Stopped();
    }

    private void work(long seconds, Runnable action) {
        process.after(seconds + Math.max(0, cluster.workersIdleUntil - cluster.clock.now()), action);
    }

    @Override
    public Ports.Guests guests() {
        return this;
    }

    @Override
    public Set<String> types() {
        return Guest.TYPES;
    }

    @Override
    public Optional<String> location(String service) {
        var guest = cluster.guests.get(service);
        return Optional.of(guest == null ? "" : guest.node).filter(_ -> Guest.isGuest(service));
    }

    @Override
    public Optional<String> recoveryObstacle(String service, String node) {
        return Optional.empty();
    }

    @Override
    public void move(String service, String target, boolean live, Consumer<String> done) {
        work(
                MOVE_SECONDS,
                () -> done.accept(
                        cluster.isQuorate(self) && cluster.isQuorate(target)
                                ? cluster.guest(service).move(target, live).orElse("")
                                : target + " is unreachable"));
    }

    @Override
    public void recover(String service, String source, Consumer<String> done) {
        work(ACTION_SECONDS, () -> {
            var guest = cluster.guest(service);
            if (!cluster.isQuorate(self)) {
                done.accept("no quorum");
            } else if (guest.node.equals(source) || guest.node.equals(self)) {
                guest.recover(self);
                done.accept("");
            } else {
                done.accept("its configuration is on " + guest.node);
            }
        });
    }

    @Override
    public void stop(String service, Duration timeout, Consumer<ResourceAnswer> done) {
        begin(Duty.STOP, service, Map.of(), done);
    }

    @Override
    public void abort(String service) {
        // Every call ends within seconds.
    }
}
