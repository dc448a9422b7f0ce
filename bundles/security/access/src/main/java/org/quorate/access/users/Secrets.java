package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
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
        return entries().filter(entry -> entry.getKey().equals(token)).map(Map.Entry::getValue);
    }

    Map<String, List<String>> byToken() {
        return entries()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    private Stream<Map.Entry<String, String>> entries() {
        return files.text(FILE)
                .lines()
                .map(line -> line.split(" ", 2))
                .filter(fields -> fields.length == 2 && !fields[1].isBlank())
                .map(fields -> Map.entry(fields[0], fields[1].strip()));
    }

    void set(String token, String secret) throws TreeException, InterruptedException {
        files.replaceLine(FILE, token + " ", token + " " + secret);
    }

    void forget(String token) throws TreeException, InterruptedException {
        files.removeLine(FILE, token + " ");
    }
}
