package org.quorate.storage.replication;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.quorate.guest.GuestException;
import org.quorate.peer.PeerConnection;
import org.quorate.peer.PeerService;
import org.quorate.storage.StorageException;
import org.quorate.tree.TreeException;

/** Serves the runs of other nodes, one at a time for each guest. */
final class Receiver implements PeerService {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final Site site;
    private final Map<Long, Wire> active = new HashMap<>();

    Receiver(Site site) {
        this.site = site;
    }

    @Override
    public void serve(PeerConnection connection) throws IOException, InterruptedException {
        var wire = new Wire(connection, TIMEOUT);
        int request = wire.in.readByte();
        long guest = wire.in.readLong();
        enter(guest, wire);
        try {
            try (var run = new IncomingRun(site, connection.node(), guest, wire)) {
                run.serve(request);
            } finally {
                leave(guest);
            }
        } catch (IOException | GuestException | StorageException | TreeException e) {
            try {
                wire.refuse(e);
            } catch (IOException _) {
                // The source reports the lost connection.
            }
        }
    }

    /** Ends the previous run, whose source may have died without closing its connection. */
    private synchronized void enter(long guest, Wire wire) throws IOException, InterruptedException {
        for (var previous = active.get(guest); previous != null; previous = active.get(guest)) {
            previous.close();
            wait();
        }
        active.put(guest, wire);
    }

    private synchronized void leave(long guest) {
        active.remove(guest);
        notifyAll();
    }
}
