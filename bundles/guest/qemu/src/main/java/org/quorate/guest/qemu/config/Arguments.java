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
    /** A slot on bus 0, or on one of the bridges 1 to 4. */
    record Slot(int bus, int number) {
        static final Slot BALLOON = new Slot(0, 0x03);
        static final Slot SATA = new Slot(0, 0x07);
        static final Slot AGENT = new Slot(0, 0x08);
        static final Slot WATCHDOG = new Slot(0, 0x04);
        static final Slot USB = new Slot(1, 0x1b);
        static final Slot ENTROPY = new Slot(1, 0x1d);
        static final Slot SOUND = new Slot(2, 0x0c);

        static Slot nic(int index) {
            return index < 6 ? new Slot(0, 0x12 + index) : new Slot(1, index - 5);
        }

        static Slot virtioDisk(int index) {
            return index < 6 ? new Slot(0, 0x0a + index) : new Slot(2, index - 5);
        }

        static Slot scsiController(int index, Layout layout) {
            if (index < 2) {
                return new Slot(0, 0x05 + index);
            }
            return layout == Layout.PROXMOX ? new Slot(4, index - 1) : new Slot(2, 0x10 + index);
        }

        /** Bridge 3 takes the slot of the first shared SCSI controller, which a VM with these controllers lacks. */
        static Slot singleScsiController(int index) {
            return new Slot(3, index + 1);
        }
    }

    private final Layout layout;
    private final Board board;
    private final List<String> words = new ArrayList<>();
    private final Set<Integer> bridges = new TreeSet<>();

    Arguments(Layout layout, Board board) {
        this.layout = layout;
        this.board = board;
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
        device(device.at("pci." + slot.bus(), slot.number()));
    }

    void display(Option device) {
        device(board.q35() ? device.at("pcie.0", 0x01) : device.at("pci.0", 0x02));
    }

    /** Returns the options, preceded by the buses that they use. */
    List<String> toList() {
        var all = new Arguments(layout, board);
        Buses.of(layout, board, bridges).forEach(all::device);
        all.words.addAll(words);
        return all.words;
    }
}
