package org.quorate.config.catchup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.quorate.config.AuthKey;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ConfigurationException;
import org.quorate.config.DeclaredTransports;
import org.quorate.config.FormerNames;
import org.quorate.config.LocalAddresses;
import org.quorate.config.NameResolver;
import org.quorate.config.Problem;

/**
 * The {@code corosync.conf} in a node's home.
 *
 * @param name the name with which the node was started; if empty, its addresses identify it
 */
public record LocalFile(Path path, Optional<String> name) {
    /** Reads the cluster key, even if the ring is not encrypted. Returns empty if there is no usable one. */
    public Optional<AuthKey> key(ClusterConfig own) {
        try {
            return Optional.of(AuthKey.require(own, path));
        } catch (ConfigurationException _) {
            return Optional.empty(); // the ring reports this if it needs the key
        }
    }

    /** Returns whether the file is valid and has at least this unsigned version. */
    public boolean hasVersion(long version) {
        try {
            return Long.compareUnsigned(ClusterConfig.load(path).configVersion(), version) >= 0;
        } catch (ConfigurationException _) {
            return false;
        }
    }

    /**
     * Replaces the file durably with a newer one, unless that has been done meanwhile. May block to resolve names.
     *
     * @throws ConfigurationException if this node could not start with the offered file; nothing is changed then
     */
    public void install(ClusterConfig own, Offer offer, DeclaredTransports transports) throws ConfigurationException {
        var next = ClusterConfig.parse(offer.text(), offer.source(), transports);
        if (next.configVersion() != offer.version() || !next.isNewerThan(own)) {
            throw refused(offer.source(), "does not have the announced config_version", "see the log of that node");
        }
        var machine = LocalAddresses.system();
        // As at any start, a link may come up later.
        var self = ClusterMembers.resolve(next, name, NameResolver.system(), machine, _ -> true)
                .local();
        if (self.addresses().values().stream().noneMatch(address -> machine.contains(address.getAddress()))) {
            throw refused(
                    offer.source(),
                    "gives node " + self.name() + " no address of this machine",
                    "configure the new addresses; if another machine has replaced this one, run 'pvecm leave --force'");
        }
        var formerNames = FormerNames.of(next.document()).ofNode(self.name());
        boolean renamed =
                own.nodes().stream().anyMatch(node -> formerNames.contains(FormerNames.withoutDomain(node.name())));
        boolean known = renamed
                || next.nodes().stream()
                        .filter(node -> node.name().equals(self.name()))
                        .anyMatch(node -> own.nodes().stream().anyMatch(former -> Removal.isSameNode(former, node)));
        if (!known) {
            throw refused(
                    offer.source(),
                    "lists this machine as a new node " + self.name(),
                    "join it with 'pvecm add HOST --force'");
        }
        AuthKey.read(next, path).ifPresent(AuthKey::clear);
        try {
            if (!hasVersion(offer.version())) {
                next.document().write(path);
            }
        } catch (IOException e) {
            throw refused(
                    path.toString(),
                    "cannot be written (" + e + ")",
                    "free disk space, or give this user write permission");
        }
    }

    private static ConfigurationException refused(String file, String problem, String remedy) {
        return new ConfigurationException(List.of(new Problem(file, 0, "", "", problem, remedy)));
    }
}
