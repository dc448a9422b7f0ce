package org.quorate.access.joining;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.JoinToken;
import org.quorate.access.JoinTokens;
import org.quorate.access.files.TreeFiles;
import org.quorate.support.Sha256;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/**
 * Keeps join tokens in {@code priv/join-tokens}, one line {@code HASH SECONDS USE} for each: the SHA-256 of the token, its expiry since the
 * epoch, and {@code -} or {@code NODE:STEP} with the last step taken. Release 0.1.0 writes a bare {@code NODE}, which permits no further step.
 * That release reads {@code NODE:STEP} as the name of another node, so it refuses the token too.
 */
@Component
public final class JoinTokenFiles implements JoinTokens {
    private static final String FILE = "priv/join-tokens";
    private static final String LOCK = "file-join_tokens";
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final String NOBODY = "-";
    private static final String NODE = "[A-Za-z0-9][A-Za-z0-9.-]{0,254}";
    private static final int BYTES = 20;

    private record Line(String hash, long expires, String use) {
        static Line of(String text) {
            var words = text.split(" ");
            return words.length == 3 && words[1].matches("[0-9]{1,12}")
                    ? new Line(words[0], Long.parseLong(words[1]), words[2])
                    : new Line("", 0, NOBODY);
        }

        @Override
        public String toString() {
            return hash + " " + expires + " " + use + "\n";
        }

        Line with(String next) {
            return new Line(hash, expires, next);
        }
    }

    private final TreeFiles files;
    private final InstantSource clock;

    /** In the tree of this node. */
    @Activate
    public JoinTokenFiles(@Reference ClusterTree tree) {
        this(tree, InstantSource.system());
    }

    JoinTokenFiles(ClusterTree tree, InstantSource clock) {
        this.files = new TreeFiles(tree);
        this.clock = clock;
    }

    @Override
    public JoinToken issue(Duration validity) throws AccessRefusedException, InterruptedException {
        byte[] random = new byte[BYTES];
        new SecureRandom().nextBytes(random);
        var text = HexFormat.of().formatHex(random);
        var expires = Instant.ofEpochSecond(clock.instant().plus(validity).getEpochSecond());
        update(lines -> lines.add(new Line(hash(text), expires.getEpochSecond(), NOBODY)));
        return new JoinToken(text, expires);
    }

    @Override
    @Deprecated(since = "0.2.0")
    public void redeem(String token, String node) throws AccessRefusedException, InterruptedException {
        var hash = find(valid(), token, node).hash();
        update(lines -> {
            var line = find(lines, token, node);
            if (!line.use().equals(NOBODY) && !line.use().equals(node)) {
                throw used(line);
            }
            lines.replaceAll(other -> other.hash().equals(hash) ? other.with(node) : other);
        });
    }

    @Override
    public void verify(String token, String node, Step step) throws AccessRefusedException {
        check(find(valid(), token, node), node, step);
    }

    private static void check(Line line, String node, Step step) throws AccessRefusedException {
        var permitted = switch (step) {
            case CHECK, ADD -> List.of(NOBODY);
            case CONFIRM -> List.of(mark(node, Step.ADD));
            case CANCEL -> List.of(mark(node, Step.ADD), mark(node, Step.CONFIRM));
        };
        if (!permitted.contains(line.use())) {
            throw line.use().equals(NOBODY)
                    ? new AccessRefusedException("this token has not added " + node + "; join with 'pvecm add'")
                    : used(line);
        }
    }

    @Override
    public void use(String token, String node, Step step) throws AccessRefusedException, InterruptedException {
        verify(token, node, step); // an invalid token must not occupy the lock
        if (step != Step.CHECK) {
            update(lines -> {
                var line = find(lines, token, node);
                check(line, node, step);
                lines.set(lines.indexOf(line), line.with(mark(node, step)));
            });
        }
    }

    @Override
    public void release(String token, String node) throws AccessRefusedException, InterruptedException {
        var hash = hash(token);
        update(lines -> lines.replaceAll(line ->
                line.hash().equals(hash) && line.use().equals(mark(node, Step.ADD)) ? line.with(NOBODY) : line));
    }

    @Override
    public void supersede(String token, String node) throws AccessRefusedException, InterruptedException {
        var hash = hash(token);
        Predicate<Line> isEarlier = line ->
                !line.hash().equals(hash) && line.use().split(":", -1)[0].equals(node);
        if (valid().stream().anyMatch(isEarlier)) {
            update(lines -> lines.replaceAll(line -> isEarlier.test(line) ? line.with(mark(node, Step.CANCEL)) : line));
        }
    }

    private static String mark(String node, Step step) {
        return node + ":" + step.name().toLowerCase(Locale.ROOT);
    }

    private static AccessRefusedException used(Line line) {
        return new AccessRefusedException(
                "this token was used by " + line.use().split(":", -1)[0]
                        + "; create a new one with 'pvecm token'. To complete an interrupted join, repeat 'pvecm add' with the new token");
    }

    private static Line find(List<Line> lines, String token, String node) throws AccessRefusedException {
        if (!node.matches(NODE)) {
            throw new AccessRefusedException("invalid node name: " + node);
        }
        var hash = hash(token);
        return lines.stream()
                .filter(line -> line.hash().equals(hash))
                .findFirst()
                .orElseThrow(() -> new AccessRefusedException(
                        "the token is unknown or has expired; create a new one with 'pvecm token'"));
    }

    private interface Edit {
        void apply(List<Line> lines) throws AccessRefusedException;
    }

    /** Edits the file under the cluster-wide lock. */
    private void update(Edit edit) throws AccessRefusedException, InterruptedException {
        try (var _ = files.lock(LOCK, PATIENCE, FILE)) {
            var lines = valid();
            var before = List.copyOf(lines);
            edit.apply(lines);
            if (!lines.equals(before)) {
                write(lines);
            }
        } catch (TreeException e) {
            throw new AccessRefusedException(String.valueOf(e.getMessage()));
        }
    }

    private List<Line> valid() {
        long now = clock.instant().getEpochSecond();
        var lines = new ArrayList<Line>();
        files.text(FILE)
                .lines()
                .map(Line::of)
                .filter(line -> line.expires() > now)
                .forEach(lines::add);
        return lines;
    }

    private void write(List<Line> lines) throws TreeException, InterruptedException {
        var text = new StringBuilder();
        lines.forEach(text::append);
        files.put(FILE, text.toString().getBytes(UTF_8));
    }

    private static String hash(String token) {
        return Sha256.hex(token.getBytes(UTF_8));
    }
}
