package org.quorate.rename;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;
import org.quorate.config.FormerNames;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.rename.files.ConfigurationFiles;
import org.quorate.spi.rename.NodeReferences;
import org.quorate.spi.rename.NodeRename;

class ReferencesTest {
    private static final NodeRename NAMES = new NodeRename("n2", "new");

    private final MemoryTree tree = new MemoryTree();

    private ChangeList describe() throws Exception {
        var changes = new ChangeList(tree);
        new ConfigurationFiles(tree).describe(NAMES, changes);
        return changes;
    }

    /** In each text, {@code §} is a reference, and {@code n2} is not. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', ignoreLeadingAndTrailingWhitespace = true, textBlock = """
            storage.cfg           | dir: n2\\n\\tpath /n2\\n\\tnodes n20,§,n2-b\\n# nodes n2\\n
            storage.cfg           | dir: a\\n  nodes  n1; §\\n
            replication.cfg       | local: 100-0\\n\\ttarget §\\n\\tcomment n2\\nlocal: 101-0\\n\\tsource §\\n
            jobs.cfg              | vzdump: n2\\n\\tnode §\\n\\tstorage n2\\n
            ha/groups.cfg         | group: n2\\n\\tnodes §:2,n1\\n
            ha/rules.cfg          | node-affinity: r\\n\\tresources vm:100\\n\\tnodes n1:1,§\\n
            sdn/zones.cfg         | evpn: z\\n\\texitnodes n1,§\\n\\texitnodes-primary §\\n\\tnodes §\\n
            mapping/pci.cfg       | n2\\n\\tmap id=1:2,node=§,path=0\\n\\tmap node=§\\n\\tmap node=n20\\n
            vzdump.cron           | 0 2 * * * root vzdump --storage n2 --node § --all 1\\n
            user.cfg              | user:n2@pve:1:0:::::\\nacl:1:/nodes/§:n2@pve:A:\\nacl:1:/vms,/nodes/§/x:a@pve:A:\\nacl:1:/storage/n2:a@pve:A:\\n
            notifications.cfg     | matcher: m\\n\\tmatch-field exact:hostname=n1,§\\n
            priv/authorized_keys  | ssh-rsa AAAA root@§\\nssh-rsa BBBB root@n20\\nssh-rsa CCCC me@n2\\n
            priv/known_hosts      | § ssh-rsa AAAA\\n10.0.0.2,§ ssh-rsa AAAA n2 x\\n
            """)
    void onlyReferencesChange(String path, String pattern) throws Exception {
        for (var variant : List.of("\n", "\r\n")) {
            var text = "# café\n" + pattern.replace("\\n", variant).replace("\\t", "\t");
            tree.files().put(path, text.replace("§", "n2").getBytes(ISO_8859_1));
            var changes = describe();
            assertThat(changes.report().shared()).containsExactly("edit " + path);
            changes.applyShared();
            assertThat(new String(tree.content(path), ISO_8859_1)).isEqualTo(text.replace("§", "new"));
            assertThat(describe().report().shared()).isEmpty();
        }
    }

    @Test
    void whatCannotChangeIsNamed() throws Exception {
        tree.texts()
                .putAll(Map.of(
                        "ceph.conf", "[mon.n2]\n\tpublic_addr = 10.0.0.2\n",
                        "sdn/fabrics.cfg", "ospf_node: core_n2\n",
                        "ha/resources.cfg", "promotable: db\n\tnodes n1,n2\n",
                        "nodes/n2/qemu-server/100.conf", "lock: backup\n",
                        "nodes/n2/qemu-server/101.conf", "lock: suspended\n",
                        "nodes/n1/qemu-server/102.conf", "lock: migrate\n",
                        "nodes/n1/qemu-server/103.conf", "lock: backup\n"));
        assertThat(describe().report().problems())
                .map(problem -> problem.replaceFirst(" (has|is) .*", ""))
                .containsExactly(
                        "ceph.conf", "sdn/fabrics.cfg", "a service in ha/resources.cfg", "guest 100", "guest 102");
    }

    @Test
    void aReferenceToAnEarlierNodeWithTheNewNameIsAnObstacle(@TempDir Path home) throws Exception {
        var config = ClusterConfig.parse(CoordinatorTest.CONFIGURATION, "before");
        tree.texts().put("jobs.cfg", "vzdump: a\n\tnode n2\n");
        tree.texts().put("replication.cfg", "local: 100-0\n\ttarget new\n");
        var participant = new Participant(
                tree,
                () -> config,
                () -> List.of(new ConfigurationFiles(tree)),
                new LocalJournal(home.resolve("renames")));
        assertThat(participant.plan(NAMES).problems())
                .singleElement()
                .asString()
                .startsWith("replication.cfg refers to an earlier node new");
    }

    @Test
    void aNodeThatWasOffMovesItsGraphsOnce(@TempDir Path home) throws Exception {
        var before = ClusterConfig.parse(CoordinatorTest.CONFIGURATION, "before");
        var after = ClusterConfig.of(FormerNames.rename(before.document(), "n2", "new", Map.of()));
        NodeReferences graphs = (rename, changes) -> {
            changes.moveLocal(home.resolve(rename.oldName()), home.resolve(rename.newName()));
            changes.edit("storage.cfg", _ -> "changed");
        };
        tree.texts().put("storage.cfg", "for a new node n2");
        Files.writeString(home.resolve("n2"), "a year");
        Files.writeString(home.resolve("new"), "a minute");
        for (int start = 0; start < 2; start++) {
            var journal = new LocalJournal(home.resolve("renames"));
            assertThat(new Participant(tree, () -> after, () -> List.of(graphs), journal).resume())
                    .isEmpty();
            assertThat(home.resolve("new")).hasContent("a year");
            Files.writeString(home.resolve("n2"), "a late measurement");
        }
        assertThat(tree.text("storage.cfg")).isEqualTo("for a new node n2");
    }
}
