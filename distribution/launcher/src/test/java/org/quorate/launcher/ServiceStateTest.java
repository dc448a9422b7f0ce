package org.quorate.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServiceStateTest {
    private static final String EXTENSION = "EXTEND_TIMEOUT_USEC=60000000";

    private final List<String> sent = new ArrayList<>();
    private long nanos;
    private long starvedNanos;
    private long steps;
    private final ServiceState state =
            new ServiceState(text -> sent.addAll(text.lines().toList()), () -> nanos, new FakeProgress());
    private final FakeNode node = new FakeNode();

    private final class FakeProgress implements Progress {
        @Override
        public long runningNanos() {
            return nanos - starvedNanos;
        }

        @Override
        public long steps() {
            return steps;
        }
    }

    private static final class FakeNode implements NodeProbe {
        boolean stopping;
        boolean responds = true;
        boolean lacksMount;
        String status = "not quorate";

        @Override
        public boolean isStopping() {
            return stopping;
        }

        @Override
        public boolean responds() {
            return responds;
        }

        @Override
        public boolean lacksMount() {
            return lacksMount;
        }

        @Override
        public String status() {
            return status;
        }
    }

    private List<String> poll() {
        sent.clear();
        state.poll();
        return sent;
    }

    @Test
    void theNodeIsReadyOnceItIsMountedEvenWithoutQuorum() {
        assertThat(poll()).contains("STATUS=starting").doesNotContain("READY=1");
        node.lacksMount = true;
        state.started(node);
        assertThat(poll()).doesNotContain("READY=1");
        node.lacksMount = false;
        assertThat(poll()).containsExactly("WATCHDOG=1", "READY=1", "STATUS=not quorate");
        assertThat(poll()).containsExactly("WATCHDOG=1");
    }

    @Test
    void aFailedMountDelaysReadinessAndStaysInTheStatus() {
        node.lacksMount = true;
        state.started(node);
        nanos += ServiceState.MOUNT_TIMEOUT.toNanos();
        assertThat(poll()).contains("READY=1", "STATUS=not mounted; not quorate");
    }

    @Test
    void aRingThatHangsGetsNoKeepAlive() {
        state.started(node);
        poll();
        node.responds = false;
        assertThat(poll()).containsExactly("STATUS=the ring thread does not respond");
        node.responds = true;
        assertThat(poll()).contains("WATCHDOG=1");
    }

    @Test
    void aRestartInTheProcessIsAReloadAndNotAStop() {
        state.started(node);
        poll();
        node.stopping = true;
        assertThat(poll()).contains("WATCHDOG=1").doesNotContain("STOPPING=1");
        state.restarting();
        assertThat(sent).contains("RELOADING=1");
        assertThat(poll()).contains("WATCHDOG=1").doesNotContain("READY=1");
        state.started(new FakeNode());
        assertThat(poll()).contains("READY=1");
    }

    @Test
    void aRestartThatHangsGetsNoKeepAlive() {
        state.restarting();
        poll();
        nanos += ServiceState.TRANSITION_TIMEOUT.toNanos();
        assertThat(poll()).isEmpty();
    }

    @Test
    void aSlowStartIsExtendedUntilItsProgressEnds() {
        for (int i = 0; i < 10; i++) {
            nanos += ServiceState.TRANSITION_TIMEOUT.toNanos() / 2;
            steps++;
            assertThat(poll()).contains("WATCHDOG=1", EXTENSION);
        }
        nanos += ServiceState.TRANSITION_TIMEOUT.toNanos();
        assertThat(poll()).isEmpty();

        steps++;
        assertThat(poll()).isEmpty();
        state.started(node);
        assertThat(poll()).contains("READY=1");
    }

    @Test
    void waitingForAProcessorUsesUpNoTimeout() {
        starve(Duration.ofHours(1));
        assertThat(poll()).contains("WATCHDOG=1", EXTENSION);

        node.lacksMount = true;
        state.started(node);
        starve(Duration.ofHours(1));
        assertThat(poll()).contains("WATCHDOG=1", EXTENSION).doesNotContain("READY=1");
    }

    @Test
    void aStartIsExtendedWhileItsRingIsSlowButNotIfItHangs() {
        node.responds = false;
        state.started(node);
        assertThat(poll()).contains("WATCHDOG=1", EXTENSION).doesNotContain("READY=1");
        nanos += ServiceState.TRANSITION_TIMEOUT.toNanos();
        assertThat(poll()).isEmpty();
    }

    private void starve(Duration time) {
        nanos += time.toNanos();
        starvedNanos += time.toNanos();
    }

    @Test
    void aStopExtendsTheTimeoutAndIsTheLastNotification() {
        state.started(node);
        state.stopping(Duration.ofSeconds(100));
        assertThat(sent).containsExactly("STOPPING=1", "EXTEND_TIMEOUT_USEC=110000000", "STATUS=stopping");
        assertThat(poll()).isEmpty();
    }

    @Test
    void aStopThatEndsTheQuorumSaysSoInTheStatus() {
        state.stopping(Duration.ofSeconds(100), "Stopping n1 ends the quorum.");
        assertThat(sent).contains("STATUS=stopping. Stopping n1 ends the quorum.");
    }

    @Test
    void aStatusIsOneLine() {
        node.status = "a\nb";
        state.started(node);
        assertThat(poll()).contains("STATUS=a b");
    }
}
