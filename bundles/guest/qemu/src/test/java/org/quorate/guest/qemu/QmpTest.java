package org.quorate.guest.qemu;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.json.Json;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.StringReader;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QmpTest {
    @Test
    void separatesRepliesErrorsEventsAndLateReplies(@TempDir Path directory) throws Exception {
        var path = directory.resolve("qmp");
        try (var threads = Executors.newSingleThreadExecutor();
                var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(path));
            var served = threads.submit(() -> serve(
                    server,
                    "{'return':{},'id':ID}\n",
                    "{'event':'STOP'}\n{'error':{'class':'GenericError','desc':'no disk'},'id':ID}\n",
                    "{'id':ID,'return':",
                    "'late'}\n{'return':{'status':'paused'},'id':ID}\n"));
            try (var qmp = Qmp.connect(path, TinyGuest.TIMEOUT)) {
                assertThatThrownBy(() -> qmp.execute("eject"))
                        .isInstanceOf(QmpException.class)
                        .hasMessage("QEMU refused eject: no disk");
                assertThatThrownBy(() -> qmp.execute("slow", Map.of(), Duration.ofMillis(20)))
                        .isInstanceOf(SocketTimeoutException.class);
                assertThat(qmp.status()).isEqualTo("paused");
                assertThat(qmp.awaitEvent("STOP", Duration.ZERO)).isPresent();
                assertThatThrownBy(() -> qmp.awaitEvent("STOP", TinyGuest.TIMEOUT))
                        .isInstanceOf(EOFException.class);
            }
            assertThat(served.get()).isEqualTo(4);
        }
    }

    private static int serve(ServerSocketChannel server, String... replies) throws IOException {
        try (var client = server.accept();
                var input = new BufferedReader(Channels.newReader(client, UTF_8))) {
            var output = Channels.newOutputStream(client);
            output.write("{\"QMP\":{}}\n".getBytes(UTF_8));
            for (var reply : replies) {
                try (var request = Json.createReader(new StringReader(input.readLine()))) {
                    var id = String.valueOf(request.readObject().get("id"));
                    output.write(reply.replace('\'', '"').replace("ID", id).getBytes(UTF_8));
                }
            }
            return replies.length;
        }
    }
}
