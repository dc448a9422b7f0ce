/*
 * Which copy of the cluster file system wins, and when a write is acknowledged: see docs/design/majority.md.
 *
 * Three nodes form any sequence of groups; a group without a majority has a forced quorum, and may fence node 0. A store may stall at any
 * time, and a node may lose its power. A standalone newcomer with a high version may arrive at any time. The model follows one write, which
 * stands for each of them; other writes only raise the version. Partitions do not interact, so one group is active at a time, while the
 * other nodes keep their state. Rounds and messages are atomic: the simulator covers those.
 *
 * Each of these definitions removes one part of the rule, and must lead to the violation of an assertion:
 *   WITHOUT_STORED_QUORUM  acknowledge when one node has stored the write   (write_is_kept)
 *   WITHOUT_FORK           replay only a node's own unconfirmed changes     (write_is_kept)
 *   WITHOUT_FENCING        ignore fencing records in the election           (fenced_copy_loses)
  *   WITHOUT_STORED_MAJORITY forget the last majority with the process       (later_work_wins)
 *   WITHOUT_ORIGIN          ignore the origin in the election                (newcomer_loses)
 */
#ifndef GROUPS
#define GROUPS 3 /* the groups that may change something; one more meeting is checked in every state */
#endif
#define RING 16 /* versions in a ring */
#define VICTIM 0
#define NEWCOMER 3
#define NONE 4
#define ALL 7

#define bit(n) (1 << (n))
#define has(set, n) (((set) >> (n)) & 1)
#define is_majority(set) (has(set, 0) + has(set, 1) + has(set, 2) >= 2)
#define each(n) for (n : 0 .. 2)

typedef Copy {
    byte version = RING;
    byte file;    /* the version of the write; 0 if it is missing */
    byte fork;    /* 0 if a majority has stored the copy */
    bool outside; /* the origin: the copy was not written in this cluster */
    bool record;  /* it has the fencing record of the victim */
    bool returned; /* the victim has confirmed it in a majority without the fencing node, after it was fenced */
    bool replay   /* this node has yet to replay the write */
};

Copy memory[4];
Copy disk[3];
byte last_majority; /* of the victim's running process */

byte group;
byte groups;
byte confirmed; /* the raised version of the group, or 0 */
byte stored[3]; /* the version that each member has reported */
byte merging;   /* the members that have reported a pending replay */
bool written, awaited, others_written;

/* What only the assertions know. */
bool acknowledged, by_majority;
bool fence_used;
byte fencers;
bool fenced; /* the victim was fenced, and has not been in a majority since */

hidden byte i, best, highest, holders, set_aside, joint_fork, from, replays, available;
hidden byte write_is_kept, fenced_copy_loses, later_work_wins, newcomer_loses;

#ifdef WITHOUT_ORIGIN
#define is_outside(n) false
#else
#define is_outside(n) memory[n].outside
#endif

#ifdef WITHOUT_STORED_MAJORITY
#define has_returned false
#else
#define has_returned memory[VICTIM].returned
#endif

#define stored_by(v) ((stored[0] >= (v)) | (stored[1] >= (v)) << 1 | (stored[2] >= (v)) << 2)
#ifdef WITHOUT_STORED_QUORUM
#define is_durable(v) (stored_by(v) != 0)
#else
#define is_durable(v) (is_majority(stored_by(v)) || stored_by(v) == group)
#endif

#define same(a, b) (memory[a].version == memory[b].version && memory[a].file == memory[b].file && memory[a].record == memory[b].record)
#define holders_of(n, set) ((set) & (same(n, 0) | same(n, 1) << 1 | same(n, 2) << 2))

/* Sets best to the member with the winning copy. */
inline elect(set) {
    set_aside = 0;
#ifndef WITHOUT_FENCING
    each(i) {
        if
        :: has(set, VICTIM) && has(set, i) && memory[i].fork && memory[i].record && !memory[VICTIM].record && !has_returned &&
                (last_majority == 0 || (last_majority & holders_of(i, set))) ->
            set_aside = holders_of(VICTIM, set)
        :: else
        fi
    }
#endif
    best = NONE;
    highest = 0;
    for (i : 0 .. NEWCOMER) {
        if
        :: has(set, i) ->
            highest = (!is_outside(i) && memory[i].version > highest -> memory[i].version : highest);
            if
            :: best == NONE -> best = i
            :: else ->
                if
                :: is_outside(i) != is_outside(best) -> best = (is_outside(best) -> i : best)
                :: is_outside(i) == is_outside(best) && has(set_aside, i) != has(set_aside, best) ->
                    best = (has(set_aside, best) -> i : best)
                :: else -> best = (memory[i].version > memory[best].version -> i : best)
                fi
            fi
        :: else
        fi
    }
    holders = holders_of(best, set);
    joint_fork = 0;
    each(i) {
        joint_fork = (has(holders, i) && memory[i].fork && (!joint_fork || memory[i].fork < joint_fork) -> memory[i].fork : joint_fork)
    }
    joint_fork = (!joint_fork && highest > memory[best].version -> memory[best].version : joint_fork)
}

