package org.quorate.guest.qemu.cloudinit;

import jakarta.json.spi.JsonProvider;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.guest.qemu.config.CloudConfig;
import org.quorate.guest.qemu.config.IpConfig;

/** Generates the text of the files. The instance ID is a digest of it, so any change to the output makes all guests repeat their first boot. */
public final class Documents {
    private final StringBuilder text = new StringBuilder();

    private Documents() {}

    /** Returns the user data. */
    public static String user(CloudConfig config) {
        var out = new Documents();
        boolean root = config.user().equals(Optional.of("root"));
        out.line("#cloud-config");
        out.value("hostname:", config.hostname());
        out.line("manage_etc_hosts: true");
        out.value("fqdn:", config.fqdn());
        config.user().ifPresent(user -> out.value("user:", user));
        if (root) {
            out.line("disable_root: False");
        }
        config.password().ifPresent(password -> out.value("password:", password));
        out.list("", "ssh_authorized_keys:", config.keys());
        out.line("chpasswd:\n  expire: False");
        if (!root) {
            out.line("users:\n  - default");
        }
        if (config.upgrade()) {
            out.line("package_upgrade: true");
        }
        return out.text.toString();
    }

    /** Returns the network configuration. The host supplies the name servers and the search domains that the VM lacks. */
    public static String network(CloudConfig config, Resolver host) {
        var dns = new Resolver(
                config.nameservers().isEmpty() ? host.nameservers() : config.nameservers(),
                config.domains().isEmpty() ? host.domains() : config.domains());
        var out = new Documents();
        if (config.configDrive()) {
            out.addIfupdown(config, dns);
        } else {
            out.addVersion1(config, dns);
        }
        return out.text.toString();
    }

    /** Returns the metadata. */
    public static String meta(CloudConfig config, String instanceId) {
        if (!config.configDrive()) {
            return "instance-id: " + quote(instanceId) + "\n";
        }
        var json = JsonProvider.provider();
        var meta = json.createObjectBuilder()
                .add("uuid", instanceId)
                .add("network_config", json.createObjectBuilder().add("content_path", "/content/0000"));
        if (config.windows()) {
            config.password().ifPresent(password -> meta.add("admin_pass", password));
            var keys = json.createObjectBuilder();
            for (int index = 0; index < config.keys().size(); index++) {
                keys.add("key-" + index, config.keys().get(index));
            }
            meta.add("public_keys", keys);
        }
        return meta.build() + "\n";
    }

    private void addVersion1(CloudConfig config, Resolver dns) {
        line("version: 1\nconfig:");
        for (var nic : config.interfaces()) {
            line("  - type: physical");
            value("    name:", nic.name());
            value("    mac_address:", nic.mac());
            line("    subnets:");
            nic.families().forEach(this::addSubnet);
        }
        line("  - type: nameserver");
        if (dns.nameservers().isEmpty()) {
            line("    address: []"); // cloud-init requires the key
        }
        list("    ", "address:", dns.nameservers());
        list("    ", "search:", dns.domains());
    }

    private void addSubnet(IpConfig ip) {
        line("      - type: " + subnetType(ip));
        if (ip.isStatic() && ip.ipv6()) {
            value("        address:", ip.address());
        } else if (ip.isStatic()) {
            value("        address:", ip.host());
            value("        netmask:", ip.netmask());
        }
        ip.gateway().ifPresent(gateway -> value("        gateway:", gateway));
    }

    static String subnetType(IpConfig ip) {
        return switch (ip.address()) {
            case "dhcp" -> ip.ipv6() ? "dhcp6" : "dhcp4";
            case "auto" -> "ipv6_slaac";
            default -> ip.ipv6() ? "static6" : "static";
        };
    }

    private void addIfupdown(CloudConfig config, Resolver dns) {
        line("auto lo\niface lo inet loopback");
        for (var nic : config.interfaces()) {
            line("\nauto " + nic.name());
            for (var ip : nic.families()) {
                line("iface " + nic.name() + (ip.ipv6() ? " inet6 " : " inet ")
                        + (ip.isStatic() ? "static" : ip.address()));
                line("    hwaddress ether " + nic.mac());
                if (ip.isStatic()) {
                    line("    address " + ip.host() + "\n    netmask " + ip.netmask());
                }
                words("    gateway ", ip.gateway().stream().toList());
                words("    dns-nameservers ", dns.nameservers());
                words("    dns-search ", dns.domains());
            }
        }
    }

    private void words(String key, List<String> values) {
        if (!values.isEmpty()) {
            line(key + String.join(" ", values));
        }
    }

    private void list(String indent, String key, List<String> values) {
        if (!values.isEmpty()) {
            line(indent + key);
            values.forEach(value -> value(indent + "  -", value));
        }
    }

    private void value(String key, String value) {
        line(key + " " + quote(value));
    }

    private void line(String line) {
        text.append(line).append('\n');
    }

    /** Returns a double-quoted YAML scalar in ASCII, which is a string whatever it contains. */
    private static String quote(String value) {
        return value.codePoints()
                .mapToObj(c -> c < ' ' || c > '~'
                        ? "\\U%08x".formatted(c)
                        : (c == '"' || c == '\\' ? "\\" : "") + Character.toString(c))
                .collect(Collectors.joining("", "\"", "\""));
    }
}
