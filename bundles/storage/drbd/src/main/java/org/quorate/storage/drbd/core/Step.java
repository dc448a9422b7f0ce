package org.quorate.storage.drbd.core;

import java.util.List;
import java.util.stream.Stream;

/**
 * One command on one node.
 *
 * @param target a logical volume for {@link Action#DEACTIVATE}, otherwise the resource
 */
public record Step(String node, Action action, String target) {
    /** The only commands that a node runs for another one. Their names are part of the protocol. */
    public enum Action {
        DEACTIVATE("lvm lvchange --activate=n"),
        SECONDARY("drbdadm secondary"),
        DISCONNECT("drbdadm disconnect"),
        DISCARD("drbdadm -- --discard-my-data connect"),
        CONNECT("drbdadm connect"),
        PRIMARY("drbdadm primary");

        private final String command;

        Action(String command) {
            this.command = command;
        }
    }

    /** Rejects a target that a program could read as an option, or as several objects. */
    public Step {
        if (!(action == Action.DEACTIVATE ? Names.isLogicalVolume(target) : Names.isResource(target))) {
            throw new IllegalArgumentException("'" + target + "' is not a valid name for " + action.command);
        }
    }

    /** Returns the program and its arguments. */
    public List<String> command() {
        return Stream.concat(Stream.of(action.command.split(" ")), Stream.of(target))
                .toList();
    }

    /** Returns whether the step has anything to do. DRBD 8.4 fails a repeated connect or disconnect. */
    public boolean isNeeded(Copy copy) {
        return switch (action) {
            case SECONDARY -> copy.isPrimary();
            case DISCONNECT -> !copy.isStandAlone();
            case CONNECT -> copy.isStandAlone();
            case DEACTIVATE, DISCARD, PRIMARY -> true;
        };
    }

    @Override
    public String toString() {
        return "on " + node + ": " + String.join(" ", command());
    }
}
