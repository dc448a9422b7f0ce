package org.quorate.simulator.clone;

import java.util.List;
import java.util.OptionalLong;
import org.quorate.simulator.Invariant;
import org.quorate.simulator.node.SimulatedNode;
import org.quorate.simulator.world.World;
import org.quorate.totem.RingEffect;
import org.quorate.totem.RingEvent;
import org.quorate.totem.RingTimer;
import org.quorate.totem.frame.Frame;
import org.quorate.totem.frame.RingId;
import org.quorate.totem.service.Cmap;
import org.quorate.totem.service.Executive;
import org.quorate.totem.service.QuorumBarrier;

/** The production ring of a clone. It has no votes or files, because it fails the run as soon as it agrees on a ring with other nodes. */
final class CloneRing implements Executive.Host {
    private final World world;
    private final SimulatedNode original;
    private final Executive executive;

    /** Counts the changes of each timer, which identifies the deadline in force. */
    private final int[] timers = new int[RingTimer.values().length];

    private boolean linksUp;
    private boolean stopped;

    CloneRing(World world, SimulatedNode original) {
        this.world = world;
        this.original = original;
        executive = new Executive(world.setting().ring(original.id()), this);
        executive.add(new Cmap(executive, () -> OptionalLong.of(1), () -> {}));
        executive.add(new QuorumBarrier());
    }

    void start() {
        on(new RingEvent.Started(original.ring().sequence()));
    }

    void linksAreUp() {
        linksUp = true;
    }

    void stop() {
        stopped = true;
    }

    void arrived(Frame frame) {
        if (linksUp) {
            on(new RingEvent.FrameReceived(frame));
        }
    }

    private void on(RingEvent event) {
        if (!stopped) {
            executive.on(event, world.now());
        }
    }

    @Override
    public void perform(RingEffect effect) {
        switch (effect) {
            case RingEffect.Broadcast(var frame) -> world.nodes().forEach(to -> send(to, frame));
            case RingEffect.Send(var id, var frame)
            when id == original.id() -> world.after(World.MILLISECOND, () -> on(new RingEvent.FrameReceived(frame)));
            case RingEffect.Send(var id, var frame) ->
                world.nodes().stream().filter(to -> to.id() == id).forEach(to -> send(to, frame));
            case RingEffect.Arm(var timer, var deadline) -> {
                int armed = ++timers[timer.ordinal()];
                world.after(deadline - world.now(), () -> {
                    if (timers[timer.ordinal()] == armed) {
                        on(new RingEvent.TimerExpired(timer));
                    }
                });
            }
            case RingEffect.Disarm(var timer) -> timers[timer.ordinal()]++;
            case RingEffect.PhaseChanged _
            when executive.ring().members().size() > 1 ->
                throw world.judge()
                        .violated(
                                Invariant.IDENTITY,
                                "a clone of " + original + " forms a ring with "
                                        + executive.ring().members());
            default -> {} // concerns only the clone's disk and log
        }
    }

    private void send(SimulatedNode to, Frame frame) {
        if (linksUp && to != original) {
            world.network().impersonate(original, to, frame);
        }
    }

    @Override
    public void installed(RingId ring, List<Integer> members) {}

    @Override
    public void synchronised() {}
}
