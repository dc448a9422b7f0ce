package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import org.quorate.access.files.TreeFiles;
import org.quorate.node.mode.PassiveMode;
import org.quorate.tree.TreeException;

/**
 * {@code priv/logins}: where each user has come in before, the newest last. All nodes know it, also after they were started again. Two that add a
 * line at once may lose one, which the next login from there brings back. Below Proxmox VE, each node keeps its list in memory.
 */
final class KnownOrigins {
    private static final System.Logger LOG = System.getLogger(KnownOrigins.class.getName());
    private static final String FILE = "priv/logins";
    private static final int MOST = 1000;

    private final TreeFiles files;
    private volatile String unwritten = "";

    KnownOrigins(TreeFiles files) {
        this.files = files;
    }

    private static String line(Origin origin) {
        return origin.user() + " " + origin.place();
    }

    private String text() {
        return PassiveMode.isBelowProxmox() ? unwritten : files.text(FILE);
    }

    boolean has(Origin origin) {
        return text().lines().anyMatch(line(origin)::equals);
    }

    /** Without quorum it is not kept, and the login is good all the same. */
    void add(Origin origin) throws InterruptedException {
        if (has(origin)) {
            return;
        }
        var lines = new ArrayList<>(text().lines().toList());
        lines.add(line(origin));
        var newest = lines.subList(Math.max(0, lines.size() - MOST), lines.size());
        var text = String.join("\n", newest) + "\n";
        if (PassiveMode.isBelowProxmox()) {
            unwritten = text;
            return;
        }
        try {
            files.put(FILE, text.getBytes(UTF_8));
        } catch (TreeException e) {
            LOG.log(Level.DEBUG, "cannot write {0}: {1}", FILE, e.getMessage());
        }
    }
}
