package org.quorate.config.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

class SharedFileTest {
    @Test
    void aConfirmationWithoutQuorumAnnouncesTheRevert() {
        var cause = new TreeException(TreeError.EACCES, "mkdir priv/lock/file-corosync_conf: no quorum");
        assertThat(SharedFile.lockFailure(cause, ReplicatedTrials.CONFIRM_WITHOUT_QUORUM))
                .hasMessageContainingAll("this node has no quorum", "reverts by itself")
                .hasMessageNotContaining("mkdir");
    }

    @Test
    void otherLockFailuresKeepTheirCause() {
        assertThat(SharedFile.lockFailure(new TreeException(TreeError.EIO, "disk failed"), "advice"))
                .hasMessageEndingWith("cannot be changed: disk failed");
    }
}
