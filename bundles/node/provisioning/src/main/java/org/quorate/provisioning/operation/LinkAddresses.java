package org.quorate.provisioning.operation;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.config.LocalAddresses;
import org.quorate.config.NameResolver;
import org.quorate.provisioning.ProvisioningException;

/**
 * Resolves the link addresses that an operator enters. Only IP addresses are written to {@code corosync.conf}, so that a later change of
 * DNS or {@code /etc/hosts} cannot move a link.
 *
 * @param hostName the name of this machine; empty if it is unknown
 */
public record LinkAddresses(String hostName, NameResolver resolver, LocalAddresses machine) {
    /** Uses the name, the resolver and the interfaces of this machine. */
    public static LinkAddresses system() {
        return new LinkAddresses(systemHostName(), NameResolver.system(), LocalAddresses.system());
    }

    /** Reads the name from the kernel, because the JDK reports only a name that resolves. */
    private static String systemHostName() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        } catch (IOException e) {
            return "";
        }
    }

    /**
     * Returns the default address of link 0, which is that of the host name.
     *
     * @throws ProvisioningException if other nodes could not reach that address
     */
    public String defaultAddress(String command) throws ProvisioningException {
        var found = hostName.isEmpty() ? Optional.<InetAddress>empty() : preferred(hostName);
        if (found.isPresent() && !found.get().isLoopbackAddress()) {
            return found.get().getHostAddress();
        }
        throw ProvisioningException.usage(command + ": the host name " + hostName
                + found.map(LinkAddresses::resolvesToLoopback).orElse(" does not resolve to an address")
                + "; correct /etc/hosts, or use --link0 ADDRESS");
    }

    /**
     * Returns an IP address unchanged, and resolves a host name.
     *
     * @param option names the value in messages
     * @throws ProvisioningException if the name does not resolve
     */
    public String resolve(String option, String text, Consumer<String> warnings) throws ProvisioningException {
        if (isLiteral(text)) {
            return text;
        }
        var address = preferred(text)
                .orElseThrow(() -> ProvisioningException.usage(option + ": " + text
                        + " does not resolve to an address; correct /etc/hosts, or give an IP address"));
        if (address.isLoopbackAddress()) {
            warnings.accept(
                    option + ": " + text + resolvesToLoopback(address) + "; correct /etc/hosts, or give an IP address");
        }
        return address.getHostAddress();
    }

    /**
     * Resolves an address for an existing cluster. A name with both IPv4 and IPv6 addresses is returned unchanged, because the
     * {@code ip_version} of the cluster must choose between them.
     *
     * @throws ProvisioningException if the name does not resolve
     */
    public String resolveForCluster(String option, String text, Consumer<String> warnings)
            throws ProvisioningException {
        if (isLiteral(text) || !isDualStack(text)) {
            return resolve(option, text, warnings);
        }
        warnings.accept(option + ": " + text + " has IPv4 and IPv6 addresses, so the name is stored and the ip_version"
                + " of the cluster chooses; give an IP address to be independent of DNS");
        return text;
    }

    private boolean isDualStack(String name) {
        return resolver.resolve(name).stream()
                        .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                        .map(address -> address instanceof Inet4Address)
                        .distinct()
                        .count()
                > 1;
    }

    /** Refuses a resolved address that does not belong to this machine. */
    InetAddress requireLocal(String option, String address) throws ProvisioningException {
        var parsed = InetAddress.ofLiteral(address);
        if (!machine.contains(parsed)) {
            throw ProvisioningException.usage(option + ": " + address + " is not an address of this machine");
        }
        return parsed;
    }

    /** Prefers addresses that other nodes can reach, then those of this machine, then IPv4 as {@code ip_version: ipv4-6} does. */
    private Optional<InetAddress> preferred(String name) {
        return resolver.resolve(name).stream()
                .filter(address -> !address.isLinkLocalAddress() || address instanceof Inet4Address)
                .min(Comparator.comparing(InetAddress::isLoopbackAddress)
                        .thenComparing(address -> !machine.contains(address))
                        .thenComparing(address -> !(address instanceof Inet4Address)));
    }

    private static String resolvesToLoopback(InetAddress address) {
        return " resolves to the loopback address " + address.getHostAddress() + ", which other machines cannot reach";
    }

    private static boolean isLiteral(String text) {
        try {
            InetAddress.ofLiteral(text);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
