package org.quorate.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class QuorumQuestionTest {
    @Test
    void onlyASingleStatementWithoutYesIsChecked() {
        assertThat(QuorumQuestion.action("pvecm:expected '1'")).contains("expected '1'");
        assertThat(QuorumQuestion.action(" delnode n2 ")).contains("delnode n2");
        assertThat(QuorumQuestion.action("node:restart")).contains("stop");
        assertThat(QuorumQuestion.action("node:stop --yes")).isEmpty();
        assertThat(QuorumQuestion.action("delnode n2; node:state")).isEmpty();
    }
}
