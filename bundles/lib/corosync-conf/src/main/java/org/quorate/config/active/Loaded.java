package org.quorate.config.active;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.quorate.config.AuthKey;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ConfigurationException;
import org.quorate.config.DeclaredTransports;
import org.quorate.config.LocalAddresses;
import org.quorate.config.NameResolver;
import org.quorate.config.plan.Configured;
import org.quorate.node.NodeHome;

/** Checks a configuration as this node would use it. */
record Loaded(NodeHome home, boolean ownRing, BundleContext context) {
    /** Of a node that starts: whoever needs the key says what is wrong with it. */
    Configured first() throws ConfigurationException {
        var cluster = ClusterConfig.load(home.configFile(), transports());
        Optional<String> key;
        try {
            key = key(cluster);
        } catch (ConfigurationException _) {
            key = Optional.empty();
        }
        return new Configured(cluster, members(cluster, _ -> true), key);
    }

    Configured read(Path file, Configured inUse) throws ConfigurationException {
        return of(ClusterConfig.load(file, transports()), inUse);
    }

    /** Checks a change. A link that is down must not block it, so only new addresses of this node have to exist. */
    Configured of(ClusterConfig cluster, Configured inUse) throws ConfigurationException {
        var known = inUse.members().local().addresses().values().stream()
                .map(InetSocketAddress::getAddress)
                .toList();
        return new Configured(cluster, members(cluster, known::contains), key(cluster));
    }

    /** Includes the JARs in {@code deploy}, which are not installed yet while the node starts. An external corosync uses none of them. */
    DeclaredTransports transports() {
        var declared = DeclaredTransports.NONE;
        if (!ownRing) {
            return declared;
        }
        for (var bundle : context.getBundles()) {
            declared = declared.withBundle(
                    "bundle " + bundle.getSymbolicName(), bundle.getHeaders("").get(Constants.PROVIDE_CAPABILITY));
        }
        return declared.withDirectory(home.root().resolve("deploy"));
    }

    private ClusterMembers members(ClusterConfig cluster, Predicate<InetAddress> mayBeMissing)
            throws ConfigurationException {
        return ClusterMembers.resolve(
                cluster, home.name(), NameResolver.system(), LocalAddresses.system(), mayBeMissing);
    }

    private Optional<String> key(ClusterConfig cluster) throws ConfigurationException {
        if (!ownRing) {
            return Optional.empty();
        }
        return AuthKey.read(cluster, home.configFile()).map(key -> {
            var fingerprint = key.fingerprint();
            key.clear();
            return fingerprint;
        });
    }
}
