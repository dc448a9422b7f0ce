package org.quorate.simulator.ha;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.ha.control.Ports;
import org.quorate.ha.manager.Duty;
import org.quorate.simulator.ha.Machine.Extent;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.spi.ha.ResourceAnswer.Remedy;

/** Adds guests to the agents of a process. A migration commits by changing the guest's location in the cluster file system. */
final class SimulatedGuests implements Ports.Agents, Ports.Guests {
    private final HaWorld world;
    private final NodeProcess process;
    private final Machine machine;
    private final Ports.Agents others;
    private final SimulatedAgents model;

    /** By guest: ends the move that is under way. */
    private final Map<String, Consumer<String>> moves = new HashMap<>();

    SimulatedGuests(HaWorld world, NodeProcess process, Ports.Agents others) {
        this.world = world;
        this.process = process;
        this.machine = process.machine;
        this.others = others;
        this.model = new SimulatedAgents(world, process);
    }

    private Ports.Agents agents(String service) {
        return Guest.isGuest(service) ? model : others;
    }

    @Override
    public boolean isMissing(String service) {
        return agents(service).isMissing(service);
    }

    @Override
    public boolean isAwaited(String service) {
        return agents(service).isAwaited(service);
    }

    @Override
    public void begin(Duty duty, String service, Map<String, String> options, Consumer<ResourceAnswer> done) {
        if (duty == Duty.START && Guest.isGuest(service) && !isHere(service)) {
            process.after(
                    Delay.REFUSAL, () -> done.accept(new ResourceAnswer.Failed("it is on another node", Remedy.HERE)));
        } else {
            agents(service).begin(duty, service, options, done);
        }
    }

    private boolean isHere(String service) {
        return machine.name.equals(process.store.location(service));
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
        return Guest.isGuest(service) ? Optional.of(process.store.location(service)) : Optional.empty();
    }

    @Override
    public Optional<String> recoveryObstacle(String service, String node) {
        return Optional.empty();
    }

    @Override
    public void move(String service, String target, boolean live, Consumer<String> done) {
        var receiver = world.machine(target);
        world.note(machine + " begins to move " + service + " to " + target);
        if (live && receiver.isOn()) {
            receiver.incoming.add(service);
        } else if (!live && !world.isIdeal()) {
            machine.services.remove(service);
        }
        begin(service, Delay.MOVE, done, () -> commit(service, receiver, live, done));
    }

    private void begin(String service, Delay delay, Consumer<String> done, Runnable commit) {
        Consumer<String> end = done::accept;
        moves.put(service, end);
        process.after(delay, () -> {
            if (moves.remove(service, end)) {
                commit.run();
            }
        });
    }

    /** The source pauses before the rename and does not resume while its outcome is unknown. */
    private void commit(String service, Machine receiver, boolean live, Consumer<String> done) {
        var failure = process.member.reaches(receiver)
                ? world.guest(service).prepareMove(machine, live)
                : Optional.of(receiver + " is unreachable");
        boolean runs = machine.services.containsKey(service);
        if (failure.isPresent() || runs && !receiver.incoming.contains(service) || world.oneIn(6)) {
            receiver.incoming.remove(service);
            done.accept(failure.orElse("the transfer failed"));
            return;
        }
        machine.services.remove(service);
        rename(service, machine.name, receiver.name, problem -> {
            if (receiver.incoming.remove(service) && runs && problem.isEmpty()) {
                world.note(receiver + " resumes " + service);
                receiver.services.put(service, Extent.WHOLE);
                world.started(receiver, service, true);
            }
            done.accept(problem);
        });
    }

    private void rename(String service, String from, String to, Consumer<String> done) {
        process.store.writes.rename(
                ClusterFiles.guestPath(service, from),
                ClusterFiles.guestPath(service, to),
                error -> done.accept(error.isEmpty() ? "" : "the rename failed"));
    }

    @Override
    public void recover(String service, String source, Consumer<String> done) {
        world.note(machine + " recovers " + service + " from " + source);
        begin(service, Delay.RECOVERY, done, () -> {
            world.guest(service).clearStaleLock();
            if (isHere(service)) {
                done.accept("");
            } else {
                rename(service, source, machine.name, done);
            }
        });
    }

    @Override
    public void stop(String service, Duration timeout, Consumer<ResourceAnswer> done) {
        machine.incoming.remove(service);
        model.begin(Duty.STOP, service, Map.of(), done);
    }

    /** Starts and stops end within seconds anyway, and so do the moves of a scenario. */
    @Override
    public void abort(String service) {
        var end = world.isIdeal() ? null : moves.remove(service);
        if (end != null) {
            process.after(Delay.REFUSAL, () -> end.accept("aborted"));
        }
    }
}
