package org.quorate.guest.migration.core;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.quorate.guest.migration.core.Facts.Owner;

/**
 * One state of two nodes, a guest and its configuration. {@link #successors} lists every possible next event, including faults. The
 * transfer follows {@code Source} and {@code Target}; every recovery is decided by the rules under test.
 */
final class Model {
    /** The kind of migration, and the rules to check. */
    record Setup(boolean live, boolean disks, boolean restart, BiFunction<Phase, Facts, Optional<Decision>> rules) {}

    private static final int SOURCE = 0;
    private static final int TARGET = 1;
    private static final int THIRD = 2;

    // Values of PROCESS, and of DISK, where CURRENT means that it has every write of the guest
    private static final int NONE = 0;
    private static final int PARTIAL = 1;
    private static final int CURRENT = 2;
    private static final int STALE = 3;
    private static final int RUNNING = 4;

    // Values of RENAME
    private static final int SENT = 1;
    private static final int APPLIED = 2;

    // Indexes of the variables of the source; those of the target follow each
    private static final int PHASE = 0;
    private static final int PROCESS = 2;
    private static final int DISK = 4;
    private static final int UP = 6;
    private static final int DRIVING = 8;
    private static final int ANSWER = 10;
    private static final int DONE_STEPS = 12;
    private static final int FACTS = 14;

    // Indexes of the other variables
    private static final int OWNER = 16;
    private static final int LOCKED = 17;
    private static final int NEW_IDS = 18;
    private static final int MOVED_BY_HA = 19;
    private static final int RENAME = 20;
    private static final int POSITION = 21;
    private static final int CONNECTED = 22;
    private static final int VOTED = 23;
    private static final int FAULTS = 24;
    private static final int CRASHED = 25;
    private static final int SIZE = 26;

    private static final int RENAMED = 11;

    private final Setup setup;
    private final byte[] values;
    private final String event;
    private final Model previous;

    Model(Setup setup, int faults) {
        this.setup = setup;
        values = new byte[SIZE];
        event = "start";
        previous = this;
        enter(SOURCE, Phase.PREPARING);
        enter(TARGET, Phase.FINISHED);
        set(PROCESS, setup.live || setup.restart ? RUNNING : NONE);
        set(DISK, setup.disks ? CURRENT : NONE);
        for (int index : new int[] {UP, UP + TARGET, DRIVING, CONNECTED}) {
            set(index, 1);
        }
        set(FAULTS, faults);
    }

    private Model(Model previous, String event) {
        setup = previous.setup;
        values = previous.values.clone();
        this.event = event;
        this.previous = previous;
    }

    /** Returns the states after one more event; only those without a new fault if {@code faults} is false. */
    List<Model> successors(boolean faults) {
        var next = new ArrayList<Model>();
        if (is(DRIVING)) {
            add(next, "transfer " + get(POSITION), Model::transfer);
        }
        if (get(RENAME) == SENT) {
            add(next, "the rename is applied", Model::applyRename);
            add(next, "the rename is lost", model -> model.set(RENAME, model.is(DRIVING) ? SENT : NONE));
        }
        if (is(DRIVING + TARGET) && !is(CONNECTED)) {
            add(next, "the target notices", Model::disconnectTarget);
        }
        for (int node : new int[] {SOURCE, TARGET}) {
            if (!is(UP + node)) {
                add(next, "restart " + node, model -> model.set(UP + node, 1));
            } else if (!is(DRIVING + node) && phase(node) != Phase.FINISHED) {
                add(next, "ask " + node, model -> model.ask(node));
                add(next, "settle " + node + " in " + phase(node), model -> model.settle(node));
            }
        }
        if (faults && is(FAULTS)) {
            addFaults(next);
        }
        return next;
    }

    private void addFaults(List<Model> next) {
        fault(next, "cut the link", model -> model.set(CONNECTED, 0));
        fault(next, "an operation of the source fails", Model::failSource);
        for (int node : new int[] {SOURCE, TARGET}) {
            fault(next, "kill the process of " + node, model -> model.kill(node));
            fault(next, "crash " + node, model -> model.crash(node));
            fault(next, "a step fails on " + node, model -> model.forgetDecision(node));
        }
        for (int node : new int[] {SOURCE, TARGET, THIRD}) {
            if (node != get(OWNER)) {
                fault(next, "HA recovers to " + node, model -> model.recover(node));
            }
        }
    }

    private void add(List<Model> next, String name, Consumer<Model> change) {
        var model = new Model(this, name);
        change.accept(model);
        if (!model.equals(this)) {
            next.add(model);
        }
    }

