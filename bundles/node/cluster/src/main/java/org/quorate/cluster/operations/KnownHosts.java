package org.quorate.cluster.operations;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.input.LimitedInput;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.support.DurableFiles;

/** The list of all hosts for SSH clients of this machine. */
final class KnownHosts {
    static final Path FILE = Path.of("/etc/ssh/ssh_known_hosts");

    private KnownHosts() {}

    /**
     * {@code --unmerge-known-hosts}: on machines that come from Proxmox VE the list is a link to a file of the cluster; its content takes the
     * place of the link. Everybody on the machine may read it, as before.
     */
    static void unmerge(Path list) throws CommandFailedException {
        if (!Files.isSymbolicLink(list)) {
            return;
        }
        try {
            DurableFiles.write(list, "rw-r--r--", Files.exists(list) ? LimitedInput.bytes(list) : new byte[0]);
        } catch (AccessDeniedException e) {
            throw new CommandFailedException("updatecerts: " + list + " belongs to root, and this node runs as "
                    + System.getProperty("user.name") + "; replace the link by its content as root");
        } catch (IOException e) {
            throw new CommandFailedException("updatecerts: " + list + ": " + e.getMessage());
        }
    }
}
