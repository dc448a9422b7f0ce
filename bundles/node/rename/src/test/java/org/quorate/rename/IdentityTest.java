package org.quorate.rename;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.FormerNames;
import org.quorate.config.NodelistEdit;
import org.quorate.node.NodeIdentity;
import org.quorate.spi.rename.NodeRename;

class IdentityTest {
    private final ClusterConfig before = ClusterConfig.parse(CoordinatorTest.CONFIGURATION, "before");
    private final ClusterConfig after =
            ClusterConfig.of(NodelistEdit.next(FormerNames.rename(before.document(), "n2", "alpha", Map.of())));
    private final Optional<RenameRecord> recorded =
            Optional.of(new RenameRecord(2, new NodeRename("n2", "alpha"), true, true));

    IdentityTest() throws ConfigurationException {}

    private static Identity of(String name, ClusterConfig active, ClusterConfig shared, Optional<RenameRecord> rename) {
        return Identity.of(new NodeIdentity(name.equals("n1") ? 1 : 2, name), active, Optional.of(shared), rename);
    }

    @Test
    void theRenamedNodeManagesNothingFromTheChangeOfTheFileToTheEnd() {
        assertThat(of("n2", before, before, recorded)).isEqualTo(Identity.SETTLED);
        assertThat(of("n2", before, after, recorded)).isEqualTo(Identity.MOVING);
        assertThat(of("n2", after, after, recorded)).isEqualTo(Identity.OUTDATED);
        assertThat(of("alpha", after, after, recorded)).isEqualTo(Identity.MOVING);
        assertThat(of("alpha", after, after, Optional.empty())).isEqualTo(Identity.SETTLED);
    }

    @Test
    void aNodeThatWasOffWaitsForItsFiles() {
        assertThat(of("alpha", after, before, Optional.empty())).isEqualTo(Identity.MOVING);
    }

    @Test
    void theOtherNodesAreNotAffected() {
        assertThat(of("n1", after, before, recorded)).isEqualTo(Identity.SETTLED);
        assertThat(of("n1", before, after, recorded)).isEqualTo(Identity.SETTLED);
    }
}
