package org.quorate.access;

import org.osgi.annotation.versioning.ProviderType;

/**
 * Writes the audit records of all front ends to the {@link org.quorate.status.ClusterLog}: logins, refused logins, changes and reads. Changes
 * are logged one by one; bursts of the other records are summarized as a count. No argument may contain a secret. A thread-safe service.
 */
@ProviderType
public interface AuditLog {
    /**
     * Records a successful login.
     *
     * @param program the front end, for example {@code ssh}
     * @param from the client's address
     */
    void accepted(String program, String user, String from);

    /**
     * Records a refused login.
     *
     * @param user the name as the client sent it; the user need not exist
     * @param why the reason
     */
    void refused(String program, String user, String from, String why);

    /**
     * Records a request that changed nothing.
     *
     * @param what the request and its outcome
     */
    void read(String program, String user, String what);

    /**
     * Records a change or an attempted change as {@code ACTION: OUTCOME}. The record is never summarized. The default, for implementations
     * written against release 0.1.0, passes it to {@link #read}.
     *
     * @param action the command or request, for example {@code ha:remove ocf:web}
     * @param outcome {@code done}, {@code failed}, {@code interrupted}, or an HTTP status
     */
    default void completed(String program, String user, String action, String outcome) {
        read(program, user, action + ": " + outcome);
    }
}
