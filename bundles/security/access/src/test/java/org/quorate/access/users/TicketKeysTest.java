package org.quorate.access.users;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.tree.ClusterLock;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** Each {@link TicketKeys} stands for a node. A caller that finds the cluster's lock taken has its timeout expire. */
class TicketKeysTest {
    private final AtomicInteger seconds = new AtomicInteger();
    private final MemoryTree memory = new MemoryTree(() -> Instant.ofEpochSecond(seconds.get()));
    private final AtomicBoolean locked = new AtomicBoolean();
    private final AtomicInteger generated = new AtomicInteger();
    private volatile String refusedPath = "";

    private final ClusterTree tree = (ClusterTree) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {ClusterTree.class}, (_, method, arguments) -> {
                if (method.getName().equals("lock")) {
                    return lock();
                }
                if (method.getName().equals("put") && arguments[0].equals(refusedPath)) {
                    return CompletableFuture.failedFuture(new TreeException(TreeError.EACCES, "no quorum"));
                }
                try {
                    return method.invoke(memory, arguments);
                } catch (InvocationTargetException e) {
                    throw e.getCause();
                }
            });

    private final TicketKeys node = new TicketKeys(tree, this::generate, Runnable::run);

    private ClusterLock lock() throws TreeException {
        if (locked.getAndSet(true)) {
            throw new TreeException(TreeError.EBUSY, "the lock is held by another caller");
        }
        return new ClusterLock() {
            @Override
            public void refresh() {}

            @Override
            public void close() {
                locked.set(false);
            }
        };
    }

    private KeyPair generate() throws GeneralSecurityException {
        generated.incrementAndGet();
        var generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(512); // fast
        return generator.generateKeyPair();
    }

    private Instant now() {
        return Instant.ofEpochSecond(seconds.get());
    }

    private String login(TicketKeys keys) throws Exception {
        return Tickets.issue("root@pam", now(), keys.signing(now()), TicketFormat.QUORATE);
    }

    private void assertValid(String ticket) throws GeneralSecurityException {
        assertThat(Tickets.user(ticket, now(), node.verifying(), TicketFormat.QUORATE))
                .contains("root@pam");
    }

    private void expireKey() throws Exception {
        login(node);
        seconds.addAndGet((int) Duration.ofHours(25).toSeconds());
    }

    @Test
    void aFirstLoginDoesNotWaitForAnotherNodeToGenerateItsKey() throws Exception {
        var generating = new CompletableFuture<Boolean>();
        var finish = new CompletableFuture<Boolean>();
        var slowNode = new TicketKeys(
                tree,
                () -> {
                    generating.complete(true);
                    finish.join();
                    return generate();
                },
                Runnable::run);
        try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
            var first = executor.submit(() -> login(slowNode));
            generating.join();
            String second;
            try {
                second = login(node);
            } finally {
                finish.complete(true);
            }
            assertValid(first.get());
            assertValid(second);
        }
        assertThat(memory.files()).doesNotContainKey("authkey.pub.old");
    }

    @Test
    void simultaneousFirstLoginsOnOneNodeShareOneKey() throws Exception {
        try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
            var logins = Stream.generate(() -> executor.submit(() -> login(node)))
                    .limit(16)
                    .toList();
            for (var login : logins) {
                assertValid(login.get());
            }
        }
        assertThat(generated).hasValue(1);
    }

    @Test
    void loginsUseTheOldKeyAndGenerateOneSpareWhileTheLockIsUnavailable() throws Exception {
        expireKey();
        locked.set(true);
        var early = login(node);
        login(node);
        locked.set(false);
        assertValid(login(node));
        assertValid(early);
        assertThat(memory.files()).containsKey("authkey.pub.old");
        assertThat(generated).hasValue(2);
    }

    @Test
    void aLoginDoesNotWaitForTheDailyRotation() throws Exception {
        expireKey();
        var background = new ArrayList<Runnable>();
        var ticket = login(new TicketKeys(tree, this::generate, background::add));
        assertThat(generated).hasValue(1);
        background.forEach(Runnable::run);
        assertThat(memory.files()).containsKey("authkey.pub.old");
        assertValid(ticket);
    }

    @Test
    void theFirstLoginWritesThePreparedKey() throws Exception {
        node.prepare();
        assertThat(generated).hasValue(1);
        assertThat(memory.files()).isEmpty();
        assertValid(login(node));
        node.prepare();
        assertThat(generated).hasValue(1);
    }

    @Test
    void anInterruptedRotationKeepsTheTicketsValid() throws Exception {
        expireKey();
        refusedPath = "priv/authkey.key";
        var early = login(node);
        refusedPath = "";
        assertValid(login(node));
        assertValid(early);
    }
}
