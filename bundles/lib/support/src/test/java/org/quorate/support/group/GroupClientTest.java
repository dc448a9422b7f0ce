package org.quorate.support.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.group.GroupException;
import org.quorate.group.GroupListener;
import org.quorate.group.GroupMember;
import org.quorate.group.MembershipChange;
import org.quorate.group.ProcessGroup;

@Timeout(60)
class GroupClientTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final ByteBuffer MESSAGE = ByteBuffer.wrap(new byte[] {1, 2, 3});

    private final List<Membership> joins = new ArrayList<>();
    private final Semaphore entered = new Semaphore(0);
    private final Queue<Runnable> retries = new ArrayDeque<>();
    private final List<Integer> departed = new ArrayList<>();
    private int refusals;

    private final GroupClient client = new GroupClient(this::admit, "test", retries::add) {
        @Override
        public void delivered(GroupMember sender, ByteBuffer message) {}

        @Override
        protected void membersChanged(List<Integer> joined, List<Integer> left) {
            departed.addAll(left);
        }
    };
    private final Requests<Integer, String> requests = client.newRequests();

    private static final class Membership implements ProcessGroup {
        final List<ByteBuffer> sent = new ArrayList<>();
        Runnable onSend = () -> {};
        Runnable onClose = () -> {};
        boolean busy;
        boolean closed;

        @Override
        public String name() {
            return "test";
        }

        @Override
        public GroupMember self() {
            return new GroupMember(1, 1);
        }

        @Override
        public void send(Duration deadline, ByteBuffer... parts) throws GroupException {
            if (busy) {
                throw new GroupException(GroupException.Cause.BUSY, "queue full");
            }
            sent.addAll(List.of(parts));
            onSend.run();
        }

        @Override
        public int maxMessageBytes() {
            return 100;
        }

        @Override
        public void close() {
            closed = true;
            onClose.run();
        }
    }

    private ProcessGroup admit(String name, GroupListener listener) {
        if (refusals-- > 0) {
            throw new IllegalArgumentException(listener + " is already a member of " + name);
        }
        joins.add(new Membership());
        entered.release();
        return joins.getLast();
    }

    private void members(int... nodes) {
        var members =
                IntStream.of(nodes).mapToObj(node -> new GroupMember(node, 1)).toList();
        client.membershipChanged(new MembershipChange(members, List.of(), List.of()));
    }

    private Membership joined() {
        client.join();
        members(1, 2, 3);
        return joins.getLast();
    }

    @Test
    void joinsOnceAndSendsMessagesUnchanged() {
        assertThat(client.trySend(HOUR, MESSAGE)).isFalse();
        client.join();
        var group = joined();
        assertThat(client.trySend(HOUR, MESSAGE)).isTrue();
        assertThat(joins).hasSize(1);
        assertThat(group.sent).containsExactly(MESSAGE);
    }

    @Test
    void anExpulsionFailsRequestsAndIsFollowedByAJoin() {
        var first = joined();
        var reply = requests.expect(2, 7, HOUR);
        client.expelled("too slow");
        assertThat(reply).isCompletedExceptionally();
        assertThat(departed).containsExactly(1, 2, 3);
        assertThat(client.members()).isEmpty();
        assertThat(client.trySend(HOUR, MESSAGE)).isFalse();

        retries.remove().run();
        assertThat(client.trySend(HOUR, MESSAGE)).isTrue();
        assertThat(first.closed).isTrue();
        assertThat(first.sent).isEmpty();
    }

    @Test
    void aRefusedJoinIsRepeatedUntilItSucceeds() {
        refusals = 2;
        client.join();
        retries.remove().run();
        assertThat(joins).isEmpty();
        retries.remove().run();
        assertThat(joins).hasSize(1);
        assertThat(retries).isEmpty();
    }

    @Test
    void theDefaultTimerJoinsAgain() throws InterruptedException {
        try (var timed = new GroupClient(this::admit, "test") {
            @Override
            public void delivered(GroupMember sender, ByteBuffer message) {}
        }) {
            timed.join();
            timed.expelled("too slow");
            entered.acquire(2);
            assertThat(timed.trySend(HOUR, MESSAGE)).isTrue();
        }
    }

    @Test
    void aClosedClientNeverJoins() {
        joined();
        client.expelled("the ring is stopping");
        client.close();
        retries.remove().run();
        client.join();
        assertThat(joins).hasSize(1);
        assertThat(client.isActive()).isFalse();
    }

    @Test
    void anOutdatedRetryDoesNotJoinTwice() {
        joined();
        client.expelled("too slow");
        client.leave();
        client.join();
        retries.remove().run();
        assertThat(joins).hasSize(2);
    }

    @Test
    void leavingLetsARunningCallbackFinish() {
        joined().onClose = () -> CompletableFuture.runAsync(() -> members(1, 2)).join();
        var reply = requests.expect(2, 7, HOUR);
        client.leave();
        assertThat(client.members()).isEmpty();
        assertThat(reply).isCompletedExceptionally();
    }

    @Test
    void onlyTheAskedNodeRepliesEvenBeforeTheSendReturns() throws Exception {
        joined().onSend = () -> {
            requests.replied(3, 7, "other node");
            requests.replied(2, 8, "other request");
            requests.replied(2, 7, "reply");
            requests.replied(2, 7, "duplicate");
        };
        assertThat(requests.call(2, 7, HOUR, MESSAGE)).isEqualTo("reply");
    }

    @Test
    void aDepartureFailsOnlyTheRequestsToThatNode() {
        joined().onSend = () -> members(1, 3);
        var other = requests.expect(3, 8, HOUR);
        assertThatThrownBy(() -> requests.call(2, 7, HOUR, MESSAGE)).hasMessage("it has left the membership");
        assertThat(other).isNotDone();
    }

    @Test
    void nothingIsSentToANodeOutsideTheGroup() {
        var group = joined();
        assertThatThrownBy(() -> requests.call(4, 7, HOUR, MESSAGE)).isInstanceOf(IOException.class);
        assertThat(group.sent).isEmpty();
    }

    @Test
    void aRequestEndsAtItsDeadline() {
        joined();
        assertThatThrownBy(() -> requests.call(2, 7, Duration.ofMillis(1), MESSAGE))
                .isInstanceOf(TimeoutException.class);
    }

    @Test
    void aFullQueueIsReported() {
        joined().busy = true;
        assertThat(client.trySend(HOUR, MESSAGE)).isFalse();
        assertThatThrownBy(() -> requests.call(2, 7, HOUR, MESSAGE)).hasMessage("queue full");
    }
}
