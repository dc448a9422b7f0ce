package org.quorate.rename.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.spi.rename.NodeRename;

class JsonNamesTest {
    /** In each text, {@code §} is a reference to the node {@code started}. */
    private static void assertRenamed(String pattern) {
        var text = pattern.replace('\'', '"').replaceAll("\\s", "");
        assertThat(JsonNames.rename(text.replace("§", "started"), new NodeRename("started", "new")))
                .isEqualTo(text.replace("§", "new"));
    }

    @Test
    void theManagerStatusKeepsItsStates() {
        assertRenamed("""
                {'master_node': '§', 'node_status': {'§': 'online', 'node': 'started'}, 'node_request': {'§': {'maintenance': 1}},
                 'service_status': {'vm:100': {'node': '§', 'state': 'started', 'maintenance_node': '§', 'failed_nodes': ['a', '§']}}}
                """);
    }

    @Test
    void theStateOfReplicationAndOfSdnFollows() {
        assertRenamed("{'100': {'local/§': {'last_node': '§', 'last_sync': 17}}}");
        assertRenamed("{'zones': {'ids': {'started': {'nodes': {'§': 1}, 'exitnodes': 'a,§'}}}}");
    }

    @Test
    void anotherFileKeepsItsText() {
        for (var text : List.of("", "{\"node\": ", "{ \"node\": \"n1\" }\n")) {
            assertThat(JsonNames.rename(text, new NodeRename("n2", "new"))).isEqualTo(text);
        }
    }
}
