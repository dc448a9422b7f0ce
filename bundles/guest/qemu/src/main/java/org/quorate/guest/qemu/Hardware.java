package org.quorate.guest.qemu;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.quorate.guest.qemu.config.Layout;

/**
 * What the target of a live migration must share with the source, in addition to the configuration.
 *
 * @param machine the versioned machine type, such as {@code pc-i440fx-7.2}
 * @param firmwareBytes the size of the flash with OVMF's code; empty under SeaBIOS, or if the source does not report it
 */
public record Hardware(String machine, Accelerator accelerator, Layout layout, OptionalLong firmwareBytes) {
    /** Returns the entries that the source sends. */
    public Map<String, String> describe() {
        var entries = new HashMap<>(Map.of("accelerator", accelerator.name(), "layout", layout.id()));
        entries.put(machineKey(layout), machine);
        firmwareBytes.ifPresent(bytes -> entries.put("firmware-bytes", Long.toString(bytes)));
        return entries;
    }

    /** Parses the entries of {@link #describe}, or those of release 0.2.0. */
    public static Hardware parse(Map<String, String> entries) throws IOException {
        var name = entries.getOrDefault("layout", Layout.RELEASE_0_2.id());
        var layout = Layout.of(name)
                .orElseThrow(() ->
                        new IOException("the hardware layout '" + name + "' is not supported; upgrade this node"));
        var machine = entries.getOrDefault(machineKey(layout), "");
        var accelerator = Stream.of(Accelerator.values())
                .filter(value -> value.name().equals(entries.get("accelerator")))
                .findFirst();
        if (!machine.matches("[a-z][a-z0-9.+_-]*") || accelerator.isEmpty()) {
            throw new IOException("the source's machine type or accelerator is not supported");
        }
        var bytes = entries.getOrDefault("firmware-bytes", "");
        return new Hardware(
                machine,
                accelerator.get(),
                layout,
                bytes.matches("[0-9]{1,18}") ? OptionalLong.of(Long.parseLong(bytes)) : OptionalLong.empty());
    }

    /** Release 0.2.0 ignores {@code layout}, but refuses a description without {@code machine} before it starts a process. */
    private static String machineKey(Layout layout) {
        return layout == Layout.RELEASE_0_2 ? "machine" : "machine-type";
    }
}
