package org.quorate.ipc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.threads.Supervised;

@Timeout(120)
@Tag("slow")
class IpcServerTest {
    /** Is answered with a reply and an event that both repeat the body. */
    private static final int ECHO = 1;

    /** Is answered with events only: as many copies of the body as its first byte says. */
    private static final int REPEAT = 2;

    /** Is deferred while the service is busy. */
    private static final int DEFERRED = 3;

    private final String name = "quorate-test-" + UUID.randomUUID();
    private final BlockingQueue<Thread> closing = new LinkedBlockingQueue<>();
    private final Semaphore deferrals = new Semaphore(0);
    private final BlockingQueue<Credentials> clients = new LinkedBlockingQueue<>();
    private volatile boolean ready = true;
    private volatile boolean busy;
    private IpcServer server;

    @TempDir
    Path directory;

    private final IpcService service = new IpcService() {
        @Override
        public boolean admits(Credentials client) {
            return true;
        }

        @Override
        public boolean isReady() {
            return ready;
        }

        @Override
        public IpcSession open(IpcClient client) {
            clients.add(client.credentials());
            return new IpcSession() {
                @Override
                public boolean handle(int id, ByteBuffer request) {
                    if (id == DEFERRED && busy) {
                        deferrals.release();
                        return false;
                    }
                    int size = Math.min(request.limit() + 8, Messages.MAX_BYTES);
                    var message = Messages.create(id, size, 0).put(request.slice(16, size - 24));
                    if (id == ECHO) {
                        client.reply(message);
                    }
                    for (int i = 0; i < (id == REPEAT && size > 24 ? request.get(16) : 1); i++) {
                        client.event(message);
                    }
                    return true;
                }

                @Override
                public void close() {
                    closing.add(Thread.currentThread());
                }
            };
        }
    };

    @BeforeEach
    void start() throws IOException {
        server = IpcServer.start(name, service, new IpcServer.Limits(directory, 4, 8 << 20, Duration.ZERO));
    }

    @AfterEach
    void stop() {
        server.close();
        assertThat(directory).isEmptyDirectory();
    }

    private RawClient connect() throws IOException {
        var client = new RawClient(name);
        assertThat(client.handshake()).isZero();
        return client;
    }

    /** A connection counts against the limit until its thread has removed the rings, which follows the session's end. */
    private void awaitDisconnect() throws InterruptedException {
        closing.take().join();
    }

    private void assertServes() throws IOException {
        try (var client = connect()) {
            client.send(ECHO, new byte[] {42});
            assertThat(client.event()).containsExactly(42);
        }
    }

    @Test
    void theUsageNamesConnectedClients() throws Exception {
        try (var _ = connect()) {
            assertThat(server.usage().orElseThrow())
                    .contains(name, "PID " + ProcessHandle.current().pid());
        }
        awaitDisconnect();
        assertThat(server.usage()).isEmpty();
    }

    @Test
    void messagesOfAnySizeWrapAroundTheRings() throws Exception {
        var random = new Random(1);
        try (var client = connect()) {
            assertThat(clients.take().pid()).isEqualTo(ProcessHandle.current().pid());
            for (int i = 0; i < 40; i++) {
                var body = new byte[i == 0 ? Messages.MAX_BYTES - 24 : random.nextInt(i % 2 == 0 ? 50 : 700_000)];
                random.nextBytes(body);
                client.send(ECHO, body);
                assertThat(Arrays.equals(client.event(), body)).isTrue();
                assertThat(Arrays.equals(client.next(RawClient.RESPONSE), body)).isTrue();
            }
            assertThat(RawClient.get(client.headers.get(RawClient.EVENT), 8208))
                    .as("the semaphore")
                    .isEqualTo(40);
            assertThat(directory)
                    .as("the names are gone once the client has opened the files")
                    .isEmptyDirectory();
        }
    }

    @Test
    void eventsWaitForRoomAndKeepTheirOrder() throws Exception {
        try (var client = connect()) {
            for (byte count = 10; count < 13; count++) {
                var body = new byte[100_000];
                body[0] = count;
                client.send(REPEAT, body);
            }
            for (byte count = 10; count < 13; count++) {
                for (int i = 0; i < count; i++) {
                    assertThat(client.event()[0]).isEqualTo(count);
                }
            }
        }
    }

    @Test
    void aClientThatStopsReadingIsDisconnected() throws Exception {
        try (var client = connect()) {
            var body = new byte[200_000];
            body[0] = 100;
            client.send(REPEAT, body);
            client.awaitEnd();
        }
        assertServes();
    }

