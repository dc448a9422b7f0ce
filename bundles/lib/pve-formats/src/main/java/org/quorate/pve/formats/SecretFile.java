package org.quorate.pve.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import org.quorate.spi.files.FileProblem;

/** Checks a file that holds one password or token. */
public final class SecretFile {
    private SecretFile() {}

    /** Reports what an editor may have added, which then counts as part of the secret. Surrounding white space does not count. */
    public static List<FileProblem> check(byte[] content) {
        var secret = new String(content, UTF_8).strip();
        if (secret.lines().count() > 1) {
            return List.of(FileProblem.warning(0, "all lines count as one secret; keep only the line with the secret"));
        }
        return InvisibleCharacters.find(secret).stream()
                .map(name -> FileProblem.warning(
                        1, "the secret contains the invisible character " + name + "; remove it unless it is intended"))
                .toList();
    }
}