    private void fault(List<Model> next, String name, Consumer<Model> change) {
        add(next, name, model -> {
            change.accept(model);
            model.set(FAULTS, get(FAULTS) - (model.equals(this) ? 0 : 1));
        });
    }

    private void transfer() {
        int position = get(POSITION);
        boolean local = position == 0 || position == 4 || position == 6 || position == 7 || position == 10;
        if (!local && !is(CONNECTED)) {
            failSource();
            return;
        }
        set(POSITION, position + 1);
        switch (position) {
            case 0 -> set(LOCKED, 1);
            case 1 -> {
                enter(TARGET, Phase.RECEIVING);
                set(DRIVING + TARGET, 1);
            }
            case 2 -> set(DISK + TARGET, setup.disks ? PARTIAL : NONE);
            case 3 -> set(PROCESS + TARGET, setup.live ? PARTIAL : NONE);
            case 4 -> set(PROCESS, setup.live ? get(PROCESS) : NONE);
            case 5 -> set(DISK + TARGET, setup.live ? get(DISK + TARGET) : get(DISK));
            case 6 -> set(NEW_IDS, setup.disks ? 1 : 0);
            case 7 -> enter(SOURCE, Phase.COMMITTING);
            case 8 -> {
                enter(TARGET, Phase.PREPARED);
                set(VOTED, setup.live ? 0 : 1);
            }
            case 9 -> {
                if (setup.live) {
                    set(PROCESS, CURRENT);
                    set(PROCESS + TARGET, CURRENT);
                    set(DISK + TARGET, get(DISK));
                    set(VOTED, 1);
                }
            }
            case 10 -> set(RENAME, SENT);
            case RENAMED -> {
                if (get(RENAME) != APPLIED) {
                    set(POSITION, RENAMED);
                } else if (Rules.resumesBeforeRecording(setup.disks)) {
                    perform(TARGET, Step.RESUME);
                } else {
                    enter(TARGET, Phase.ADOPTING);
                }
            }
            default -> {
                enter(TARGET, Phase.ADOPTING);
                perform(TARGET, Step.RESUME);
                set(DRIVING, 0);
                set(DRIVING + TARGET, 0);
            }
        }
    }

    private void applyRename() {
        set(RENAME, get(OWNER) == SOURCE ? APPLIED : NONE);
        if (get(OWNER) == SOURCE) {
            set(OWNER, TARGET);
        }
    }

    private void failSource() {
        if (is(DRIVING)) {
            set(DRIVING, 0);
            set(CONNECTED, 0);
            if (get(RENAME) == NONE) {
                Rules.sourceFailed().steps().forEach(step -> perform(SOURCE, step));
                enter(SOURCE, Rules.sourceFailed().next());
            }
        }
    }

    private void disconnectTarget() {
        set(DRIVING + TARGET, 0);
        if (phase(TARGET) == Phase.PREPARED) {
            Rules.targetDisconnected(is(VOTED)).ifPresent(decision -> enter(TARGET, decision.next()));
        }
    }

    private void kill(int node) {
        set(UP + node, 0);
        set(DRIVING + node, 0);
        set(ANSWER + node, 0);
        set(CONNECTED, 0);
        forgetDecision(node);
    }

    private void crash(int node) {
        kill(node);
        set(PROCESS + node, NONE);
        set(CRASHED, 1);
    }

    /** Fences the owner, moves the configuration, removes its lock, and starts the guest if it then runs on a third node. */
    private void recover(int node) {
        if (get(OWNER) != THIRD) {
            crash(get(OWNER));
        }
        if (get(RENAME) == SENT) {
            set(RENAME, NONE); // Fencing takes longer than the delivery of a message.
        }
        set(OWNER, node);
        set(LOCKED, 0);
        set(MOVED_BY_HA, 1);
        if (node == THIRD) {
            require(get(PROCESS) != RUNNING && get(PROCESS + TARGET) != RUNNING, "runs during its recovery");
            outdate(PROCESS);
            outdate(PROCESS + TARGET);
        }
    }

    private void ask(int node) {
        if (is(UP + 1 - node) && phase(node).needsAnswer() && !is(FACTS + node)) {
            set(ANSWER + node, phase(1 - node).answer().ordinal());
        }
    }

    /** Observes, performs one step, or records the next phase. Other events can come between these. */
    private void settle(int node) {
        if (!is(FACTS + node)) {
            observe(node);
            return;
        }
        var decision = decide(node).orElseThrow();
        int done = get(DONE_STEPS + node);
        if (done < decision.steps().size()) {
            perform(node, decision.steps().get(done));
            set(DONE_STEPS + node, done + 1);
        } else {
            enter(node, decision.next());
            forgetDecision(node);
        }
    }

