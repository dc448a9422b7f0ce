package org.quorate.guest.qemu.config;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The display, the serial ports and the guest agent's channel.
 *
 * @param agent the type of the channel: {@code virtio} or {@code isa}
 */
record Consoles(
        Display display, boolean tablet, Optional<String> keyboard, List<Integer> serials, Optional<String> agent) {
    /** The type of {@code vga}, and its memory in MiB; 0 for the default. */
    record Display(String type, int memory) {
        Optional<String> device() {
            return switch (type) {
                case "std" -> Optional.of("VGA");
                case "cirrus" -> Optional.of("cirrus-vga");
                case "vmware" -> Optional.of("vmware-svga");
                case "virtio" -> Optional.of("virtio-vga");
                default -> Optional.empty();
            };
        }
    }

    static Consoles read(Settings settings) {
        var serials = IntStream.range(0, 4)
                .filter(port -> settings.choice("serial" + port, "socket").isPresent())
                .boxed()
                .toList();
        var display = settings.read("vga", Consoles::display).orElse(new Display("std", 0));
        if (display.type().startsWith("serial")
                && serials.stream().noneMatch(port -> display.type().equals("serial" + port))) {
            settings.refuse("vga", "the VM has no " + display.type() + "; set it to socket");
        }
        var agent = settings.read("agent", Consoles::agent).flatMap(type -> type);
        if (agent.equals(Optional.of("isa")) && serials.size() == 4) {
            settings.refuse("agent", "type=isa needs a free serial port; use type=virtio");
        }
        return new Consoles(
                display,
                settings.flag("tablet", true),
                settings.matching("keyboard", "[a-z]{2}(-[a-z]{2})?", "a layout such as de or en-us"),
                serials,
                agent);
    }

    private static Display display(String text) throws InvalidSetting {
        var fields = new Fields(text, "type");
        var display = new Display(
                fields.choice(
                                "type", "std", "cirrus", "vmware", "virtio", "none", "serial0", "serial1", "serial2",
                                "serial3")
                        .orElse("std"),
                fields.number("memory", 4, 512, 0));
        fields.finish();
        return display;
    }

    private static Optional<String> agent(String text) throws InvalidSetting {
        var fields = new Fields(text, "enabled");
        boolean enabled = fields.flag("enabled", false);
        var type = fields.choice("type", "virtio", "isa").orElse("virtio");
        fields.ignore("fstrim_cloned_disks", "freeze-fs-on-backup", "freeze-fs");
        fields.finish();
        return enabled ? Optional.of(type) : Optional.empty();
    }
}
