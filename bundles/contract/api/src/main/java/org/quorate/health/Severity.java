package org.quorate.health;

/** How urgent a finding is, in ascending order. */
public enum Severity {
    /** Worth knowing; the cluster still counts as healthy. */
    INFO,
    /** Something is at risk, or redundancy is lost. */
    WARNING,
    /** Something does not work. */
    CRITICAL
}
