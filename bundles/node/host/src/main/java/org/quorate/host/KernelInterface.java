package org.quorate.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A network device of the running kernel.
 *
 * @param type {@code eth}, {@code bridge}, {@code bond}, {@code vlan}, {@code loopback} or {@code unknown}
 * @param members the ports of a bridge or bond, or the device below a VLAN
 * @param addresses in CIDR notation, without link-local addresses
 */
record KernelInterface(String name, String type, boolean up, List<String> members, List<String> addresses) {
    private static final String LOWER = "lower_";

    /** Lists the devices in a directory such as {@code /sys/class/net}. */
    static List<KernelInterface> list(Path devices) throws IOException {
        var found = new ArrayList<KernelInterface>();
        for (var name : names(devices)) {
            var device = devices.resolve(name);
            if (!Files.isDirectory(device)) {
                continue;
            }
            try {
                found.add(new KernelInterface(
                        name,
                        type(device),
                        (Long.decode(Files.readString(device.resolve("flags")).strip()) & 1) != 0,
                        names(device).stream()
                                .filter(link -> link.startsWith(LOWER))
                                .map(link -> link.substring(LOWER.length()))
                                .toList(),
                        addresses(name)));
            } catch (IOException _) {
                // The device was removed meanwhile.
            }
        }
        return found;
    }

    private static List<String> names(Path directory) throws IOException {
        try (var entries = Files.list(directory)) {
            return entries.map(entry -> String.valueOf(entry.getFileName()))
                    .sorted()
                    .toList();
        }
    }

    private static String type(Path device) throws IOException {
        var properties = Files.readAllLines(device.resolve("uevent"), ISO_8859_1);
        for (var type : List.of("bridge", "bond", "vlan")) {
            if (properties.contains("DEVTYPE=" + type)) {
                return type;
            }
        }
        return switch (Files.readString(device.resolve("type")).strip()) {
            case "1" -> "eth";
            case "772" -> "loopback";
            default -> "unknown";
        };
    }

    private static List<String> addresses(String name) throws IOException {
        var device = NetworkInterface.getByName(name);
        if (device == null) {
            return List.of();
        }
        return device.getInterfaceAddresses().stream()
                .filter(entry -> !entry.getAddress().isLinkLocalAddress())
                .map(entry ->
                        entry.getAddress().getHostAddress().split("%", 2)[0] + "/" + entry.getNetworkPrefixLength())
                .toList();
    }
}
