/** Reports commands that change state to the audit log, for all sessions: the local socket, the command line programs and SSH. */
@NullMarked
package org.quorate.shell.audit;

import org.jspecify.annotations.NullMarked;
