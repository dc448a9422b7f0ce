package org.quorate.cluster.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.config.plan.Moment;
import org.quorate.config.plan.Plan;
import org.quorate.config.plan.Step;
import org.quorate.status.LogRecord;
import org.quorate.status.NodeRelease;

class ClusterRendererTest {
    private static String text(Object result) {
        return new ClusterRenderer().render(result).orElseThrow();
    }

    @Test
    void theLogOfTheClusterCannotSpeakToTheTerminal() {
        var entry = new LogRecord(1, 0, 6, "hp1", "root@pam", "shell", 17, "a\u001b[2Jb");
        assertThat(text(List.of(entry))).endsWith("  hp1   info      root@pam  shell[17]  a?[2Jb\n");
    }

    @Test
    void versionsDistinguishOldNodesFromOfflineNodes() {
        var nodes = List.of(
                new NodeRelease(1, "hp1", true, Optional.of("0.2.0")),
                new NodeRelease(2, "hp2", true, Optional.empty()),
                new NodeRelease(3, "hp3", false, Optional.empty()));
        assertThat(text(nodes)).contains("hp1   0.2.0", "hp2   not published", "hp3   unknown (offline");
    }

    @Test
    void aPlanIsATableOfItsSteps() {
        var steps = List.of(
                new Step(Moment.AT_ONCE, "add link 1", "", "10.1.0.1,5406"),
                new Step(Moment.TOGETHER, "set token", "3000", "1000"));
        assertThat(text(new Plan(4, 5, steps))).isEqualTo("""
                version 4 -> version 5
                   When          Step        From  To
                1  at once       add link 1        10.1.0.1,5406
                2  all together  set token   3000  1000
                """);
        assertThat(text(new Plan(4, 6, List.of()))).isEqualTo("version 4 -> version 6: nothing changes\n");
    }
}
