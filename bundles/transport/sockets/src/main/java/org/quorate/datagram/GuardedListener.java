package org.quorate.datagram;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.Executor;

/** Calls a plugin's listener through the node's guard, because on a shared socket it also runs within the calls of other sessions. */
record GuardedListener(DatagramListener plugin, Executor guard) implements DatagramListener {
    @Override
    public void received(InetSocketAddress from, ByteBuffer datagram) {
        guard.execute(() -> plugin.received(from, datagram));
    }

    @Override
    public void tooLong(InetSocketAddress to, int mtuBytes) {
        guard.execute(() -> plugin.tooLong(to, mtuBytes));
    }

    @Override
    public void narrow(InetSocketAddress to, int mtuBytes) {
        guard.execute(() -> plugin.narrow(to, mtuBytes));
    }

    @Override
    public void refused(InetSocketAddress to) {
        guard.execute(() -> plugin.refused(to));
    }
}
