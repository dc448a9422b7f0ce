package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.lang.System.Logger.Level;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.files.Pem;
import org.quorate.access.files.TreeFiles;
import org.quorate.node.mode.PassiveMode;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** The key that signs tickets on all nodes. Each day there is a new one; the one before is good as long as its tickets are. */
@Component(service = TicketKeys.class)
public final class TicketKeys {
    private static final System.Logger LOG = System.getLogger(TicketKeys.class.getName());

    private static final String KEY = "priv/authkey.key";
    private static final String PUBLIC = "authkey.pub";
    private static final String BEFORE = "authkey.pub.old";
    private static final String LOCK = "authkey";
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration LIFE = Duration.ofDays(1);
    private static final int BITS = 2048;

    /** Leaves the processor to the start of the node. */
    private static final Duration PREPARATION_DELAY = Duration.ofSeconds(10);

    private final ClusterTree tree;
    private final TreeFiles files;
    private final Generator generator;
    private final Executor background;

    /** Keeps simultaneous callers from generating a key each. */
    private final ReentrantLock renewal = new ReentrantLock();

    /** A pair that was generated but never written, for example for lack of quorum. Guarded by {@link #renewal}. */
    private @Nullable KeyPair spare;

    /** Generates a key pair, which takes many seconds on a busy machine. */
    interface Generator {
        KeyPair generate() throws GeneralSecurityException;
    }

    /** Schedules {@link #prepare} on a node that serves the REST API. */
    @Activate
    public TicketKeys(BundleContext context, @Reference ClusterTree tree) {
        // A virtual thread would keep its carrier from the requests for the whole computation.
        this(
                tree,
                TicketKeys::generate,
                Supervised.executor(
                        Thread.ofPlatform().daemon().name("quorate-ticket-key").factory()));
        if (context.getProperty("quorate.rest") != null && !PassiveMode.isBelowProxmox() && !tree.has(KEY)) {
            CompletableFuture.delayedExecutor(PREPARATION_DELAY.toSeconds(), TimeUnit.SECONDS, background)
                    .execute(this::prepare);
        }
    }

    /** Replaces an old key on the caller's thread. */
    TicketKeys(ClusterTree tree) {
        this(tree, TicketKeys::generate, Runnable::run);
    }

    TicketKeys(ClusterTree tree, Generator generator, Executor background) {
        this.tree = tree;
        this.files = new TreeFiles(tree);
        this.generator = generator;
        this.background = background;
    }

    @Deactivate
    void close() {
        if (background instanceof ExecutorService thread) {
            thread.shutdownNow();
        }
    }

    /** Generates the spare pair if the cluster has no key, so that its first login only has to write it. */
    void prepare() {
        renewal.lock();
        try {
            if (spare == null && !tree.has(KEY)) {
                spare = generator.generate();
            }
        } catch (GeneralSecurityException e) {
            LOG.log(Level.WARNING, "cannot generate {0}: {1}; retrying at the next login", KEY, e.getMessage());
        } finally {
            renewal.unlock();
        }
    }

    static KeyPair generate() throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(BITS);
        return generator.generateKeyPair();
    }

    /**
     * Returns the key to sign with, and waits only if the cluster has none. An old key stays in use while it is replaced in the background,
     * and without quorum. Below Proxmox VE, only its daemons create and replace the key.
     */
    PrivateKey signing(Instant now) throws GeneralSecurityException, TreeException, InterruptedException {
        if (PassiveMode.isBelowProxmox()) {
            return Pem.key(files.content(KEY)
                    .orElseThrow(() -> new GeneralSecurityException(
                            KEY + " is missing; create it with Proxmox VE's 'pvecm updatecerts'")));
        }
        if (files.content(KEY).isEmpty()) {
            try {
                renew(now, true);
            } catch (TreeException e) {
                if (files.content(KEY).isEmpty()) {
                    throw e;
                }
            }
        } else if (!isFresh(now) && !renewal.isLocked()) {
            background.execute(() -> rotate(now));
        }
        return Pem.key(files.content(KEY).orElseThrow(() -> new GeneralSecurityException(KEY + " is missing")));
    }

    private void rotate(Instant now) {
        try {
            renew(now, false);
        } catch (TreeException | GeneralSecurityException e) {
            var level = e instanceof TreeException ? Level.DEBUG : Level.WARNING;
            LOG.log(level, "cannot replace {0}: {1}; retrying at the next login", KEY, e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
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
