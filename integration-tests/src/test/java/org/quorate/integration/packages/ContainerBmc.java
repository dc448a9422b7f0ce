package org.quorate.integration.packages;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.security.GeneralSecurityException;
import java.util.List;
import org.quorate.plugin.kit.redfish.BmcModel;
import org.quorate.plugin.kit.redfish.RedfishMock;

/**
 * A simulated iLO that switches one container. The containers have no route to this JVM, so a proxy in each of them
 * forwards the BMC's address to a Unix socket in the shared directory.
 */
final class ContainerBmc implements AutoCloseable {
    private final Containers machines;
    private final String name;
    private final RedfishMock mock;
    private final ServerSocketChannel relay;

    ContainerBmc(Containers machines, int machine) throws IOException, GeneralSecurityException {
        this.machines = machines;
        name = "bmc" + machine;
        mock = new RedfishMock(BmcModel.ILO4);
        mock.system().onPowerChange(on -> {
            if (on) {
                machines.powerOn(machine);
            } else {
                machines.cutPower(machine);
            }
        });
        relay = ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                .bind(UnixDomainSocketAddress.of(machines.share().resolve(name)));
        Thread.startVirtualThread(this::accept);
    }

    /** Makes the BMC answer on port 443 of an address, also after a reboot of the clients. */
    void connect(String address, List<Integer> clients) {
        machines.typeOnEach(clients, """
                ip address add %1$s/32 dev lo
                cd /etc/systemd/system
                printf '[Socket]\\nListenStream=%1$s:443\\n[Install]\\nWantedBy=sockets.target\\n' >%2$s.socket
                printf '[Service]\\nExecStart=/lib/systemd/systemd-socket-proxyd /share/%2$s\\n' >%2$s.service
                systemctl enable --now %2$s.socket
                """.formatted(address, name));
    }

    String fingerprint() {
        return mock.fingerprint();
    }

    /** Returns the types of the resets so far. */
    List<String> resets() {
        return mock.system().resets();
    }

    private void accept() {
        try {
            while (relay.isOpen()) {
                var client = relay.accept();
                var server = SocketChannel.open(
                        new InetSocketAddress(InetAddress.ofLiteral(RedfishMock.ADDRESS), mock.port()));
                Thread.startVirtualThread(() -> copy(client, server));
                Thread.startVirtualThread(() -> copy(server, client));
            }
        } catch (IOException _) {
            // The relay was closed.
        }
    }

    private static void copy(SocketChannel from, SocketChannel to) {
        var buffer = ByteBuffer.allocate(16 * 1024);
        try (from;
                to) {
            while (from.read(buffer.clear()) >= 0) {
                to.write(buffer.flip());
            }
        } catch (IOException _) {
            // The other direction has closed the connection.
        }
    }

    @Override
    public void close() throws IOException {
        relay.close();
        mock.close();
    }
}
