package org.quorate.ipc.corosync;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import org.quorate.group.GroupMember;
import org.quorate.group.MembershipChange;
import org.quorate.group.client.ClientListener;
import org.quorate.ipc.IpcClient;

/** Passes the events of one membership to its client. Called on the ring's thread. */
final class CpgDelivery implements ClientListener {
    private final IpcClient client;
    private final String group;
    private final GroupMember self;
    private final Runnable afterJoin;
    private final AtomicInteger changes = new AtomicInteger();
    private volatile boolean left;
    private volatile boolean muted;

    CpgDelivery(IpcClient client, String group, GroupMember self, Runnable afterJoin) {
        this.client = client;
        this.group = group;
        this.self = self;
        this.afterJoin = afterJoin;
    }

    /** Returns how often the group has changed since the join, which is the first change. */
    int changes() {
        return changes.get();
    }

    boolean hasLeft() {
        return left;
    }

    /** Discards further events. */
    void mute() {
        muted = true;
    }

    @Override
    public void delivered(GroupMember sender, ByteBuffer message) {
        if (!muted) {
            CpgEvents.message(group, sender, message, client::queue);
        }
    }

    @Override
    public void changed(MembershipChange change) {
        left = change.left().stream().anyMatch(entry -> entry.member().equals(self));
        boolean first = changes.incrementAndGet() == 1;
        if (Math.max(change.members().size(), change.left().size()) > CpgEvents.MAX_LIST) {
            client.disconnect("its group has more than " + CpgEvents.MAX_LIST + " members, which libcpg cannot handle");
        } else if (!muted) {
            client.queue(CpgEvents.change(group, change));
            if (first) {
                afterJoin.run();
            }
        }
    }

    @Override
    public void flush() {
        client.flush();
    }
}
