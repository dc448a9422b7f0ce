package org.quorate.clusterfs.replica;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.clusterfs.tree.Change.Mkdir;
import org.quorate.clusterfs.tree.Change.Rename;

/** Replicas follow pmxcfs while it is a member, and release 0.1.0 otherwise. */
class DialectTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theRulesDependOnWhetherPmxcfsIsAMember(boolean pmxcfs) {
        var group = SimulatedGroup.of(1, 2, 3);
        group.node(3).original = pmxcfs;
        group.start();
        var sender = group.node(3);
        for (var path : "full full/child empty priv priv/lock priv/lock/l priv/lock/l/deep".split(" ", -1)) {
            sender.ask(new Mkdir(path));
        }
        group.settle();
        sender.ask(new Rename("full", "empty"));
        sender.ask(new Rename("priv/lock/l/deep", "out"));
        group.settle();
        var tree = group.agreed();
        assertThat(tree.find("empty") == null).isEqualTo(pmxcfs);
        assertThat(tree.find("out") == null).isEqualTo(pmxcfs);
    }
}
