/*
 * When one of two nodes with a quorum device may start a guest, and what an old image replays: see docs/design/current-copy.md.
 *
 * Nodes lose power, boot, meet and split in any order. The device votes for either node, or for none. The operator acknowledges a node or
 * takes the guest over only while that node is off. Node 0 may be restored from an image, which can be taken at any time. One account
 * stands for all changes that are undone later. Rounds and messages are atomic: the simulator covers those.
 *
 * With fence devices, the assertions hold. With WITHOUT_OVERRIDES, they also hold without devices, acknowledgements and images. Each of
 * these definitions must lead to the violation of an assertion:
 *   WITHOUT_CURRENT_COPY   start as soon as the device votes                       (runs_once)
 *   WITHOUT_ROLL_CALL      take office before both nodes have stored the meeting   (runs_once)
 *   WITHOUT_REJECTION      stay in office after the device has voted for the other (runs_once)
 *   WITHOUT_FENCE_DEVICE   no device: the limit in docs/design/limits.md           (runs_once)
 *   WITHOUT_BRANCH_LOG     replay a branch whenever the other copy lacks its change (deletion_lasts)
 */
#if defined(WITHOUT_CURRENT_COPY) || defined(WITHOUT_ROLL_CALL) || defined(WITHOUT_REJECTION)
#define WITHOUT_OVERRIDES
#endif
#if defined(WITHOUT_OVERRIDES) || defined(WITHOUT_FENCE_DEVICE)
#define HAS_FENCE_DEVICE false
#else
#define HAS_FENCE_DEVICE true
#endif

#define NOBODY 2
#define other (1 - self)

typedef Disk {
    bit owner;     /* the node that has the guest's configuration */
    bool survivor; /* the other node is recorded as behind */
    bool account;  /* the account exists */
    bool branch;   /* the copy has a branch that creates it */
    bool logged    /* the copy's log includes that branch */
};

Disk disk[2];
Disk image;
bool has_image;

bool on[2];
bool runs[2];
bool together;
byte vote = NOBODY;

/* Of the running processes. */
bool in_office[2], witnessed[2];
bool unstored[2]; /* the node has yet to store that it has met the other */

/* What only the assertions know. */
bool created, deleted;
hidden byte runs_once, deletion_lasts, replays;

#define is_quorate(n) (on[n] && (together || vote == n))
#ifdef WITHOUT_CURRENT_COPY
#define may_start(n) is_quorate(n)
#else
#define may_start(n) (is_quorate(n) && (together || (disk[n].survivor && !unstored[n] && (witnessed[n] || !HAS_FENCE_DEVICE))))
#endif

inline assign(to, from) {
    to.owner = from.owner; to.survivor = from.survivor; to.account = from.account; to.branch = from.branch; to.logged = from.logged
}

inline power_off(n) {
    on[n] = false; runs[n] = false; in_office[n] = false; witnessed[n] = false; unstored[n] = false;
    together = false;
    vote = (vote == n -> NOBODY : vote)
}

/* The copy of the winner replaces that of the loser, which then replays what the winner lacks. */
inline meet(winner, loser) {
    together = true; vote = NOBODY;
#ifdef WITHOUT_BRANCH_LOG
    replays = disk[loser].branch || disk[winner].account;
#else
    /* The loser replays the creation unless the winner has had it, and the deletion if it has had the winner's branch. */
    replays = (disk[winner].account -> !(disk[loser].logged && !disk[loser].account) : disk[loser].branch && !disk[winner].logged);
#endif
    disk[0].account = replays; disk[1].account = replays;
    disk[0].logged = disk[0].logged || disk[1].logged; disk[1].logged = disk[0].logged;
    disk[0].branch = false; disk[1].branch = false;
    deletion_lasts = !(deleted && replays);
    assert(deletion_lasts);

    disk[loser].owner = disk[winner].owner;
    runs[1 - disk[winner].owner] = false; /* a process on the wrong node is paused */
    witnessed[0] = true; witnessed[1] = true; unstored[0] = true; unstored[1] = true
}

proctype node(bit self) {
    do
    :: d_step { !on[self] -> on[self] = true }
    :: d_step { on[self] -> power_off(self) }
    :: d_step { on[0] && on[1] && !together -> meet(self, other) }
    :: d_step { unstored[self] -> unstored[self] = false; disk[self].survivor = false }
#ifdef WITHOUT_ROLL_CALL
    :: d_step { together -> in_office[self] = true }
#else
    :: d_step { together && !unstored[0] && !unstored[1] -> in_office[self] = true }
#endif
    :: d_step {
        on[self] && !together -> vote = self;
#ifndef WITHOUT_REJECTION
        in_office[other] = false;
#endif
        disk[self].survivor = in_office[self] || (disk[self].survivor && !unstored[self]); unstored[self] = false
    }
#ifndef WITHOUT_OVERRIDES
    :: d_step {
        is_quorate(self) && !together && (HAS_FENCE_DEVICE || !on[other]) ->
        power_off(other); witnessed[self] = true; disk[self].survivor = true
    }
#endif
    :: d_step { may_start(self) && !on[other] -> disk[self].owner = self }
    :: d_step { may_start(self) && disk[self].owner == self -> runs[self] = true; runs_once = !runs[other]; assert(runs_once) }
    :: d_step {
        is_quorate(self) && !together && !created ->
        created = true; disk[self].account = true; disk[self].branch = true; disk[self].logged = true
    }
    od
}

init {
    atomic { run node(0); run node(1) }
    do
    :: d_step { together -> together = false }
    :: d_step { vote = NOBODY; in_office[0] = false; in_office[1] = false }
    :: d_step { together && disk[0].account -> deleted = true; disk[0].account = false; disk[1].account = false }
#ifndef WITHOUT_OVERRIDES
    :: d_step { !has_image -> assign(image, disk[0]); has_image = true }
    :: d_step { has_image -> power_off(0); assign(disk[0], image) }
#endif
    od
}
