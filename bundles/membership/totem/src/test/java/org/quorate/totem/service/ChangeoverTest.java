package org.quorate.totem.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A trial of other addresses keeps the version, so the old and the new configuration have the same fingerprint. */
class ChangeoverTest {
    private static final long FINGERPRINT = 7;
    private static final Set<Integer> NODES = Set.of(1, 2);

    private final Queue<Runnable> ring = new ArrayDeque<>();
    private final List<Integer> switched = new ArrayList<>();
    private final List<Changeover> nodes = List.of(node(1), node(2));

    private Changeover node(int id) {
        var node = new Changeover(id, () -> true, new Changeover.Steps() {
            @Override
            public void say(int step, long fingerprint) {
                ring.add(() -> nodes.forEach(receiver -> receiver.delivered(id, step, fingerprint)));
            }

            @Override
            public void activate() {
                switched.add(id);
                ring.add(nodes.get(id - 1)::activated);
            }

            @Override
            public void cleanUp() {}

            @Override
            public void takenBack() {}
        });
        node.uses(FINGERPRINT);
        node.installed(List.of(1, 2));
        return node;
    }

    private void load(int id) {
        nodes.get(id - 1).loaded(FINGERPRINT, NODES);
        while (!ring.isEmpty()) {
            ring.remove().run();
        }
    }

    @Test
    void noNodeSwitchesWhileAnotherStillProbes() {
        nodes.forEach(Changeover::preparesWithSameFingerprint);
        load(1);
        assertThat(switched).isEmpty();
        load(2);
        assertThat(switched).containsExactly(1, 2);
    }

    @Test
    void aReplyToAnEarlierChangeDoesNotCount() {
        nodes.getFirst().delivered(2, 3, FINGERPRINT);
        nodes.forEach(Changeover::preparesWithSameFingerprint);
        load(1);
        assertThat(switched).isEmpty();
    }

    @Test
    void aNodeThatHasStartedWithTheConfigurationIsNotAwaited() {
        nodes.getFirst().preparesWithSameFingerprint();
        load(1);
        assertThat(switched).containsExactly(1);
    }
}
