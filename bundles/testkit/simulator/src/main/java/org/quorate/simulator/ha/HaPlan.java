package org.quorate.simulator.ha;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import org.quorate.simulator.world.Chance;

/**
 * One HA simulation. Equal plans give equal runs.
 *
 * @param seconds simulated time with faults; the recovery follows
 */
public record HaPlan(long seed, int seconds, Layout layout, Set<HaFault> faults) {
    /** Takes a sorted copy of the faults. */
    public HaPlan {
        faults = Collections.unmodifiableSet(faults.isEmpty() ? EnumSet.noneOf(HaFault.class) : EnumSet.copyOf(faults));
    }

    /** Returns the plan whose layout and faults follow from the seed. */
    public static HaPlan of(long seed, int seconds) {
        var chance = new Chance(seed, -1);
        var faults = EnumSet.allOf(HaFault.class);
        faults.removeIf(
                fault -> fault.isSickness() ? !chance.oneIn(5) : chance.oneIn(fault == HaFault.BROKEN_LINK ? 4 : 2));
        return new HaPlan(seed, seconds, Layout.values()[Math.floorMod(seed, Layout.values().length)], faults);
    }

    /** Returns this plan with another layout. */
    public HaPlan with(Layout other) {
        return new HaPlan(seed, seconds, other, faults);
    }

    /** Returns this plan with exactly these faults. */
    public HaPlan with(Set<HaFault> others) {
        return new HaPlan(seed, seconds, layout, others);
    }
}
