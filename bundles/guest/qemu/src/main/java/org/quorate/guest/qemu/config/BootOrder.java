package org.quorate.guest.qemu.config;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The keys of the devices that the firmware tries, in order. Keys without a device have no effect. */
record BootOrder(List<String> keys) {
    private static final String DISK = "(ide|sata|scsi|virtio)[0-9]{1,2}";

    static BootOrder read(Settings settings, List<Drive> drives, List<Nic> nics) {
        var disk = settings.matching("bootdisk", DISK, "the key of a disk")
                .or(() -> drives.stream()
                        .filter(drive -> !drive.cdrom())
                        .map(Drive::key)
                        .findFirst());
        return settings.read("boot", text -> {
                    var fields = new Fields(text, "legacy");
                    var letters = fields.matching("legacy", "[acdn]{1,4}", "up to four of the letters a, c, d and n");
                    var order = fields.text("order");
                    fields.finish();
                    return order.isPresent() ? listed(order.get()) : legacy(letters.orElse("cdn"), disk, drives, nics);
                })
                .orElseGet(() -> legacy("cdn", disk, drives, nics));
    }

    private static BootOrder listed(String order) throws InvalidSetting {
        var keys = List.of(order.split(";", -1));
        for (var key : keys) {
            Fields.matching("each entry of order", key, DISK + "|net[0-9]{1,2}", "the key of a drive or NIC");
        }
        return new BootOrder(keys);
    }

    private static BootOrder legacy(String letters, Optional<String> disk, List<Drive> drives, List<Nic> nics) {
        return new BootOrder(letters.chars()
                .mapToObj(letter -> (char) letter)
                .flatMap(letter -> switch (letter) {
                    case 'c' -> disk.stream();
                    case 'd' -> drives.stream().filter(Drive::cdrom).map(Drive::key);
                    case 'n' -> nics.stream().map(Nic::key);
                    default -> Stream.<String>empty();
                })
                .toList());
    }

    Optional<Integer> index(String key) {
        return keys.contains(key) ? Optional.of(100 + keys.indexOf(key)) : Optional.empty();
    }
}
