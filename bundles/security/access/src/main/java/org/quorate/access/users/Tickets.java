package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** {@code PVE:USER:TIME::SIGNATURE}, the time in seconds as eight hexadecimal digits. */
final class Tickets {
    /** As long as one is good. */
    static final Duration VALIDITY = Duration.ofHours(2);

    private static final Duration CHALLENGE_VALIDITY = Duration.ofMinutes(10);

    /** Clocks of nodes may differ by so much. */
    private static final Duration TOLERANCE = Duration.ofMinutes(5);

    private static final Pattern FORM =
            Pattern.compile("(PVE:([^:\\s\\x00]{1,512}):([0-9A-F]{8}))::([A-Za-z0-9+/=]{1,1024})");

    private Tickets() {}

    static String issue(String user, Instant now, PrivateKey key, TicketFormat format) throws GeneralSecurityException {
        return sign(user, "", now, key, format);
    }

    /**
     * Issues a challenge. Its signature also covers the user, whom the text does not name, so no release accepts it as a ticket.
     *
     * @param factors JSON that lists the factors that the user can present
     */
    static String challenge(String user, String factors, Instant now, PrivateKey key) throws GeneralSecurityException {
        return sign("!tfa!" + factors.replace(":", "%3A"), binding(user), now, key, TicketFormat.QUORATE);
    }

    private static String binding(String user) {
        return "\0" + user;
    }

    private static String sign(String subject, String binding, Instant now, PrivateKey key, TicketFormat format)
            throws GeneralSecurityException {
        var text = "PVE:%s:%08X".formatted(subject, now.getEpochSecond());
        var signature = Signature.getInstance(format.algorithm());
        signature.initSign(key);
        signature.update((text + binding).getBytes(UTF_8));
        return text + "::" + Base64.getEncoder().encodeToString(signature.sign());
    }

    /** Returns the user of a full ticket, if one of the keys has signed it and it has not expired. Quorate's format is always accepted. */
    static Optional<String> user(String ticket, Instant now, List<PublicKey> keys, TicketFormat format)
            throws GeneralSecurityException {
        var user = subject(ticket, "", VALIDITY, now, keys, format);
        return user.isPresent() || format == TicketFormat.QUORATE
                ? user
                : user(ticket, now, keys, TicketFormat.QUORATE);
    }

    /** Returns whether the text is a challenge for this user that has not expired. */
    static boolean isChallengeOf(String user, String challenge, Instant now, List<PublicKey> keys)
            throws GeneralSecurityException {
        return subject(challenge, binding(user), CHALLENGE_VALIDITY, now, keys, TicketFormat.QUORATE)
                .isPresent();
    }

    private static Optional<String> subject(
            String ticket, String binding, Duration validity, Instant now, List<PublicKey> keys, TicketFormat format)
            throws GeneralSecurityException {
        var parts = FORM.matcher(ticket);
        if (!parts.matches() || !isCurrent(parts.group(3), validity, now)) {
            return Optional.empty();
        }
        byte[] signed = signature(parts.group(4));
        for (var key : keys) {
            var signature = Signature.getInstance(format.algorithm());
            signature.initVerify(key);
            signature.update((parts.group(1) + binding).getBytes(UTF_8));
            if (signed.length == signatureBytes(key) && signature.verify(signed)) {
                return Optional.of(parts.group(2));
            }
        }
        return Optional.empty();
    }

    /** Returns whether a time of issue, in hexadecimal seconds, is neither too old nor in the future. */
    static boolean isCurrent(String time, Duration validity, Instant now) {
        var issued = Instant.ofEpochSecond(Long.parseLong(time, 16));
        return !issued.isAfter(now.plus(TOLERANCE)) && !issued.isBefore(now.minus(validity));
    }

    private static byte[] signature(String text) {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            return new byte[0];
        }
    }

    /** Others make an exception of it. */
    private static int signatureBytes(PublicKey key) {
        return key instanceof java.security.interfaces.RSAPublicKey rsa
                ? (rsa.getModulus().bitLength() + 7) / 8
                : 0;
    }
}
