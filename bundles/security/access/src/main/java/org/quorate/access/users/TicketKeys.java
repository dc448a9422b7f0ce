package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.RSAKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.quorate.access.files.Pem;
import org.quorate.access.files.TreeFiles;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** The key that signs tickets on all nodes. Each day there is a new one; the one before is good as long as its tickets are. */
final class TicketKeys {
    private static final String KEY = "priv/authkey.key";
    private static final String PUBLIC = "authkey.pub";
    private static final String BEFORE = "authkey.pub.old";
    private static final String LOCK = "authkey";
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration LIFE = Duration.ofDays(1);
    private static final int BITS = 2048;

    private final ClusterTree tree;
    private final TreeFiles files;
    private final Generator generator;

    /** Keeps simultaneous callers from generating a key each. */
    private final ReentrantLock renewal = new ReentrantLock();

    /** A pair that was generated but never written, for example for lack of quorum. Guarded by {@link #renewal}. */
    private @Nullable KeyPair spare;

    /** Generates a key pair, which takes many seconds on a busy machine. */
    interface Generator {
        KeyPair generate() throws GeneralSecurityException;
    }

    TicketKeys(ClusterTree tree) {
        this(tree, TicketKeys::generate);
    }

    TicketKeys(ClusterTree tree, Generator generator) {
        this.tree = tree;
        this.files = new TreeFiles(tree);
        this.generator = generator;
    }

    static KeyPair generate() throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(BITS);
        return generator.generateKeyPair();
    }

    /** Returns the key to sign with. An old one stays in use without quorum, and while another caller replaces it. */
    PrivateKey signing(Instant now) throws GeneralSecurityException, TreeException, InterruptedException {
        if (!isFresh(now)) {
            try {
                renew(now, files.content(KEY).isEmpty());
            } catch (TreeException e) {
                if (files.content(KEY).isEmpty()) {
                    throw e;
                }
            }
        }
        return Pem.key(files.content(KEY).orElseThrow(() -> new GeneralSecurityException(KEY + " is missing")));
    }

    /** Generates the key before it takes the cluster's lock, so that other nodes wait only for the writes. */
    private void renew(Instant now, boolean waits)
            throws GeneralSecurityException, TreeException, InterruptedException {
        if (waits) {
            renewal.lockInterruptibly();
        } else if (!renewal.tryLock()) {
            return;
        }
        try {
            if (isFresh(now)) {
                return;
            }
            var pair = spare == null ? generator.generate() : spare;
            spare = pair;
            try (var _ = tree.lock(LOCK, waits ? LOCK_TIMEOUT : Duration.ZERO)) {
                spare = null;
                if (!isFresh(now)) {
                    replace(pair);
                }
            }
        } finally {
            renewal.unlock();
        }
    }

    private boolean isFresh(Instant now) {
        try {
            var made =
                    Instant.ofEpochSecond(Integer.toUnsignedLong(tree.entry(KEY).mtimeSeconds()));
            return made.plus(LIFE).isAfter(now);
        } catch (TreeException e) {
            return false;
        }
    }

    private void replace(KeyPair pair) throws TreeException, InterruptedException {
        var present = files.content(PUBLIC);
        if (present.isPresent() && !isLeftOver(present.get())) {
            files.put(BEFORE, present.get());
        }
        files.put(PUBLIC, text(Pem.PUBLIC_KEY, pair.getPublic().getEncoded()));
        files.put(KEY, text(Pem.KEY, pair.getPrivate().getEncoded()));
    }

    /** Returns whether the public key is that of an interrupted replacement. The previous one then still verifies the current tickets. */
    private boolean isLeftOver(byte[] publicKey) {
        try {
            var signing = files.content(KEY);
            return signing.isPresent()
                    && Pem.key(signing.get()) instanceof RSAKey own
                    && Pem.publicKey(publicKey) instanceof RSAKey published
                    && !own.getModulus().equals(published.getModulus());
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    private static byte[] text(String type, byte[] content) {
        return Pem.encode(type, content).getBytes(US_ASCII);
    }

    /** To verify with. */
    List<PublicKey> verifying() throws GeneralSecurityException {
        var keys = new ArrayList<PublicKey>();
        for (var path : List.of(PUBLIC, BEFORE)) {
            var file = files.content(path);
            if (file.isPresent()) {
                keys.add(Pem.publicKey(file.get()));
            }
        }
        return keys;
    }
}
