package org.quorate.clusterfs.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.service.TestNode.bytes;
import static org.quorate.clusterfs.service.TestNode.done;
import static org.quorate.clusterfs.service.TestNode.error;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.wire.Frame;
import org.quorate.clusterfs.wire.FrameCodec;
import org.quorate.clusterfs.wire.Operation;
import org.quorate.clusterfs.wire.OperationCodec;
import org.quorate.tree.TreeError;

/** This node sends no change that pmxcfs or release 0.1.0 would apply differently. */
@Timeout(300)
class SenderChecksTest {
    private final FakeGroups medium = new FakeGroups();

    @AutoClose
    private final TestNodes nodes = new TestNodes(medium);

    @ParameterizedTest
    @ValueSource(ints = {1, 5, Tree.MAX_FILE_BYTES})
    void noTruncateExtendsAnEmptyFile(int length) throws Exception {
        var node = nodes.start(1);
        done(node.tree.create("empty"));
        done(node.tree.truncate("empty", length));
        assertThat(node.tree.content("empty")).isEqualTo(new byte[length]);

        done(node.tree.put("emptied", new byte[length]));
        var deliver = new CountDownLatch(1);
        medium.hold(1, deliver);
        var _ = node.tree.truncate("emptied", 0);
        var extended = node.tree.truncate("emptied", length);
        deliver.countDown();
        done(extended);
        assertThat(node.tree.content("emptied")).isEqualTo(new byte[length]);

        var replay = Tree.empty();
        for (var change : sentChanges()) {
            if (change instanceof Change.Truncate(var path, int to) && to > 0) {
                assertThat(replay.find(path)).as(path).matches(file -> file != null && file.size() > 0);
            }
            replay = replay.apply(change, 1, 1).after();
        }
        assertThat(replay.bytes()).isEqualTo(2L * length);
    }

    @Test
    void extendingKeepsContentThatThisNodeHasNotSeenYet() throws Exception {
        var behind = nodes.start(1);
        var other = nodes.start(2);
        done(other.tree.create("f"));
        done(behind.tree.sync());
        var deliver = new CountDownLatch(1);
        medium.hold(1, deliver);
        var _ = other.tree.write("f", 0, bytes("abcdef"));
        other.until(node -> node.tree.status().bytes() == 6);
        var truncated = behind.tree.truncate("f", 3);
        deliver.countDown();
        done(truncated);
        assertThat(behind.text("f")).isEqualTo("abc");
    }

    @Test
    void renamesThatMembersDisagreeOnAreRefusedUnsent() throws Exception {
        var node = nodes.start(1);
        for (var path : List.of("full/child", "empty", "priv/lock/l/deep")) {
            node.tree.makeFolders(path);
        }
        medium.sent.clear();
        assertThat(error(node.tree.rename("full", "empty"))).isEqualTo(TreeError.ENOTEMPTY);
        assertThat(error(node.tree.rename("priv/lock/l/deep", "out"))).isEqualTo(TreeError.EACCES);
        assertThat(sentChanges()).isEmpty();
        assertThat(node.has("empty")).isTrue();
    }

    private List<Change> sentChanges() throws Exception {
        var changes = new ArrayList<Change>();
        for (var message : medium.sent) {
            if (FrameCodec.decode(message.duplicate()) instanceof Frame.Normal frame
                    && OperationCodec.decode(frame) instanceof Operation.Make(var change)) {
                changes.add(change);
            }
        }
        return changes;
    }
}
