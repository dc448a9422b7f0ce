package org.quorate.access;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides what is secret in audit records, task logs, events and logs, and replaces it with {@link #MASK}. The node applies {@link #text(String)}
 * to all of them. A secret that has no recognizable form must be masked by the code that knows it. Thread safe.
 *
 * <p>Mask a text before shortening it, because a part of a secret is not recognized.
 */
public final class SecretMask {
    /** The text that replaces a secret. */
    public static final String MASK = "***";

    private static final Pattern SECRET_KEY =
            Pattern.compile("(?i)pass|secret|token|keys?$|keyring|proxy|^env$|^args$");
    private static final Pattern SECRET_PAIR = Pattern.compile("(?i)(pass\\w{0,8}|secret|token)\\s*=");
    private static final Pattern PASSWORD_OPTION = Pattern.compile("--?[a-z-]*password");

    /** Follows {@code ://} unless a host and port, or an IPv6 address, is there. */
    private static final String NO_HOST = "(?!\\[|[^\\s/:@]{0,255}+:\\d++(?:[/\\s]|$))";

    /** Group 1 of each is secret. */
    private static final List<Pattern> FORMS = Stream.of(
                    // A password with a slash or a space is invalid in a URL, but is still a password.
                    "://" + NO_HOST + "([^\\s/:\"]{0,255}+:[^\\s\"]{0,1024}|[^\\s/\"]{1,1024})@",
                    "\\A[a-z+]{1,16}://" + NO_HOST + "([^\\s/:]{0,255}+:.{0,1024})@",
                    // The totem protocol has a token too, whose values are numbers. Remedies use PASSWORD as a
                    // placeholder.
                    "(?i)(?:passw(?:or)?d|passphrase|(?<![a-z])pass|secret|ticket|token|(?<=[?&-])sig(?:nature)?|(?:api|access|private)[_-]?key)="
                            + "(?!(?<=token=)\\d{1,6}(?![\\w-])|(?:\\*\\*\\*|(?-i:PASSWORD))(?:[\\s)',;:]|$))"
                            + "(\"[^\"\\n]*+\"|'[^'\\n]*+'|[^\\s\"]++)",
                    "(?i)(?:authorization: (?:basic|bearer|QuorateJoinToken) |(?:PVE|Quorate)AuthCookie=)([^\\s\"]++)",
                    "(?s)-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----(.*?)(?:-----END|\\z)")
            .map(Pattern::compile)
            .toList();

    private SecretMask() {}

    /**
     * Returns whether the whole value of a configuration key must be masked, because of the key's name or because the value contains a credential.
     * This includes a guest's {@code args} and {@code env}.
     */
    public static boolean isSecret(String key, String value) {
        return SECRET_KEY.matcher(key).find() || containsSecret(value);
    }

    /** Returns whether a text may contain a credential. This test is stricter than {@link #text(String)}, which must keep messages readable. */
    public static boolean containsSecret(String text) {
        return SECRET_PAIR.matcher(text).find() || !text(text).equals(text);
    }

    /** Masks the user information of URLs, values such as {@code password=VALUE}, HTTP credentials and private keys. */
    public static String text(String text) {
        var hidden = new BitSet();
        for (var form : FORMS) {
            form.matcher(text).results().forEach(match -> hidden.set(match.start(1), match.end(1)));
        }
        return replace(text, hidden);
    }

    /** Masks each occurrence of these values, and nothing else. Values may overlap; empty ones are ignored. */
    public static String values(String text, Collection<String> secrets) {
        var hidden = new BitSet();
        for (var secret : secrets) {
            for (int at = secret.isEmpty() ? -1 : text.indexOf(secret); at >= 0; at = text.indexOf(secret, at + 1)) {
                hidden.set(at, at + secret.length());
            }
        }
        return replace(text, hidden);
    }

    /** Masks the arguments of a command: the values of options such as {@code --password}, and what {@link #text(String)} finds. */
    public static List<String> arguments(List<String> arguments) {
        var masked = new ArrayList<String>();
        var previous = "";
        for (var argument : arguments) {
            var name = argument.split("=", 2)[0];
            if (PASSWORD_OPTION.matcher(previous).matches()) {
                masked.add(MASK);
            } else if (!name.equals(argument) && PASSWORD_OPTION.matcher(name).matches()) {
                masked.add(name + "=" + MASK);
            } else {
                masked.add(text(argument));
            }
            previous = argument;
        }
        return List.copyOf(masked);
    }

    private static String replace(String text, BitSet hidden) {
        if (hidden.isEmpty()) {
            return text;
        }
        var result = new StringBuilder(text.length());
        int from = 0;
        for (int next = hidden.nextSetBit(0); next >= 0; next = hidden.nextSetBit(from)) {
            result.append(text, from, next).append(MASK);
            from = hidden.nextClearBit(next);
        }
        return result.append(text, from, text.length()).toString();
    }
}
