package org.quorate.timeseries.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Sends lines to one server. Call it on a virtual thread, whose interruption also ends a blocked socket write. */
final class Delivery {
    private static final int SUCCESS = 2;

    private Delivery() {}

    static void send(MetricServer server, Optional<String> token, List<String> lines)
            throws IOException, InterruptedException {
        var batches = batches(lines, server.maxBytes());
        var address = new InetSocketAddress(InetAddress.getByName(server.host()), server.port());
        switch (server.protocol()) {
            case "udp" -> {
                try (var socket = new DatagramSocket()) {
                    for (var batch : batches) {
                        socket.send(new DatagramPacket(batch, batch.length, address));
                    }
                }
            }
            case "tcp" -> {
                try (var socket = new Socket()) {
                    socket.connect(address, (int) server.timeout().toMillis());
                    for (var batch : batches) {
                        socket.getOutputStream().write(batch);
                    }
                }
            }
            default -> post(server, token, batches);
        }
    }

    /** Joins whole lines. A line that exceeds the limit is sent alone. */
    private static List<byte[]> batches(List<String> lines, int maxBytes) {
        var batches = new ArrayList<byte[]>();
        var batch = new ByteArrayOutputStream();
        for (var line : lines) {
            var bytes = line.getBytes(UTF_8);
            if (batch.size() > 0 && bytes.length > maxBytes - batch.size()) {
                batches.add(batch.toByteArray());
                batch.reset();
            }
            batch.writeBytes(bytes);
        }
        if (batch.size() > 0) {
            batches.add(batch.toByteArray());
        }
        return batches;
    }

    private static void post(MetricServer server, Optional<String> token, List<byte[]> batches)
            throws IOException, InterruptedException {
        if (token.filter(text -> !text.matches("[!-~]+")).isPresent()) {
            throw new IOException("its token file must hold one word of printable ASCII characters");
        }
        var builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        if (!server.verifyCertificate()) {
            builder.sslContext(AnyCertificate.context());
        }
        var request = HttpRequest.newBuilder(uri(server)).timeout(server.timeout());
        token.ifPresent(text -> request.header("Authorization", "Token " + text));
        try (var client = builder.build()) {
            for (var batch : batches) {
                int status = client.send(
                                request.POST(HttpRequest.BodyPublishers.ofByteArray(batch))
                                        .build(),
                                HttpResponse.BodyHandlers.discarding())
                        .statusCode();
                if (status / 100 != SUCCESS) {
                    throw new IOException("HTTP status " + status);
                }
            }
        }
    }

    private static URI uri(MetricServer server) {
        var host = server.host().contains(":") ? "[" + server.host() + "]" : server.host();
        var path = ("/" + server.path() + "/api/v2/write").replaceAll("/+", "/");
        return URI.create(server.protocol() + "://" + host + ":" + server.port() + path + "?org="
                + URLEncoder.encode(server.organization(), UTF_8) + "&bucket="
                + URLEncoder.encode(server.bucket(), UTF_8));
    }
}
