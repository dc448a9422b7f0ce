package org.quorate.clusterfs.fuse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.fuse.Unmounted.O_APPEND;
import static org.quorate.clusterfs.fuse.Unmounted.O_RDONLY;
import static org.quorate.clusterfs.fuse.Unmounted.O_RDWR;
import static org.quorate.clusterfs.fuse.Unmounted.O_TRUNC;
import static org.quorate.clusterfs.fuse.Unmounted.O_WRONLY;

import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.fuse.protocol.Errno;
import org.quorate.clusterfs.fuse.protocol.Request;
import org.quorate.clusterfs.fuse.protocol.Request.SetAttributes;
import org.quorate.clusterfs.fuse.protocol.Response;
import org.quorate.tree.TreeError;

class FileChangesTest {
    private final Unmounted fs = new Unmounted();

    @Test
    void aWriteIsOneChangeAndAnsweredWhenItIsMade() {
        fs.put("f", "old");
        fs.tree.takeChanges();
        long handle = fs.open("f", O_WRONLY);
        assertThat(fs.write("f", handle, 1, "XY", O_WRONLY)).isEqualTo(new Response.Written(2));
        assertThat(fs.tree.text("f")).isEqualTo("oXY");
        assertThat(fs.tree.takeChanges()).containsExactly("write f");
    }

    @Test
    void fsyncAndSynchronousWritesWaitForTheTree() {
        fs.put("f.tmp.1", "old");
        long handle = fs.open("f.tmp.1", O_WRONLY);
        var fsync = new Request.Synchronize(fs.node("f.tmp.1"), handle);
        fs.tree.takeChanges();
        assertThat(fs.write("f.tmp.1", handle, 0, "new", O_WRONLY | 010000)).isEqualTo(new Response.Written(3));
        assertThat(fs.ask(fsync)).isEqualTo(Response.DONE);
        assertThat(fs.tree.takeChanges()).containsExactly("write f.tmp.1", "sync", "sync");
        fs.tree.setFailure(TreeError.EIO);
        assertThat(fs.ask(fsync)).isEqualTo(new Response.Failed(Errno.EIO));
    }

    @Test
    void aTemporaryFileThatIsOverwrittenBeginsAnew() {
        fs.put("f.tmp.1", "");
        long handle = fs.open("f.tmp.1", O_WRONLY | O_TRUNC);
        fs.tree.takeChanges();
        assertThat(fs.write("f.tmp.1", handle, 0, "new", O_WRONLY)).isEqualTo(new Response.Written(3));
        assertThat(fs.tree.takeChanges()).containsExactly("truncate f.tmp.1", "write f.tmp.1");
    }

    @Test
    void fsyncOfADirectoryWaitsForTheTree() {
        fs.put("f.tmp.1", "new");
        fs.tree.takeChanges();
        var opened = (Response.Opened) fs.ask(new Request.OpenDirectory(fs.node("")));
        assertThat(fs.ask(new Request.Synchronize(fs.node(""), opened.handle())))
                .isEqualTo(Response.DONE);
        assertThat(fs.tree.takeChanges()).containsExactly("sync");
    }

    @Test
    void anErrorOfTheTreeIsTheErrorOfTheWrite() {
        fs.put("f", "old");
        long handle = fs.open("f", O_WRONLY);
        fs.tree.setFailure(TreeError.EBUSY);
        assertThat(fs.write("f", handle, 0, "new", O_WRONLY)).isEqualTo(new Response.Failed(Errno.EBUSY));
    }

    @Test
    void overwritingAFileWithNoLessIsOneChange() {
        fs.put("f", "old");
        fs.tree.takeChanges();
        long node = fs.node("f");
        long handle = fs.open("f", O_WRONLY | O_TRUNC);
        assertThat(fs.tree.text("f")).isEqualTo("old");
        fs.write("f", handle, 0, "new", O_WRONLY);
        assertThat(fs.tree.text("f")).isEqualTo("new");
        fs.write("f", handle, 3, "er", O_WRONLY);
        fs.ask(new Request.Flush(node, handle));
        assertThat(fs.tree.text("f")).isEqualTo("newer");
        assertThat(fs.tree.takeChanges()).containsExactly("write f", "write f");
        assertThat(fs.node("f")).as("the same file").isEqualTo(node);
    }

