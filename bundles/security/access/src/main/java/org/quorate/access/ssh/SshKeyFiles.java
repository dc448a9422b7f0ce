package org.quorate.access.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.SshKeys;
import org.quorate.access.files.TreeFiles;
import org.quorate.config.KnownNodes;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** The files that Proxmox VE has for them. */
@Component
public final class SshKeyFiles implements SshKeys {
    private static final String AUTHORIZED = "priv/authorized_keys";
    private static final String LOCK = "file-authorized_keys";
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** Options, the type, the key itself, and a comment. */
    private static final Pattern KEY =
            Pattern.compile("(.*\\s)?((?:ssh|ecdsa|sk)-[a-z0-9@.-]+) (AAAA[A-Za-z0-9+/]+=*)(?:\\s.*)?");

    private final TreeFiles files;
    private final KnownNodes nodes;

    /** In the tree of this node. */
    @Activate
    public SshKeyFiles(@Reference ClusterTree tree, @Reference KnownNodes nodes) {
        this.files = new TreeFiles(tree);
        this.nodes = nodes;
    }

    @Override
    public int publish(List<String> users, List<String> hosts) throws AccessRefusedException, InterruptedException {
        var node = nodes.members().local().name();
        var known = new StringBuilder();
        for (var key : keys(hosts, "host")) {
            known.append("%s %s %s\n".formatted(node, key.group(2), key.group(3)));
        }
        var allowed = keys(users, "user");
        try (var _ = files.lock(LOCK, PATIENCE, AUTHORIZED)) {
            var lines = new ArrayList<>(files.text(AUTHORIZED).lines().toList());
            int added = merge(allowed, "root@" + node, lines);
            if (added > 0) {
                write(lines);
            }
            var file = "nodes/" + node + "/ssh_known_hosts";
            if (!known.isEmpty() && !files.text(file).contentEquals(known)) {
                files.put(file, known.toString().getBytes(UTF_8));
                added += hosts.size();
            }
            return added;
        } catch (TreeException e) {
            throw new AccessRefusedException(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public int withdraw(String node) throws AccessRefusedException, InterruptedException {
        try (var _ = files.lock(LOCK, PATIENCE, AUTHORIZED)) {
            var lines = files.text(AUTHORIZED).lines().toList();
            var others = lines.stream()
                    .filter(line ->
                            !(KEY.matcher(line).matches() && line.strip().endsWith("@" + node)))
                    .toList();
            if (others.size() < lines.size()) {
                write(others);
            }
            return lines.size() - others.size();
        } catch (TreeException e) {
            throw new AccessRefusedException(String.valueOf(e.getMessage()));
        }
    }

    private void write(List<String> lines) throws TreeException, InterruptedException {
        files.put(
                AUTHORIZED,
                lines.stream()
                        .map(line -> line + "\n")
                        .collect(Collectors.joining())
                        .getBytes(UTF_8));
    }

    /** Nothing of a line is told: it may be a private key. */
    private static List<MatchResult> keys(List<String> lines, String whose) throws AccessRefusedException {
        var keys = new ArrayList<MatchResult>();
        for (var line : lines) {
            var key = KEY.matcher(line.strip());
            if (!key.matches()) {
                throw new AccessRefusedException(whose + " key " + (keys.size() + 1) + " is not a valid public key");
            }
            keys.add(key);
        }
        return keys;
    }

    /** Adds those whose key is not there. What people have written into the file stays as it is. */
    private static int merge(List<MatchResult> users, String comment, List<String> lines) {
        var known = new HashSet<String>();
        for (var line : lines) {
            var key = KEY.matcher(line);
            if (key.matches()) {
                known.add(key.group(3));
            }
        }
        int before = lines.size();
        users.stream()
                .filter(key -> known.add(key.group(3)))
                .map(key -> Objects.requireNonNullElse(key.group(1), "") + key.group(2) + " " + key.group(3) + " "
                        + comment)
                .forEach(lines::add);
        return lines.size() - before;
    }
}
