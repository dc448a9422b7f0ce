package org.quorate.config.catchup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;

class RemovalTest {
    private static final String N1 = node("n1", 1, 1);
    private static final String N3 = node("n3", 3, 3);

    @Test
    void onlyANewerFileRemovesANode() throws Exception {
        assertThat(removesN3(6, N1)).isTrue();
        assertThat(removesN3(5, N1)).isFalse();
        assertThat(removesN3(6, N1 + N3)).isFalse();
    }

    @Test
    void anEditedEntryIsNoRemoval() throws Exception {
        assertThat(removesN3(6, N1 + node("renamed", 3, 3))).isFalse();
        assertThat(removesN3(6, N1 + node("n3", 4, 3))).isFalse();
        assertThat(removesN3(6, N1 + node("n3", 3, 4))).isFalse();
    }

    @Test
    void aNewNodeMayReuseTheIdOrNameOfTheRemovedOne() throws Exception {
        assertThat(removesN3(6, N1 + node("n4", 3, 4))).isTrue();
        assertThat(removesN3(6, N1 + node("n3", 4, 4))).isTrue();
    }

    @Test
    void theFileOfAnotherClusterStopsNoNode() throws Exception {
        assertThat(removesN3(6, node("other", 1, 9))).isFalse();
    }

    private static boolean removesN3(int version, String nodes) throws ConfigurationException {
        return Removal.removes(config(5, N1 + N3), config(version, nodes), "n3");
    }

    private static ClusterConfig config(int version, String nodes) throws ConfigurationException {
        return ClusterConfig.parse(
                "totem {\nversion: 2\nconfig_version: " + version + "\n}\nnodelist {\n" + nodes + "}\n", "test");
    }

    private static String node(String name, int id, int host) {
        return "node {\nname: " + name + "\nnodeid: " + id + "\nring0_addr: 127.0.0." + host + "\n}\n";
    }
}
