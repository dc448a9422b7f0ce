package org.quorate.provisioning.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.provisioning.Progress;

class JoinMessagesTest {
    private final JoinChecks checks = new JoinChecks("n3", (_, _, _, _) -> List.of());
    private final List<String> printed = new ArrayList<>();
    private final Progress progress = new Progress() {
        @Override
        public void step(String text) {
            printed.add(text);
        }

        @Override
        public void warning(String text) {
            printed.add(text);
        }
    };

    /** Passes on what the real parser reports for two members and the new node. */
    private void check(boolean clusterHasLink1, Set<String> parameters) {
        var text = new StringBuilder("totem {\nversion: 2\ncluster_name: c\n}\nnodelist {\n");
        for (int id = 1; id <= 3; id++) {
            text.append("node {\nname: n%1$d\nnodeid: %1$d\nring0_addr: 127.0.0.%1$d\n".formatted(id));
            if (id == 3 ? parameters.contains("link1") : clusterHasLink1) {
                text.append("ring1_addr: 127.0.1.%d\n".formatted(id));
            }
            text.append("}\n");
        }
        try {
            ClusterConfig.parse(text + "}\n", "corosync.conf");
        } catch (ConfigurationException e) {
            e.problems().forEach(problem -> checks.memberProblem("n1", problem.toString(), parameters));
        }
    }

    @Test
    void aMissingLinkNamesTheOption() {
        check(true, Set.of("link0"));
        assertThatThrownBy(() -> checks.decide(false, progress)).hasMessage("""
                pvecm add: the cluster uses link 1; give this node's address on that link with --link1 ADDRESS
                pvecm add: nothing was changed""");
        assertThat(printed).isEmpty();
    }

    @Test
    void forceTurnsALinkMismatchIntoAWarning() throws Exception {
        check(true, Set.of("link0"));
        checks.decide(true, progress);
        assertThat(printed).singleElement().asString().contains("the cluster uses link 1");
    }

    @Test
    void anExtraLinkIsReportedOnce() {
        check(false, Set.of("link0", "link1"));
        assertThatThrownBy(() -> checks.decide(false, progress)).hasMessage("""
                pvecm add: the cluster has no link 1; give only the links of the cluster, without --link1
                pvecm add: nothing was changed""");
    }

    @Test
    void aLineNumberIsAttributedToTheMember() {
        checks.memberProblem("n1", "corosync.conf:14: nodelist.node.nodeid: is in use", Set.of());
        assertThatThrownBy(() -> checks.decide(false, progress))
                .hasMessageContainingAll("on n1: corosync.conf:14", "--force");
    }

    @Test
    void aRefusedLoginNamesThePasswordAndTheAlternative() {
        var api = new ClusterApi("n1:8006", Optional.empty());
        assertThat(api.loginFailure("root@pam", 401, JsonValue.EMPTY_JSON_OBJECT))
                .hasMessageContainingAll("root on n1", "pvecm token");
        assertThat(api.loginFailure("root@pam", 500, JsonValue.EMPTY_JSON_OBJECT))
                .hasMessage("n1:8006: status 500");
    }
}