    @Test
    void overwritingAFileWithLessCutsItFirstAndNeverShowsItEmpty() {
        fs.put("f", "a long old content");
        fs.tree.takeChanges();
        var seen = new ArrayList<String>();
        fs.tree.setExecutor(change -> {
            change.run();
            seen.add(fs.tree.text("f"));
        });
        long handle = fs.open("f", O_WRONLY | O_TRUNC);
        fs.write("f", handle, 0, "new", O_WRONLY);
        assertThat(fs.tree.takeChanges()).containsExactly("truncate f", "write f");
        assertThat(seen).containsExactly("a l", "new");
    }

    @Test
    void whoOpenedAFileToEmptyItSeesItEmpty() {
        fs.put("f", "old");
        long handle = fs.open("f", O_RDWR | O_TRUNC);
        assertThat(fs.read("f", handle)).isEmpty();
        assertThat(size("f")).isZero();
        fs.ask(new Request.Release(fs.node("f"), handle));
        assertThat(size("f")).isEqualTo(3);
    }

    @Test
    void aFileThatIsOpenedToBeEmptiedAndNotWrittenIsEmptyWhenItIsClosed() {
        fs.put("f", "old");
        fs.tree.takeChanges();
        long handle = fs.open("f", O_WRONLY | O_TRUNC);
        assertThat(fs.ask(new Request.Flush(fs.node("f"), handle))).isEqualTo(Response.DONE);
        assertThat(fs.ask(new Request.Flush(fs.node("f"), handle))).isEqualTo(Response.DONE);
        assertThat(fs.tree.text("f")).isEmpty();
        assertThat(fs.tree.takeChanges()).containsExactly("truncate f");
    }

    @Test
    void aRefusedOverwriteLeavesTheOldContentEvenWhenTheFileIsClosed() {
        fs.put("f", "old");
        long handle = fs.open("f", O_WRONLY | O_TRUNC);
        fs.tree.setFailure(TreeError.EBUSY);
        assertThat(fs.write("f", handle, 0, "new", O_WRONLY)).isEqualTo(new Response.Failed(Errno.EBUSY));
        fs.tree.setFailure(null);
        assertThat(fs.ask(new Request.Flush(fs.node("f"), handle))).isEqualTo(Response.DONE);
        assertThat(fs.tree.text("f")).isEqualTo("old");
        fs.write("f", handle, 0, "n", O_WRONLY);
        assertThat(fs.tree.text("f")).isEqualTo("n");
    }

    @Test
    void closingTellsWhenAFileCouldNotBeEmptied() {
        fs.put("f", "old");
        long handle = fs.open("f", O_WRONLY | O_TRUNC);
        fs.tree.setFailure(TreeError.EIO);
        assertThat(fs.ask(new Request.Flush(fs.node("f"), handle))).isEqualTo(new Response.Failed(Errno.EIO));
    }

    @Test
    void aGapBeforeTheFirstWriteOfAnOverwriteIsZeros() {
        fs.put("f", "a long old content");
        long handle = fs.open("f", O_WRONLY | O_TRUNC);
        fs.write("f", handle, 2, "x", O_WRONLY);
        assertThat(fs.tree.text("f")).isEqualTo("\0\0x");
    }

    @Test
    void givingASizeToAFileThatIsToBeEmptiedSettlesIt() {
        fs.put("f", "old");
        long handle = fs.open("f", O_RDWR | O_TRUNC);
        fs.ask(new SetAttributes(fs.node("f"), SetAttributes.SIZE, 2, 0, 0, 0));
        fs.ask(new Request.Flush(fs.node("f"), handle));
        assertThat(fs.tree.text("f")).isEqualTo("\0\0");
    }

    @Test
    void anAppendGoesToTheEndTheTreeKnowsNotToTheOneTheKernelRemembers() {
        fs.put("f", "one");
        long handle = fs.open("f", O_WRONLY | O_APPEND);
        fs.rewrite("f", "one, and more of another node");
        fs.write("f", handle, 3, "!", O_WRONLY | O_APPEND);
        assertThat(fs.tree.text("f")).isEqualTo("one, and more of another node!");
    }

