package org.quorate.guest.qemu.config;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The display, the serial ports and the guest agent's channel. */
record Consoles(
        Display display, boolean tablet, Optional<String> keyboard, List<Integer> serials, Optional<Channel> agent) {
    /** The guest agent's channel, which is a serial port or a virtio port, and whether snapshots freeze the file systems. */
    record Channel(boolean isa, boolean freeze) {}

    /** The type of {@code vga}, and its memory in MiB; 0 for the default. */
    record Display(String type, int memory) {
        Optional<String> device() {
            return switch (type) {
                case "std" -> Optional.of("VGA");
                case "cirrus" -> Optional.of("cirrus-vga");
                case "qxl", "qxl2", "qxl3", "qxl4" -> Optional.of("qxl-vga");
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
        noteSpice(settings, display);
        var agent = settings.read("agent", text -> agent(settings, text)).flatMap(type -> type);
        if (agent.filter(Channel::isa).isPresent() && serials.size() == 4) {
            settings.refuse("agent", "type=isa needs a free serial port; use type=virtio");
        }
        return new Consoles(
                display,
                settings.flag("tablet", true),
                settings.matching("keyboard", "[a-z]{2}(-[a-z]{2})?", "a layout such as de or en-us"),
                serials,
                agent);
    }

    private static void noteSpice(Settings settings, Display display) {
        if (display.type().startsWith("qxl")) {
            settings.note("vga", "one screen is served over VNC, because SPICE is not supported");
        }
        settings.withoutEffect(
                "spice_enhancements", "(foldersharing=0|videostreaming=off|,){0,3}", "SPICE is not supported");
        for (int port = 0; port < 14; port++) {
            if (settings.ignoreIf("usb" + port, "(usb3=[01],)?(host=)?spice(,usb3=[01])?")) {
                settings.note("usb" + port, "has no effect; SPICE is not supported");
            }
        }
    }

    private static Display display(String text) throws InvalidSetting {
        var fields = new Fields(text, "type");
        var display = new Display(
                fields.choice(
                                "type", "std", "cirrus", "vmware", "virtio", "qxl", "qxl2", "qxl3", "qxl4", "none",
                                "serial0", "serial1", "serial2", "serial3")
                        .orElse("std"),
                fields.number("memory", 4, 512, 0));
        fields.finish();
        return display;
    }

    private static Optional<Channel> agent(Settings settings, String text) throws InvalidSetting {
        var fields = new Fields(text, "enabled");
        boolean enabled = fields.flag("enabled", false);
        var type = fields.choice("type", "virtio", "isa").orElse("virtio");
        boolean freeze =
                fields.flag("freeze-fs", fields.flag("guest-fsfreeze", fields.flag("freeze-fs-on-backup", true)));
        if (fields.flag("fstrim_cloned_disks", false)) {
            settings.note("agent", "fstrim_cloned_disks has no effect; use the agent's command fstrim");
        }
        fields.finish();
        return enabled ? Optional.of(new Channel(type.equals("isa"), freeze)) : Optional.empty();
    }
}
