package org.quorate.clusterfs.service;

import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.replica.ReplicaEffect.Leave.Return;
import org.quorate.clusterfs.replica.ReplicaEvent;
import org.quorate.group.ProcessGroups;

/** Keeps this node in the process group. Joins when there is a ring, and rejoins with back-off after an expulsion. Uses the replica's lock. */
final class GroupMembership {
    /** The group of pmxcfs's database; its programs count the final NUL as part of the name. */
    private static final String GROUP = "pve_dcdb_v1\0";

    private static final System.Logger LOG = System.getLogger(GroupMembership.class.getName());

    private static final long REJOIN_SECONDS = 5;
    private static final long MAX_REJOIN_SECONDS = 300;

    private final ReplicaHost host;
    private final Guard guard;
    private final BackgroundTasks background;
    private @Nullable ProcessGroups groups;
    private @Nullable Session session;
    private long failures;
    private boolean suspended;

    GroupMembership(ReplicaHost host, Guard guard, BackgroundTasks background) {
        this.host = host;
        this.guard = guard;
        this.background = background;
    }

    /** Joins the group of this provider, after leaving that of another. */
    void use(ProcessGroups provider) {
        Session before;
        try (var _ = guard.enter()) {
            groups = provider;
            before = session;
        }
        if (before != null && before.provider() != provider) {
            end(before, "another group service has taken over");
        }
        background.later(0, this::join);
    }

    /** The provider is gone: leaves its group. */
    void forget(ProcessGroups provider) {
        Session before;
        try (var _ = guard.enter()) {
            groups = groups == provider ? null : groups;
            before = session;
        }
        if (before != null && before.provider() == provider) {
            end(before, "the group service has stopped");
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
        background.later(0, this::join);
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
            if (!host.storeKeepsUp()) {
                background.later(1, this::join);
                return;
            }
            next = new Session(host, groups);
            session = next;
        }
        try {
            next.join(GROUP);
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "clusterfs: cannot join the group: {0}; retrying", e.getMessage());
            try (var _ = guard.enter()) {
                session = session == next ? null : session;
            }
            background.later(REJOIN_SECONDS, this::join);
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

    /** Returns the current session. Events of earlier sessions are ignored. */
    @Nullable
    Session session() {
        return session;
    }

    /** Resets the back-off, because the replica is synchronised. */
    void synced() {
        failures = 0;
    }

    /** Handles the departure of the replica from the group. */
    void left(Session of, String why, Return returns) {
        session = null;
        if (groups != of.provider() || suspended) {
            LOG.log(Level.INFO, "clusterfs: left the group: {0}", why);
            return; // whoever asked for it closes the session
        }
        background.execute(of::close);
        if (returns == Return.AT_ONCE) {
            LOG.log(Level.INFO, "clusterfs: left the group: {0}; rejoining", why);
            background.execute(this::join);
            return;
        }
        if (returns == Return.NEVER) {
            groups = null;
            LOG.log(Level.ERROR, "clusterfs: left the group permanently: {0}", why);
            return;
        }
        long delay = Math.min(REJOIN_SECONDS << Math.min(failures++, 10), MAX_REJOIN_SECONDS);
        LOG.log(Level.WARNING, "clusterfs: left the group: {0}; rejoining in {1} s", why, delay);
        background.later(delay, this::join);
    }
}
