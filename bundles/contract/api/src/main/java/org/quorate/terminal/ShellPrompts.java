package org.quorate.terminal;

import java.io.IOException;
import org.osgi.annotation.versioning.ProviderType;

/** Opens interactive sessions of this node's Gogo shell. An OSGi service; thread safe. */
@ProviderType
public interface ShellPrompts {
    /**
     * Starts a prompt. It can run any program as the node's user, and this method checks no privileges.
     *
     * @param user the name under which the commands are audited, such as {@code root@pam}
     */
    TerminalChannel open(String user, int columns, int rows) throws IOException;
}
