package org.quorate.firewall.service;

import java.io.IOException;
import org.quorate.pve.formats.FirewallFile;
import org.quorate.support.StagedGuests;

/** Keeps running guests filtered while their node joins a cluster, when its cluster file system is first empty, and then lacks their files. */
record JoiningFiles(IntactFiles.Reader tree, StagedGuests staged) implements IntactFiles.Reader {
    @Override
    public String text(String path) throws IOException {
        // The staged file is read first, because it is deleted only after its import.
        var own = staged.text(path);
        if (own.isPresent()) {
            return own.get();
        }
        boolean pending = staged.isPending();
        var text = tree.text(path);
        if (pending && text.isEmpty() && path.equals(FirewallFile.CLUSTER)) {
            throw new IOException(path + " is not available while this node joins a cluster; the previous rules stay");
        }
        return text;
    }
}
