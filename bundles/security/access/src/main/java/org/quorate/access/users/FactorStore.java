package org.quorate.access.users;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.files.TreeFiles;
import org.quorate.access.users.FactorState.Counters;
import org.quorate.tree.ClusterLock;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Reads and writes {@code priv/tfa.cfg} and {@code priv/tfa-counters}. A writer holds the lock of {@code user.cfg}. Thread safe. */
final class FactorStore {
    static final String COUNTERS = "priv/tfa-counters";

    /** The user, then the components of {@link Counters}. */
    static final Pattern COUNTER_LINE = Pattern.compile("(\\S+) ([0-9]{1,9}) ([0-9]{1,9}) ([0-9]{1,18})");

    private static final System.Logger LOG = System.getLogger(FactorStore.class.getName());
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(10);

    /** Proxmox VE locks each file by its own name. */
    private static final String FILE_LOCK = "file-priv_tfa_cfg";

    private record Version(byte[] content, FactorFile file) {}

    private final ClusterTree tree;
    private final TreeFiles files;
    private volatile @Nullable Version last;

    FactorStore(ClusterTree tree) {
        this.tree = tree;
        this.files = new TreeFiles(tree);
    }

    ClusterLock lock() throws TreeException, InterruptedException {
        return files.lock(AccountFiles.LOCK, LOCK_TIMEOUT, FactorFile.PATH);
    }

    /** Returns the current file. Only a missing file counts as empty. */
    FactorFile read() throws AccessRefusedException {
        try {
            var content = content();
            var version = last;
            if (version == null || !Arrays.equals(version.content(), content)) {
                version = new Version(content, FactorFile.parse(content));
                last = version;
            }
            return version.file();
        } catch (TreeException | FactorFile.InvalidException e) {
            throw new AccessRefusedException(
                    FactorFile.PATH + " is invalid, so second factors are unknown; run 'quorate doctor' on a node");
        }
    }

    private byte[] content() throws TreeException {
        return tree.contentOrEmpty(FactorFile.PATH);
    }

    FactorState state(String user) throws AccessRefusedException {
        return new FactorState(read().user(user), counters(user));
    }

    private Counters counters(String user) {
        return files.text(COUNTERS)
                .lines()
                .map(COUNTER_LINE::matcher)
                .filter(line -> line.matches() && line.group(1).equals(user))
                .map(line -> new Counters(
                        Integer.parseInt(line.group(2)),
                        Integer.parseInt(line.group(3)),
                        Long.parseLong(line.group(4))))
                .findFirst()
                .orElse(Counters.ZERO);
    }

    /** Writes the parts that have changed. The caller holds the lock. */
    void write(String user, FactorState next) throws AccessRefusedException, TreeException, InterruptedException {
        if (!read().user(user).equals(next.factors())) {
            try (var _ = files.lock(FILE_LOCK, LOCK_TIMEOUT, FactorFile.PATH)) {
                files.put(FactorFile.PATH, read().with(user, next.factors()).bytes());
            }
        }
        var counters = next.counters();
        if (counters.equals(Counters.ZERO)) {
            files.removeLine(COUNTERS, user + " ");
        } else if (!counters.equals(counters(user))) {
            var line = user + " " + counters.totpFailures() + " " + counters.recoveryFailures() + " "
                    + counters.oldSecretUsedSeconds();
            files.replaceLine(COUNTERS, user + " ", line);
        }
    }

    /**
     * Deletes the factors and counters of removed users, and those that a new user would inherit. An invalid file prevents only creation, so
     * that access can always be revoked. The caller holds the lock.
     */
    void forget(Set<String> before, Set<String> after)
            throws AccessRefusedException, TreeException, InterruptedException {
        var none = new FactorState(UserFactors.NONE, Counters.ZERO);
        for (var user : after) {
            if (!before.contains(user)) {
                write(user, none);
            }
        }
        for (var user : before) {
            try {
                if (!after.contains(user)) {
                    write(user, none);
                }
            } catch (AccessRefusedException e) {
                LOG.log(Level.WARNING, "the second factors of {0} were not deleted: {1}", user, e.getMessage());
            }
        }
    }
}
