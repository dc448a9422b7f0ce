package org.quorate.simulator.mutant;

import java.lang.constant.ClassDesc;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.manager.LocalState;
import org.quorate.ha.manager.Report;
import org.quorate.spi.ha.ResourceAnswer.Remedy;

/** Behaviour of release 0.1.0, which {@link HaMutantTest} splices into the cores. */
public final class HaReverts {
    static final ClassDesc STATE = ClassDesc.of(LocalState.class.getName());

    private HaReverts() {}

    /** Assumes that a start which failed with exit code 2 to 6 has left nothing running. */
    public static LocalState withoutStop(LocalState failed) {
        return failed.report().orElse(null) instanceof Report.NotStarted(var _, var remedy) && remedy != Remedy.HERE
                ? new LocalState(LocalState.Condition.STOPPED, failed.report(), 0, failed.answered())
                : failed;
    }

    /** Falls back on the rules that this process has read, and on no rules after a restart. */
    public static Optional<String> rulesInMemory(@Nullable String text) {
        return Optional.of(text == null ? "" : text);
    }
}
