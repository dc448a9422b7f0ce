package org.quorate.config.catchup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.config.catchup.Configurations.node;
import static org.quorate.config.catchup.Configurations.offer;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.config.AuthKey;
import org.quorate.config.ClusterConfig;

@Timeout(60)
class OfferListenerTest {
    private final String host = "127.83." + ThreadLocalRandom.current().nextInt(250) + "."
            + ThreadLocalRandom.current().nextInt(1, 250);
    private final InetAddress address = InetAddress.ofLiteral(host);
    private final ClusterConfig own = Configurations.parse(5, node("n1", 1, host));
    private final Offer newer = offer(true, 6, node("n1", 1, host));
    private final Offer older = new Offer("n3", false, 5, "grüße");
    private final BlockingQueue<Offer> received = new LinkedBlockingQueue<>();
    private final OfferListener listener = new OfferListener(() -> key("cluster"), () -> newer, received::add);

    @TempDir
    Path homes;

    private Optional<AuthKey> key(String home) {
        return new LocalFile(homes.resolve(home).resolve("corosync.conf"), Optional.empty()).key(own);
    }

    private Replies call(String home) throws InterruptedException {
        return Replies.collect(own.nodes(), key(home).orElseThrow(), older, _ -> false);
    }

    @BeforeEach
    void createKeys() throws IOException {
        AuthKey.generate(homes.resolve("cluster/authkey"), AuthKey.USUAL_BYTES, false);
        AuthKey.generate(homes.resolve("other/authkey"), AuthKey.USUAL_BYTES, false);
    }

    @AfterEach
    void close() {
        listener.close();
    }

    @Test
    void holdersOfTheKeyExchangeTheirOffers() throws Exception {
        listener.listenOn(List.of(address));
        assertThat(call("cluster").offers()).containsExactly(newer);
        assertThat(received.take()).isEqualTo(older);
    }

    @Test
    void nothingIsExchangedWithAnotherKey() throws Exception {
        listener.listenOn(List.of(address));
        var replies = call("other");
        assertThat(replies.offers()).isEmpty();
        assertThat(replies.failures()).containsEntry(host, "it has another cluster key, or is overloaded");
        assertThat(received).isEmpty();
    }

    @Test
    void aSilentCallerDoesNotBlockOthers() throws Exception {
        listener.listenOn(List.of(address));
        try (var _ = new Socket(address, OfferListener.PORT)) {
            assertThat(call("cluster").offers()).containsExactly(newer);
        }
    }

    @Test
    void anEchoIsNoOfferAndABusyPortIsBoundLater() throws Exception {
        try (var echo = new ServerSocket(OfferListener.PORT, 0, address)) {
            listener.listenOn(List.of(address));
            var echoed = new CompletableFuture<Long>();
            Thread.ofVirtual().start(() -> {
                try (var socket = echo.accept()) {
                    echoed.complete(socket.getInputStream().transferTo(socket.getOutputStream()));
                } catch (IOException e) {
                    echoed.completeExceptionally(e);
                }
            });
            assertThat(call("cluster").offers()).isEmpty();
            assertThat(echoed.get()).isGreaterThan(64);
        }
        listener.listenOn(List.of(address));
        assertThat(call("cluster").offers()).containsExactly(newer);
    }
}
