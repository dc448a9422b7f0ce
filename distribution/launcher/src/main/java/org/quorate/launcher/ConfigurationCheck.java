package org.quorate.launcher;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.config.AuthKey;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ConfigurationException;
import org.quorate.config.DeclaredTransports;
import org.quorate.config.LocalAddresses;
import org.quorate.config.NameResolver;
import org.quorate.config.Problem;
import org.quorate.input.IoErrors;

/** Everything about {@code corosync.conf} that can be known before the node starts. */
public final class ConfigurationCheck {
    private ConfigurationCheck() {}

    /**
     * Reads, checks, resolves.
     *
     * @param ownRing whether the node needs the key of the cluster itself
     * @throws StartException with all problems at once
     */
    static ClusterMembers members(Path file, Optional<String> name, boolean ownRing, HomeDirectories home)
            throws StartException {
        try {
            ClusterConfig config = ClusterConfig.load(file, ownRing ? transports(home) : DeclaredTransports.NONE);
            if (ownRing) {
                AuthKey.read(config, file).ifPresent(AuthKey::clear);
            }
            return ClusterMembers.resolve(config, name, NameResolver.system(), LocalAddresses.system(), _ -> true);
        } catch (ConfigurationException e) {
            throw configuration(e);
        }
    }

    /**
     * A node whose file was lost must not act as if it had never had a cluster.
     *
     * @throws StartException if its tree still has the file
     */
    static void neverHadOne(HomeDirectories home) throws StartException {
        if (ProvisioningBridge.isStored(
                home.root(), home.defaultConfig().getFileName().toString())) {
            throw new StartException(
                    StartException.CONFIGURATION,
                    List.of(
                            home.defaultConfig()
                                    + " is missing, but the cluster file system of this node contains one, so the node belongs to a cluster; restore the file with 'quorate export --home "
                                    + home.root()
                                    + " DIR' and copy authkey from another node, or start with --local, or make the node standalone with 'pvecm leave'"));
        }
    }

    /**
     * Whether a node that runs here can go on with that text.
     *
     * @throws StartException with all that keeps it from that
     */
    public static void usable(String text, String name, HomeDirectories home) throws StartException {
        try {
            bindable(ClusterMembers.resolve(
                    ClusterConfig.parse(text, "the new corosync.conf", transports(home)),
                    Optional.of(name),
                    NameResolver.system(),
                    LocalAddresses.system()));
        } catch (ConfigurationException e) {
            throw configuration(e);
        }
    }

    /** Checks that the text is valid and lists this node. Its addresses may still be missing or in use. */
    static void resolvable(String text, String source, Optional<String> name, HomeDirectories home)
            throws StartException {
        try {
            var config = ClusterConfig.parse(text, source, transports(home));
            var _ = ClusterMembers.resolve(config, name, NameResolver.system(), LocalAddresses.system(), _ -> true);
        } catch (ConfigurationException e) {
            throw configuration(e);
        }
    }

    /** Returns the declarations of the bundles that a node with this home would install. */
    static DeclaredTransports transports(HomeDirectories home) {
        var deployed = DeclaredTransports.NONE.withDirectory(home.deploy());
        String distribution = System.getProperty("quorate.distribution");
        return distribution == null ? deployed : deployed.withDirectory(Path.of(distribution, "system"));
    }

    private static StartException configuration(ConfigurationException e) {
        return new StartException(
                StartException.CONFIGURATION,
                e.problems().stream().map(Problem::toString).toList());
    }

    /**
     * Binds each address of the local node for a moment, for an early and clear error. Skips addresses that are not configured yet:
     * the transport binds them when they appear.
     *
     * @throws StartException with all that cannot be bound
     */
    static void bindable(ClusterMembers members) throws StartException {
        List<String> problems = new ArrayList<>();
        members.local().addresses().forEach((link, address) -> {
            try {
                if (LocalAddresses.system().contains(address.getAddress())) {
                    bind(address);
                }
            } catch (BindException e) {
                problems.add(refused(link, address, e));
            } catch (IOException e) {
                problems.add("link " + link + ": " + text(address) + ": " + IoErrors.describe(e));
            }
        });
        if (!problems.isEmpty()) {
            throw new StartException(StartException.ENVIRONMENT, problems);
        }
    }

    private static void bind(InetSocketAddress address) throws SocketException {
        DatagramSocket socket = new DatagramSocket(null);
        try (socket) {
            socket.setReuseAddress(false);
            socket.bind(address);
        }
    }

    private static String refused(int link, InetSocketAddress address, BindException e) {
        boolean inUse = String.valueOf(e.getMessage()).contains("in use");
        return "link " + link + ": "
                + (inUse
                        ? "UDP port " + text(address) + " is in use by another process; stop it (ss -ulpn shows it),"
                                + " or set another mcastport"
                        : text(address) + " cannot be bound (" + e.getMessage() + "); correct ring" + link
                                + "_addr of this node, or assign the address to an interface");
    }

    private static String text(InetSocketAddress address) {
        return address.getAddress().getHostAddress() + ":" + address.getPort();
    }
}
