package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.apache.commons.codec.binary.Base32;
import org.apache.commons.codec.digest.HmacUtils;

/** The secret and parameters of time-based one-time passwords (RFC 6238). No message quotes its input. Immutable. */
final class Totp {
    private static final String SCHEME = "otpauth://totp/";
    private static final Pattern BASE32 = Pattern.compile("[A-Za-z2-7]{2,}=*");
    private static final Pattern OLD_HEX = Pattern.compile("v2-0x((?:\\p{XDigit}{2})+)|(\\p{XDigit}{40})");

    /** The minimum length excludes the IDs of Yubico keys, which can stand in the same field. */
    private static final Pattern OLD_BASE32 = Pattern.compile("(?:v2-)?([A-Za-z2-7]{16,}=*)");

    private final byte[] secret;
    private final String algorithm;
    private final int digits;
    private final int periodSeconds;

    private Totp(byte[] secret, Map<String, String> parameters, String periodName) {
        this.secret = secret;
        this.algorithm = parameters.getOrDefault("algorithm", "SHA1").toUpperCase(Locale.ROOT);
        this.digits = number(parameters.getOrDefault("digits", "6"), "digits", 6, 8);
        this.periodSeconds = number(parameters.getOrDefault(periodName, "30"), periodName, 1, 3600);
        if (!algorithm.matches("SHA(1|256|512)")) {
            throw new IllegalArgumentException("the algorithm must be SHA1, SHA256 or SHA512");
        }
    }

    private static int number(String text, String name, int minimum, int maximum) {
        int value = text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : -1;
        if (value < minimum || value > maximum) {
            throw new IllegalArgumentException(name + " must be a number from " + minimum + " to " + maximum);
        }
        return value;
    }

    /**
     * Parses an {@code otpauth} URI. The label may contain any character, because clients do not always encode it.
     *
     * @throws IllegalArgumentException if the URI is invalid
     */
    static Totp ofUri(String uri) {
        if (!uri.regionMatches(true, 0, SCHEME, 0, SCHEME.length()) || !uri.contains("?")) {
            throw new IllegalArgumentException("the URI must have the form " + SCHEME + "LABEL?secret=BASE32");
        }
        var parameters = pairs(uri.substring(uri.indexOf('?') + 1), "&");
        var secret = parameters.getOrDefault("secret", "").replaceAll("%3[Dd]", "=");
        if (!BASE32.matcher(secret).matches()) {
            throw new IllegalArgumentException("the secret must be Base32: the letters A to Z and the digits 2 to 7");
        }
        return new Totp(decode(secret), parameters, "period");
    }

    /** Parses an old-style secret with the options {@code digits} and {@code step}; empty if either is invalid. */
    static Optional<Totp> ofOldSecret(String text, Map<String, String> options) {
        var hex = OLD_HEX.matcher(text);
        var base32 = OLD_BASE32.matcher(text);
        try {
            if (hex.matches()) {
                var secret = HexFormat.of().parseHex(hex.group(hex.group(1) == null ? 2 : 1));
                return Optional.of(new Totp(secret, options, "step"));
            }
            return base32.matches()
                    ? Optional.of(new Totp(decode(base32.group(1)), options, "step"))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Splits a list of {@code KEY=VALUE}. */
    static Map<String, String> pairs(String text, String separator) {
        var pairs = new HashMap<String, String>();
        for (var pair : text.split(separator, -1)) {
            var parts = pair.split("=", 2);
            pairs.put(parts[0].strip().toLowerCase(Locale.ROOT), parts.length == 2 ? parts[1].strip() : "");
        }
        return pairs;
    }

    private static byte[] decode(String base32) {
        return new Base32().decode(base32.toUpperCase(Locale.ROOT));
    }

    String uri() {
        return SCHEME + "imported?secret=" + new Base32().encodeToString(secret).replace("=", "") + "&digits=" + digits
                + "&algorithm=" + algorithm + "&period=" + periodSeconds;
    }

    int secretBytes() {
        return secret.length;
    }

    /** Returns when a step begins, in seconds since the epoch. */
    long startSeconds(long step) {
        return step * periodSeconds;
    }

    /** Returns the latest step that has this code, among the current step and its two neighbors. */
    OptionalLong stepOf(String code, Instant now) {
        long current = now.getEpochSecond() / periodSeconds;
        return LongStream.rangeClosed(current - 1, current + 1)
                .filter(step -> MessageDigest.isEqual(code(step).getBytes(UTF_8), code.getBytes(UTF_8)))
                .max();
    }

    String code(long step) {
        var hash = new HmacUtils("Hmac" + algorithm, secret)
                .hmac(ByteBuffer.allocate(Long.BYTES).putLong(step).array());
        int truncated = ByteBuffer.wrap(hash).getInt(hash[hash.length - 1] & 0xF) & Integer.MAX_VALUE;
        var padded = "0".repeat(digits) + truncated;
        return padded.substring(padded.length() - digits);
    }
}
