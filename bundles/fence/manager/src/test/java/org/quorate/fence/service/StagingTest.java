package org.quorate.fence.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.service.Review.Tests;

class StagingTest {
    private static final String ACTIVE = "device pdu pdu password=first\nconnect pdu node=n2 plug=2\n";
    private static final String NEXT =
            "device pdu pdu password=second\nconnect pdu node=n2 plug=2\nconnect pdu node=n3 plug=3\n";

    private final TestNode node = new TestNode();
    private final TestNode.Agent pdu = node.agent("pdu");
    private final Staging staging = new Staging(node.tree, node.devices, node.names, "n1", node::services, List::of);

    @BeforeEach
    void activate() {
        node.write(FenceFile.PATH, ACTIVE);
    }

    private void assertRefused(String staged, boolean force, String... fragments) {
        node.write(Staging.PATH, staged);
        assertThatThrownBy(() -> staging.commit(Optional.empty(), force))
                .isInstanceOf(FenceRefusedException.class)
                .hasMessageContainingAll(fragments);
        assertThat(node.read(FenceFile.PATH)).contains(ACTIVE);
        assertThat(node.read(Staging.PATH)).contains(staged);
    }

    @Test
    void aCommitTestsEveryDeviceAndReplacesTheFile() throws Exception {
        node.write(Staging.PATH, NEXT);
        assertThat(staging.pending(Tests.NONE).difference())
                .containsExactly(
                        "-1: device pdu pdu password=***",
                        "+1: device pdu pdu password=***",
                        "+3: connect pdu node=n3 plug=3");
        assertThat(node.calls).isEmpty();

        assertThat(staging.commit(Optional.empty(), false).staged()).isFalse();
        assertThat(node.calls).containsExactly("pdu STATUS 2", "pdu STATUS 3");
        assertThat(node.read(FenceFile.PATH)).contains(NEXT);
        assertThat(node.read(Staging.PATH)).isEmpty();
    }

    @Test
    void aNodeWithServicesKeepsItsLastDeviceUnlessForced() throws Exception {
        node.services.put("n2", List.of("vm:100"));
        var without = ACTIVE.replace("node=n2", "node=n3");
        assertRefused(without, false, "n2 would lose its last fence device", "vm:100", "--force");
        staging.commit(Optional.empty(), true);
        assertThat(node.read(FenceFile.PATH)).contains(without);
    }

    @Test
    void aWrongPasswordBlocksUnlessForced() throws Exception {
        var wrong = ACTIVE.replace("first", "wrong");
        assertRefused(wrong, false, "ha/fence.cfg.new: lines 1 and 2", "login refused", "priv/fence/pdu.pw");
        assertThat(staging.commit(Optional.empty(), true).warnings())
                .last()
                .asString()
                .contains("login refused");
        assertThat(node.read(FenceFile.PATH)).contains(wrong);
    }

    @Test
    void aFailedTestNamesNoLoginForADeviceWithoutOne() {
        var disk = node.agent("disk");
        disk.login = false;
        disk.down = true;
        node.write(Staging.PATH, "device disk disk\nconnect disk node=n1 plug=n1\n");
        assertThatThrownBy(() -> staging.commit(Optional.empty(), false))
                .hasMessageContainingAll("Check its parameters", "--force only if it is correct")
                .hasMessageNotContainingAny("password", "priv/fence", "BMC");
    }

    @Test
    void aDeviceThatReportsAMemberAsOffBlocks() throws Exception {
        pdu.power.put("3", false);
        node.members.add("n3");
        assertRefused(NEXT, false, "lines 1 and 3", "reports off, but n3 is a running member");

        node.members.clear();
        assertThat(staging.commit(Optional.empty(), false).warnings())
                .containsExactly("n1 has no fence device after this change");
    }

    @Test
    void aMemberMayBeCutOffFromStorage() throws Exception {
        var san = node.agent("san");
        san.fabric = true;
        san.power.put("2", false);
        node.members.add("n2");
        node.write(Staging.PATH, "device san san\nconnect san node=n2 plug=2\n");
        assertThat(staging.commit(Optional.empty(), false).warnings())
                .allMatch(warning -> warning.contains("has no fence device"));
    }

