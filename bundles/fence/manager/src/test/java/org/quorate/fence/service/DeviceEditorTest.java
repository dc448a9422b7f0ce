package org.quorate.fence.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.fence.FenceDevice;
import org.quorate.fence.FenceEdit;
import org.quorate.fence.FenceEdit.AddConnection;
import org.quorate.fence.FenceEdit.AddDevice;
import org.quorate.fence.FenceEdit.ChangeConnection;
import org.quorate.fence.FenceEdit.ChangeDevice;
import org.quorate.fence.FenceEdit.RemoveConnection;
import org.quorate.fence.FenceEdit.RemoveDevice;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.service.Review.Tests;

class DeviceEditorTest {
    private static final String ACTIVE = "device pdu pdu\nconnect pdu node=n2 plug=2\n";
    private static final String PASSWORD = "priv/fence/pdu.pw";

    private final TestNode node = new TestNode();
    private final Staging staging = new Staging(node.tree, node.devices, node.names, "n1", node::services, List::of);

    @BeforeEach
    void activate() {
        node.agent("pdu");
        node.write(FenceFile.PATH, ACTIVE);
    }

    private String edit(FenceEdit edit) throws Exception {
        staging.edit(edit, Optional.empty());
        return node.read(Staging.PATH).orElseThrow();
    }

    private FenceDevice first() throws Exception {
        return staging.devices().devices().getFirst();
    }

    private void assertRefused(FenceEdit edit, String message) {
        long version = node.version();
        assertThatThrownBy(() -> edit(edit))
                .isInstanceOf(FenceRefusedException.class)
                .hasMessageContaining(message);
        assertThat(node.version()).isEqualTo(version);
    }

    @Test
    void editsKeepCommentsAndLayout() throws Exception {
        node.write(
                FenceFile.PATH,
                "\uFEFF# rack\r\ndevice\tpdu  pdu unfence\r\n  connect pdu plug='2'  node=n2 # left\r\n\r\n# end");
        edit(new ChangeConnection("pdu", 1, Map.of("plug", "7")));
        edit(new ChangeDevice("pdu", Map.of("unfence", "")));
        edit(new AddDevice("b:1", "pdu", Map.of("action", "off")));
        assertThat(edit(new AddConnection("pdu", "n3", Map.of("plug", "3"))))
                .isEqualTo("\uFEFF# rack\r\ndevice\tpdu  pdu\r\n  connect pdu plug=7  node=n2 # left\r\n"
                        + "connect pdu node=n3 plug=3\r\n\r\n# end\r\ndevice b:1 pdu action=off\r\n");
        assertThat(edit(new RemoveConnection("pdu", 2))).doesNotContain("n3").contains("n2");
        assertThat(edit(new RemoveDevice("pdu")))
                .isEqualTo("\uFEFF# rack\r\n# left\r\n\r\n# end\r\ndevice b:1 pdu action=off\r\n");
    }

    @Test
    void everyValueIsReadAsItWasGiven() throws Exception {
        for (var value : List.of("a b", "#x", "a #b", "\"'\\", "x node=n3", "a\u2003b", "a\u2028b", "a\u00a0b", "ü=")) {
            edit(new ChangeConnection("pdu", 1, Map.of("plug", value)));
            assertThat(first().connections())
                    .containsExactly(new FenceDevice.Connection(
                            "n2", new FenceDevice.Parameters(Map.of("plug", value), List.of())));
        }
    }

