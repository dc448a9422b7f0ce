package org.quorate.shell.server;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.felix.gogo.runtime.CommandProcessorImpl;
import org.apache.felix.service.command.CommandProcessor;
import org.apache.felix.service.command.Converter;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.config.KnownNodes;
import org.quorate.node.NodeHome;
import org.quorate.node.NodeIdentity;
import org.quorate.shell.audit.CommandAudit;
import org.quorate.shell.guard.DeclaredCommands;
import org.quorate.shell.guard.PluginConverters;
import org.quorate.shell.wire.FrameChannel;
import org.quorate.spi.command.Table;
import org.quorate.threads.Supervised;

/** Listens on the socket of the node and serves each client on a thread of its own. */
@Component(
        service = {},
        immediate = true,
        reference = { // no session starts before these
            @Reference(name = "audit", service = CommandAudit.class),
            @Reference(name = "operations", service = DeclaredCommands.class)
        })
public final class ShellServer {
    private static final Logger LOG = System.getLogger(ShellServer.class.getName());

    /** More shells than that are a client in a loop. */
    private static final int MAX_CONVERSATIONS = 64;

    /** A command that is interrupted has that long to end. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final NodeHome home;
    private final NodeSession.Factory sessions;
    private final SocketPlace place;
    private final ServerSocketChannel server;
    private final Set<Conversation> conversations = ConcurrentHashMap.newKeySet();

    @Reference(policy = ReferencePolicy.DYNAMIC)
    volatile List<Converter> converters = List.of();

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable NodeIdentity identity;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable KnownNodes nodes;

    /** Listens from now on. */
    @Activate
    public ShellServer(@Reference NodeHome home, @Reference CommandProcessor processor) throws IOException {
        this.home = home;
        var gogo = (CommandProcessorImpl) processor;
        this.sessions = new NodeSession.Factory(gogo, new PluginConverters(gogo, () -> converters), this::nodeNames);
        this.place = SocketPlace.in(home.run());
        this.server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        server.bind(UnixDomainSocketAddress.of(place.socket()));
        Files.setPosixFilePermissions(place.socket(), PosixFilePermissions.fromString("rw-------"));
        Thread.ofPlatform().daemon().name("shell-accept").start(Supervised.restarting(this::accept));
    }

    /** Returns when no command of a client runs any more: what Gogo does at a command's end needs Gogo. */
    @Deactivate
    void close() throws IOException {
        server.close();
        conversations.forEach(Conversation::end);
        place.remove();
        try {
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            for (Conversation conversation : conversations) {
                if (!conversation.awaitEnd(Duration.ofNanos(deadline - System.nanoTime()))) {
                    LOG.log(Level.WARNING, "shell: stopped, but a command did not finish within {0}", PATIENCE);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // stopped by a command of one of its own clients
        } finally {
            sessions.converters().close();
        }
    }

    private Map<String, String> nodeNames() {
        return Optional.ofNullable(nodes).stream()
                .flatMap(known -> known.members().nodes().stream())
                .collect(Collectors.toMap(
                        node -> Integer.toUnsignedString(node.nodeId()),
                        node -> Table.printable(node.name()),
                        (first, _) -> first));
    }

    private void accept() {
        while (server.isOpen()) {
            try {
                SocketChannel client = server.accept();
                if (conversations.stream().filter(Conversation::isConnected).count() >= MAX_CONVERSATIONS) {
                    LOG.log(Level.WARNING, "shell: {0} clients are connected; rejected another one", MAX_CONVERSATIONS);
                    client.close();
                    continue;
                }
                serve(client);
            } catch (ClosedChannelException _) {
                return; // the bundle stops
            } catch (IOException e) {
                LOG.log(Level.WARNING, "shell: {0}: {1}", place.socket(), e.getMessage());
            }
        }
    }

    private void serve(SocketChannel client) {
        var known = identity;
        var node = known != null ? known.name() : home.name().orElse("localhost");
        var conversation = new Conversation(new FrameChannel(client), sessions, home, node);
        conversations.add(conversation);
        if (!server.isOpen()) {
            conversation.end(); // it came while the others were ended
        }
        conversation.start(() -> conversations.remove(conversation));
    }
}
