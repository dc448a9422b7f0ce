package org.quorate.config.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeEntry.Kind;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

class NodeFoldersTest {
    /** The inode of a path is its place here. What has a dot is a file. */
    private final List<String> paths = new ArrayList<>(List.of(""));

    private final ClusterTree tree = (ClusterTree) Proxy.newProxyInstance(
            ClusterTree.class.getClassLoader(), new Class<?>[] {ClusterTree.class}, this::answer);
    private final NodeFolders folders = new NodeFolders(tree);

    private Object answer(Object self, Method method, Object[] words) throws Throwable {
        return switch (method.getName()) {
            case "entry" -> entry(paths.indexOf((String) words[0]));
            case "list" -> list(paths.get(((Long) words[0]).intValue()) + "/");
            case "mkdir" -> CompletableFuture.completedFuture(paths.add((String) words[0]) ? 1L : 0L);
            case "delete" ->
                CompletableFuture.completedFuture(
                        (long) paths.set(paths.indexOf((String) words[0]), "-").length());
            default -> InvocationHandler.invokeDefault(self, method, words);
        };
    }

    private TreeEntry entry(int inode) throws TreeException {
        if (inode < 0) {
            throw new TreeException(TreeError.ENOENT, "it");
        }
        var path = paths.get(inode);
        var kind = path.contains(".") || path.endsWith("hosts") ? Kind.FILE : Kind.DIRECTORY;
        return new TreeEntry(inode, 0, path.substring(path.lastIndexOf('/') + 1), kind, 0, 1, 0, 0);
    }

    private List<TreeEntry> list(String folder) throws TreeException {
        var children = new ArrayList<TreeEntry>();
        for (var path : paths) {
            if (path.startsWith(folder) && path.indexOf('/', folder.length()) < 0) {
                children.add(entry(paths.indexOf(path)));
            }
        }
        return children;
    }

    @Test
    void whatIsOfNoUseWithoutTheNodeGoesWithIt() throws Exception {
        folders.make("n3");
        paths.addAll(List.of("nodes/n3/pve-ssl.key", "nodes/n3/pveproxy-ssl.pem", "nodes/n3/ssh_known_hosts"));
        assertThat(folders.remove("n3")).isTrue();
        assertThat(paths).containsOnly("", "nodes", "-");
        assertThat(folders.remove("n3")).as("once more").isTrue();
    }

    @Test
    void whatPeopleHavePutThereStays() throws Exception {
        folders.make("n3");
        paths.addAll(List.of("nodes/n3/qemu-server/100.conf", "nodes/n3/notes.txt", "nodes/n3/pve-ssl.pem"));
        assertThat(folders.remove("n3")).isFalse();
        assertThat(paths)
                .containsOnly(
                        "",
                        "nodes",
                        "nodes/n3",
                        "nodes/n3/qemu-server",
                        "nodes/n3/qemu-server/100.conf",
                        "nodes/n3/notes.txt",
                        "-");
    }
}
