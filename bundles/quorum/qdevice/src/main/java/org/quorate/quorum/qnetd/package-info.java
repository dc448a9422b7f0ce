/**
 * Asks {@code corosync-qnetd}, a QNetd server outside the cluster, for its vote: what {@code corosync-qdevice} does beside corosync.
 *
 * <p>{@link org.quorate.quorum.qnetd.QnetdSession} knows what is said, and does nothing; one thread has the connection and tells it what comes.
 */
@NullMarked
package org.quorate.quorum.qnetd;

import org.jspecify.annotations.NullMarked;
