package org.quorate.rest.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.AuditLog;
import org.quorate.access.Caller;
import org.quorate.terminal.TerminalChannel;

@Timeout(60)
class SessionsTest {
    private static final Duration WAIT = Duration.ofSeconds(30);
    private static final Duration IDLE = Duration.ofMinutes(10);
    private static final Caller JOE = new User("joe@pve", true);
    private static final Caller ANN = new User("ann@pve", true);
    private static final Caller ROOT = new User("root@pam", true);

    private final AtomicLong now = new AtomicLong();
    private final Set<Caller> disabled = ConcurrentHashMap.newKeySet();
    private final Set<Caller> demoted = ConcurrentHashMap.newKeySet();
    private final List<String> audited = new CopyOnWriteArrayList<>();
    private final List<Channel> channels = new CopyOnWriteArrayList<>();
    private final Sessions sessions = new Sessions(this::revalidate, auditLog(), IDLE, now::get);

    private record User(String name, boolean privileged) implements Caller {
        @Override
        public String getName() {
            return name;
        }

        @Override
        public boolean isRoot() {
            return name.equals("root@pam");
        }

        @Override
        public boolean may(String privilege, String path) {
            return privileged;
        }
    }

    private static final class Channel implements TerminalChannel {
        final BlockingQueue<byte[]> output = new LinkedBlockingQueue<>();
        final BlockingQueue<String> received = new LinkedBlockingQueue<>();
        volatile boolean closed;

        @Override
        public byte[] read() throws IOException {
            try {
                return output.take();
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
        }

        @Override
        public void write(byte[] input) {
            received.add(new String(input, UTF_8));
        }

        @Override
        public void resize(int columns, int rows) {
            received.add(columns + "x" + rows);
        }

        @Override
        public void close() {
            closed = true;
            output.add(new byte[0]);
        }
    }

    private Caller revalidate(Caller caller) throws AccessRefusedException {
        if (disabled.contains(caller)) {
            throw new AccessRefusedException("disabled");
        }
        return new User(caller.getName(), !demoted.contains(caller));
    }

    private AuditLog auditLog() {
        return (AuditLog) Proxy.newProxyInstance(
                AuditLog.class.getClassLoader(), new Class<?>[] {AuditLog.class}, (_, _, arguments) -> {
                    audited.add(arguments[1] + " " + arguments[2] + ": " + arguments[3]);
                    return null;
                });
    }

    private String open(Caller caller) {
        return open(caller, Optional.empty());
    }

    private String open(Caller caller, Optional<Path> port) {
        return sessions.open(caller, new Target("it", "exited", user -> user.may("VM.Console", "/"), port, () -> {
            channels.add(new Channel());
            return channels.getLast();
        }));
    }

    @AfterEach
    void close() {
        sessions.close();
    }

    @Test
    void outputBeyondTheBufferArrivesCompletelyBeforeTheEnd() throws Exception {
        var session = sessions.find(JOE, open(JOE));
        byte[] sent = new byte[3 * Session.BUFFER_BYTES + 1];
        new Random(1).nextBytes(sent);
        channels.getFirst().output.addAll(List.of(sent, new byte[0]));
        var received = new ByteArrayOutputStream();
        ByteWindow.Chunk chunk;
        do {
            chunk = session.read(received.size(), WAIT);
            assertThat(chunk.bytes().length).isLessThanOrEqualTo(Session.BUFFER_BYTES);
            received.write(chunk.bytes());
        } while (!chunk.last());
        assertThat(received.toByteArray()).isEqualTo(sent);
        assertThat(channels.getFirst().closed).isTrue();
        assertThat(audited).containsExactly("joe@pve close it: exited");
    }

    @Test
    void aResizePrecedesLaterInput() throws Exception {
        var session = sessions.find(JOE, open(JOE));
        session.resize(100, 30);
        session.write(0, "ls".getBytes(UTF_8), WAIT);
        assertThat(channels.getFirst().received.take()).isEqualTo("100x30");
        assertThat(channels.getFirst().received.take()).isEqualTo("ls");
    }

    @Test
    void onlyTheOpenerReachesASession() {
        var id = open(JOE);
        assertThatThrownBy(() -> sessions.find(ROOT, id)).hasMessageContaining("does not exist");
        assertThatThrownBy(() -> sessions.delete(ANN, id)).hasMessageContaining("does not exist");
        assertThat(channels.getFirst().closed).isFalse();
        sessions.delete(JOE, id);
        assertThatThrownBy(() -> sessions.find(JOE, id)).hasMessageContaining("does not exist");
        assertThat(audited).containsExactly("joe@pve close it: closed by the user");
    }

    @Test
    void aRevokedUserLosesItsSessionWithOrWithoutARequest() {
        var id = open(JOE);
        open(ANN);
        open(ROOT);
        demoted.add(JOE);
        disabled.add(ANN);
        assertThatThrownBy(() -> sessions.find(JOE, id)).hasMessageContaining("Permission check failed");
        sessions.sweep();
        assertThat(channels).extracting(channel -> channel.closed).containsExactly(true, true, false);
        assertThat(audited)
                .containsExactly("joe@pve close it: access was revoked", "ann@pve close it: access was revoked");
    }

    @Test
    void abandonedAndIdleSessionsEnd() throws Exception {
        var abandoned = open(JOE);
        var idle = sessions.find(ANN, open(ANN));
        var busy = sessions.find(ROOT, open(ROOT));
        for (int minute = 0; minute < IDLE.toMinutes(); minute++) {
            assertThat(idle.isOpen()).isTrue();
            idle.read(0, Duration.ZERO);
            busy.write(minute, new byte[] {'x'}, WAIT);
            channels.getLast().received.take();
            now.addAndGet(Duration.ofMinutes(1).toNanos());
            sessions.sweep();
        }
        assertThatThrownBy(() -> sessions.find(JOE, abandoned)).hasMessageContaining("does not exist");
        assertThat(idle.endReason()).hasValue("no input or output for 10 minutes");
        assertThat(channels).extracting(channel -> channel.closed).containsExactly(true, true, false);
    }

    @Test
    void theNumberOfSessionsIsLimited() {
        for (int index = 0; index < Sessions.MAX_PER_NODE; index++) {
            open(new User("user" + index / Sessions.MAX_PER_USER, true));
        }
        assertThatThrownBy(() -> open(new User("user0", true))).hasMessageContaining("user0 already has 16");
        assertThatThrownBy(() -> open(JOE)).hasMessageContaining("this node already has 64");
        open(ROOT);
        assertThat(channels).hasSize(Sessions.MAX_PER_NODE + 1);
    }

    @Test
    void aSerialPortServesOneSession() {
        var port = Optional.of(Path.of("serial0"));
        var first = sessions.find(JOE, open(JOE, port));
        assertThatThrownBy(() -> open(ANN, port)).hasMessageContaining("in use by joe@pve");
        open(JOE, port);
        assertThat(first.endReason()).hasValue("joe@pve has connected from another terminal");
        open(ROOT, port);
        assertThat(channels).extracting(channel -> channel.closed).containsExactly(true, true, false);
    }

    @Test
    void closingEndsEverySessionAndAdmitsNoMore() {
        open(JOE);
        open(ANN);
        sessions.close();
        assertThatThrownBy(() -> open(JOE)).hasMessageContaining("stopping");
        assertThat(channels).extracting(channel -> channel.closed).containsExactly(true, true);
    }
}
