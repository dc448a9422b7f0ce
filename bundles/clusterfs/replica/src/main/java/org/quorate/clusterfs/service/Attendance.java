package org.quorate.clusterfs.service;

import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.replica.ReplicaEvent;
import org.quorate.group.ProcessGroups;

/** Keeps this node in the group: joins when there is a ring, and again after it was put out, later each time. Under the replica's guard. */
final class Attendance {
    /** The group of pmxcfs's database; its programs count the final NUL as part of the name. */
    private static final String GROUP = "pve_dcdb_v1\0";

    private static final System.Logger LOG = System.getLogger(Attendance.class.getName());

    private static final long REJOIN_SECONDS = 5;
    private static final long MAX_REJOIN_SECONDS = 300;

    private final ReplicaHost host;
    private final Guard guard;
    private final Chores chores;
    private @Nullable ProcessGroups groups;
    private @Nullable Session session;
    private long failures;
    private boolean suspended;

    Attendance(ReplicaHost host, Guard guard, Chores chores) {
        this.host = host;
        this.guard = guard;
        this.chores = chores;
    }

    /** Joins the group of this provider, after leaving that of another. */
    void use(ProcessGroups provider) {
        Session before;
        try (var _ = guard.enter()) {
            groups = provider;
            before = session;
        }
        if (before != null && before.provider() != provider) {
            end(before, "another service of the ring took over");
        }
        chores.later(0, this::join);
    }

    /** The provider is gone: leaves its group. */
    void forget(ProcessGroups provider) {
        Session before;
        try (var _ = guard.enter()) {
            groups = groups == provider ? null : groups;
            before = session;
        }
        if (before != null && before.provider() == provider) {
            end(before, "the service of the ring is gone");
        }
    }

    /** Leaves the group and does not join again. Returns when the group is left. */
    void leave(String why) {
        Session before;
        try (var _ = guard.enter()) {
            groups = null;
            before = session;
        }
        if (before != null) {
            end(before, why);
        }
    }

    /** Leaves the group until {@link #resume}. Returns when the group is left. */
    void suspend(String why) {
        Session before;
        try (var _ = guard.enter()) {
            suspended = true;
            before = session;
        }
        if (before != null) {
            end(before, why);
        }
    }

    /** Joins the group again after {@link #suspend}. */
    void resume() {
        try (var _ = guard.enter()) {
            suspended = false;
        }
        chores.later(0, this::join);
    }

    private void end(Session ending, String why) {
        try (var _ = guard.enter()) {
            host.on(ending, new ReplicaEvent.Expelled(why));
            session = session == ending ? null : session;
        }
        ending.close();
    }

    private void join() {
        Session next;
        try (var _ = guard.enter()) {
            if (groups == null || session != null || suspended) {
                return;
            }
            next = new Session(host, groups);
            session = next;
        }
        try {
            next.join(GROUP);
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "clusterfs: cannot join the group: {0}; tries again", e.getMessage());
            try (var _ = guard.enter()) {
                session = session == next ? null : session;
            }
            chores.later(REJOIN_SECONDS, this::join);
            return;
        }
        try (var _ = guard.enter()) {
            if (session == next) {
                return;
            }
        }
        next.close(); // told to leave meanwhile
    }

    // ---- with the guard held

    /** The present life in the group; what an earlier one says does not count. */
    @Nullable
    Session session() {
        return session;
    }

    /** The replica has the tree of the others: earlier failures are forgotten. */
    void synced() {
        failures = 0;
    }

    /** The replica is out of the group. */
    void left(Session of, String why, boolean forGood) {
        session = null;
        if (groups != of.provider() || suspended) {
            LOG.log(Level.INFO, "clusterfs: left the group: {0}", why);
            return; // whoever asked for it closes the session
        }
        chores.execute(of::close);
        if (forGood) {
            groups = null;
            LOG.log(Level.ERROR, "clusterfs: left the group for good: {0}", why);
            return;
        }
        long delay = Math.min(REJOIN_SECONDS << Math.min(failures++, 10), MAX_REJOIN_SECONDS);
        LOG.log(Level.WARNING, "clusterfs: left the group: {0}; joins again in {1} s", why, delay);
        chores.later(delay, this::join);
    }
}
