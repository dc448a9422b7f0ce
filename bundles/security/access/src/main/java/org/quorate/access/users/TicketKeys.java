package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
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
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Duration LIFE = Duration.ofDays(1);
    private static final int BITS = 2048;

    private final ClusterTree tree;
    private final TreeFiles files;

    TicketKeys(ClusterTree tree) {
        this.tree = tree;
        this.files = new TreeFiles(tree);
    }

    /** To sign with. Without quorum an old one goes on. */
    PrivateKey signing(Instant now) throws GeneralSecurityException, TreeException, InterruptedException {
        if (!isFresh(now)) {
            try (var _ = tree.lock(LOCK, PATIENCE)) {
                if (!isFresh(now)) {
                    replace();
                }
            } catch (TreeException e) {
                if (files.content(KEY).isEmpty()) {
                    throw e;
                }
            }
        }
        return Pem.key(files.content(KEY).orElseThrow(() -> new GeneralSecurityException(KEY + " is missing")));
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

    private void replace() throws GeneralSecurityException, TreeException, InterruptedException {
        var generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(BITS);
        var pair = generator.generateKeyPair();
        var present = files.content(PUBLIC);
        if (present.isPresent()) {
            files.put(BEFORE, present.get());
        }
        files.put(PUBLIC, text(Pem.PUBLIC_KEY, pair.getPublic().getEncoded()));
        files.put(KEY, text(Pem.KEY, pair.getPrivate().getEncoded()));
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
