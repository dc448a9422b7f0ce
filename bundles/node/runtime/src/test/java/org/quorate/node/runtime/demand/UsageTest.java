package org.quorate.node.runtime.demand;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Subsystem;
import org.quorate.status.ClusterStatus;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeException;

class UsageTest {
    private final Map<String, String> contents = new HashMap<>();

    /** By inode. */
    private final List<String> paths = new ArrayList<>(List.of(""));

    @TempDir
    Path home;

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private void write(String path, String content) {
        contents.put(path, content);
        for (var each = path; !paths.contains(each); each = parent(each)) {
            paths.add(each);
        }
    }

    private static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    private Stream<TreeEntry> children(long inode) {
        return paths.stream()
                .skip(1)
                .filter(path -> paths.indexOf(parent(path)) == inode)
                .map(path -> new TreeEntry(
                        paths.indexOf(path),
                        inode,
                        path.substring(path.lastIndexOf('/') + 1),
                        contents.containsKey(path) ? TreeEntry.Kind.FILE : TreeEntry.Kind.DIRECTORY,
                        0,
                        0,
                        0,
                        0));
    }

    private NodeFiles files() {
        return new NodeFiles(
                fake(ClusterTree.class, (_, method, arguments) -> switch (method.getName()) {
                    case "has" -> paths.contains((String) arguments[0]);
                    case "list" -> children((long) arguments[0]).toList();
                    case "child" ->
                        children((long) arguments[0])
                                .filter(entry -> entry.name().equals(arguments[1]))
                                .findFirst();
                    default -> contents.getOrDefault((String) arguments[0], "").getBytes(UTF_8);
                }),
                home);
    }

    private Optional<String> usage(Subsystem subsystem) throws TreeException {
        return new Usage(files(), fake(ClusterStatus.class, (_, _, _) -> Optional.empty()), new NodeIdentity(1, "n1"))
                .of(subsystem);
    }

    @Test
    void haIsNeededUntilTheLastClaimIsReleased() throws Exception {
        write("ha/resources.cfg", "# vm: 100\nocf: a\n\tagent test:File\n\nocf: b\n");
        assertThat(usage(Subsystem.HA).orElseThrow())
                .startsWith("HA manages 2 resources; to end HA on all nodes, remove them with 'ha-manager remove'");
        assertThat(usage(Subsystem.FENCING)).isPresent();
        assertThat(usage(Subsystem.GUESTS)).isEmpty();
        write("ha/resources.cfg", "");
        assertThat(usage(Subsystem.HA)).isEmpty();
        write("ha/claims/ocf:a/n1.boot", "");
        assertThat(usage(Subsystem.HA)).isPresent();
    }

    @Test
    void aGuestOfAnotherNodeStartsTheFeatureButDoesNotKeepItEnabled() throws Exception {
        write("nodes/n2/config", "");
        assertThat(Triggers.of(Subsystem.GUESTS).match(files())).isFalse();
        write("nodes/n2/lxc/100.conf", "");
        assertThat(Triggers.of(Subsystem.GUESTS).match(files())).isTrue();
        assertThat(usage(Subsystem.GUESTS)).isEmpty();
        write("nodes/n1/qemu-server/101.conf", "");
        assertThat(usage(Subsystem.GUESTS)).contains("this node has 1 guest; migrate or destroy it");
    }

    @ParameterizedTest
    @CsvSource({
        "FIREWALL, state, firewall",
        "GUESTS, run/guest-volumes, 100",
        "GUESTS, state/migrations, 100",
        "REPLICATION, state/replication/unsettled, 100"
    })
    void localStateCountsWithoutConfiguration(Subsystem subsystem, String directory, String file) throws Exception {
        var parent = Files.createDirectories(home.resolve(directory));
        assertThat(usage(subsystem)).isEmpty();
        Files.createFile(parent.resolve(file));
        assertThat(usage(subsystem)).isPresent();
        assertThat(Triggers.of(subsystem).match(files())).isTrue();
    }
}
