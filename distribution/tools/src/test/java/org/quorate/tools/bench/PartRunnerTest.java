package org.quorate.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.launcher.StartException;
import org.quorate.tools.bench.PartRunner.Step;

class PartRunnerTest {
    private final List<String> events = new ArrayList<>();
    private final Clusters clusters = new Clusters();
    private boolean stopping;
    private final PartRunner runner = new PartRunner(() -> stopping, new PrintStream(OutputStream.nullOutputStream()));

    /** A cluster is represented by its number. */
    private final class Clusters implements PartRunner.Lifecycle<Integer> {
        private final Set<Integer> unableToStart = new HashSet<>();
        private int created;

        @Override
        public Integer create() {
            return ++created;
        }

        @Override
        public void start(Integer cluster) throws StartException {
            if (unableToStart.contains(cluster)) {
                throw StartException.environment("no quorum");
            }
        }

        @Override
        public void stop(Integer cluster) {
            events.add("stop " + cluster);
        }
    }

    private Step<Integer> passing(String name) {
        return new Step<>(name, cluster -> events.add(name + " " + cluster));
    }

    private static Step<Integer> failing(String name) {
        return new Step<>(name, _ -> {
            throw StartException.environment("timed out");
        });
    }

    @Test
    void continuesOnANewClusterAfterAFailure() throws Exception {
        runner.run(clusters, List.of(passing("idle"), failing("gc"), passing("ha"), passing("join")));

        assertThat(events).containsExactly("idle 1", "stop 1", "ha 2", "join 2", "stop 2");
        assertThat(runner.failures()).containsExactly("gc failed: timed out");
    }

    @Test
    void skipsAPartThatFailedTwice() throws Exception {
        for (int repetition = 0; repetition < 3; repetition++) {
            runner.run(clusters, List.of(passing("idle"), failing("gc")));
        }

        assertThat(events).containsExactly("idle 1", "stop 1", "idle 2", "stop 2", "idle 3", "stop 3");
        assertThat(runner.failures()).hasSize(2);
    }

    @Test
    void throwsIfTheFirstClusterDoesNotStart() {
        clusters.unableToStart.add(1);

        assertThatThrownBy(() -> runner.run(clusters, List.of(passing("idle")))).hasMessage("no quorum");
        assertThat(events).containsExactly("stop 1");
    }

    @Test
    void losesOnlyOneRepetitionIfALaterClusterDoesNotStart() throws Exception {
        clusters.unableToStart.add(2);
        for (int repetition = 0; repetition < 3; repetition++) {
            runner.run(clusters, List.of(passing("idle")));
        }

        assertThat(events).containsExactly("idle 1", "stop 1", "stop 2", "idle 3", "stop 3");
        assertThat(runner.failures()).containsExactly("cluster start failed: no quorum");
    }

    @Test
    void doesNotContinueAnInterruptedRun() {
        stopping = true;

        assertThatThrownBy(() -> runner.run(clusters, List.of(failing("gc"), passing("ha"))))
                .hasMessage("timed out");
        assertThat(events).containsExactly("stop 1");
    }

    @Test
    void measuresTheNextSystemIfOthersDoNotStart() throws Exception {
        clusters.unableToStart.addAll(List.of(1, 2));
        for (String system : List.of("core", "default", "peer")) {
            runner.runSystem(system, clusters, List.of(passing("idle")));
        }

        assertThat(events).containsExactly("stop 1", "stop 2", "idle 3", "stop 3");
        assertThat(runner.failures())
                .containsExactly("core: cluster start failed: no quorum", "default: cluster start failed: no quorum");
    }
}
