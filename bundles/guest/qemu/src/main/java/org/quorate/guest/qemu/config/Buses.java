package org.quorate.guest.qemu.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Lists the bridges and built-in controllers of a layout. Changing one breaks live migration between releases. */
final class Buses {
    private static final List<Integer> BRIDGE_SLOTS = List.of(0x1e, 0x1f, 0x05);
    private static final int ROOT_PORTS = 4;

    private final List<Option> devices = new ArrayList<>();

    private Buses() {}

    /**
     * Returns the devices, each after its bus.
     *
     * @param used the numbers of the bridges that have a device
     */
    static List<Option> of(Layout layout, Board board, Set<Integer> used) {
        var buses = new Buses();
        if (board.arm()) {
            buses.devices.add(bridge(0, 6).at("pcie.0", 0x01));
        }
        switch (layout) {
            case PROXMOX -> buses.addProxmox(board.q35(), used);
            case RELEASE_0_2 -> buses.addReleased(board.q35(), used);
        }
        return buses.devices;
    }

    private void addProxmox(boolean q35, Set<Integer> used) {
        if (q35) {
            addUsb("ehci", "0x1d", 1);
            addUsb("ehci-2", "0x1a", 4);
            devices.add(new Option("ich9-intel-hda").with("id", "audio0").at("pcie.0", 0x1b));
            // The root ports take the buses 1 to 4 and the legacy bridge bus 5, so Linux names net0 enp6s18.
            for (int port = 1; port <= ROOT_PORTS; port++) {
                devices.add(rootPort("ich9-pcie-port-" + port, port, port - 1).with("port", port));
            }
            addLegacyBridge();
            for (int bus = 0; bus <= 3; bus++) {
                devices.add(bridge(bus, bus + 1).at("legacy", bus + 1));
            }
        } else {
            var present = new TreeSet<>(Set.of(1, 2));
            used.stream().filter(bus -> bus == 3).forEach(present::add);
            present.forEach(bus -> devices.add(bridge(bus, bus).at("pci.0", BRIDGE_SLOTS.get(bus - 1))));
        }
        if (used.contains(4)) {
            devices.add(bridge(4, q35 ? 5 : 4).at("pci.1", 0x1c));
        }
    }

    /** Adds an EHCI controller with its three UHCI companions. */
    private void addUsb(String id, String slot, int firstCompanion) {
        devices.add(function(new Option("ich9-usb-ehci" + (firstCompanion / 3 + 1)).with("id", id), slot, 7));
        for (int i = 0; i < 3; i++) {
            var companion = new Option("ich9-usb-uhci" + (firstCompanion + i))
                    .with("id", "uhci-" + (firstCompanion + i))
                    .with("masterbus", id + ".0")
                    .with("firstport", 2 * i);
            devices.add(function(companion, slot, i));
        }
    }

    private void addReleased(boolean q35, Set<Integer> used) {
        if (q35) {
            for (int port = 0; port < ROOT_PORTS; port++) {
                devices.add(rootPort("port" + port, 0x10 + port, port));
            }
            addLegacyBridge();
            devices.add(bridge(0, 1).at("legacy", 0x01));
        }
        used.forEach(bus -> devices.add(bridge(bus, bus + 1).at("pci.0", BRIDGE_SLOTS.get(bus - 1))));
    }

    private void addLegacyBridge() {
        devices.add(new Option("i82801b11-bridge").with("id", "legacy").at("pcie.0", 0x1e));
    }

    private static Option rootPort(String id, int chassis, int function) {
        return function(new Option("pcie-root-port").with("id", id).with("chassis", chassis), "0x1c", function);
    }

    private static Option function(Option device, String slot, int function) {
        return device.with("multifunction", true).with("bus", "pcie.0").with("addr", slot + "." + function);
    }

    private static Option bridge(int bus, int chassis) {
        return new Option("pci-bridge").with("id", "pci." + bus).with("chassis_nr", chassis);
    }
}
