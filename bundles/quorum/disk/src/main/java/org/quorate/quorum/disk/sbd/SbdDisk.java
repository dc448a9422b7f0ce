package org.quorate.quorum.disk.sbd;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.config.FormerNames;
import org.quorate.quorum.disk.io.BlockDevice;

/** The slots and mailboxes of an SBD device. Thread-safe; each call accesses the storage and may block indefinitely. */
public final class SbdDisk implements Closeable {
    private final BlockDevice device;
    private final SbdHeader header;
    private final Supplier<FormerNames> formerNames;

    private SbdDisk(BlockDevice device, SbdHeader header, Supplier<FormerNames> formerNames) {
        this.formerNames = formerNames;
        this.device = device;
        this.header = header;
    }

    /** Opens a formatted device. */
    public static SbdDisk open(BlockDevice.Opener opener, Path path) throws IOException {
        return open(opener, path, () -> FormerNames.NONE);
    }

    /** Opens a formatted device, on which a renamed node has the same slot under any of its names. */
    public static SbdDisk open(BlockDevice.Opener opener, Path path, Supplier<FormerNames> formerNames)
            throws IOException {
        var device = opener.open(path);
        try {
            var header = SbdHeader.read(device)
                    .orElseThrow(() -> new IOException(
                            path + " is not an SBD device; check the path, or format it with 'quorate sbd create'"));
            if (device.sectors() < slotSector(header.slots())) {
                throw new IOException("the %d slots of %s extend beyond its end; use a device of at least 4 MiB"
                        .formatted(header.slots(), path));
            }
            return new SbdDisk(device, header, formerNames);
        } catch (IOException | RuntimeException failure) {
            device.close();
            throw failure;
        }
    }

    /** Returns the path for messages. */
    public String name() {
        return device.name();
    }

    /** Returns the header as it was when the device was opened. */
    public SbdHeader header() {
        return header;
    }

    /** Reads all slots, including the free ones. */
    public List<SbdSlot> slots() throws IOException {
        var data = ByteBuffer.wrap(device.read(slotSector(0), 2 * header.slots()));
        return IntStream.range(0, header.slots())
                .mapToObj(index -> decode(index, data, index))
                .toList();
    }

    /** Reads one slot and its mailbox. */
    public SbdSlot slot(int index) throws IOException {
        if (index < 0 || index >= header.slots()) {
            throw new IOException("%s has no slot %d; use 0 to %d".formatted(name(), index, header.slots() - 1));
        }
        return decode(index, ByteBuffer.wrap(device.read(slotSector(index), 2)), 0);
    }

    private SbdSlot decode(int index, ByteBuffer data, int position) {
        int size = header.sectorBytes();
        return SbdSlot.decode(
                index, data.slice(2 * position * size, size), data.slice((2 * position + 1) * size, size));
    }

    /** Returns whether two names are those of one node. */
    public boolean isSameNode(String one, String other) {
        var names = formerNames.get();
        return names.current(one).equalsIgnoreCase(names.current(other));
    }

    /** Returns whether a slot has the current or a former name of a node. */
    public boolean belongsTo(SbdSlot slot, String node) {
        return slot.used() && isSameNode(slot.node(), node);
    }

    /**
     * Finds a node's slot.
     *
     * @throws IOException also if the node has several, because sender and reader might then use different mailboxes
     */
    public Optional<SbdSlot> find(String node) throws IOException {
        var found = slots().stream().filter(slot -> belongsTo(slot, node)).toList();
        if (found.size() > 1) {
            var numbers =
                    found.stream().map(slot -> String.valueOf(slot.index())).collect(Collectors.joining(" and "));
            throw new IOException("%s has the slots %s on %s; free the unused one with 'quorate sbd release SLOT'"
                    .formatted(node, numbers, name()));
        }
        return found.stream().findFirst();
    }

    /** Finds a node's slot, and fails if it has none. */
    public SbdSlot require(String node) throws IOException {
        return find(node)
                .orElseThrow(() -> new IOException(
                        "%s has no slot on %s; check the name, and run 'quorate sbd status' on that node"
                                .formatted(node, name())));
    }

    /**
     * Writes a node's name into the first free slot, and empties its mailbox. Another node may claim the same slot at
     * the same time, so the caller waits for the header's allocate timeout and then calls {@link #find}.
     */
    public void claim(String node) throws IOException {
        if (!TextField.fits(node)) {
            throw new IOException("the node name %s is too long for an SBD slot; use at most %d bytes"
                    .formatted(node, TextField.BYTES - 1));
        }
        var free = slots().stream()
                .filter(slot -> !slot.used())
                .findFirst()
                .orElseThrow(() -> new IOException(
                        name() + " has no free slot; free that of a removed node with 'quorate sbd release SLOT'"));
        if (free.message().command() != SbdMessage.Command.CLEAR) send(free, SbdMessage.NONE);
        device.write(
                slotSector(free.index()),
                SbdSlot.encode(node, header.sectorBytes()).array());
    }

    /** Stores the record of the slot's reader. */
    public void publish(SbdSlot slot, ReaderRecord reader) throws IOException {
        var sector = SbdSlot.encode(slot.node(), header.sectorBytes());
        reader.encode(sector);
        device.write(slotSector(slot.index()), sector.array());
    }

    /** Replaces the content of a slot's mailbox. */
    public void send(SbdSlot slot, SbdMessage message) throws IOException {
        device.write(slotSector(slot.index()) + 1, message.encode(header.sectorBytes()));
    }

    /** Empties a slot's mailbox if it still holds the given message. */
    public void withdraw(SbdSlot slot, SbdMessage message) throws IOException {
        if (slot(slot.index()).message().equals(message)) send(slot, SbdMessage.NONE);
    }

    /** Frees a slot and empties its mailbox. */
    public void release(SbdSlot slot) throws IOException {
        device.write(slotSector(slot.index()), new byte[2 * header.sectorBytes()]);
    }

    private static long slotSector(int index) {
        return 1 + 2L * index;
    }

    @Override
    public void close() {
        device.close();
    }
}
