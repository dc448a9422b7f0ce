package org.quorate.simulator.mutant;

import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.Set;
import org.quorate.ha.control.Ports;
import org.quorate.ha.manager.LocalState;
import org.quorate.ha.manager.Place;
import org.quorate.ha.manager.Report;
import org.quorate.spi.ha.ResourceAnswer.Remedy;

/** Earlier, defective behaviour, which {@link HaMutantTest} splices into the cores. */
public final class HaReverts {
    static final ClassDesc STATE = ClassDesc.of(LocalState.class.getName());
    static final MethodTypeDesc INHERIT_DOWN = MethodTypeDesc.of(
            ConstantDescs.CD_void,
            ConstantDescs.CD_Set,
            ClassDesc.of(Place.class.getName()),
            ClassDesc.of(Ports.class.getName()));

    private HaReverts() {}

    /** Assumes that nodes which were down for the previous process of this boot are still down. */
    public static void inheritDown(Set<String> down, Place self, Ports ports) {
        ports.store()
                .node(self.node())
                .filter(status -> status.boot().equals(self.boot()))
                .ifPresent(status -> down.addAll(status.startup().down()));
    }

    /** Assumes that a start which failed with exit code 2 to 6 has left nothing running. */
    public static LocalState withoutStop(LocalState failed) {
        return failed.report().orElse(null) instanceof Report.NotStarted(var _, var remedy) && remedy != Remedy.HERE
                ? new LocalState(LocalState.Condition.STOPPED, failed.report(), 0, failed.answered())
                : failed;
    }
}
