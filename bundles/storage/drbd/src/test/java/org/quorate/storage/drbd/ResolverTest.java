package org.quorate.storage.drbd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.quorate.storage.drbd.core.Copy;
import org.quorate.storage.drbd.core.Inspection;
import org.quorate.storage.drbd.core.Plan;
import org.quorate.storage.drbd.core.Recorded;
import org.quorate.storage.drbd.core.RefusedException;
import org.quorate.storage.drbd.core.Step;
import org.quorate.storage.drbd.core.Step.Action;

/** The nodes {@code a} and {@code b} replay a recorded resolution that keeps the data of {@code a}. */
class ResolverTest {
    private final Map<String, String> states =
            new HashMap<>(Map.of("a", "split-brain-dual-primary", "b", "split-brain-dual-primary"));
    private final Map<Action, String> stateAfter = new HashMap<>(
            Map.of(Action.DISCARD, "discarding", Action.CONNECT, "resolved", Action.PRIMARY, "connected"));
    private final Set<Action> failing = new HashSet<>();
    private final List<String> users = new ArrayList<>();
    private final List<String> logicalVolumes = new ArrayList<>();
    private final Set<String> reserved = new HashSet<>();
    private final List<String> executed = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private final Resolver resolver = new Resolver((node, _) -> new Replay(node), Duration.ZERO);

    private final class Replay implements Session {
        private final String node;

        Replay(String node) throws IOException {
            if (!states.containsKey(node)) {
                throw new IOException("connection refused");
            }
            this.node = node;
            reserved.add(node);
        }

        @Override
        public Copy state() {
            return Recorded.of(states.get(node) + "." + node).copy();
        }

        @Override
        public Inspection inspect() {
            return new Inspection(state(), true, users, logicalVolumes);
        }

        @Override
        public void run(Step step) throws IOException {
            if (failing.contains(step.action())) {
                throw new IOException("exited with code 11");
            }
            executed.add(node + " " + step.action());
            states.replaceAll((_, state) -> Objects.requireNonNullElse(stateAfter.get(step.action()), state));
        }

        @Override
        public void close() {
            reserved.remove(node);
        }
    }

    @AfterEach
    void bothNodesAreReleased() {
        assertThat(reserved).isEmpty();
    }

    @Test
    void runsTheNeededStepsInOrderOnTheirNodes() throws Exception {
        logicalVolumes.add("vg/data");
        var plan = plan();
        assertThat(executed).isEmpty();

        resolver.execute(plan, log::add);

        assertThat(executed).containsExactly("b DEACTIVATE", "b SECONDARY", "b DISCARD", "a CONNECT", "b PRIMARY");
        assertThat(log)
                .contains("Step 3 on b: drbdadm disconnect r0 (skipped: already in this state)")
                .endsWith("State on b: Primary, Connected, UpToDate");
    }

    @Test
    void aGuestThatStartsAfterTheQuestionPreventsAllSteps() throws Exception {
        var plan = plan();
        users.add("VM 100");

        assertRefused(plan, "is in use:\n  VM 100");
    }

    @Test
    void anotherSplitBrainNeedsAnotherConfirmation() throws Exception {
        var plan = plan();
        states.replaceAll((_, _) -> "split-brain-secondary");

        assertRefused(plan, "has changed since the steps were shown");
    }

    @Test
    void anUnreachableNodePreventsAllSteps() throws Exception {
        var plan = plan();
        states.remove("b");

        assertRefused(plan, "cannot inspect DRBD on b: connection refused");
    }

    @Test
    void aFailedDemotionDiscardsNothing() {
        failing.add(Action.SECONDARY);

        assertFails("a step failed on b: exited with code 11");

        assertThat(executed).isEmpty();
        assertThat(log).contains("State on b: Primary, StandAlone, UpToDate", "No data was discarded.");
    }

    @Test
    void aFailedDiscardMayHaveTakenEffect() {
        failing.add(Action.DISCARD);

        assertFails("a step failed on b");

        assertThat(log).doesNotContain("No data was discarded.").anyMatch(line -> line.contains("--keep a' again"));
    }

    @Test
    void aFailedConnectWarnsOfThePendingDiscardAndCanBeRepeated() throws Exception {
        failing.add(Action.CONNECT);
        assertFails("a step failed on a");
        assertThat(log).anyMatch(line -> line.startsWith("Node b discards its changes as soon as the nodes connect"));

        failing.clear();
        executed.clear();
        resolver.execute(plan(), log::add);

        assertThat(executed).containsExactly("b DISCONNECT", "b DISCARD", "a CONNECT");
    }

    @Test
    void aNodeIsNotPromotedIfDrbdDropsTheConnection() {
        stateAfter.put(Action.CONNECT, "discarding");

        assertFails("DRBD dropped the connection again");

        assertThat(executed).endsWith("a CONNECT");
        assertThat(log).anyMatch(line -> line.contains("'drbdadm primary r0'"));
    }

    @Test
    void aFailedPromotionDoesNotSuggestThatTheDataCanBeSaved() {
        failing.add(Action.PRIMARY);

        assertFails("a step failed on b");

        assertThat(log)
                .noneMatch(line -> line.contains("To prevent that"))
                .endsWith("The split brain is resolved, and the changes on b are discarded. Remove the cause, and run"
                        + " 'drbdadm primary r0' there.");
    }

    private Plan plan() throws RefusedException, InterruptedException {
        return resolver.plan("r0", "a", "b");
    }

    private void assertFails(String message) {
        assertThatIOException()
                .isThrownBy(() -> resolver.execute(plan(), log::add))
                .withMessageContaining(message);
    }

    private void assertRefused(Plan plan, String message) {
        assertThatThrownBy(() -> resolver.execute(plan, log::add))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining(message);
        assertThat(executed).isEmpty();
    }
}
