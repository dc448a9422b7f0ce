package org.quorate.storage.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The files below {@code priv} with the secret options of a storage. */
public final class SecretFiles {
    private SecretFiles() {}

    /** Returns the path of the password, as in Proxmox VE. */
    public static String password(String storage) {
        return "priv/storage/" + storage + ".pw";
    }

    /** Returns the path of the other secrets. The file exists for each storage whose options a plugin has declared. */
    public static String options(String storage) {
        return "priv/storage/" + storage + ".secrets";
    }

    /** Returns the path of a Ceph keyring, as in Proxmox VE. */
    public static String keyring(String storage) {
        return "priv/ceph/" + storage + ".keyring";
    }

    /** Returns the well-formed keys of a Ceph keyring by user, without {@code client.}. Ceph would quote a malformed key in its errors. */
    public static Map<String, String> cephKeys(byte[] keyring) {
        var keys = new TreeMap<String, String>();
        var section = "";
        for (var line : lines(keyring)
                .map(text -> text.replaceAll("[#;].*|[\\s\"]", ""))
                .toList()) {
            if (line.startsWith("[")) {
                section = line;
            } else if (section.matches("\\[client\\..+]")
                    && line.matches("key=A[A-Za-z0-9+/]{37}(==|[A-Za-z0-9+/]{21}=)")) {
                keys.put(section.substring("[client.".length(), section.length() - 1), line.substring("key=".length()));
            }
        }
        return keys;
    }

    /** Returns the lines of a file, without a byte order mark. */
    public static Stream<String> lines(byte[] content) {
        return new String(content, UTF_8).replaceFirst("^\\uFEFF", "").lines();
    }

    /** Parses lines of the form {@code KEY VALUE}. */
    public static Map<String, String> parse(byte[] content) {
        var secrets = new TreeMap<String, String>();
        lines(content)
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(line -> line.split("\\s+", 2))
                .forEach(fields -> secrets.put(fields[0], fields.length == 2 ? fields[1] : ""));
        return secrets;
    }

    /** Formats the options that are not empty. */
    public static byte[] format(Map<String, String> secrets) {
        var text = new StringBuilder("# Secret options of a plugin's storage. Change them with pvesm set.\n");
        secrets.forEach((key, value) -> text.append(value.isEmpty() ? "" : key + " " + value + "\n"));
        return text.toString().getBytes(UTF_8);
    }
}
