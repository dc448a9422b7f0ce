package org.quorate.guest.qemu.config;

import java.util.Optional;

/** The TPM of a VM: version 2.0 or 1.2. */
public record Tpm(boolean version2) {
    /** The key of the volume that stores the state. */
    public static final String KEY = "tpmstate0";

    /** The name of the emulator's socket. */
    public static final String SOCKET = "tpm";

    static Tpm parse(String text) throws InvalidSetting {
        var fields = new Fields(text, "file");
        Drive.volume(fields);
        var tpm = new Tpm(fields.choice("version", "v1.2", "v2.0").equals(Optional.of("v2.0")));
        fields.choice("format", "raw");
        fields.ignore("size");
        fields.finish();
        return tpm;
    }
}
