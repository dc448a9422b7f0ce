package org.quorate.config.replicated.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Nodes in virtual time. Each partition orders its messages, and each node handles them at its own pace. The shared file reaches the nodes
 * of the majority, also at their own pace.
 */
final class TrialCluster {
    static final Duration WINDOW = Duration.ofSeconds(60);

    record File(long version, String text) {}

    final List<Node> nodes = new ArrayList<>();
    File shared = new File(1, "initial");
    private long time;
    private long ids;

    final class Node implements TrialState.Host {
        final int id;
        final Queue<Runnable> inbox = new ArrayDeque<>();
        final List<String> endings = new ArrayList<>();
        TrialState state;
        File file = shared;

        @Nullable
        String onTrial;

        long loadedAt;
        int partition;
        boolean refuses;
        boolean losesMessages;

        Node(int id) {
            this.id = id;
            state = new TrialState(id, "n" + id, this);
        }

        /** The clocks have unrelated origins, one of them overflows, and their rates differ by up to 5%. */
        long now() {
            return Long.MAX_VALUE / id - WINDOW.toNanos() / 2 + time + time / 100 * id;
        }

        String inUse() {
            return onTrial == null ? file.text() : onTrial;
        }

        Set<Integer> members() {
            return nodes.stream()
                    .filter(node -> node.partition == partition)
                    .map(node -> node.id)
                    .collect(Collectors.toSet());
        }

        boolean isQuorate() {
            return members().size() > nodes.size() / 2;
        }

        void begin(String text) {
            send(new TrialMessage.Start(
                    new Trial(++ids, file.version(), shared.version() + 1, WINDOW, members(), text)));
        }

        boolean confirm(boolean force) {
            var status = state.status().orElse(null);
            if (status == null
                    || status.isExpired(now())
                    || !isQuorate()
                    || (!force && !status.unproven().isEmpty())
                    || status.trial().version() <= shared.version()) {
                return false;
            }
            shared = new File(status.trial().version(), status.trial().text());
            return true;
        }

        void followSharedFile() {
            if (isQuorate() && shared.version() > file.version()) {
                file = shared;
                reload();
            }
        }

        void reload() {
            onTrial = null;
            state.fileLoaded(file.text());
        }

        void restart() {
            int before = partition;
            moveTo(-id);
            inbox.clear();
            onTrial = null;
            state = new TrialState(id, "n" + id, this);
            moveTo(before);
        }

        void moveTo(int next) {
            var before = nodes.stream().map(Node::members).toList();
            partition = next;
            for (var node : nodes) {
                var members = node.members();
                var joined = new HashSet<>(members);
                joined.removeAll(before.get(node.id - 1));
                node.inbox.add(() -> node.state.membersChanged(members, joined));
            }
        }

        @Override
        public long version() {
            return file.version();
        }

        @Override
        public Optional<String> load(Trial trial) {
            if (refuses) {
                return Optional.of("no such address");
            }
            assertThat(onTrial).isNull();
            onTrial = trial.text();
            loadedAt = now();
            return Optional.empty();
        }

        @Override
        public void unload() {
            onTrial = null;
        }

        @Override
        public void send(TrialMessage message) {
            var bytes = TrialCodec.encode(message);
            nodes.stream()
                    .filter(node -> node.partition == partition && !losesMessages)
                    .forEach(node -> node.inbox.add(() ->
                            node.state.received(id, TrialCodec.decode(bytes).orElseThrow(), node.now())));
        }

        @Override
        public void ended(Trial trial, TrialState.Outcome outcome, String reason) {
            endings.add(outcome + " " + reason);
        }
    }

    TrialCluster(int size) {
        for (int id = 1; id <= size; id++) {
            nodes.add(new Node(id));
        }
    }

    Node node(int id) {
        return nodes.get(id - 1);
    }

    void pass(Duration duration) {
        time += duration.toNanos();
        nodes.forEach(node -> node.state.tick(node.now()));
    }

    /** Delivers all messages and the shared file. */
    void settle() {
        do {
            for (var node : nodes) {
                node.followSharedFile();
                while (!node.inbox.isEmpty()) {
                    node.inbox.remove().run();
                }
            }
        } while (nodes.stream().anyMatch(node -> !node.inbox.isEmpty()));
    }
}
