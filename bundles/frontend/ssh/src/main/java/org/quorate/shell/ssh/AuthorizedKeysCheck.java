package org.quorate.shell.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.sshd.common.config.keys.AuthorizedKeyEntry;
import org.apache.sshd.common.config.keys.PublicKeyEntryResolver;
import org.osgi.service.component.annotations.Component;
import org.quorate.health.Severity;
import org.quorate.pve.formats.InvisibleCharacters;
import org.quorate.spi.files.FileCheck;
import org.quorate.spi.files.FileProblem;

/** Reports the lines of {@code priv/authorized_keys} that do not open the shell. Never quotes a line, which may be a private key. */
@Component
public final class AuthorizedKeysCheck implements FileCheck {
    @Override
    public List<String> files() {
        return List.of("priv/authorized_keys");
    }

    @Override
    public List<FileProblem> check(String path, byte[] content) {
        var lines = new String(content, UTF_8).lines().toList();
        var problems = new ArrayList<FileProblem>();
        for (int index = 0; index < lines.size(); index++) {
            problem(index + 1, lines.get(index)).ifPresent(problems::add);
        }
        return problems;
    }

    private static Optional<FileProblem> problem(int number, String line) {
        var hint = InvisibleCharacters.hint(line);
        try {
            var entry = AuthorizedKeyEntry.parseAuthorizedKeyEntry(line);
            if (entry == null) {
                return Optional.empty();
            }
            if (entry.resolvePublicKey(null, PublicKeyEntryResolver.IGNORING) == null) {
                return Optional.of(
                        FileProblem.warning(number, "the key type is not supported; the line is ignored" + hint));
            }
            return Users.HEEDED.containsAll(entry.getLoginOptions().keySet())
                    ? Optional.empty()
                    : Optional.of(new FileProblem(
                            Severity.INFO,
                            number,
                            "this key does not open Quorate's shell, which supports only the options from and expiry-time"
                                    + hint));
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            return Optional.of(FileProblem.warning(
                    number, "expected a complete public key on one line; correct or remove the line" + hint));
        }
    }
}
