package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.codec.digest.HmacUtils;
import org.quorate.access.files.TreeFiles;

/** Issues and verifies CSRF tokens, {@code TIME:PROOF}. Quorate's token belongs to one ticket, and that of Proxmox VE to a user. */
record CsrfTokens(TreeFiles files) {
    private static final String SECRET = "pve-www.key";
    private static final Pattern FORM = Pattern.compile("([0-9A-F]{8}):.+");

    /** Uses Quorate's format until a Proxmox node has created the secret. */
    String issue(String ticket, TicketFormat format) {
        var time = ticket.split(":", 4)[2];
        return ofProxmox(ticket, time, format)
                .orElseGet(() -> time + ":" + base64(DigestUtils.sha256("csrf " + ticket)));
    }

    /** Accepts Quorate's format in addition to the given one. The ticket must be valid. */
    boolean isValid(String ticket, String token, TicketFormat format, Instant now) {
        if (isEqual(issue(ticket, TicketFormat.QUORATE), token)) {
            return true;
        }
        var parts = FORM.matcher(token);
        return parts.matches()
                && Tickets.isCurrent(parts.group(1), Tickets.VALIDITY, now)
                && ofProxmox(ticket, parts.group(1), format)
                        .filter(known -> isEqual(known, token))
                        .isPresent();
    }

    private Optional<String> ofProxmox(String ticket, String time, TicketFormat format) {
        if (format != TicketFormat.PROXMOX) {
            return Optional.empty();
        }
        var user = ticket.split(":", 3)[1];
        return files.content(SECRET)
                .filter(secret -> secret.length > 0)
                .map(secret -> hmac("\0", secret)) // Java refuses the empty key, which HMAC pads with zeros
                .map(key -> time + ":" + hmac(key, (time + ":" + user).getBytes(UTF_8)));
    }

    private static String hmac(String key, byte[] content) {
        return base64(new HmacUtils("HmacSHA256", key).hmac(content));
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().withoutPadding().encodeToString(bytes);
    }

    private static boolean isEqual(String known, String given) {
        return MessageDigest.isEqual(known.getBytes(UTF_8), given.getBytes(UTF_8));
    }
}
