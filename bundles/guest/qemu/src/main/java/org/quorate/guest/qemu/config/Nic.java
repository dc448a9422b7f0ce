package org.quorate.guest.qemu.config;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A bridged network interface.
 *
 * @param tag the VLAN; 0 for none
 * @param mtu the MTU that is advertised to the guest; 0 for none, 1 for that of the bridge
 */
public record Nic(
        int index,
        String model,
        String mac,
        String bridge,
        int tag,
        int mtu,
        int queues,
        boolean linkDown,
        boolean firewall) {
    private static final List<String> MODELS = List.of("virtio", "e1000", "e1000e", "rtl8139", "vmxnet3");

    /** Returns the key of the setting, which is also the ID of QEMU's device. */
    public String key() {
        return "net" + index;
    }

    static Nic parse(long guest, int index, String text) throws InvalidSetting {
        var fields = new Fields(text, "model");
        var model = fields.choice("model", MODELS.toArray(String[]::new));
        var mac = fields.text("macaddr");
        for (var name : MODELS) {
            var address = fields.text(name);
            if (address.isPresent() && (model.isPresent() || mac.isPresent())) {
                throw new InvalidSetting("the model or the MAC address is given twice; use only MODEL=MAC");
            }
            if (address.isPresent()) {
                model = Optional.of(name);
                mac = address;
            }
        }
        var bridge = fields.matching("bridge", "[A-Za-z0-9][A-Za-z0-9_.-]{0,14}", "the name of an interface");
        int tag = fields.number("tag", 1, 4094, 0);
        int mtu = fields.number("mtu", 1, 65520, 0);
        int queues = fields.number("queues", 0, 64, 1);
        boolean linkDown = fields.flag("link_down", false);
        boolean firewall = fields.flag("firewall", false);
        fields.ignoreIfZero("rate");
        fields.finish();
        if (model.isEmpty()) {
            throw new InvalidSetting("the model is missing; begin with one of " + String.join(", ", MODELS));
        }
        if (bridge.isEmpty()) {
            throw new InvalidSetting("a NIC without a bridge is not supported; add bridge=NAME");
        }
        if (!model.get().equals("virtio") && (mtu > 0 || queues > 1)) {
            throw new InvalidSetting("mtu and queues need the model virtio; remove them or change the model");
        }
        if (mtu > 1 && mtu < 576) {
            throw new InvalidSetting("mtu must be at least 576, or 1 for the MTU of the bridge");
        }
        var address = Fields.matching(
                "the MAC address",
                mac.orElseGet(() -> derivedMac(guest, index)),
                "\\p{XDigit}[02468aceACE](:\\p{XDigit}{2}){5}",
                "a unicast address such as 02:00:00:12:34:56");
        return new Nic(
                index,
                model.get(),
                address.toLowerCase(Locale.ROOT),
                bridge.get(),
                tag,
                mtu,
                queues,
                linkDown,
                firewall);
    }

    /** Returns a locally administered address that is unique in the cluster, and the same on each node. */
    private static String derivedMac(long guest, int index) {
        return "02%08x%02x".formatted(guest, index).replaceAll("..(?!$)", "$0:");
    }
}
