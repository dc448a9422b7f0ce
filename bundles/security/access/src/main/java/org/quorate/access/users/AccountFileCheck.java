package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Set;
import org.quorate.spi.files.FileCheck;
import org.quorate.spi.files.FileProblem;

/** Reports the lines of the account files that are invalid or have no effect. */
public record AccountFileCheck(Set<String> pluginPrivileges) implements FileCheck {
    /** Creates the check for a host without a node, and so without plugins. */
    public AccountFileCheck() {
        this(Set.of());
    }

    @Override
    public List<String> files() {
        return List.of(AccountFiles.USERS, Passwords.FILE, Secrets.FILE);
    }

    @Override
    public List<FileProblem> check(String path, byte[] content) {
        var text = new String(content, UTF_8);
        var lines = text.replaceFirst("^\uFEFF", "").lines().toList();
        return switch (path) {
            case Passwords.FILE -> SecretProblems.ofPasswords(lines);
            case Secrets.FILE -> SecretProblems.ofTokens(lines);
            default -> new UserConfigProblems(text, pluginPrivileges).find(lines);
        };
    }

    /** Returns whether a line is blank or a comment. */
    static boolean isSkipped(String line) {
        return line.isBlank() || line.strip().startsWith("#");
    }
}
