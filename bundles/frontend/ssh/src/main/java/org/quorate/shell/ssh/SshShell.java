package org.quorate.shell.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Duration;
import java.util.List;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.util.net.SshdSocketAddress;
import org.apache.sshd.core.CoreModuleProperties;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.auth.password.UserAuthPasswordFactory;
import org.apache.sshd.server.auth.pubkey.UserAuthPublicKeyFactory;
import org.apache.sshd.server.channel.ChannelSession;
import org.apache.sshd.server.forward.ForwardingFilter;
import org.apache.sshd.server.keyprovider.SimpleGeneratorHostKeyProvider;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.KnownNodes;
import org.quorate.node.NodeHome;
import org.quorate.status.ClusterStatus;
import org.quorate.support.DurableFiles;

/**
 * Listens for SSH clients, if the node was asked to. A client gets the prompt of this node, or runs one command, or is passed on to the
 * same server of another node, as {@code ssh -J} does it; nothing else is forwarded.
 */
@Component(service = SshShell.class, immediate = true)
@GogoCommand(
        scope = "ssh",
        function = {"port"})
public final class SshShell {
    private static final System.Logger LOG = System.getLogger(SshShell.class.getName());

    /** Framework property: {@code PORT} or {@code ADDRESS:PORT}; 0: any that is free. Without it nothing listens. */
    private static final String LISTEN = "quorate.ssh";

    /** Among the values of a node: {@code HOST:PORT}. */
    private static final String PLACE = "ssh";

    private static final String KEY_TYPE = "EC";
    private static final int KEY_BITS = 256;
    private static final Duration IDLE = Duration.ofHours(1);

    static {
        // SSHD then uses its own instance of Bouncy Castle, and does not register it JVM-wide, where it would outlive
        // its bundle.
        System.setProperty("org.apache.sshd.security.provider.BC.useNamed", "false");
    }

    private final ClusterStatus status;

    /** Null without {@code --ssh}, because creating a server loads much of SSHD and Bouncy Castle. */
    private final @Nullable SshServer server;

    private final SessionGuard guard;

    /** Listens from now on. */
    @Activate
    public SshShell(
            BundleContext context,
            @Reference NodeHome home,
            @Reference KnownNodes nodes,
            @Reference ClusterStatus status,
            @Reference Users users)
            throws IOException {
        this.status = status;
        this.guard = new SessionGuard(users);
        var listen = context.getProperty(LISTEN);
        if (listen == null) {
            server = null;
            return;
        }
        server = SshServer.setUpDefaultServer();
        int colon = listen.lastIndexOf(':');
        var local = nodes.members().local().addresses().firstEntry().getValue().getAddress();
        server.setHost(colon > 0 ? listen.substring(0, colon) : "0.0.0.0");
        server.setPort(Integer.parseInt(listen.substring(colon + 1)));
        var key = new SimpleGeneratorHostKeyProvider(
                Files.createDirectories(home.state()).resolve("ssh_host_key")) {
            @Override
            protected void writeKeyPair(KeyPair pair, Path file) throws IOException, GeneralSecurityException {
                var draft = file.resolveSibling(file.getFileName() + ".new");
                super.writeKeyPair(pair, draft);
                DurableFiles.publish(draft, file);
            }
        };
        key.setAlgorithm(KEY_TYPE);
        key.setKeySize(KEY_BITS);
        server.setKeyPairProvider(key);
        server.setPasswordAuthenticator(users);
        server.setPublickeyAuthenticator(users);
        server.setUserAuthFactories(List.of(
                UserAuthPublicKeyFactory.INSTANCE, InteractiveLogin.factory(users), UserAuthPasswordFactory.INSTANCE));
        server.addSessionListener(users);
        server.addSessionListener(guard);
        server.setShellFactory(channel -> command(channel, home, ""));
        server.setCommandFactory((channel, command) -> command(channel, home, command));
        server.setForwardingFilter(new OnlyToNodes(status));
        CoreModuleProperties.IDLE_TIMEOUT.set(server, IDLE);
        server.start();
        boolean everywhere = InetAddress.getByName(server.getHost()).isAnyLocalAddress();
        var host = everywhere ? local.getHostAddress() : server.getHost();
        status.put(PLACE, (host + ":" + server.getPort()).getBytes(UTF_8));
        LOG.log(Level.INFO, "ssh: listening on {0}:{1}", host, Integer.toString(server.getPort()));
    }

    private NodeCommand command(ChannelSession channel, NodeHome home, String command) throws IOException {
        guard.admit(channel.getSession());
        return new NodeCommand(home.run(), command);
    }

    @Deactivate
    void close() throws IOException {
        guard.close();
        if (server != null && server.isStarted()) {
            status.put(PLACE, new byte[0]);
            server.stop(true);
        }
    }

    /** Of all addresses that it listens on. */
    @Descriptor("Shows the SSH port of this node's shell")
    public int port() {
        if (server == null) {
            throw new IllegalStateException(
                    "this node does not listen for SSH; start it with 'quorate node --ssh 2022'");
        }
        return server.getPort();
    }

    /** Lets clients go on to the shell of any other node, and nowhere else. */
    private record OnlyToNodes(ClusterStatus status) implements ForwardingFilter {
        @Override
        public boolean canConnect(Type type, SshdSocketAddress address, Session session) {
            var wanted = address.getHostName() + ":" + address.getPort();
            return type == Type.Direct
                    && status.nodes().stream()
                            .flatMap(node -> status.value(node.nodeId(), PLACE).stream())
                            .anyMatch(place -> new String(place, UTF_8).equals(wanted));
        }

        @Override
        public boolean canListen(SshdSocketAddress address, Session session) {
            return false;
        }

        @Override
        public boolean canForwardAgent(Session session, String requestType) {
            return false;
        }

        @Override
        public boolean canForwardX11(Session session, String requestType) {
            return false;
        }
    }
}
