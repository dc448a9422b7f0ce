package org.quorate.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class QuorumQuestionTest {
    @Test
    void theToolIsCheckedWhenItChangesVotes() {
        assertThat(QuorumQuestion.toolAction(List.of("-n", "1", "-v", "2"))).contains("votes");
        assertThat(QuorumQuestion.toolAction(List.of("-e1"))).contains("expected 1");
        assertThat(QuorumQuestion.toolAction(List.of("-l", "--home", "/srv/node2")))
                .isEmpty();
    }

    @Test
    void onlyASingleStatementWithoutYesIsChecked() {
        assertThat(QuorumQuestion.action("pvecm:expected '1'")).contains("expected '1'");
        assertThat(QuorumQuestion.action(" delnode n2 ")).contains("delnode n2");
        assertThat(QuorumQuestion.action("node:restart")).contains("stop");
        assertThat(QuorumQuestion.action("node:stop --yes")).isEmpty();
        assertThat(QuorumQuestion.action("delnode n2; node:state")).isEmpty();
    }
}