    @Test
    void whatWouldBeTooLargeIsRefusedBeforeItIsSent() {
        fs.put("f", "old");
        fs.tree.takeChanges();
        long plain = fs.open("f", O_WRONLY);
        long replacing = fs.open("f", O_WRONLY | O_TRUNC);
        var tooLarge = new Response.Failed(Errno.EFBIG);
        assertThat(fs.write("f", plain, 1 << 20, "x", O_WRONLY)).isEqualTo(tooLarge);
        assertThat(fs.write("f", plain, Long.MAX_VALUE, "x", O_WRONLY)).isEqualTo(tooLarge);
        assertThat(fs.write("f", plain, -1, "x", O_WRONLY)).isEqualTo(tooLarge);
        assertThat(fs.write("f", replacing, 1 << 20, "x", O_WRONLY)).isEqualTo(tooLarge);
        fs.ask(new Request.Flush(fs.node("f"), replacing));
        assertThat(fs.tree.takeChanges()).isEmpty();
    }

    @Test
    void withoutQuorumOpeningForWritingIsRefusedAndReadingIsNot() {
        fs.put("f", "old");
        fs.tree.setQuorate(false);
        var open = new Request.Open(fs.node("f"), O_WRONLY);
        assertThat(fs.ask(open)).isEqualTo(new Response.Failed(Errno.EACCES));
        assertThat(fs.read("f", fs.open("f", O_RDONLY))).isEqualTo("old");
    }

    @Test
    void aStatusFileCannotBeOpenedForWriting() {
        fs.tree.addLocalFile(".members", () -> "{}");
        assertThat(fs.ask(new Request.Open(fs.node(".members"), O_WRONLY)))
                .isEqualTo(new Response.Failed(Errno.EACCES));
    }

    @Test
    void quorumThatIsLostWhileAFileIsOpenRefusesTheWrite() {
        fs.put("f", "old");
        long handle = fs.open("f", O_WRONLY);
        fs.tree.setQuorate(false);
        assertThat(fs.write("f", handle, 0, "new", O_WRONLY)).isEqualTo(new Response.Failed(Errno.EACCES));
    }

    @Test
    void aRemovedFileIsStillReadByWhoHasItOpenAndCannotBeWritten() {
        fs.put("f", "content");
        long node = fs.node("f");
        long handle = fs.open("f", O_RDWR);
        fs.tree.delete("f").join();
        assertThat(fs.read(node, handle)).isEqualTo("content");
        var attributes = fs.ask(new Request.GetAttributes(node), Response.AttributesOf.class);
        assertThat(attributes.attributes().links()).isZero();
        assertThat(fs.ask(new Request.Write(node, handle, 0, new byte[1], O_RDWR)))
                .isEqualTo(new Response.Failed(Errno.ENOENT));
        fs.ask(new Request.Release(node, handle));
        assertThat(fs.ask(new Request.GetAttributes(node))).isEqualTo(new Response.Failed(Errno.ESTALE));
    }

    @Test
    void aHandleTheKernelDoesNotHaveIsABadDescriptor() {
        fs.put("f", "content");
        assertThat(fs.write("f", 99, 0, "x", O_WRONLY)).isEqualTo(new Response.Failed(Errno.EBADF));
        assertThat(fs.ask(new Request.Read(fs.node("f"), 99, 0, 10))).isEqualTo(new Response.Failed(Errno.EBADF));
    }

    private long size(String path) {
        return fs.ask(new Request.GetAttributes(fs.node(path)), Response.AttributesOf.class)
                .attributes()
                .size();
    }

    @Test
    void aReplacementThatWasGivenUpIsMadeByTheNextWrite() {
        fs.put("f", "long and old");
        long handle = fs.open("f", O_WRONLY | O_TRUNC);
        fs.tree.setExecutor(_ -> {});
        fs.send(new Request.Write(fs.node("f"), handle, 0, new byte[3], O_WRONLY))
                .complete(new Response.Failed(Errno.EINTR));
        fs.tree.setExecutor(Runnable::run);
        fs.write("f", handle, 0, "new", O_WRONLY);
        assertThat(fs.tree.text("f")).isEqualTo("new");
    }
}
