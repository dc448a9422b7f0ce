package org.quorate.cli.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.launcher.StartException;

/** Recognizes the home of the package {@code quorate-pve}, whose cluster is managed with Proxmox VE's {@code pvecm}. */
final class ProxmoxHome {
    private ProxmoxHome() {}

    /** Refuses a command in such a home, whether its node is running or not. */
    static void refuse(Path home, String remedy) throws StartException {
        if (isOfPackage(home)) {
            throw StartException.environment(
                    "this host runs quorate-pve, so Proxmox VE's pvecm manages its cluster; " + remedy);
        }
    }

    static boolean isOfPackage(Path home) {
        try {
            var data = Files.readSymbolicLink(home.resolve("db"));
            return data.endsWith("var/lib/pve-cluster")
                    && Files.exists(
                            data.resolve("../../../usr/share/quorate-pve").normalize());
        } catch (IOException _) {
            return false; // db is not a link
        }
    }
}
