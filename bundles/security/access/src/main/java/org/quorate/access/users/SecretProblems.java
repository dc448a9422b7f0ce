package org.quorate.access.users;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.regex.Pattern;
import org.quorate.access.UserConfig;
import org.quorate.pve.formats.InvisibleCharacters;
import org.quorate.spi.files.FileProblem;

/** Checks {@code priv/shadow.cfg} and {@code priv/token.cfg}. Messages quote nothing, because any part of a bad line may be a secret. */
final class SecretProblems {
    private static final Pattern PASSWORD = Pattern.compile("([^\\s\\p{Z}\\p{C}:/!,;=]+):([^:]*)(?::.*)?");
    private static final Pattern TOKEN =
            Pattern.compile("(" + UserConfig.ANY_USER_ID + "!" + UserConfig.NAME + ") \\s*[!-~]{1,128}\\s*");

    private SecretProblems() {}

    static List<FileProblem> ofPasswords(List<String> lines) {
        var problems = new ArrayList<FileProblem>();
        var firstLines = new HashMap<String, Integer>();
        for (int number = 1; number <= lines.size(); number++) {
            var line = lines.get(number - 1);
            if (AccountFileCheck.isSkipped(line)) {
                continue;
            }
            var parts = PASSWORD.matcher(line);
            if (!parts.matches()) {
                problems.add(ignored(number, line, "NAME:HASH:"));
                continue;
            }
            var first = firstLines.putIfAbsent(parts.group(1), number);
            var hash = parts.group(2);
            if (first != null) {
                problems.add(
                        FileProblem.warning(
                                number,
                                "line " + first
                                        + " has the same user, and the first valid hash applies even if another line is a lock; keep one line"));
            } else if (!Passwords.HASH.matcher(hash).matches() && !hash.startsWith("!") && !hash.equals("*")) {
                problems.add(FileProblem.warning(
                        number,
                        "the hash is not SHA-256 ($5$) or SHA-512 ($6$) crypt, so this user cannot log in; set the password again"
                                + InvisibleCharacters.hint(line)));
            }
        }
        return problems;
    }

    static List<FileProblem> ofTokens(List<String> lines) {
        var problems = new ArrayList<FileProblem>();
        var firstLines = new HashMap<String, Integer>();
        for (int number = 1; number <= lines.size(); number++) {
            var line = lines.get(number - 1);
            if (AccountFileCheck.isSkipped(line)) {
                continue;
            }
            var parts = TOKEN.matcher(line);
            if (!parts.matches()) {
                problems.add(ignored(number, line, "USER@REALM!NAME, a space and the secret"));
                continue;
            }
            var first = firstLines.putIfAbsent(parts.group(1), number);
            if (first != null) {
                problems.add(FileProblem.warning(
                        number, "line " + first + " has the same token, and both secrets are accepted; keep one line"));
            }
        }
        return problems;
    }

    private static FileProblem ignored(int number, String line, String form) {
        return FileProblem.warning(
                number, "the line is ignored; write " + form + " without indentation" + InvisibleCharacters.hint(line));
    }
}
