package org.quorate.simulator.clone;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.simulator.FaultClass;
import org.quorate.simulator.Invariant;
import org.quorate.simulator.Plan;
import org.quorate.simulator.Simulator;
import org.quorate.simulator.node.SimulatedNode;
import org.quorate.simulator.world.Setting;
import org.quorate.simulator.world.World;

@Tag("regression")
class CloneTest {
    /** Without the objections of the identity core, each of these seeds fails. */
    @ParameterizedTest
    @CsvSource({"1, 3", "2, 3", "3, 2", "4, 2", "5, 5"})
    void clonesChangeNoRing(long seed, int nodes) {
        var plan = Plan.of(seed, 200).withNodes(nodes).withFaults(EnumSet.of(FaultClass.CLONE));
        var world = new World(plan, Setting.of(plan), false);
        world.begin();
        world.run(3 * World.SECOND);
        var before = rings(world);
        world.run(plan.seconds() * World.SECOND);
        assertThat(rings(world)).isEqualTo(before);
        assertThat(world.judge().checks()).containsKey(Invariant.IDENTITY);
    }

    private static List<Integer> rings(World world) {
        return world.nodes().stream().map(SimulatedNode::rings).toList();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void restartsAreNotTakenForClones(long seed) {
        var faults = EnumSet.of(FaultClass.CLONE, FaultClass.CRASH, FaultClass.RESTART_LOOP, FaultClass.LEAVE);
        var outcome = Simulator.run(Plan.of(seed, 200).withNodes(3).withFaults(faults));
        assertThat(outcome.failure()).isEmpty();
        assertThat(outcome.faults()).containsKey(FaultClass.CLONE);
    }
}