    @Test
    void aBadEditChangesNothing() {
        assertRefused(new AddDevice("pdu", "pdu", Map.of()), "already exists");
        assertRefused(new AddDevice("../x", "pdu", Map.of("password", "x")), "not a valid device name");
        assertRefused(new AddDevice("x", "other", Map.of()), "not installed");
        assertRefused(new ChangeDevice("x", Map.of()), "does not exist");
        assertRefused(new ChangeDevice("pdu", Map.of("plog", "1")), "no parameter 'plog'");
        assertRefused(new ChangeDevice("pdu", Map.of("plug", "1\ndevice x pdu")), "control character");
        assertRefused(new ChangeDevice("pdu", Map.of("action", "on")), "action must be");
        assertRefused(new AddConnection("pdu", "n7", Map.of()), "unknown node n7");
        assertRefused(new ChangeConnection("pdu", 1, Map.of("p", "x")), "is secret");
        assertRefused(new ChangeConnection("pdu", 1, Map.of("node", "")), "not a parameter");
        assertRefused(new RemoveConnection("pdu", 2), "no connection 2");
        assertThatThrownBy(() -> staging.edit(new RemoveDevice("pdu"), Optional.of("0-0")))
                .hasMessageContaining("changed meanwhile");
    }

    @Test
    void anUnparsableFileIsReportedAndNotEdited() throws Exception {
        node.write(Staging.PATH, ACTIVE + "devise x y\n");
        assertThat(staging.devices().problem()).contains("ha/fence.cfg.new: line 3");
        assertRefused(new RemoveDevice("pdu"), "correct the text");
    }

    @Test
    void aPasswordIsTestedBeforeItReplacesTheStoredOne() throws Exception {
        node.write(PASSWORD, "first\n");
        assertThat(edit(new ChangeDevice("pdu", Map.of("password", "wrong")))).isEqualTo(ACTIVE);
        assertThat(staging.pending(Tests.NONE).difference()).containsExactly("+priv/fence/pdu.pw: ***");
        assertThatThrownBy(() -> staging.commit(Optional.empty(), false)).hasMessageContaining("login refused");
        assertThat(node.read(PASSWORD)).contains("first\n");

        edit(new ChangeDevice("pdu", Map.of("password", "a \"b\"=c")));
        staging.commit(Optional.empty(), false);
        assertThat(node.read(PASSWORD)).contains("a \"b\"=c\n");
        assertThat(node.read(StagedSecrets.PATH)).isEmpty();
    }

    @Test
    void aStagedPasswordEndsWithItsFile() throws Exception {
        edit(new ChangeDevice("pdu", Map.of("password", "x")));
        staging.discard(Optional.empty());
        assertThat(node.read(StagedSecrets.PATH)).isEmpty();

        edit(new ChangeDevice("pdu", Map.of("password", "x")));
        node.tree.delete(Staging.PATH).join();
        staging.stage(ACTIVE, Optional.empty());
        assertThat(staging.pending(Tests.NONE).difference()).isEmpty();
    }

    @Test
    void aNewPasswordReplacesOneInTheTextAndNeitherIsListed() throws Exception {
        node.write(FenceFile.PATH, "device pdu pdu p=my hunter2 pasword=hunter2 plug=1\n");
        assertThat(first().parameters())
                .isEqualTo(new FenceDevice.Parameters(Map.of("plug", "1"), List.of("p", "pasword")));
        assertThat(edit(new ChangeDevice("pdu", Map.of("password", "new", "pasword", ""))))
                .isEqualTo("device pdu pdu hunter2 plug=1\n");
        assertThat(first().parameters().hidden()).containsExactly("password");
    }

    @Test
    void theDevicesOfALevelKeepEachOthersPassword() throws Exception {
        node.write(FenceFile.PATH, "device pdu:1 pdu\ndevice pdu:2 pdu\n");
        node.write(PASSWORD, "both\n");
        assertRefused(new ChangeDevice("pdu:1", Map.of("password", "")), "is shared");
        edit(new ChangeDevice("pdu:2", Map.of("password", "own")));
        assertThat(staging.pending(Tests.NONE).difference()).containsExactly("+priv/fence/pdu:2/password.pw: ***");
        edit(new RemoveDevice("pdu:2"));
        assertThat(staging.pending(Tests.NONE).difference()).containsExactly("-2: device pdu:2 pdu");

        edit(new RemoveDevice("pdu:1"));
        assertThat(node.read(PASSWORD)).isPresent();
        assertThat(staging.commit(Optional.empty(), false).difference()).contains("-" + PASSWORD);
        assertThat(node.read(PASSWORD)).isEmpty();
    }
}
