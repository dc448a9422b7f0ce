package org.quorate.guest.qemu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.guest.qemu.TinyGuest.TIMEOUT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalLong;
import org.quorate.storage.Volume;

/** Boot sectors that keep incrementing the first word of the eight pages from address 0x8000. */
enum BusyGuest {
    /** Never leaves its loop, so nothing flushes the TLB. */
    MEMORY("ebf2"),
    /** Also changes each page of another 512 KiB. */
    MORE_MEMORY("b80010" + "8ec02666ff060000" + "0500013d009075f0" + "ebdf"),
    /** Writes the first page to the second sector of its disk on each timer tick. */
    DISK("b80103b90200b600bb0080cd13" + "f4" + "ebe4"),
    /** Writes that page to its first and then its second disk, without a break. */
    TWO_DISKS("b90200bb0080" + "b80103ba8000cd13" + "b80103ba8100cd13" + "ebdc");

    private static final String COUNT = "31c08ed88ec0fb" // ds = es = 0; sti
            + "bb0080" // loop: bx = 0x8000
            + "66ff0781c3001075f7"; // do inc dword [bx] while (bx += 0x1000)

    private final String rest;

    BusyGuest(String rest) {
        this.rest = rest;
    }

    Volume disk(Path file, int size) throws IOException {
        var bytes = Arrays.copyOf(HexFormat.of().parseHex(COUNT + rest), size);
        bytes[510] = 0x55;
        bytes[511] = (byte) 0xaa;
        return TinyGuest.volume(Files.write(file, bytes), "raw");
    }

    static long count(Machines machines) throws IOException, InterruptedException {
        var dump = TinyGuest.human(machines, "xp /1wu 0x8000");
        return Long.parseLong(dump.substring(dump.indexOf(':') + 1).strip());
    }

    /** Waits until the guest has completed another round of its loop. */
    static void awaitProgress(Machines machines) throws IOException, InterruptedException {
        long start = System.nanoTime();
        for (long before = count(machines); count(machines) < before + 2; ) {
            assertThat(System.nanoTime() - start).as("the guest counts").isLessThan(TIMEOUT.toNanos());
        }
    }

    static Volume empty(Path file, String format, long bytes) throws IOException, InterruptedException {
        Program.QEMU_IMG.run(List.of("create", "-f", format, file.toString(), Long.toString(bytes)), TIMEOUT);
        return new Volume(
                "test:" + file.getFileName(), file, format, "images", bytes, OptionalLong.of(TinyGuest.ID), false);
    }
}
