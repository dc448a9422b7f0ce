package org.quorate.group.host;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.quorate.group.client.ClientListener;
import org.quorate.group.client.ClientMembership;
import org.quorate.group.client.Fragment;
import org.quorate.totem.Sequel;
import org.quorate.totem.cpg.Cpg;
import org.quorate.totem.cpg.CpgListener;
import org.quorate.totem.cpg.CpgProcess;
import org.quorate.totem.cpg.CpgReason;

/** Another process of this machine in a group. Its listener only queues the events, so the ring's thread calls it directly. */
final class ClientProcess implements ClientMembership, CpgListener, PendingWakeups.Target {
    private final RingHost host;
    private final Cpg cpg;
    private final String group;
    private final int pid;
    private final ClientListener listener;

    // Used only by the ring's thread.
    private boolean member;

    /** The processes of nodes that have just joined. The core reports them one by one, but corosync's clients expect one change. */
    private final List<Change> arrived = new ArrayList<>();

    private List<CpgProcess> afterArrival = List.of();

    ClientProcess(RingHost host, Cpg cpg, String group, int pid, ClientListener listener) {
        this.host = host;
        this.cpg = cpg;
        this.group = group;
        this.pid = pid;
        this.listener = listener;
    }

    /** Returns false if the process is in the group already. Call it on the ring's thread. */
    boolean join() {
        member = !cpg.isLocal(group, pid);
        if (member) {
            cpg.join(group, pid, this);
        }
        return member;
    }

    @Override
    public boolean send(ByteBuffer message) throws InterruptedException {
        return submit(Cpg.encode(host.nodeId(), group, pid, message));
    }

    @Override
    public boolean send(Fragment fragment, ByteBuffer content) throws InterruptedException {
        return submit(List.of(
                Cpg.encodeFragment(host.nodeId(), group, pid, fragment.part(), fragment.totalBytes(), content)));
    }

    private boolean submit(List<ByteBuffer> pieces) throws InterruptedException {
        return host.submit(new Outgoing.Message(pieces, Sequel.ANY), Duration.ZERO);
    }

    @Override
    public void leave() {
        leave(CpgReason.LEAVE);
    }

    @Override
    public void close() {
        leave(CpgReason.PROCESS_DOWN);
    }

    private void leave(CpgReason reason) {
        host.afterQueuedMessages(() -> {
            if (member) {
                member = false;
                cpg.leaveInOrder(group, pid, reason);
            }
        });
    }

    @Override
    public void delivered(CpgProcess sender, ByteBuffer message) {
        reportArrivals();
        listener.delivered(LocalProcess.member(sender), message);
        host.signalLater(this);
    }

    @Override
    public void changed(List<CpgProcess> members, List<Change> left, List<Change> joined) {
        if (left.isEmpty() && joined.stream().allMatch(change -> change.reason() == CpgReason.NODE_UP)) {
            arrived.addAll(joined);
            afterArrival = members;
        } else {
            reportArrivals();
            listener.changed(LocalProcess.change(members, left, joined));
        }
        host.signalLater(this);
    }

    private void reportArrivals() {
        if (!arrived.isEmpty()) {
            listener.changed(LocalProcess.change(afterArrival, List.of(), arrived));
            arrived.clear();
        }
    }

    @Override
    public void signal() {
        reportArrivals();
        listener.flush();
    }
}
