package org.quorate.fence.config;

import java.util.List;

/** Devices that must all do it, as those of two power supplies. */
public record Level(List<Step> steps) {
    /** Takes a copy of the steps. */
    public Level {
        steps = List.copyOf(steps);
    }
}
