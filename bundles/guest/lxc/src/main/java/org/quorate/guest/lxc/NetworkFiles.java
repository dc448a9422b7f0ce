package org.quorate.guest.lxc;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Writes the addresses of a container in the format of its distribution: ifupdown or systemd-networkd. */
final class NetworkFiles {
    private static final String INTERFACES = "/etc/network/interfaces";
    private static final String NETWORKD = "systemd-networkd.service";
    private static final Pattern OS_ID = Pattern.compile("(?m)^ID=\"?(\\w+)");
    private static final Pattern STANZA = Pattern.compile("iface|auto|allow-.*|mapping|source|source-directory|rename");
    private static final Set<String> MANAGED_OPTIONS = Set.of("address", "netmask", "gateway", "broadcast", "network");

    private NetworkFiles() {}

    /** Writes the files, and returns false if the distribution's format is unknown. */
    static boolean write(ContainerSettings settings, ContainerRoot root) throws IOException {
        var type = settings.text("ostype", "");
        switch (type.isEmpty() ? detect(root) : type) {
            case "alpine", "debian", "devuan" -> {
                if (!settings.networks().isEmpty()) {
                    root.write(
                            INTERFACES,
                            interfaces(
                                    settings.networks(),
                                    root.read(INTERFACES).orElse("auto lo\niface lo inet loopback\n")));
                }
            }
            case "arch", "archlinux", "fedora", "ubuntu" -> {
                for (var network : settings.networks()) {
                    root.write("/etc/systemd/network/" + network.name() + ".network", networkd(network));
                }
                if (!settings.networks().isEmpty()) {
                    root.link(
                            "/etc/systemd/system/multi-user.target.wants/" + NETWORKD,
                            Path.of("/lib/systemd/system", NETWORKD));
                    // The first boot applies the presets, which may disable the service.
                    root.write("/etc/systemd/system-preset/00-quorate.preset", "enable " + NETWORKD + "\n");
                }
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    private static String detect(ContainerRoot root) throws IOException {
        var release = root.read("/etc/os-release").orElse("") + "\n"
                + root.read("/usr/lib/os-release").orElse("");
        return OS_ID.matcher(release)
                .results()
                .map(match -> match.group(1))
                .findFirst()
                .orElse("");
    }

    /** Replaces the methods and addresses of the devices. Other stanzas and options stay, as does a stanza whose method is manual. */
    static String interfaces(List<NetworkDevice> networks, String old) {
        var pending = new LinkedHashMap<String, String>();
        for (var network : networks) {
            for (var ip : network.ips()) {
                var head = "iface " + network.name() + (ip.version() == 4 ? " inet" : " inet6");
                if (!ip.method().equals("manual")) {
                    pending.put(
                            head,
                            head + " " + ip.method() + "\n" + line("\taddress ", ip.address())
                                    + line("\tgateway ", ip.gateway()));
                }
            }
        }
        var text = new StringBuilder();
        var automatic = new HashSet<String>();
        boolean managed = false;
        for (var line : old.lines().toList()) {
            var words = List.of(line.strip().split("\\s+"));
            if (STANZA.matcher(words.getFirst()).matches()) {
                var stanza = pending.remove(String.join(" ", words.subList(0, Math.min(3, words.size()))));
                managed = stanza != null;
                text.append(managed ? stanza : line + "\n");
                if (words.getFirst().equals("auto")) {
                    automatic.addAll(words.subList(1, words.size()));
                }
            } else if (!managed || !MANAGED_OPTIONS.contains(words.getFirst())) {
                text.append(line).append('\n');
            }
        }
        pending.values().forEach(stanza -> text.append('\n').append(stanza));
        for (var network : networks) {
            if (network.ips().stream().anyMatch(ip -> !ip.method().equals("manual")) && automatic.add(network.name())) {
                text.append("\nauto ").append(network.name()).append('\n');
            }
        }
        return text.toString();
    }

    private static String networkd(NetworkDevice network) {
        boolean dhcp4 = network.ip4().method().equals("dhcp");
        boolean dhcp6 = network.ip6().method().equals("dhcp");
        var text = new StringBuilder("[Match]\nName=" + network.name() + "\n\n[Network]\n");
        text.append(line("DHCP=", dhcp4 && dhcp6 ? "yes" : dhcp4 ? "ipv4" : dhcp6 ? "ipv6" : "no"));
        text.append(line("IPv6AcceptRA=", dhcp6 || network.ip6().method().equals("auto") ? "yes" : "no"));
        network.ips().forEach(ip -> text.append(line("Address=", ip.address())));
        network.ips().forEach(ip -> text.append(line("\n[Route]\nGatewayOnLink=yes\nGateway=", ip.gateway())));
        return text.toString();
    }

    private static String line(String prefix, String value) {
        return value.isEmpty() ? "" : prefix + value + "\n";
    }
}
