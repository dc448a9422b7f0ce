package org.quorate.fence;

/** What became of an attempt. Only {@link Confirmed} lets what ran on a node run elsewhere. */
public sealed interface FenceOutcome {
    /**
     * The device was asked afterwards, and says so.
     *
     * @param remark what did not go well beside it; empty if nothing
     */
    record Confirmed(FenceProof proof, String remark) implements FenceOutcome {}

    /** It may have been carried out or not. The node counts as alive and out of control. */
    record Unknown(String reason) implements FenceOutcome {}
}
