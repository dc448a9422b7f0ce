package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.stream.Stream;
import org.quorate.access.files.TreeFiles;
import org.quorate.tree.TreeException;

/** {@code priv/token.cfg}: a line {@code TOKEN SECRET} for each token. */
final class Secrets {
    static final String FILE = "priv/token.cfg";

    private final TreeFiles files;

    Secrets(TreeFiles files) {
        this.files = files;
    }

    boolean isRight(String token, String secret) {
        return of(token).anyMatch(known -> MessageDigest.isEqual(known.getBytes(UTF_8), secret.getBytes(UTF_8)));
    }

    Stream<String> of(String token) {
        var start = token + " ";
        return files.text(FILE)
                .lines()
                .filter(line -> line.startsWith(start))
                .map(line -> line.substring(start.length()).strip())
                .filter(known -> !known.isEmpty());
    }

    void set(String token, String secret) throws TreeException, InterruptedException {
        files.replaceLine(FILE, token + " ", token + " " + secret);
    }

    void forget(String token) throws TreeException, InterruptedException {
        files.removeLine(FILE, token + " ");
    }
}