/* Sets replays if node n must replay the write after the election. */
inline must_replay(n) {
    from = memory[n].fork;
#ifndef WITHOUT_FORK
    from = (joint_fork && (!from || joint_fork < from) -> joint_fork : from);
#endif
    replays = memory[n].replay || (from && !is_outside(n) && memory[n].file > from && !memory[best].file)
}

/* Checks what would happen if these nodes, a majority, met now. */
inline check(set) {
    elect(set);
    must_replay(NEWCOMER);
    newcomer_loses = !has(set, NEWCOMER) || (best != NEWCOMER && !replays);
    assert(newcomer_loses);
    later_work_wins = !(memory[VICTIM].returned && has(set_aside, VICTIM));
    assert(later_work_wins);
    available = memory[best].file != 0;
    each(i) {
        if
        :: has(set, i) ->
            must_replay(i);
            available = available || replays;
            fenced_copy_loses = !(fenced && memory[i].record && !memory[VICTIM].record && has(holders, VICTIM));
            assert(fenced_copy_loses)
        :: else
        fi
    }
    write_is_kept = available || !(((set) & ALL) == ALL -> acknowledged : by_majority);
    assert(write_is_kept)
}

inline assign(to, source) {
    to.version = source.version; to.file = source.file; to.fork = source.fork; to.record = source.record;
    to.returned = source.returned
}

inline dissolve() {
    group = 0; confirmed = 0; awaited = false; merging = 0; others_written = false;
    stored[0] = 0; stored[1] = 0; stored[2] = 0
}

inline form(set) {
    elect(set);
    each(i) { must_replay(i); memory[i].replay = (has(set, i) -> replays : memory[i].replay) }
    dissolve();
    groups++;
    group = set;
    confirmed = (is_majority(set) -> (groups + 1) * RING : 0);
    memory[best].version = (highest > memory[best].version -> highest + 1 : highest);
    memory[best].fork = (joint_fork || confirmed -> joint_fork : memory[best].version);
    memory[best].version = (confirmed -> confirmed : memory[best].version);
    memory[best].returned = (confirmed -> fence_used && has(set, VICTIM) && !(set & fencers) : memory[best].returned);
    each(i) {
        if
        :: has(set, i) -> assign(memory[i], memory[best])
        :: else
        fi
    }
    if
    :: confirmed && has(set, VICTIM) -> last_majority = set; fenced = false
    :: else
    fi
}

/* Applies changes on all members. */
inline apply(changes, with_file, with_record) {
    each(i) {
        if
        :: has(group, i) ->
            memory[i].version = memory[i].version + changes;
            memory[i].file = (with_file -> memory[i].version : memory[i].file);
            memory[i].record = memory[i].record || with_record
        :: else
        fi
    }
    skip /* a loop cannot end a d_step */
}

inline store(n) {
    assign(disk[n], memory[n]);
    disk[n].replay = memory[n].replay;
    if
    :: has(group, n) ->
        stored[n] = memory[n].version;
        merging = (memory[n].replay -> merging | bit(n) : merging & ~bit(n));
        each(i) {
            memory[i].fork = (has(group, i) && confirmed && is_majority(stored_by(confirmed) & ~merging) -> 0 : memory[i].fork)
        }
        if
        :: awaited && is_durable(memory[n].file) -> awaited = false; acknowledged = true; by_majority = confirmed != 0
        :: else
        fi
    :: else
    fi
}

inline power_off(n) {
    assign(memory[n], disk[n]);
    memory[n].replay = disk[n].replay;
    last_majority = (n == VICTIM -> 0 : last_majority);
    if
    :: has(group, n) -> dissolve()
    :: else
    fi
}

proctype node(byte self) {
    do
    :: d_step { store(self) }
    :: d_step { power_off(self) }
    :: d_step { groups < GROUPS && (groups || self != 2) -> form(bit(self)) } /* at first, nodes 1 and 2 are alike */
    :: d_step { groups < GROUPS && (groups || self != 1) -> form((ALL & ~bit(self))) }
    :: d_step { has(group, self) && memory[self].replay && !memory[self].file -> apply(1, true, false) }
    :: d_step {
        has(group, self) && memory[self].replay && memory[self].file && stored[self] >= memory[self].file &&
            is_durable(memory[self].file) ->
        memory[self].replay = false
    }
    od
}

init {
    atomic {
        memory[NEWCOMER].outside = true; memory[NEWCOMER].version = 200; memory[NEWCOMER].fork = 1; memory[NEWCOMER].file = 200;
        run node(0); run node(1); run node(2)
    }
    do
    :: d_step { groups < GROUPS -> form(ALL) }
    :: d_step { group && !written -> apply(1, true, false); written = true; awaited = true }
    :: d_step { group && !confirmed && !others_written -> apply(2, false, false); others_written = true }
    :: d_step {
        group && !confirmed && !has(group, VICTIM) && !fence_used ->
        power_off(VICTIM); apply(1, false, true); fenced = true; fence_used = true; fencers = group
    }
    :: d_step { check(3); check(5); check(6); check((ALL | bit(NEWCOMER))) }
    od
}
