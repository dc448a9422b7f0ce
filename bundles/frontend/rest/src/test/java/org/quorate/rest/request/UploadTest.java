package org.quorate.rest.request;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ws.rs.container.ContainerRequestContext;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class UploadTest {
    @Test
    void aForwardedFileReachesANodeThatIsSlowToStartReading() throws Exception {
        var file = new ByteArrayInputStream("image".getBytes(US_ASCII));
        var request = (ContainerRequestContext) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ContainerRequestContext.class},
                (_, method, _) -> switch (method.getName()) {
                    case "getMethod" -> "POST";
                    case "getProperty", "getEntityStream" -> file;
                    default -> null;
                });
        try (var server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
                var client = HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .proxy(HttpClient.Builder.NO_PROXY)
                        .build()) {
            var received = new FutureTask<>(() -> receiveLate(server));
            Thread.ofVirtual().start(received);
            var copy = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.getLocalPort()));

            var reply = new Upload(request).forward(client, copy, Duration.ofSeconds(30));

            assertThat(reply.statusCode()).isEqualTo(204);
            assertThat(received.get()).contains("image");
        }
    }

    /** Answers an Expect header only after the client has given up waiting, and has sent the body. */
    private static String receiveLate(ServerSocket server) throws IOException {
        try (var socket = server.accept()) {
            var head = readUpTo(socket.getInputStream(), "\r\n\r\n");
            var body = readUpTo(socket.getInputStream(), "\r\n0\r\n\r\n");
            var interim = head.toLowerCase(Locale.ROOT).contains("expect:") ? "HTTP/1.1 100 Continue\r\n\r\n" : "";
            socket.getOutputStream().write((interim + "HTTP/1.1 204 No Content\r\n\r\n").getBytes(US_ASCII));
            return body;
        }
    }

    private static String readUpTo(InputStream in, String end) throws IOException {
        var text = new StringBuilder();
        while (!text.toString().endsWith(end)) {
            int next = in.read();
            assertThat(next).isNotNegative();
            text.append((char) next);
        }
        return text.toString();
    }
}
