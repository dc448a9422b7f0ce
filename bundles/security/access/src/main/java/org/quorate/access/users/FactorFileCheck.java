package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.osgi.service.component.annotations.Component;
import org.quorate.access.SecondFactors;
import org.quorate.access.UserConfig;
import org.quorate.spi.files.FileCheck;
import org.quorate.spi.files.FileProblem;

/** Reports the problems of {@code priv/tfa.cfg} and {@code priv/tfa-counters}. It quotes only valid user IDs and the names of known types. */
@Component
public final class FactorFileCheck implements FileCheck {
    private static final Set<String> TOP_LEVEL = Set.of("users", "u2f", "webauthn");
    private static final Set<String> UNSUPPORTED = Set.of("u2f", "webauthn", "yubico");

    @Override
    public List<String> files() {
        return List.of(FactorFile.PATH, FactorStore.COUNTERS);
    }

    @Override
    public List<FileProblem> check(String path, byte[] content) {
        var lines =
                new String(content, UTF_8).replaceFirst("^\uFEFF", "").lines().toList();
        if (path.equals(FactorStore.COUNTERS)) {
            return checkCounters(lines);
        }
        try {
            return checkFactors(FactorFile.parse(content), lines);
        } catch (FactorFile.InvalidException e) {
            return List.of(FileProblem.error(
                    e.line(), e.getMessage() + "; password logins are refused until the file is repaired"));
        }
    }

    private static List<FileProblem> checkCounters(List<String> lines) {
        var problems = new ArrayList<FileProblem>();
        for (int i = 0; i < lines.size(); i++) {
            if (!lines.get(i).isBlank()
                    && !FactorStore.COUNTER_LINE.matcher(lines.get(i)).matches()) {
                problems.add(
                        FileProblem.warning(i + 1, "not a user and three numbers, so it is ignored; remove the line"));
            }
        }
        return problems;
    }

    private static List<FileProblem> checkFactors(FactorFile file, List<String> lines) {
        var problems = new ArrayList<FileProblem>();
        if (!TOP_LEVEL.containsAll(file.json().keySet())) {
            problems.add(FileProblem.warning(0, "an unknown top-level key is ignored; factors belong below 'users'"));
        }
        for (var user : file.userIds()) {
            int line = lineOf(user, lines);
            if (!user.matches(UserConfig.ANY_USER_ID)) {
                problems.add(FileProblem.warning(
                        line,
                        "a record is ignored because its key is not USER@REALM; check it for invisible characters"));
                continue;
            }
            file.user(user).entries().stream()
                    .filter(UserFactors.Entry::isEnabled)
                    .flatMap(entry -> problem(entry).stream())
                    .distinct()
                    .forEach(problem -> problems.add(FileProblem.warning(
                            line,
                            user + ": " + problem + "; the user needs a valid TOTP factor or recovery key to log in")));
        }
        return problems;
    }

    private static Optional<String> problem(UserFactors.Entry entry) {
        return switch (entry.type()) {
            case SecondFactors.TOTP -> UserFactors.totpProblem(entry).map(reason -> "invalid TOTP entry: " + reason);
            case SecondFactors.RECOVERY ->
                entry.index() < 0 && new RecoveryKeys(entry.json()).isValid()
                        ? Optional.empty()
                        : Optional.of("'recovery' must be an object with 'secret' and 'entries'");
            default ->
                Optional.of("Quorate cannot verify a factor of "
                        + (UNSUPPORTED.contains(entry.type()) ? "type " + entry.type() : "an unknown type"));
        };
    }

    /** Returns the line that begins the user's record in either format; 0 if the key is written with escapes. */
    private static int lineOf(String user, List<String> lines) {
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).contains('"' + user + '"') || lines.get(i).strip().startsWith(user + ":")) {
                return i + 1;
            }
        }
        return 0;
    }
}
