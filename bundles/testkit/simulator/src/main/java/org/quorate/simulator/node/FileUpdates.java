package org.quorate.simulator.node;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.simulator.world.Chance;
import org.quorate.simulator.world.World;

/**
 * One program on each machine that replaces a file as Proxmox VE does: it fills a temporary file in pieces, and renames it. Like a shell
 * script, it can pause between two steps, and it survives a crash of the node's process.
 */
final class FileUpdates {
    private static final long STREAM = 68;
    private static final int PIECES = 3;
    private static final long MAX_PAUSE_NANOS = 30 * World.SECOND;

    private final World world;
    private final Chance chance;
    private final Map<SimulatedNode, Update> running = new HashMap<>();
    private int count;
    private boolean ended;

    FileUpdates(World world) {
        this.world = world;
        this.chance = world.chance(STREAM);
    }

    void begin() {
        world.nodes().forEach(this::next);
    }

    void end() {
        ended = true;
    }

    /** A program whose request was under way does not learn the result, and starts again. */
    void died(SimulatedNode node) {
        var update = running.get(node);
        if (update != null && update.waiting) {
            next(node);
        }
    }

    private void next(SimulatedNode node) {
        var update = new Update(node, ++count);
        running.put(node, update);
        world.after(
                chance.exponential(4 * world.nodes().size() * world.setting().writeMeanNanos()), update::proceed);
    }

    private final class Update {
        private final SimulatedNode node;
        private final String piece;
        private final String target;
        private final String temporary;
        private final int boot;

        /** 0 creates the file, the next steps write the pieces, and the last one renames it. */
        private int step;

        private boolean waiting;

        Update(SimulatedNode node, int number) {
            this.node = node;
            this.piece = "update " + number + ";";
            this.target = "u" + node.id() + ".cfg";
            this.temporary = target + ".tmp.1";
            this.boot = node.disk().boots();
        }

        void proceed() {
            if (ended) {
                return;
            }
            if (node.disk().boots() != boot) {
                next(node);
            } else if (!node.runs()) {
                world.after(World.SECOND, this::proceed);
            } else {
                waiting = true;
                node.tree().ask(change(), this::answered);
                node.afterRequest();
            }
        }

        private Change change() {
            if (step == 0) {
                return new Change.Create(temporary);
            }
            if (step <= PIECES) {
                return new Change.Write(temporary, (step - 1) * piece.length(), bytes(piece));
            }
            world.judge().publishes(temporary, bytes(piece.repeat(PIECES)));
            return new Change.Rename(temporary, target);
        }

        private void answered(Optional<Errno> error) {
            waiting = false;
            // Without quorum nothing was applied. The outcome of a rename that timed out is unknown, but repeating it
            // does no harm.
            if (error.equals(Optional.of(Errno.EACCES)) || (step > PIECES && error.equals(Optional.of(Errno.EBUSY)))) {
                world.after(World.SECOND, this::proceed);
            } else if (error.isEmpty() && step++ <= PIECES) {
                if (step > 1) {
                    world.nemesis().wroteTemporary(node);
                }
                world.after(chance.oneIn(4) ? chance.magnitude(World.MILLISECOND, MAX_PAUSE_NANOS) : 0, this::proceed);
            } else {
                if (error.isPresent()) {
                    world.after(0, this::removeTemporary);
                }
                next(node);
            }
        }

        private void removeTemporary() {
            if (!ended && node.runs()) {
                node.tree().ask(new Change.Delete(temporary), -1);
                node.afterRequest();
            }
        }

        private static byte[] bytes(String text) {
            return text.getBytes(StandardCharsets.US_ASCII);
        }
    }
}
