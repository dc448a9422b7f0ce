package org.quorate.guest.qemu.config;

import java.util.Optional;

/**
 * The build of OVMF that fits a VM's store of UEFI variables.
 *
 * @param large whether the flash has 4 MiB rather than 2
 * @param enrolled whether a new store has the keys for Secure Boot
 */
public record Firmware(boolean large, boolean enrolled, Optional<String> format) {
    /** The key of the disk that stores the variables. */
    public static final String KEY = "efidisk0";

    static final Firmware WITHOUT_DISK = new Firmware(true, false, Optional.empty());

    static Firmware parse(String text) throws InvalidSetting {
        var fields = new Fields(text, "file");
        Drive.volume(fields);
        var firmware = new Firmware(
                fields.choice("efitype", "2m", "4m").equals(Optional.of("4m")),
                fields.flag("pre-enrolled-keys", false),
                fields.choice("format", "raw", "qcow2", "vmdk"));
        fields.ignore("size", "ms-cert");
        fields.finish();
        return firmware;
    }

    /** Returns the name of the file with the initial variables. */
    public String template() {
        return "OVMF_VARS" + (large ? "_4M" : "") + (enrolled ? ".ms" : "") + ".fd";
    }

    /** Returns the size of the store. Its volume can be larger. */
    public int variableBytes() {
        return (large ? 528 : 128) * 1024;
    }

    /** Returns whether System Management Mode protects the variables, which only Q35 can do. */
    boolean secure(boolean q35) {
        return enrolled && q35;
    }

    String code(boolean q35) {
        return "OVMF_CODE" + (large ? "_4M" : "") + (secure(q35) ? ".secboot" : "") + ".fd";
    }
}
