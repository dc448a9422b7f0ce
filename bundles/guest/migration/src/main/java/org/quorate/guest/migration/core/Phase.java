package org.quorate.guest.migration.core;

/** The state of one node's part in a migration. A phase is on disk before the node acts on it; the journal stores these names. */
public enum Phase {
    /** Source: the rename has not been sent. */
    PREPARING(Answer.PENDING),
    /** Source: the rename may have been sent. */
    COMMITTING(Answer.PENDING),
    /** Source: the rename will never happen. */
    ROLLING_BACK(Answer.GONE),
    /** Source: the configuration has left and the process has ended. The original volumes still exist. */
    MOVED(Answer.PENDING),
    /** Target: the source has no permission to rename yet. */
    RECEIVING(Answer.PENDING),
    /** Target: the source may rename. */
    PREPARED(Answer.PENDING),
    /** Target: the source has renamed, and the copies are the guest's disks. */
    ADOPTING(Answer.ADOPTED),
    /** Target: the work is done, but the source may still ask for the outcome. */
    ADOPTED(Answer.ADOPTED),
    /** Target: the migration has failed. */
    DISCARDING(Answer.GONE),
    /** Target: the copies are deleted, so their names may belong to replicas again. */
    DISCARDED(Answer.GONE),
    /** Either node: the journal has no entry. */
    FINISHED(Answer.GONE);

    private final Answer answer;

    Phase(Answer answer) {
        this.answer = answer;
    }

    /** Returns what a node in this phase replies when the other node asks. */
    public Answer answer() {
        return answer;
    }

    /** Returns whether {@link Rules#next} depends on the configuration. */
    public boolean needsConfiguration() {
        return this == COMMITTING || this == ROLLING_BACK || this == MOVED || this == PREPARED || this == ADOPTING;
    }

    /** Returns whether {@link Rules#next} depends on the other node's answer. */
    public boolean needsAnswer() {
        return this == MOVED || this == PREPARED || this == ADOPTED;
    }
}
