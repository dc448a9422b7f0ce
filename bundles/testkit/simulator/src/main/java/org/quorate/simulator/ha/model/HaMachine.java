package org.quorate.simulator.ha.model;

import java.util.Optional;

/** The power state of a simulated machine, and the node's process on it. */
public abstract class HaMachine<P extends HaProcess> {
    public final int id;
    public final String name;

    protected Optional<P> process = Optional.empty();
    protected boolean on;
    protected int boot;

    /** Creates a machine that is off. */
    protected HaMachine(int id, String name) {
        this.id = id;
        this.name = name;
    }

    /** Returns the running process. */
    public final Optional<P> process() {
        return process;
    }

    /** Returns whether the machine has power. */
    public final boolean isOn() {
        return on;
    }

    /** Returns how often the machine has booted. */
    public final int boot() {
        return boot;
    }

    @Override
    public final String toString() {
        return name;
    }
}
