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
        return check(
                lines, PASSWORD, "NAME:HASH:", "user, and the first valid hash applies even if another line is a lock");
    }

    static List<FileProblem> ofTokens(List<String> lines) {
        return check(lines, TOKEN, "USER@REALM!NAME, a space and the secret", "token, and both secrets are accepted");
    }

    private static List<FileProblem> check(List<String> lines, Pattern syntax, String form, String duplicate) {
        var problems = new ArrayList<FileProblem>();
        var firstLines = new HashMap<String, Integer>();
        for (int number = 1; number <= lines.size(); number++) {
            var line = lines.get(number - 1);
            if (AccountFileCheck.isSkipped(line)) {
                continue;
            }
            var parts = syntax.matcher(line);
            if (!parts.matches()) {
                problems.add(FileProblem.warning(
                        number,
                        "the line is ignored; write " + form + " without indentation"
                                + InvisibleCharacters.hint(line)));
            } else if (firstLines.putIfAbsent(parts.group(1), number) instanceof Integer first) {
                problems.add(FileProblem.warning(
                        number, "line " + first + " has the same " + duplicate + "; keep one line"));
            } else if (syntax.equals(PASSWORD) && !isHashOrLock(parts.group(2))) {
                problems.add(FileProblem.warning(
                        number,
                        "the hash is not SHA-256 ($5$) or SHA-512 ($6$) crypt, so this user cannot log in; set the password again"
                                + InvisibleCharacters.hint(line)));
            }
        }
        return problems;
    }

    private static boolean isHashOrLock(String text) {
        return Passwords.HASH.matcher(text).matches() || text.startsWith("!") || text.equals("*");
    }
}
