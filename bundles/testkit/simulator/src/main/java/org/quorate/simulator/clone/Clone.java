package org.quorate.simulator.clone;

import java.util.Arrays;
import org.quorate.simulator.Invariant;
import org.quorate.simulator.node.SimulatedNode;
import org.quorate.simulator.world.Chance;
import org.quorate.simulator.world.World;
import org.quorate.totem.frame.Frame;
import org.quorate.totem.identity.Claim;
import org.quorate.totem.identity.Claim.Standing;
import org.quorate.totem.identity.Identity;

/**
 * A copy of a node, from its start until it is switched off, and the original's defense.
 *
 * <p>As under Linux, each peer sends to the machine whose ARP packet it has received last. A machine that uses the address sends one at
 * first, after 5 s, and then every 15 to 45 s.
 */
final class Clone {
    private static final long POLL = 20 * World.MILLISECOND;
    private static final long FIRST_ARP_PROBE = 5 * World.SECOND;
    private static final long MIN_ARP_PERIOD = 15 * World.SECOND;
    private static final long MAX_ARP_PERIOD = 45 * World.SECOND;
    private static final long PING_INTERVAL = 750 * World.MILLISECOND;

    /** A knet link is up after three pings, which are 50 ms apart. */
    private static final long QUICK_PINGS = 100 * World.MILLISECOND;

    private final World world;
    private final SimulatedNode original;
    private final Chance chance;
    private final CloneRing ring;
    private final Contender copy;

    /** Whether each node sends the original's frames to the clone. */
    private final boolean[] diverted;

    private Contender defender;
    private int life;
    private boolean connected;
    private boolean on = true;

    Clone(World world, SimulatedNode original, Chance chance) {
        this.world = world;
        this.original = original;
        this.chance = chance;
        ring = new CloneRing(world, original);
        copy = new Contender(world, chance.next() | 1, new CopyHost());
        diverted = new boolean[world.nodes().size()];
        life = original.life();
        defender = new Contender(world, chance.next() | 1, new OriginalHost());
        defender.identity().cannotProbe();
        defender.identity().established(world.now());
    }

    /** Boots the machine, and connects it to the network after a delay, which may be 0. */
    void start(long connectNanos) {
        connected = connectNanos == 0;
        if (!connected) {
            later(connectNanos, () -> {
                connected = true;
                later(chance.between(0, PING_INTERVAL), this::ping);
            });
        }
        world.network().divert(original, this::takes);
        copy.tick();
        defender.tick();
        follow();
        repeatArp(false);
    }

    boolean isOn() {
        return on;
    }

    void switchOff() {
        if (on) {
            on = false;
            world.note(() -> "the clone of " + original + " is off");
            world.network().endDiversion();
            ring.stop();
            copy.stop();
            defender.stop();
        }
    }

    /** Gives each new process of the original a new identity core, and ends a fault in which no node could tell the two apart. */
    private void follow() {
        if (!hasStoodDown() && (life != original.life() || !canAnswer())) {
            switchOff();
            return;
        }
        if (life != original.life()) {
            life = original.life();
            defender.stop();
            if (original.isAlive()) {
                defender = new Contender(world, chance.next() | 1, new OriginalHost());
                defender.tick();
            }
        }
        later(POLL, this::follow);
    }

    private boolean canAnswer() {
        return original.runs();
    }

    private boolean hasStoodDown() {
        return copy.identity().standing() == Standing.STOOD_DOWN;
    }

    private boolean takes(int from, Frame frame) {
        if (diverted[from]) {
            later(world.setting().latencyNanos(), () -> ring.arrived(frame));
        }
        return diverted[from];
    }

    /** Sends the first packet from the node's address, unless the clone has no open links. */
    private void ping() {
        if (connected && copy.identity().standing() == Standing.RUNNING) {
            arp(true);
            later(FIRST_ARP_PROBE, () -> arp(true)); // by the kernel, even if the process is silent by then
            later(QUICK_PINGS + 4 * world.setting().latencyNanos(), ring::linksAreUp);
            repeatArp(true);
        }
    }

    private void repeatArp(boolean byClone) {
        later(chance.between(MIN_ARP_PERIOD, MAX_ARP_PERIOD), () -> {
            if (!byClone || !hasStoodDown()) {
                arp(byClone);
                repeatArp(byClone);
            }
        });
    }

    private void arp(boolean byClone) {
        later(world.setting().latencyNanos(), () -> Arrays.fill(diverted, byClone));
    }

    private void later(long nanos, Runnable action) {
        world.after(nanos, () -> {
            if (on) {
                action.run();
            }
        });
    }

    private final class CopyHost implements Identity.Host {
        @Override
        public void broadcast(Claim claim) {
            if (connected) {
                later(world.setting().latencyNanos(), () -> {
                    if (canAnswer()) {
                        defender.received(claim);
                    } else if (!hasStoodDown()) {
                        switchOff();
                    }
                });
            }
        }

        @Override
        public void admit() {
            world.note(() -> "the clone of " + original + " opens its links");
            ring.start();
            ping();
        }

        @Override
        public void standDown() {
            world.note(() -> "the clone of " + original + " stands down");
            world.judge().checked(Invariant.IDENTITY);
            ring.stop();
        }

        @Override
        public void reclaimAddresses() {
            arp(true);
        }
    }

    private final class OriginalHost implements Identity.Host {
        @Override
        public void broadcast(Claim claim) {
            if (connected && canAnswer()) {
                later(world.setting().latencyNanos(), () -> copy.received(claim));
            }
        }

        @Override
        public void admit() {}

        @Override
        public void standDown() {
            throw world.judge().violated(Invariant.IDENTITY, original + " gave way to its clone");
        }

        @Override
        public void reclaimAddresses() {
            arp(false);
        }
    }
}
