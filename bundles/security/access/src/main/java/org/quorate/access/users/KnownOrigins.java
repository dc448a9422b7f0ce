package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import org.quorate.access.files.TreeFiles;
import org.quorate.tree.TreeException;

/**
 * {@code priv/logins}: where each user has come in before, the newest last. All nodes know it, also after they were started again. Two that add a
 * line at once may lose one, which the next login from there brings back.
 */
final class KnownOrigins {
    private static final System.Logger LOG = System.getLogger(KnownOrigins.class.getName());
    private static final String FILE = "priv/logins";
    private static final int MOST = 1000;

    private final TreeFiles files;

    KnownOrigins(TreeFiles files) {
        this.files = files;
    }

    private static String line(Origin origin) {
        return origin.user() + " " + origin.place();
    }

    boolean has(Origin origin) {
        return files.text(FILE).lines().anyMatch(line(origin)::equals);
    }

    /** Without quorum it is not kept, and the login is good all the same. */
    void add(Origin origin) throws InterruptedException {
        if (has(origin)) {
            return;
        }
        var lines = new ArrayList<>(files.text(FILE).lines().toList());
        lines.add(line(origin));
        var newest = lines.subList(Math.max(0, lines.size() - MOST), lines.size());
        try {
            files.put(FILE, (String.join("\n", newest) + "\n").getBytes(UTF_8));
        } catch (TreeException e) {
            LOG.log(Level.DEBUG, "cannot write {0}: {1}", FILE, e.getMessage());
        }
    }
}
