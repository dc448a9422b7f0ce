package org.quorate.pve.formats;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The keys of guest configurations and the types of their values. Property strings, such as disks, are text. */
final class GuestKeys {
    private enum Kind {
        TEXT,
        BOOLEAN,
        INTEGER,
        FRACTION,
        VM_MEMORY
    }

    private static final Map<String, Kind> VM = new HashMap<>();
    private static final Map<String, Kind> CONTAINER = new HashMap<>();

    static {
        for (var keys : List.of(VM, CONTAINER)) {
            add(keys, Kind.TEXT, "arch hookscript lock nameserver ostype parent searchdomain snapstate startup tags");
            add(keys, Kind.BOOLEAN, "onboot protection template");
            add(keys, Kind.INTEGER, "cores cpuunits snaptime");
            add(keys, Kind.FRACTION, "cpulimit");
            addNumbered(keys, Map.of("net", 32, "unused", 256));
        }
        add(VM, Kind.TEXT, """
                affinity agent amd-sev args audio0 bios boot bootdisk cdrom cicustom cipassword citype ciuser cpu
                efidisk0 hotplug hugepages intel-tdx ivshmem keyboard machine meta name rng0 running-nets-host-mtu
                runningcpu runningmachine scsihw smbios1 spice_enhancements sshkeys startdate tpmstate0 vga vmgenid
                vmstate vmstatestorage watchdog""");
        add(VM, Kind.BOOLEAN, "acpi allow-ksm autostart ciupgrade freeze keephugepages kvm localtime numa reboot");
        add(VM, Kind.BOOLEAN, "tablet tdf");
        add(VM, Kind.INTEGER, "balloon migrate_speed shares smp sockets vcpus");
        add(VM, Kind.FRACTION, "migrate_downtime");
        add(VM, Kind.VM_MEMORY, "memory");
        addNumbered(VM, Map.of("ide", 4, "sata", 6, "scsi", 31, "virtio", 16, "virtiofs", 10, "ipconfig", 32));
        addNumbered(VM, Map.of("hostpci", 16, "numa", 8, "parallel", 3, "serial", 4, "usb", 15));

        add(CONTAINER, Kind.TEXT, "cmode entrypoint env features hostname rootfs timezone");
        add(CONTAINER, Kind.BOOLEAN, "console debug unprivileged");
        add(CONTAINER, Kind.INTEGER, "memory swap tty");
        addNumbered(CONTAINER, Map.of("dev", 256, "mp", 256));
    }

    private GuestKeys() {}

    private static void add(Map<String, Kind> keys, Kind kind, String names) {
        Values.list(names).forEach(name -> keys.put(name, kind));
    }

    private static void addNumbered(Map<String, Kind> keys, Map<String, Integer> counts) {
        counts.forEach((prefix, count) -> {
            for (int number = 0; number < count; number++) {
                keys.put(prefix + number, Kind.TEXT);
            }
        });
    }

    private static Map<String, Kind> of(GuestType type) {
        return type == GuestType.QEMU ? VM : CONTAINER;
    }

    static Set<String> names(GuestType type) {
        return of(type).keySet();
    }

    /** Converts a value to a {@code String}, {@code Boolean}, {@code Long} or {@code Double}. An unknown key has text. */
    static Object convert(GuestType type, String key, String value) throws FormatException {
        return switch (of(type).getOrDefault(key, Kind.TEXT)) {
            case TEXT -> value;
            case BOOLEAN -> Values.bool(value).orElseThrow(() -> new FormatException(key + " must be 0 or 1"));
            case INTEGER -> Long.valueOf(require(key, value, "[0-9]{1,12}", "a whole number"));
            case FRACTION -> number(require(key, value, "[0-9]{1,9}(\\.[0-9]{1,18})?", "a number, such as 1.5"));
            case VM_MEMORY -> require(key, value, "(current=)?[0-9]{1,12}", "a whole number of MiB");
        };
    }

    private static Object number(String value) {
        if (value.contains(".")) {
            return Double.valueOf(value);
        }
        return Long.valueOf(value);
    }

    private static String require(String key, String value, String pattern, String rule) throws FormatException {
        if (!value.matches(pattern)) {
            throw new FormatException(key + " must be " + rule);
        }
        return value;
    }
}