    @Test
    void oneTargetForTwoNodesIsAWarning() throws Exception {
        node.write(Staging.PATH, NEXT.replace("plug=3", "plug=2"));
        assertThat(staging.commit(Optional.empty(), false).warnings())
                .last()
                .asString()
                .contains("line 3", "n2 and n3 have the same agent and parameters");
    }

    @Test
    void anInvalidFileIsRefusedEvenIfForcedAndNoDeviceIsCalled() {
        assertRefused(NEXT + "devise x y\n", true, "ha/fence.cfg.new: line 4: 'devise' must be");
        assertRefused(
                NEXT.replace("plug=3", "plog=3"),
                true,
                "'plog'",
                "line 1 or 3 of ha/fence.cfg.new",
                "quorate fence agent");
        assertRefused(NEXT.replace("n3", "n7"), true, "line 3: unknown node n7");
        assertRefused(NEXT.replace("pdu pdu", "pdu other"), true, "lines 1 and 2", "other is not installed");
        assertRefused(NEXT.replace("second", "***"), true, "masked value");
        assertRefused(NEXT.replace("plug=3", "unfence=maybe"), true, "line 3: unfence must be 0 or 1");
        assertThat(node.calls).isEmpty();
    }

    @Test
    void aChangeOfEitherFileDuringTheTestsRefusesTheCommit() {
        for (var path : List.of(FenceFile.PATH, Staging.PATH)) {
            node.write(FenceFile.PATH, ACTIVE);
            node.write(Staging.PATH, NEXT);
            pdu.onCall = () -> node.write(path, "# edited\n");
            assertThatThrownBy(() -> staging.commit(Optional.empty(), false)).hasMessageContaining("changed meanwhile");
            assertThat(node.read(path)).contains("# edited\n");
            assertThat(node.read(FenceFile.PATH).orElseThrow()).isNotEqualTo(NEXT);
        }
    }

    @Test
    void anOutdatedRevisionChangesNothing() throws Exception {
        var old = Optional.of(staging.draft().revision());
        staging.stage(NEXT, old);
        assertThatThrownBy(() -> staging.stage("", old)).hasMessageContaining("changed meanwhile");
        assertThatThrownBy(() -> staging.commit(old, false)).hasMessageContaining("changed meanwhile");
        assertThatThrownBy(() -> staging.discard(old)).hasMessageContaining("changed meanwhile");
        assertThat(staging.draft().content()).isEqualTo(NEXT);

        staging.discard(Optional.empty());
        assertThat(staging.draft().content()).isEqualTo(ACTIVE);
        assertThatThrownBy(() -> staging.commit(Optional.empty(), false)).hasMessageContaining("no change is staged");
    }

    @Test
    void noSpellingOfASecretIsShown() throws Exception {
        var text = """
                device a pdu p=hunter2
                device b pdu pasword=hunter2
                device c pdu password=my hunter2
                device d unknown key=hunter2
                # device e pdu password=hunter2
                device f pdu plug=1 # hunter2
                device g password=hunter2
                connect a node=n2 password="hunter2"
                connect b node=n2
                connect c node=n2
                """;
        for (var staged : List.of(text, text + "device h pdu password=\"hunter2\n")) {
            node.write(Staging.PATH, staged);
            assertThat(staging.pending(Tests.REQUIRED).toString())
                    .contains("plug=1")
                    .doesNotContain("hunter2");
        }
        node.write(FenceFile.PATH, text + "hunter2\n");
        assertThat(staging.configuration()).hasSize(11).noneMatch(line -> line.contains("hunter2"));
    }

    @Test
    void aLostDeviceAndOneThatCannotBeTestedAreWarnings() throws Exception {
        node.kdump();
        node.write(Staging.PATH, "device dump kdump\nconnect dump node=n3\n");
        assertThat(String.join("\n", staging.commit(Optional.empty(), false).warnings()))
                .contains("n2 has no fence device after this change", "line 1: device dump cannot be tested");
        assertThat(node.calls).isEmpty();
    }
}
