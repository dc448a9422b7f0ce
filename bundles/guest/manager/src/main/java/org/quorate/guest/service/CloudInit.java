package org.quorate.guest.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.SecureRandom;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.Crypt;
import org.apache.commons.codec.digest.Sha2Crypt;

/** Prepares the cloud-init settings, from which the runtime generates the drive. */
final class CloudInit {
    static final long VOLUME_BYTES = 4 << 20;

    private static final String PASSWORD = "cipassword";
    private static final Pattern HASH = Pattern.compile("\\$([156]|2[aby]|y)(\\$[^$\\s]+){2,3}");

    private CloudInit() {}

    /**
     * Replaces a new password with its hash, except for Windows, which needs the text. The stored hash is kept for the same password and
     * for the mask that the API returns, because another hash makes the guest repeat its first boot.
     */
    static void hashPassword(Map<String, String> changes, Map<String, String> current) {
        var stored = current.getOrDefault(PASSWORD, "");
        boolean windows = changes.getOrDefault("ostype", current.getOrDefault("ostype", ""))
                .startsWith("w");
        changes.computeIfPresent(PASSWORD, (_, text) -> {
            if (!stored.isEmpty() && text.equals("*".repeat(10))) {
                return stored;
            }
            if (windows || HASH.matcher(text).matches()) {
                return text;
            }
            // A hash with rounds=N could take hours to check.
            boolean same = stored.matches("\\$[56]\\$[./0-9A-Za-z]{1,16}\\$[^$]+")
                    && Crypt.crypt(text, stored).equals(stored);
            return same ? stored : Sha2Crypt.sha256Crypt(text.getBytes(UTF_8), null, new SecureRandom());
        });
    }
}
