package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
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
    private static final String ALGORITHM = "SHA256withRSA";

    private Tickets() {}

    static String issue(String user, Instant now, PrivateKey key) throws GeneralSecurityException {
        return sign(user, "", now, key);
    }

    /**
     * Issues a challenge. Its signature also covers the user, whom the text does not name, so no release accepts it as a ticket.
     *
     * @param factors JSON that lists the factors that the user can present
     */
    static String challenge(String user, String factors, Instant now, PrivateKey key) throws GeneralSecurityException {
        return sign("!tfa!" + factors.replace(":", "%3A"), binding(user), now, key);
    }

    private static String binding(String user) {
        return "\0" + user;
    }

    private static String sign(String subject, String binding, Instant now, PrivateKey key)
            throws GeneralSecurityException {
        var text = "PVE:%s:%08X".formatted(subject, now.getEpochSecond());
        var signature = Signature.getInstance(ALGORITHM);
        signature.initSign(key);
        signature.update((text + binding).getBytes(UTF_8));
        return text + "::" + Base64.getEncoder().encodeToString(signature.sign());
    }

    /** Returns the user of a full ticket, if one of the keys has signed it and it has not expired. */
    static Optional<String> user(String ticket, Instant now, List<PublicKey> keys) throws GeneralSecurityException {
        return subject(ticket, "", VALIDITY, now, keys);
    }

    /** Returns whether the text is a challenge for this user that has not expired. */
    static boolean isChallengeOf(String user, String challenge, Instant now, List<PublicKey> keys)
            throws GeneralSecurityException {
        return subject(challenge, binding(user), CHALLENGE_VALIDITY, now, keys).isPresent();
    }

    private static Optional<String> subject(
            String ticket, String binding, Duration validity, Instant now, List<PublicKey> keys)
            throws GeneralSecurityException {
        var parts = FORM.matcher(ticket);
        if (!parts.matches()) {
            return Optional.empty();
        }
        var issued = Instant.ofEpochSecond(Long.parseLong(parts.group(3), 16));
        if (issued.isAfter(now.plus(TOLERANCE)) || issued.isBefore(now.minus(validity))) {
            return Optional.empty();
        }
        byte[] signed = signature(parts.group(4));
        for (var key : keys) {
            var signature = Signature.getInstance(ALGORITHM);
            signature.initVerify(key);
            signature.update((parts.group(1) + binding).getBytes(UTF_8));
            if (signed.length == signatureBytes(key) && signature.verify(signed)) {
                return Optional.of(parts.group(2));
            }
        }
        return Optional.empty();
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

    /** What a page can send along only if it knows the ticket; the cookie alone is sent by the browser for any page. */
    static String csrfToken(String ticket) {
        try {
            var digest = MessageDigest.getInstance("SHA-256").digest(("csrf " + ticket).getBytes(UTF_8));
            var time = ticket.split(":", 4)[2];
            return time + ":" + Base64.getEncoder().withoutPadding().encodeToString(digest);
        } catch (GeneralSecurityException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }
}
