package org.quorate.fence;

/** The result of a fencing attempt. Only {@link Confirmed} permits recovering the node's resources elsewhere. */
public sealed interface FenceOutcome {
    /**
     * The device confirmed the new state in a subsequent status query, or its agent declares its success to be proof.
     *
     * @param remark a secondary problem; empty if there was none
     */
    record Confirmed(FenceProof proof, String remark) implements FenceOutcome {}

    /** The action may or may not have happened. The node must be treated as running and uncontrolled. */
    record Unknown(String reason) implements FenceOutcome {}
}
