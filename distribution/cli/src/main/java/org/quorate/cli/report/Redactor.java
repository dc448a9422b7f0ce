package org.quorate.cli.report;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Masks the known secret values wherever they occur, and anything else that has the form of a secret.
 *
 * <p>All texts are bytes decoded as ISO 8859-1, so that a log with invalid UTF-8 passes unchanged.
 */
final class Redactor {
    static final String MASK = "***";

    private static final String SECRET_WORD =
            "passw(?:or)?d|passphrase|secret|token|ticket|community|credential|(?:api|access|auth|private)[_.-]?key|_kg";
    private static final Pattern SECRET_NAME = Pattern.compile("(?i)" + SECRET_WORD + "|pass|pwd|key$|pin$");

    /** A value in quotes, which a JSON string escapes, or up to the next blank or quote. */
    private static final String VALUE = "(\\\\\"[^\"\\n]*+\"|\"[^\"\\n]*+\"|'[^'\\n]*+'|[^\\s\"]++)";

    /** The rest of a line, or of a JSON string. */
    private static final String REST = "((?:[^\\n\"]++|\"(?![,}]))*+)";

    /** Group 1 of each is masked. These also find secrets that are no longer configured. */
    private static final List<Pattern> FORMS = List.of(
                    "(?s)-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----(.*?)(?:-----END|\\z)",
                    // The totem protocol has a token too, whose values are numbers.
                    "(?i)(?:" + SECRET_WORD + ")=(?!(?<=token=)\\d{1,6}\\b)" + VALUE,
                    "(?i)(?:passw(?:or)?d|passphrase|secret): " + VALUE,
                    "(?i)(?:" + SECRET_WORD + ")\" ?: ?\"((?:[^\"\\\\\\n]++|\\\\.)*+)",
                    "(?i)-(?:password|token) " + VALUE,
                    "OCF_RESKEY_\\w++=" + VALUE,
                    "(?i)(?:authorization: |(?:PVE|Quorate)AuthCookie=)" + REST,
                    "PVE:[^\\s:]++:\\p{XDigit}{8}::([^\\s\"]++)",
                    "://[^\\s/:@]*+:([^\\s/]+)@",
                    "(?:ha:add|ha:set|tree:put|settings:set [^\\s\"]++) [^\\s\"]++ " + REST)
            .stream()
            .map(Pattern::compile)
            .toList();

    /** Such values of options that are not secret by name stay readable in logs, where they would otherwise hide every address. */
    private static final Pattern HARMLESS = Pattern.compile("(?i).{0,3}|true|false|\\d{1,3}(\\.\\d{1,3}){3}(/\\d+)?");

    /** Shorter secrets are masked only as whole words. */
    private static final int WORD_LENGTH = 6;

    /** The secrets by their first characters, so that one pass over a text finds all. */
    private final Map<Integer, Set<String>> secrets = new HashMap<>();

    static boolean isSecretName(String name) {
        return SECRET_NAME.matcher(name).find();
    }

    static String text(byte[] bytes) {
        return new String(bytes, ISO_8859_1);
    }

    /** Registers the value of an option that is, or may be, secret. */
    void addOption(String name, String value) {
        if (isSecretName(name) || !HARMLESS.matcher(value).matches()) {
            add(value);
        }
    }

    /** Registers a secret in all the encodings in which a program may have printed it. */
    void add(String secret) {
        if (secret.isBlank()) {
            return;
        }
        var bytes = secret.getBytes(ISO_8859_1);
        var forms = new ArrayList<>(List.of(
                secret,
                secret.replace("\\", "\\\\").replace("\"", "\\\""),
                URLEncoder.encode(new String(bytes, UTF_8), UTF_8)));
        if (bytes.length >= WORD_LENGTH) {
            forms.add(Base64.getEncoder().withoutPadding().encodeToString(bytes));
            forms.add(HexFormat.of().formatHex(bytes));
        }
        for (var form : forms) {
            secrets.computeIfAbsent(key(form, 0, Math.min(2, form.length())), _ -> new HashSet<>())
                    .add(form);
        }
    }

    private static int key(String text, int at, int length) {
        return length == 1 ? -text.charAt(at) - 1 : text.charAt(at) << Character.SIZE | text.charAt(at + 1);
    }

    /** Masks after all matches are known, so that a secret inside another leaves no remainder. */
    String redact(String text) {
        var hidden = new BitSet();
        for (int at = 0; at < text.length(); at++) {
            for (int length = 1; length <= 2 && at + length <= text.length(); length++) {
                for (var secret : secrets.getOrDefault(key(text, at, length), Set.of())) {
                    if (text.startsWith(secret, at)
                            && (secret.length() >= WORD_LENGTH || isWord(text, at, at + secret.length()))) {
                        hidden.set(at, at + secret.length());
                    }
                }
            }
        }
        for (var form : FORMS) {
            form.matcher(text).results().forEach(match -> hidden.set(match.start(1), match.end(1)));
        }
        var result = new StringBuilder(text.length());
        int from = 0;
        for (int next = hidden.nextSetBit(0); next >= 0; next = hidden.nextSetBit(from)) {
            result.append(text, from, next).append(MASK);
            from = hidden.nextClearBit(next);
        }
        return result.append(text, from, text.length()).toString();
    }

    private static boolean isWord(String text, int start, int end) {
        return (start == 0 || !Character.isLetterOrDigit(text.charAt(start - 1)))
                && (end == text.length() || !Character.isLetterOrDigit(text.charAt(end)));
    }
}
