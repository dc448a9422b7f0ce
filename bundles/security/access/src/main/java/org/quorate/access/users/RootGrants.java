package org.quorate.access.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.access.files.TreeFiles;
import org.quorate.support.Sha256;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/**
 * The API tokens that may be root-equivalent. A grant names the hash of the token's secret, so a token that is created again has none, whichever
 * program creates it. The caller of a change holds the lock of {@code user.cfg}.
 *
 * @param upgrading whether the tokens come from a release without grants; they then count as granted until the file exists
 */
record RootGrants(TreeFiles files, CurrentAccounts accounts, BooleanSupplier upgrading) {
    static final String FILE = "priv/token-grants.cfg";

    private static final String HEADER =
            "# API tokens with root access. Change them with 'quorate user token set USER NAME --root-access 0|1'.\n";
    private static final Pattern LINE =
            Pattern.compile("\\s*([^\\s#]\\S*)\\s+([0-9a-f]{64})\\s+(granted|upgraded)\\s*(#.*)?");

    /** One line. {@code upgraded} means that no administrator has confirmed it. */
    record Grant(String token, String hash, boolean upgraded) {
        String line() {
            return token + " " + hash + (upgraded ? " upgraded" : " granted");
        }
    }

    /** Creates the grants of a cluster that needs no upgrade. */
    RootGrants(ClusterTree tree, CurrentAccounts accounts) {
        this(new TreeFiles(tree), accounts, () -> false);
    }

    boolean isRecorded() {
        return files.content(FILE).isPresent();
    }

    boolean has(String token, String secret) {
        return stored().anyMatch(grant -> grant.token.equals(token) && grant.hash.equals(hash(secret)));
    }

    /** Returns the grants that match a current secret. */
    List<Grant> valid() {
        var secrets = new Secrets(files).byToken();
        return stored().filter(grant -> hashes(secrets, grant.token).anyMatch(grant.hash::equals))
                .toList();
    }

    private Stream<Grant> stored() {
        // In this order, because the upgrade ends after it has written the file.
        if (upgrading.getAsBoolean() && !isRecorded()) {
            return candidates().stream();
        }
        return files.text(FILE)
                .lines()
                .map(LINE::matcher)
                .filter(Matcher::matches)
                .map(line ->
                        new Grant(line.group(1), line.group(2), line.group(3).equals("upgraded")));
    }

    /** Returns the tokens that the ACL alone makes root-equivalent. */
    List<Grant> candidates() {
        var permissions = accounts.get();
        var secrets = new Secrets(files).byToken();
        return permissions.tokens().keySet().stream()
                .sorted()
                .filter(token -> permissions.holds(token, Delegation.GRANT, "/"))
                .flatMap(token -> hashes(secrets, token).map(hash -> new Grant(token, hash, true)))
                .toList();
    }

    /** Creates the file unless it exists. After that, no upgrade grants anything. */
    void record() throws TreeException, InterruptedException {
        if (!isRecorded()) {
            files.put(
                    FILE,
                    valid().stream()
                            .map(grant -> grant.line() + "\n")
                            .collect(Collectors.joining("", HEADER, ""))
                            .getBytes(UTF_8));
        }
    }

    void set(String token, boolean granted) throws TreeException, InterruptedException {
        if (granted || stored().anyMatch(grant -> grant.token.equals(token))) {
            record();
            var others = files.text(FILE)
                    .lines()
                    .filter(line -> !line.strip().split("\\s", 2)[0].equals(token));
            var own = hashes(new Secrets(files).byToken(), token)
                    .filter(_ -> granted)
                    .map(hash -> new Grant(token, hash, false).line());
            files.put(
                    FILE,
                    Stream.concat(others, own)
                            .collect(Collectors.joining("\n", "", "\n"))
                            .getBytes(UTF_8));
        }
    }

    /** Returns the numbers of the lines that are ignored as invalid. */
    List<Integer> invalidLines() {
        var lines = files.text(FILE).lines().toList();
        return IntStream.rangeClosed(1, lines.size())
                .filter(number -> !AccountFileCheck.isSkipped(lines.get(number - 1))
                        && !LINE.matcher(lines.get(number - 1)).matches())
                .boxed()
                .toList();
    }

    private static Stream<String> hashes(Map<String, List<String>> secrets, String token) {
        return secrets.getOrDefault(token, List.of()).stream().map(RootGrants::hash);
    }

    private static String hash(String secret) {
        return Sha256.hex(secret.getBytes(UTF_8));
    }
}
