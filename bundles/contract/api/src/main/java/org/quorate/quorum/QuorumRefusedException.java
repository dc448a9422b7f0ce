package org.quorate.quorum;

/** Indicates that the quorum rules forbid a change. Nothing was changed. */
public final class QuorumRefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Creates an exception whose message names the rule and the numbers. */
    public QuorumRefusedException(String message) {
        super(message);
    }
}
