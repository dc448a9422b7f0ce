package org.quorate.quorum.disk.vote;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.quorate.group.GroupListener;
import org.quorate.group.GroupMember;
import org.quorate.group.ProcessGroup;
import org.quorate.quorum.QuorumStatus;
import org.quorate.quorum.disk.io.BlockDevice;
import org.quorate.ring.RingId;
import org.quorate.spi.quorum.DeviceVotes;
import org.quorate.spi.quorum.Heuristics;

/** A {@link DiskWorker} with a tally that records its leases, and a disk that can fail or hang. */
final class TestNode implements DeviceVotes, Heuristics {
    record Lease(RingId ring, long granted, long deadline) {}

    final DiskState state = new DiskState();
    final List<Lease> leases = new CopyOnWriteArrayList<>();
    final AtomicInteger writes = new AtomicInteger();
    final AtomicInteger failingReads = new AtomicInteger();
    final DiskWorker worker;

    /** Writes block until this completes. */
    volatile CompletableFuture<Boolean> storage = CompletableFuture.completedFuture(true);

    final CompletableFuture<Boolean> hung = new CompletableFuture<>();
    volatile Result fitness = Result.PASS;
    volatile boolean registered;
    volatile boolean admitted = true;
    volatile boolean barred;

    private final int id;
    private volatile List<TestNode> members = List.of();
    private volatile @Nullable GroupListener listener;

    TestNode(TestDisks disks, DiskSettings settings) {
        id = settings.rules().self();
        worker = new DiskWorker(
                settings,
                disks.finder(this::open),
                this,
                (_, joined) -> join(joined),
                this,
                state,
                () -> admitted,
                () -> barred);
    }

    static RingId ring(long sequence, TestNode... nodes) {
        var ring = new RingId(nodes[0].id, sequence);
        var tally = Arrays.stream(nodes)
                .map(node -> new QuorumStatus.Node(node.id, 1, "n" + node.id, ""))
                .toList();
        for (var node : nodes) {
            node.members = List.of(nodes);
            node.state.quorumChanged(new QuorumStatus("", node.id, ring, true, 3, 3, nodes.length, 2, Set.of(), tally));
        }
        return ring;
    }

    /** Waits for a round with this result. The test's timeout ends the wait. */
    DiskStatus await(Predicate<DiskStatus> condition) throws InterruptedException {
        while (true) {
            var status = state.status().filter(condition);
            if (status.isPresent()) {
                return status.get();
            }
            state.awaitRound(100);
        }
    }

    private ProcessGroup join(GroupListener joined) {
        listener = joined;
        return (ProcessGroup) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ProcessGroup.class}, (_, method, arguments) -> {
                    if (method.getName().equals("send")) {
                        members.forEach(member -> member.deliver(id, ((ByteBuffer[]) arguments[1])[0]));
                    }
                    return null;
                });
    }

    private void deliver(int sender, ByteBuffer message) {
        var joined = listener;
        if (joined != null) {
            joined.delivered(new GroupMember(sender, 1), message.duplicate().order(ByteOrder.LITTLE_ENDIAN));
        }
    }

    private BlockDevice open(Path path) throws IOException {
        var device = BlockDevice.open(path);
        return (BlockDevice) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {BlockDevice.class}, (_, method, arguments) -> {
                    if (method.getName().equals("write")) {
                        var gate = storage;
                        if (!gate.isDone()) {
                            hung.complete(true);
                        }
                        gate.join();
                        writes.incrementAndGet();
                    } else if (method.getName().equals("read")
                            && failingReads.getAndUpdate(n -> Math.max(0, n - 1)) > 0) {
                        throw new IOException("I/O error");
                    }
                    return method.invoke(device, arguments);
                });
    }

    @Override
    public boolean say(Opinion opinion, RingId ring) {
        registered = true;
        return true;
    }

    @Override
    public boolean lease(RingId ring, long deadlineNanos) {
        registered = true;
        return leases.add(new Lease(ring, System.nanoTime(), deadlineNanos));
    }

    @Override
    public void leave() {
        registered = false;
    }

    @Override
    public Mode mode() {
        return Mode.SYNC;
    }

    @Override
    public Duration interval() {
        return Duration.ofHours(1);
    }

    @Override
    public Duration timeout(Trigger trigger) {
        return Duration.ofHours(1);
    }

    @Override
    public Result run(Trigger trigger) {
        return fitness;
    }
}
