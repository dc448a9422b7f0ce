package org.quorate.guest.qemu.config;

import java.util.Optional;

/**
 * The build of OVMF that fits a VM's store of UEFI variables.
 *
 * @param large whether the flash has 4 MiB rather than 2
 * @param enrolled whether a new store has the keys for Secure Boot
 * @param arm whether the VM is of the architecture aarch64, whose flash has 64 MiB
 */
public record Firmware(boolean large, boolean enrolled, Optional<String> format, boolean arm) {
    /** The key of the disk that stores the variables. */
    public static final String KEY = "efidisk0";

    static Firmware parse(String text, boolean arm) throws InvalidSetting {
        var fields = new Fields(text, "file");
        Drive.volume(fields);
        var firmware = new Firmware(
                fields.choice("efitype", "2m", "4m").equals(Optional.of("4m")),
                fields.flag("pre-enrolled-keys", false),
                fields.choice("format", "raw", "qcow2", "vmdk"),
                arm);
        fields.ignore("size", "ms-cert");
        fields.finish();
        return firmware;
    }

    /** Returns the name of the file with the initial variables. */
    public String template() {
        return (arm ? "AAVMF_VARS" : large ? "OVMF_VARS_4M" : "OVMF_VARS") + (enrolled ? ".ms" : "") + ".fd";
    }

    /** Returns the size of the store. Its volume can be larger. */
    public int variableBytes() {
        return arm ? 64 << 20 : (large ? 528 : 128) * 1024;
    }

    /** Returns whether System Management Mode protects the variables, which only Q35 can do. */
    boolean secure(boolean q35) {
        return enrolled && q35;
    }

    String code(boolean q35) {
        return arm ? "AAVMF_CODE.fd" : "OVMF_CODE" + (large ? "_4M" : "") + (secure(q35) ? ".secboot" : "") + ".fd";
    }
}
