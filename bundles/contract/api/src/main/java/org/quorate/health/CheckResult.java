package org.quorate.health;

import java.util.List;
import java.util.Set;

/**
 * The most recent result of one check on this node.
 *
 * @param name the name of the check, such as {@code quorum}
 * @param tags such as {@link Health#LIVE} and {@link Health#READY}
 * @param findings empty if all is well. If the check failed or is stale, one of the findings reports that.
 * @param stale whether the check has no current result, because it has not run yet, has failed or is overdue
 */
public record CheckResult(String name, Set<String> tags, List<Finding> findings, boolean stale) {
    /** Copies the collections. */
    public CheckResult {
        tags = Set.copyOf(tags);
        findings = List.copyOf(findings);
    }

    /** Returns whether the result is current and has no critical finding. */
    public boolean passed() {
        return !stale && findings.stream().noneMatch(finding -> finding.severity() == Severity.CRITICAL);
    }
}