    private void observe(int node) {
        if (node == SOURCE && get(RENAME) == SENT && phase(node).needsConfiguration()) {
            return; // The sync is ordered after the rename.
        }
        var owner = get(OWNER) == node ? Owner.SELF : get(OWNER) == THIRD ? Owner.OTHER : Owner.PEER;
        boolean expected = !is(MOVED_BY_HA) && (node == SOURCE || is(LOCKED));
        set(FACTS + node, 1 | (expected ? 2 : 0) | (get(PROCESS + node) == RUNNING ? 4 : 0) | owner.ordinal() << 3);
        if (decide(node).isEmpty()) {
            forgetDecision(node);
        }
    }

    private Optional<Decision> decide(int node) {
        int bits = get(FACTS + node);
        var answer = Answer.values()[get(ANSWER + node)];
        return setup.rules.apply(
                phase(node), new Facts(Owner.values()[bits >> 3], (bits & 2) > 0, (bits & 4) > 0, answer));
    }

    private void forgetDecision(int node) {
        set(FACTS + node, 0);
        set(DONE_STEPS + node, 0);
    }

    private void perform(int node, Step step) {
        switch (step) {
            case RESUME -> {
                if (setup.live && get(PROCESS + node) != NONE && get(PROCESS + node) != RUNNING) {
                    require(get(PROCESS + node) == CURRENT, "resumes with outdated or incomplete memory");
                    run(node);
                }
            }
            case START -> {
                if (setup.restart && get(OWNER) == node && get(PROCESS + node) == NONE) {
                    run(node);
                }
            }
            case STOP -> set(PROCESS + node, NONE);
            case UNLOCK -> {
                if (get(OWNER) == node) {
                    set(LOCKED, 0);
                    set(NEW_IDS, node == SOURCE ? 0 : get(NEW_IDS));
                }
            }
            case FREE -> set(DISK + node, NONE);
            default -> {} // These do not change the guest.
        }
    }

    private void run(int node) {
        require(get(OWNER) == node, "runs on a node that does not own it");
        require(!setup.disks || get(DISK + node) == CURRENT || is(MOVED_BY_HA), "runs on an outdated disk");
        set(PROCESS + node, RUNNING);
        outdate(PROCESS + 1 - node);
        if (get(DISK + node) == CURRENT) {
            outdate(DISK + 1 - node);
        }
    }

    private void outdate(int index) {
        set(index, get(index) == CURRENT ? STALE : get(index));
    }

    void checkSafety() {
        require(get(PROCESS) != RUNNING || get(PROCESS + TARGET) != RUNNING, "runs twice");
        require(!setup.disks || get(DISK) == CURRENT || get(DISK + TARGET) == CURRENT, "has lost its disk");
    }

    /** Checks a state in which nothing happens any more. */
    void checkEnd() {
        require(phase(SOURCE) == Phase.FINISHED && phase(TARGET) == Phase.FINISHED, "has an unfinished journal");
        require(!is(LOCKED), "stays locked");
        for (int node : new int[] {SOURCE, TARGET}) {
            require(get(PROCESS + node) == NONE || get(PROCESS + node) == RUNNING, "leaves a paused process");
            require(get(DISK + node) != PARTIAL, "leaves a partial copy");
        }
        if (!is(MOVED_BY_HA)) {
            int owner = get(OWNER);
            require(!setup.disks || get(DISK + owner) == CURRENT, "is separated from its disk");
            require(get(DISK + 1 - owner) == NONE, "leaves an orphan copy");
            require(is(NEW_IDS) == (setup.disks && owner == TARGET), "has the volume IDs of the other node");
            require(
                    is(CRASHED) || (get(PROCESS + owner) == RUNNING) == (setup.live || setup.restart),
                    "has changed its state");
        }
    }

    boolean hasMoved() {
        return get(OWNER) == TARGET;
    }

    private void require(boolean condition, String problem) {
        if (!condition) {
            var events = new ArrayList<String>();
            for (var model = this; model.previous != model; model = model.previous) {
                events.addFirst(model.event);
            }
            throw new AssertionError("the guest " + problem + " after " + events);
        }
    }

    private Phase phase(int node) {
        return Phase.values()[get(PHASE + node)];
    }

    private void enter(int node, Phase phase) {
        set(PHASE + node, phase.ordinal());
    }

    private boolean is(int index) {
        return values[index] != 0;
    }

    private int get(int index) {
        return values[index];
    }

    private void set(int index, int value) {
        values[index] = (byte) value;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Model model && Arrays.equals(values, model.values);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(values);
    }
}
