package org.quorate.guest.qemu.config;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One address family of {@code ipconfigN}.
 *
 * @param address an address with its prefix length, {@code dhcp} or {@code auto}
 */
public record IpConfig(boolean ipv6, String address, Optional<String> gateway) {
    static List<IpConfig> parse(String text) throws InvalidSetting {
        var fields = new Fields(text, "");
        var families = new ArrayList<IpConfig>();
        family(fields, false).ifPresent(families::add);
        family(fields, true).ifPresent(families::add);
        fields.finish();
        return families.isEmpty() ? List.of(new IpConfig(false, "dhcp", Optional.empty())) : families;
    }

    private static Optional<IpConfig> family(Fields fields, boolean ipv6) throws InvalidSetting {
        var suffix = ipv6 ? "6" : "";
        var gateway = fields.text("gw" + suffix);
        var config = fields.matching(
                        "ip" + suffix,
                        "[^/]+/[^/]+|dhcp" + (ipv6 ? "|auto" : ""),
                        (ipv6 ? "auto, " : "") + "dhcp or ADDRESS/PREFIX")
                .map(address -> new IpConfig(ipv6, address, gateway));
        var fixed = config.filter(IpConfig::isStatic);
        if (fixed.isPresent()) {
            requireAddress("ip" + suffix, fixed.get().host(), ipv6);
            Fields.integer("the prefix length", fixed.get().prefix(), 0, ipv6 ? 128 : 32);
        }
        if (gateway.isPresent()) {
            if (fixed.isEmpty()) {
                throw new InvalidSetting(
                        "gw" + suffix + " needs a static address; add ip" + suffix + "=ADDRESS/PREFIX");
            }
            requireAddress("gw" + suffix, gateway.get(), ipv6);
        }
        return config;
    }

    static void requireAddress(String subject, String text, boolean ipv6) throws InvalidSetting {
        var rule = ipv6 ? "an IPv6 address" : "an IPv4 address";
        // The JDK also accepts abbreviations, brackets and zones.
        Fields.matching(subject, text, ipv6 ? "\\p{XDigit}*:[\\p{XDigit}:.]+" : "[0-9]+(\\.[0-9]+){3}", rule);
        try {
            var _ = InetAddress.ofLiteral(text);
        } catch (IllegalArgumentException _) {
            throw new InvalidSetting(subject + " must be " + rule + ", not '" + text + "'");
        }
    }

    /** Returns whether the configuration names the address. */
    public boolean isStatic() {
        return address.contains("/");
    }

    /** Returns a static address without its prefix length. */
    public String host() {
        return address.substring(0, address.indexOf('/'));
    }

    /** Returns the dotted mask of a static IPv4 address, or the prefix length of an IPv6 address. */
    public String netmask() {
        long mask = -1L << (32 - Integer.parseInt(prefix()));
        return ipv6
                ? prefix()
                : "%d.%d.%d.%d".formatted((mask >> 24) & 255, (mask >> 16) & 255, (mask >> 8) & 255, mask & 255);
    }

    private String prefix() {
        return address.substring(address.indexOf('/') + 1);
    }
}
