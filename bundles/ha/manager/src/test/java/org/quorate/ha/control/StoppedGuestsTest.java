package org.quorate.ha.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ha.control.TestCluster.Fencing;

class StoppedGuestsTest {
    private final TestCluster cluster = new TestCluster(3, Fencing.DEVICES);

    StoppedGuestsTest() {
        for (int id = 100; id < 160; id++) {
            cluster.locations.put("vm:" + id, "n2");
            cluster.files.resources += "vm: " + id + "\n\tstate stopped\n\n";
        }
        cluster.run(30);
    }

    @Test
    void stoppedGuestsAreNotProbedOneByOne() {
        var nodes = List.of(cluster.node(1), cluster.node(2), cluster.node(3));
        nodes.forEach(node -> node.guestCalls = 0);
        cluster.run(300);
        assertThat(nodes).extracting(node -> node.guestCalls).containsOnly(0);
    }

    @Test
    void aPollAtRestSkipsTheServicesUntilAMonitorIsDue() {
        cluster.run(100); // the running services settle
        var master = cluster.node(1);
        master.passes = 0;
        master.wakes = 0;
        cluster.run(300);
        assertThat(master.passes).isBetween(30, 100);
        assertThat(master.wakes)
                .as("polls requested by the 5 probes of each of two stopped services")
                .isLessThanOrEqualTo(10);

        master.services.clear();
        cluster.run(16);
        assertThat(cluster.hosts("test:1")).containsExactly("n1");
    }

    @Test
    void aLongPassIsNoStall() {
        var node = cluster.node(2);
        var problems = new ArrayList<String>();
        node.store.afterWrite = () -> {
            cluster.delay();
            problems.add(node.controller.status().problem());
        };
        for (int id = 200; id < 240; id++) {
            cluster.locations.put("vm:" + id, "n2");
            cluster.files.resources += "vm: " + id + "\n\n";
        }
        cluster.run(20);
        assertThat(cluster.hosts("vm:239")).containsExactly("n2");
        assertThat(problems).hasSizeGreaterThan(40).containsOnly("");
    }

    @Test
    void aGuestThatIsToRunDoesNotWaitForTheClaimsOfStoppedOnes() {
        for (int id = 200; id <= 500; id++) {
            cluster.locations.put("vm:" + id, "n3");
            cluster.files.resources += "vm: " + id + "\n\tstate " + (id == 500 ? "started" : "stopped") + "\n\n";
        }
        for (int second = 0; second < 30 && cluster.hosts("vm:500").isEmpty(); second++) {
            cluster.run(1);
        }
        assertThat(cluster.hosts("vm:500")).containsExactly("n3");
        assertThat(cluster.files.claims).hasSizeLessThan(200);
        cluster.run(30);
        assertThat(cluster.files.claims).hasSize(3 + 60 + 301);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 7})
    void aChangeEndsTheRestAtOnce(int seconds) {
        cluster.run(100 + seconds);
        cluster.locations.put("vm:130", "n3");
        cluster.run(1);
        assertThat(cluster.node(1).status("vm:130").node()).isEqualTo("n3");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 19, 21, 25, 45, 75})
    void aGuestThatIsStartedByHandIsStillStoppedAfterAMinute(int seconds) {
        cluster.run(seconds);
        cluster.node(2).services.add("vm:130");
        cluster.run(65);
        assertThat(cluster.hosts("vm:130")).isEmpty();
    }
}
