package org.quorate.guest.qemu.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Collects options, and places PCI devices. An address depends only on the device's key, so that a guest's interface names survive
 * changes to other devices. Changing an address breaks live migration between releases.
 */
final class Arguments {
    /** A slot on bus 0, or on one of the bridges 1 to 3. */
    record Slot(int bus, int number) {
        static final Slot BALLOON = new Slot(0, 0x03);
        static final Slot SATA = new Slot(0, 0x07);
        static final Slot AGENT = new Slot(0, 0x08);

        static Slot nic(int index) {
            return index < 6 ? new Slot(0, 0x12 + index) : new Slot(1, index - 5);
        }

        static Slot virtioDisk(int index) {
            return index < 6 ? new Slot(0, 0x0a + index) : new Slot(2, index - 5);
        }

        static Slot scsiController(int index) {
            return index < 2 ? new Slot(0, 0x05 + index) : new Slot(2, 0x10 + index);
        }

        /** Bridge 3 takes the slot of the first shared SCSI controller, which a VM with these controllers lacks. */
        static Slot singleScsiController(int index) {
            return new Slot(3, index + 1);
        }
    }

    private static final List<Integer> BRIDGE_SLOTS = List.of(0x1e, 0x1f, 0x05);

    private final boolean q35;
    private final List<String> words = new ArrayList<>();
    private final Set<Integer> bridges = new TreeSet<>();

    Arguments(boolean q35) {
        this.q35 = q35;
    }

    void add(String option, Object value) {
        words.add(option);
        words.add(value.toString());
    }

    void add(String flag) {
        words.add(flag);
    }

    void device(Option device) {
        add("-device", device);
    }

    void device(Option device, Slot slot) {
        if (slot.bus() > 0) {
            bridges.add(slot.bus());
        }
        device(at(device, "pci." + slot.bus(), slot.number()));
    }

    void display(Option device) {
        device(q35 ? at(device, "pcie.0", 0x01) : at(device, "pci.0", 0x02));
    }

    private static Option at(Option device, String bus, int slot) {
        return device.with("bus", bus).with("addr", "0x" + Integer.toHexString(slot));
    }

    /** Returns the options, preceded by the buses that they use. */
    List<String> toList() {
        var all = new Arguments(q35);
        if (q35) {
            // The four empty ports make pci.0 the sixth bus, so that Linux names net0 enp6s18, as on Proxmox VE.
            for (int port = 0; port < 4; port++) {
                all.device(new Option("pcie-root-port")
                        .with("id", "port" + port)
                        .with("chassis", 0x10 + port)
                        .with("multifunction", true)
                        .with("bus", "pcie.0")
                        .with("addr", "0x1c." + port));
            }
            all.device(at(new Option("i82801b11-bridge").with("id", "legacy"), "pcie.0", 0x1e));
            all.device(at(bridge(0), "legacy", 0x01));
        }
        bridges.forEach(bus -> all.device(at(bridge(bus), "pci.0", BRIDGE_SLOTS.get(bus - 1))));
        all.words.addAll(words);
        return all.words;
    }

    private static Option bridge(int bus) {
        return new Option("pci-bridge").with("id", "pci." + bus).with("chassis_nr", bus + 1);
    }
}
