package org.quorate.guest.lxc;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.quorate.filter.GuestPort;
import org.quorate.pve.formats.PropertyString;

/**
 * The value of {@code netN}: a veth pair. A text that is not set is empty, and such a number is 0.
 *
 * @param index the N of the key
 */
record NetworkDevice(
        int index, String name, String bridge, String hwaddr, long tag, long mtu, boolean firewall, Ip ip4, Ip ip6) {
    private static final String INTERFACE = "[A-Za-z0-9_][A-Za-z0-9_.-]{0,14}";
    private static final PropertyString FORMAT = new PropertyString(
            "",
            Set.of("name"),
            Set.of(
                    "bridge",
                    "hwaddr",
                    "ip",
                    "gw",
                    "ip6",
                    "gw6",
                    "tag",
                    "mtu",
                    "type",
                    "firewall",
                    "link_down",
                    "rate",
                    "trunks",
                    "host-managed"));

    /**
     * The settings for one IP version.
     *
     * @param method {@code static}, {@code dhcp}, {@code auto} or {@code manual}
     * @param address with its prefix length; empty unless the method is static
     */
    record Ip(int version, String method, String address, String gateway) {
        boolean isStatic() {
            return method.equals("static");
        }
    }

    static NetworkDevice parse(int index, String text) throws SettingException {
        var values = Syntax.properties(FORMAT, text);
        Syntax.refuse(values, "link_down", "rate", "trunks", "host-managed");
        Syntax.oneOf("type", values.getOrDefault("type", "veth"), "veth");
        boolean firewall = Syntax.flag(values, "firewall");
        var rule = "an interface name of at most 15 letters, digits, dots, hyphens and underscores";
        var name = Syntax.matching("name", values.getOrDefault("name", ""), INTERFACE, rule);
        var bridge = Syntax.matching("bridge", values.getOrDefault("bridge", ""), "|" + INTERFACE, rule);
        var hwaddr = Syntax.matching(
                "hwaddr",
                values.getOrDefault("hwaddr", ""),
                "|\\p{XDigit}[02468aceACE](:\\p{XDigit}{2}){5}",
                "a unicast MAC address, such as BC:24:11:00:00:01");
        long tag = values.containsKey("tag") ? Syntax.number("tag", values.get("tag"), 1, 4094) : 0;
        long mtu = values.containsKey("mtu") ? Syntax.number("mtu", values.get("mtu"), 68, 65535) : 0;
        if (tag != 0 && bridge.isEmpty()) {
            throw new SettingException("tag needs a bridge; add bridge=NAME");
        }
        if (firewall && bridge.isEmpty()) {
            throw new SettingException("firewall=1 needs a bridge; add bridge=NAME");
        }
        return new NetworkDevice(
                index,
                name,
                bridge,
                hwaddr,
                tag,
                mtu,
                firewall,
                ip(values, "ip", "gw", 4),
                ip(values, "ip6", "gw6", 6));
    }

    private static Ip ip(Map<String, String> values, String key, String gatewayKey, int version)
            throws SettingException {
        var text = values.getOrDefault(key, "manual");
        var gateway = values.getOrDefault(gatewayKey, "");
        if (text.equals("manual") || text.equals("dhcp") || (version == 6 && text.equals("auto"))) {
            if (!gateway.isEmpty()) {
                throw new SettingException(
                        gatewayKey + " needs a static address in " + key + "; set one or remove " + gatewayKey);
            }
            return new Ip(version, text, "", "");
        }
        var parts = text.split("/", -1);
        if (parts.length != 2) {
            throw new SettingException(
                    key + " must be ADDRESS/PREFIX, " + (version == 6 ? "auto, " : "") + "dhcp or manual");
        }
        Syntax.address(key, parts[0], version);
        long prefix = Syntax.number("the prefix length of " + key, parts[1], 1, version == 4 ? 32 : 128);
        if (!gateway.isEmpty()) {
            Syntax.address(gatewayKey, gateway, version);
        }
        return new Ip(version, "static", parts[0] + "/" + prefix, gateway);
    }

    List<Ip> ips() {
        return List.of(ip4, ip6);
    }

    /**
     * Chooses the host's interface name, and a missing MAC address, for the devices with {@code firewall=1}. The name is random like LXC's
     * own, because the interface of the last start may still exist.
     */
    static List<GuestPort> firewallPorts(long guest, List<NetworkDevice> networks) {
        int random = ThreadLocalRandom.current().nextInt();
        return networks.stream()
                .filter(NetworkDevice::firewall)
                .map(network -> new GuestPort(
                        network.index(),
                        "veth%08x%03d".formatted(random, network.index()),
                        network.hwaddr().isEmpty()
                                ? "02%08x%02x".formatted(guest, network.index()).replaceAll("..(?!$)", "$0:")
                                : network.hwaddr(),
                        network.ips().stream()
                                .filter(NetworkDevice.Ip::isStatic)
                                .map(ip -> ip.address().split("/", 2)[0])
                                .toList()))
                .toList();
    }
}