    @Test
    void aDeferredRequestSlowsTheClientAndSurvivesItsExit() throws Exception {
        busy = true;
        try (var client = connect()) {
            client.send(DEFERRED, new byte[] {7});
            deferrals.acquire(2);
            assertThat(RawClient.get(client.headers.get(RawClient.REQUEST), 8240))
                    .isEqualTo(2);
            busy = false;
            assertThat(client.event()).containsExactly(7);
            assertThat(RawClient.get(client.headers.get(RawClient.REQUEST), 8240))
                    .isZero();
            busy = true;
            deferrals.drainPermits();
            client.send(DEFERRED, new byte[0]);
        }
        deferrals.acquire(3);
        busy = false;
        awaitDisconnect();
    }

    @ParameterizedTest
    @CsvSource({"0, true", "0, false", "1, true", "2, true"})
    void aTruncatedRingEndsOnlyItsConnection(int ring, boolean header) throws Exception {
        try (var client = connect()) {
            client.write(ECHO, new byte[8]);
            (header ? client.headers : client.data).get(ring).truncate(0);
            client.announce();
            client.awaitEnd();
        }
        assertServes();
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 15, 4000, Messages.MAX_BYTES + 1, Integer.MAX_VALUE})
    void aWrongLengthEndsOnlyItsConnection(int length) throws Exception {
        try (var client = connect()) {
            client.write(ECHO, new byte[8]);
            RawClient.put(client.data.get(RawClient.REQUEST), 0, length);
            client.announce();
            client.awaitEnd();
        }
        assertServes();
    }

    @Test
    void randomDamageNeverStopsTheServer() throws Exception {
        var failures = new CopyOnWriteArrayList<String>();
        var log = java.util.logging.Logger.getLogger(Supervised.class.getName());
        log.setFilter(entry -> failures.add(entry.getMessage()));
        for (int seed = 0; seed < (Boolean.getBoolean("quorate.long") ? 20_000 : 200); seed++) {
            var random = new Random(seed);
            try (var client = connect()) {
                for (int step = 0; step < 12; step++) {
                    var file = (random.nextBoolean() ? client.headers : client.data).get(random.nextInt(3));
                    switch (random.nextInt(12)) {
                        case 0 -> file.truncate(random.nextInt(9000));
                        case 1 -> RawClient.put(file, 4 * random.nextInt(12), random.nextInt() >> random.nextInt(32));
                        case 2 -> RawClient.put(file, 8204 + 4 * random.nextInt(10), random.nextInt());
                        case 3 -> client.announce();
                        default -> client.send(random.nextInt(3), new byte[random.nextInt(1 << random.nextInt(19))]);
                    }
                }
            }
            awaitDisconnect();
        }
        log.setFilter(null);
        assertThat(failures).isEmpty();
        assertServes();
    }

    @Test
    void connectionsAreLimited() throws Exception {
        try (var _ = connect();
                var _ = connect();
                var _ = connect();
                var _ = connect();
                var further = new RawClient(name)) {
            assertThat(further.handshake()).isEqualTo(-IpcCall.EAGAIN);
        }
    }

    @Test
    void aClientMustTryAgainUntilTheServiceIsReady() throws Exception {
        ready = false;
        try (var client = new RawClient(name)) {
            assertThat(client.handshake()).isEqualTo(-IpcCall.EAGAIN);
        }
        ready = true;
        assertServes();
    }

    @Test
    void closingTheServerDisconnectsItsClientsAndFreesTheName() throws Exception {
        assertThatThrownBy(this::start).hasMessageContaining("another program owns the socket");
        try (var client = connect();
                var silent = new RawClient(name)) {
            server.close();
            client.awaitEnd();
            silent.awaitEnd();
        }
        start();
        assertServes();
    }

    @Test
    void aClosingServerAnswersTheFirstCallOfANewConnection() throws Exception {
        server.close();
        server = IpcServer.start(name, service, new IpcServer.Limits(directory, 4, 8 << 20, Duration.ofHours(1)));
        try (var served = connect();
                var reconnected = connect()) {
            served.send(ECHO, new byte[] {1});
            assertThat(served.event()).containsExactly(1);
            var closer = Thread.startVirtualThread(server::close);
            served.awaitEnd();
            reconnected.send(ECHO, new byte[] {2});
            assertThat(reconnected.event()).containsExactly(2);
            closer.join();
            reconnected.awaitEnd();
        }
        start();
    }

    @Test
    void theRingsOfAKilledNodeAreRemovedAtTheNextStart() throws Exception {
        server.close();
        Files.createFile(Files.createDirectory(directory.resolve("qb-999999999-quorate-1"))
                .resolve("qb-event-data"));
        start();
        assertThat(directory).isEmptyDirectory();
    }
}
