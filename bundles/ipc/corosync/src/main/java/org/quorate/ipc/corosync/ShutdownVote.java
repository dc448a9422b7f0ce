package org.quorate.ipc.corosync;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.quorate.ipc.IpcClient;

/** Asks the clients that track shutdowns whether the node may stop. Thread safe. */
final class ShutdownVote {
    private final Duration timeout;
    private final Set<IpcClient> tracking = new HashSet<>();
    private final Set<IpcClient> asked = new HashSet<>();
    private boolean open;
    private boolean vetoed;

    ShutdownVote(Duration timeout) {
        this.timeout = timeout;
    }

    synchronized void track(IpcClient client) {
        tracking.add(client);
    }

    /** A client that stops tracking agrees. */
    synchronized void untrack(IpcClient client) {
        tracking.remove(client);
        asked.remove(client);
        notifyAll();
    }

    /** Waits for the answers. Returns {@code BUSY} after a veto or the timeout, and {@code EXIST} during another vote. */
    synchronized Status ask(IpcClient requester, int mode) throws InterruptedException {
        if (open) {
            return Status.EXIST;
        }
        open = true;
        vetoed = false;
        try {
            asked.addAll(tracking);
            asked.remove(requester);
            asked.forEach(client -> client.event(Status.OK.message(10, 32).putInt(mode)));
            long deadline = System.nanoTime() + timeout.toNanos();
            while (!asked.isEmpty() && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
            return vetoed || !asked.isEmpty() ? Status.BUSY : Status.OK;
        } finally {
            open = false;
            asked.clear();
        }
    }

    synchronized Status answer(IpcClient client, boolean agrees) {
        if (!asked.remove(client)) {
            return Status.ACCESS;
        }
        if (!agrees) {
            vetoed = true;
            client.warn("objects to a shutdown of this node; stop that program first, or use --force");
        }
        notifyAll();
        return Status.OK;
    }
}
