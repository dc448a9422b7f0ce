package org.quorate.guest.migration.core;

import java.util.List;

/** Steps to perform in order, and the phase to record once all have succeeded. */
public record Decision(List<Step> steps, Phase next) {
    static Decision enter(Phase next, Step... steps) {
        return new Decision(List.of(steps), next);
    }
}
