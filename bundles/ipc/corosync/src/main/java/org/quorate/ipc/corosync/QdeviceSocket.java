package org.quorate.ipc.corosync;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.config.ActiveConfiguration;
import org.quorate.ipc.SystemAccounts;
import org.quorate.node.NodeHome;
import org.quorate.spi.quorum.QuorumDevice;

/** Serves the socket of {@code corosync-qdevice} while a QDevice is configured, if the node runs as root and with its own ring. */
@Component(
        service = {},
        immediate = true)
public final class QdeviceSocket {
    private static final System.Logger LOG = System.getLogger(QdeviceSocket.class.getName());
    private static final Path SOCKET = Path.of("/run/corosync-qdevice/corosync-qdevice.sock");

    @Reference(policy = ReferencePolicy.DYNAMIC)
    private volatile List<QuorumDevice> devices = List.of();

    private @Nullable QdeviceServer server;

    /** Creates the component. The argument only selects the engine. */
    @Activate
    public QdeviceSocket(@Reference(target = "(" + NodeHome.ENGINE + "=totem)") NodeHome home) {}

    @Reference(updated = "configure")
    synchronized void configure(ActiveConfiguration configuration) {
        if (configuration
                .cluster()
                .quorum()
                .device()
                .filter(device -> device.model().equals("net"))
                .isEmpty()) {
            close();
        } else if (server == null && SystemAccounts.ownUser() == 0) {
            try {
                server = new QdeviceServer(SOCKET, this::status);
            } catch (IOException e) {
                LOG.log(
                        Level.WARNING,
                        "ipc qdevice: cannot serve {0} ({1}); the vote is not affected; remove the cause and restart the node",
                        SOCKET,
                        e.toString());
            }
        }
    }

    private Optional<String> status(boolean verbose) {
        return devices.stream()
                .flatMap(device -> device.toolStatus(verbose).stream())
                .findFirst();
    }

    @Deactivate
    synchronized void close() {
        try (var _ = server) {
            server = null;
        } catch (IOException e) {
            LOG.log(Level.WARNING, "ipc qdevice: cannot remove {0} ({1}); delete it", SOCKET, e.toString());
        }
    }
}
