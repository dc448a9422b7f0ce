package org.quorate.fence.sequence;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import org.quorate.fence.FenceAction;

/**
 * Tries the levels of one node in order until one succeeds. A reboot switches all devices of a level off before any is switched on, so
 * that a node with two power supplies really loses power. Not thread safe.
 */
public final class Escalation {
    private final FenceAction action;
    private final int levels;
    private final IntPredicate fabric;
    private final List<String> problems = new ArrayList<>();
    private int level;
    private boolean confirmed;
    private boolean ended;

    /**
     * Creates a sequence.
     *
     * @param fabric for each level, at least one: whether it cuts the node off instead of switching its power
     */
    public Escalation(FenceAction action, List<Boolean> fabric) {
        this(action, fabric.size(), List.copyOf(fabric)::get);
    }

    /**
     * Creates a sequence whose levels are examined only when they are reached.
     *
     * @param fabric receives the index of the level that has confirmed
     */
    public Escalation(FenceAction action, int levels, IntPredicate fabric) {
        this.action = action;
        this.levels = levels;
        this.fabric = fabric;
    }

    /** Returns whether there is nothing more to switch. */
    public boolean hasEnded() {
        return ended;
    }

    /** Returns the index of the level whose devices are switched next. */
    public int level() {
        return level;
    }

    /** Returns whether they are switched on. */
    public boolean switchesOn() {
        return confirmed || action == FenceAction.ON;
    }

    /** Returns whether the {@link Permit} must be checked first: the node may have rejoined while an earlier level failed. */
    public boolean needsPermit() {
        return !confirmed;
    }

    /** Ends the sequence, because the permit was refused. */
    public void refused(String reason) {
        problems.add(reason);
        ended = true;
    }

    /** Takes the failures of the level's devices; an empty list means that all of them confirmed. */
    public void switched(List<String> failures) {
        if (confirmed) { // the node is fenced, so staying off is only worth a remark
            if (!failures.isEmpty()) {
                problems.add("the node was not powered on again: " + String.join("; ", failures));
            }
            ended = true;
        } else if (failures.isEmpty()) {
            confirmed = true;
            problems.clear();
            ended = action != FenceAction.REBOOT || fabric.test(level);
            if (ended && action == FenceAction.REBOOT) {
                problems.add("the node stays isolated; restart it, then run 'quorate fence on'");
            }
        } else {
            problems.addAll(failures);
            ended = ++level == levels;
        }
    }

    /** Returns the level that carried out the action; empty if the node's state is unknown. */
    public OptionalInt confirmedBy() {
        return confirmed ? OptionalInt.of(level) : OptionalInt.empty();
    }

    /** Returns what went wrong; empty if nothing did. */
    public String text() {
        return String.join("; ", problems);
    }
}
