package org.quorate.access;

import org.osgi.annotation.versioning.ProviderType;

/**
 * Tells the cluster log who has come in, who was refused, and who looks at what. Whoever lets people in says so here, once for each time; many
 * in a row are told as a number. What somebody changes is told by {@link org.quorate.status.ClusterLog} itself. A service; thread safe.
 */
@ProviderType
public interface AuditLog {
    /**
     * Somebody came in.
     *
     * @param program that let them in, as the log names it
     * @param from their address
     */
    void accepted(String program, String user, String from);

    /**
     * Somebody did not.
     *
     * @param user as it was given; it may be nobody's
     * @param why without any secret
     */
    void refused(String program, String user, String from, String why);

    /**
     * Somebody who is in has asked for something, and changed nothing.
     *
     * @param what it was, and the answer in a word
     */
    void read(String program, String user, String what);
}
