package org.quorate.guest.qemu.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What identifies a VM to its operating system and in the process list.
 *
 * @param smbios the fields of the SMBIOS system information
 * @param generation the VM generation ID, or {@code auto}
 */
record Identity(Optional<String> name, Map<String, String> smbios, Optional<String> generation) {
    static Identity read(Settings settings) {
        return new Identity(
                settings.read("name", name -> name),
                settings.read("smbios1", Identity::smbios).orElse(Map.of()),
                settings.matching("vmgenid", "0|1|" + Fields.UUID, "a UUID, or 0 for none")
                        .filter(id -> !id.equals("0"))
                        .map(id -> id.equals("1") ? "auto" : id));
    }

    private static Map<String, String> smbios(String text) throws InvalidSetting {
        var fields = new Fields(text, "");
        var values = new TreeMap<String, String>();
        fields.matching("uuid", Fields.UUID, "a UUID").ifPresent(uuid -> values.put("uuid", uuid));
        boolean encoded = fields.flag("base64", false);
        for (var key : List.of("family", "manufacturer", "product", "serial", "sku", "version")) {
            var value = fields.text(key);
            if (value.isPresent()) {
                values.put(key, encoded ? decode(key, value.get()) : value.get());
            }
        }
        fields.finish();
        return values;
    }

    private static String decode(String key, String value) throws InvalidSetting {
        String text;
        try {
            text = new String(Base64.getDecoder().decode(value), UTF_8);
        } catch (IllegalArgumentException _) {
            throw new InvalidSetting(key + " must be Base64, because base64=1 is set");
        }
        if (text.chars().anyMatch(Character::isISOControl)) {
            throw new InvalidSetting(key + " contains a control character; remove it");
        }
        return text;
    }
}
