package org.quorate.guest.qemu.config;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The chipset, the memory and the clock.
 *
 * @param machine QEMU's name of the machine type, with or without a version
 * @param memory in MiB
 * @param system the value of {@code ostype}
 * @param creation the version of QEMU with which the VM was created
 */
record Board(
        String machine,
        int memory,
        boolean balloon,
        boolean numa,
        boolean mergePages,
        boolean acpi,
        boolean reboot,
        String system,
        Optional<Version> creation,
        String clockBase,
        boolean driftFix) {
    private static final int MAX_MEMORY = 64 << 20;

    static Board read(Settings settings) {
        int memory = settings.read(
                        "memory",
                        text -> Fields.integer("the size in MiB", text.replaceFirst("^current=", ""), 16, MAX_MEMORY))
                .orElse(512);
        var system = settings.choice(
                        "ostype", "other", "l24", "l26", "solaris", "wxp", "w2k", "w2k3", "w2k8", "wvista", "win7",
                        "win8", "win10", "win11")
                .orElse("other");
        var clock = settings.flag("localtime", system.startsWith("w")) ? "localtime" : "utc";
        var start = settings.matching(
                "startdate",
                "now|[0-9]{4}-[0-9]{2}-[0-9]{2}(T[0-9]{2}:[0-9]{2}:[0-9]{2})?",
                "now, or a date such as 2026-01-31T12:00:00");
        boolean arm = settings.choice("arch", "x86_64", "aarch64").equals(Optional.of("aarch64"));
        int balloon = settings.number("balloon", 0, memory, memory);
        if (balloon > 0 && balloon < memory) {
            settings.note("balloon", "memory is never reclaimed, so the VM keeps " + memory + " MiB");
        }
        return new Board(
                settings.read("machine", text -> machine(text, arm)).orElse(arm ? "virt" : "pc"),
                memory,
                balloon > 0,
                settings.flag("numa", false),
                settings.flag("allow-ksm", true),
                settings.flag("acpi", true),
                settings.flag("reboot", true),
                system,
                settings.read("meta", Board::creation).flatMap(version -> version),
                start.filter(date -> !date.equals("now")).orElse(clock),
                settings.flag("tdf", false) || system.startsWith("w"));
    }

    private static String machine(String text, boolean arm) throws InvalidSetting {
        var fields = new Fields(text, "type");
        Optional<String> type = fields.matching(
                "type",
                arm
                        ? "virt(-[0-9]{1,2}\\.[0-9]{1,2})?(\\+pve[0-9]+)?"
                        : "pc|q35|pc(-i440fx|-q35)?-[0-9]{1,2}(\\.[0-9]{1,2}){1,2}(\\+pve[0-9]+)?",
                arm ? "virt for aarch64" : "pc, q35, or a version such as pc-q35-7.2");
        fields.finish();
        return type.orElse(arm ? "virt" : "pc")
                .replaceFirst("\\+pve.*", "")
                .replaceFirst("^pc-(?=[0-9])", "pc-i440fx-");
    }

    /** Ignores what it does not understand, because {@code meta} is only a record. */
    private static Optional<Version> creation(String meta) {
        return Stream.of(meta.split(",", -1))
                .map(String::strip)
                .filter(part -> part.startsWith("creation-qemu="))
                .findFirst()
                .flatMap(part -> Version.parse(part.substring(part.indexOf('=') + 1)));
    }

    boolean windows() {
        return system.startsWith("w");
    }

    /** Returns the machine version for Windows, which treats the devices of another version as new ones. */
    Optional<Version> pinnedVersion() {
        return windows() && !isVersioned()
                ? Optional.of(creation.filter(version -> !version.isBefore(new Version(9, 1)))
                        .orElse(new Version(5, 1)))
                : Optional.empty();
    }

    /** Returns whether Linux was installed before QEMU 6.1 switched Q35 to ACPI hot plugging, which renames ens18 to enp6s18. */
    boolean hasNativeHotplug() {
        return q35()
                && system.equals("l26")
                && !isVersioned()
                && creation.map(version -> version.isBefore(new Version(6, 1))).orElse(true);
    }

    private boolean isVersioned() {
        return machine.contains("-");
    }

    /** Returns the version that {@code machine} names. */
    Optional<Version> version() {
        return isVersioned() ? Version.parse(machine.substring(machine.lastIndexOf('-') + 1)) : Optional.empty();
    }

    boolean arm() {
        return machine.startsWith("virt");
    }

    boolean q35() {
        return machine.contains("q35");
    }
}
