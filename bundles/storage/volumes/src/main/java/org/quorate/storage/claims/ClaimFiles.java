package org.quorate.storage.claims;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.RuntimeState;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/**
 * Reads and writes the published claims: one file {@code NODE/OWNER} with the lines {@code ACCESS GUEST OPERATION VOLUME}. They are runtime state,
 * so that no merge or rollback of any release revives an old claim.
 */
public record ClaimFiles(ClusterTree tree) {
    static final String DIRECTORY = RuntimeState.PLUGINS + "/volume-claims";

    private static final System.Logger LOG = System.getLogger(ClaimFiles.class.getName());
    private static final String FIELD = "((?:[^\\s%]|%[0-9A-F]{2})++)";
    private static final Pattern LINE = Pattern.compile("([a-z]+) ([0-9]{1,18}) " + FIELD + " " + FIELD + "( .*)?");
    private static final Pattern ESCAPED = Pattern.compile("[\\x00-\\x20%]");

    /** Lists the nodes that have published claims. */
    public List<String> nodes() throws TreeException {
        return children(DIRECTORY);
    }

    /** Lists the owners of the volumes that a node has claimed. */
    public Set<Long> owners(String node) throws TreeException {
        return children(DIRECTORY + "/" + node).stream()
                .filter(name -> name.matches("[0-9]{1,18}"))
                .map(Long::valueOf)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Reads a node's claims on the volumes of one owner. */
    public List<Claim> read(String node, long owner) throws TreeException {
        var claims = new ArrayList<Claim>();
        for (var text : text(node, owner).lines().toList()) {
            var line = LINE.matcher(text);
            if (line.matches()) {
                claims.add(new Claim(
                        node,
                        Long.parseLong(line.group(2)),
                        Access.of(line.group(1)),
                        decode(line.group(4)),
                        decode(line.group(3))));
            } else {
                LOG.log(
                        System.Logger.Level.WARNING,
                        path(node, owner) + " has a line that is no claim; that node writes the file again");
            }
        }
        return claims;
    }

    /** Makes a file contain these claims, and returns whether it had to be written. */
    public boolean write(String node, long owner, Collection<Claim> claims) throws TreeException, InterruptedException {
        var path = path(node, owner);
        var text = claims.stream()
                .map(claim -> claim.access().id() + " " + claim.guest() + " " + encode(claim.operation()) + " "
                        + encode(claim.volume()) + "\n")
                .distinct()
                .sorted()
                .collect(Collectors.joining());
        if (text.isEmpty() ? !tree.has(path) : text.equals(text(node, owner))) {
            return false;
        }
        if (text.isEmpty()) {
            ClusterTree.await(tree.delete(path));
        } else {
            tree.makeFolders(DIRECTORY + "/" + node);
            ClusterTree.await(tree.put(path, text.getBytes(UTF_8)));
        }
        return true;
    }

    private String text(String node, long owner) throws TreeException {
        return new String(tree.contentOrEmpty(path(node, owner)), UTF_8);
    }

    private static String path(String node, long owner) {
        return DIRECTORY + "/" + node + "/" + owner;
    }

    private static String encode(String text) {
        return ESCAPED.matcher(text.isEmpty() ? "-" : text)
                .replaceAll(match -> "%%%02X".formatted((int) match.group().charAt(0)));
    }

    private static String decode(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
    }

    private List<String> children(String path) throws TreeException {
        try {
            return tree.list(tree.entry(path).inode()).stream()
                    .map(TreeEntry::name)
                    .toList();
        } catch (TreeException e) {
            if (e.error() == TreeError.ENOENT) {
                return List.of();
            }
            throw e;
        }
    }
}
