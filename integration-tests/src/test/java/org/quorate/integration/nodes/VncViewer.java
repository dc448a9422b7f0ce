package org.quorate.integration.nodes;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** A minimal RFB client on a WebSocket. */
final class VncViewer extends InputStream implements WebSocket.Listener {
    private final BlockingQueue<ByteBuffer> frames = new LinkedBlockingQueue<>();
    private final DataInputStream in = new DataInputStream(this);
    private final WebSocket socket;
    private ByteBuffer frame = ByteBuffer.allocate(0);

    VncViewer(ApiClient api, String path, String origin) {
        socket = api.webSocket(path, origin, this);
        assertThat(socket.getSubprotocol()).isEqualTo("binary");
    }

    /** Returns whether the server accepts the password. */
    boolean authenticate(int minorVersion, String password) throws IOException, GeneralSecurityException {
        assertThat(readNBytes(12)).asString(US_ASCII).isEqualTo("RFB 003.008\n");
        socket.sendPing(ByteBuffer.allocate(3)).join();
        send(("RFB 003.00" + minorVersion + "\n").getBytes(US_ASCII));
        if (minorVersion == 3) {
            assertThat(in.readInt()).isEqualTo(2);
        } else {
            assertThat(readNBytes(2)).containsExactly(1, 2);
            send(new byte[] {2});
        }
        long mirrored = Long.reverseBytes(
                Long.reverse(ByteBuffer.wrap(password.getBytes(US_ASCII)).getLong()));
        var des = Cipher.getInstance("DES/ECB/NoPadding");
        des.init(
                Cipher.ENCRYPT_MODE,
                new SecretKeySpec(ByteBuffer.allocate(8).putLong(mirrored).array(), "DES"));
        send(des.doFinal(readNBytes(16)));
        return in.readInt() == 0;
    }

    /** Asks for exclusive access and the whole screen, and returns the number of pixels received. */
    long screen() throws IOException {
        send(new byte[1]);
        int size = in.readInt();
        int bytesPerPixel = readNBytes(16)[0] / 8;
        assertThat(readNBytes(in.readInt())).asString(US_ASCII).startsWith("QEMU");
        send(ByteBuffer.allocate(10).put((byte) 3).putInt(6, size).array());
        long pixels = 0;
        for (int rectangles = in.readInt(); rectangles > 0; rectangles--) {
            skipNBytes(4);
            long area = (long) in.readShort() * in.readShort();
            assertThat(in.readInt()).as("raw encoding").isZero();
            skipNBytes(area * bytesPerPixel);
            pixels += area;
        }
        return pixels;
    }

    private void send(byte[] bytes) {
        socket.sendBinary(ByteBuffer.wrap(bytes), true).join();
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        try {
            frame = frame.hasRemaining() || length == 0 ? frame : frames.take();
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
        int count = Math.min(length, frame.remaining());
        frame.get(target, offset, count);
        return count == 0 && length > 0 ? -1 : count;
    }

    @Override
    public @Nullable CompletionStage<?> onBinary(WebSocket source, ByteBuffer data, boolean last) {
        if (data.hasRemaining()) {
            frames.add(ByteBuffer.allocate(data.remaining()).put(data).flip());
        }
        source.request(1);
        return null;
    }

    @Override
    public @Nullable CompletionStage<?> onClose(WebSocket source, int status, String reason) {
        frames.add(ByteBuffer.allocate(0));
        return null;
    }

    @Override
    public void close() {
        socket.abort();
    }
}
