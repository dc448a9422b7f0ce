package org.quorate.clusterfs.fuse;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.fuse.Unmounted.O_APPEND;
import static org.quorate.clusterfs.fuse.Unmounted.O_RDWR;
import static org.quorate.clusterfs.fuse.Unmounted.O_TRUNC;
import static org.quorate.clusterfs.fuse.Unmounted.O_WRONLY;

import java.util.ArrayDeque;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.clusterfs.fuse.protocol.Request;
import org.quorate.clusterfs.fuse.protocol.Request.SetAttributes;
import org.quorate.clusterfs.fuse.protocol.Response;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** Changes between an open with O_TRUNC and its first write or close have the result that they have on pmxcfs. */
@Timeout(60)
class TruncationsTest {
    private static final String OLD = "a long old content";

    private final Unmounted fs = new Unmounted();
    private long node;
    private long first;

    @BeforeEach
    void openWithTruncation() {
        fs.put("f", OLD);
        node = fs.node("f");
        first = fs.open("f", O_RDWR | O_TRUNC);
    }

    @ParameterizedTest
    @ValueSource(ints = {O_WRONLY, O_WRONLY | O_TRUNC, O_WRONLY | O_APPEND})
    void closeKeepsWhatAnotherLocalHandleWrote(int flags) {
        long second = fs.open("f", flags);
        fs.write("f", second, 0, "second", flags);
        close(second);
        assertThat(fs.read("f", first)).isEqualTo("second");
        close(first);
        assertThat(fs.tree.text("f")).isEqualTo("second");
    }

    @ParameterizedTest
    @ValueSource(strings = {"remote", OLD})
    void closeKeepsWhatAnotherNodeWrote(String content) {
        fs.rewrite("f", content);
        assertThat(fs.read("f", first)).isEqualTo(content);
        var attributes = fs.ask(new Request.GetAttributes(node), Response.AttributesOf.class);
        assertThat(attributes.attributes().size()).isEqualTo(content.length());
        close(first);
        assertThat(fs.tree.text("f")).isEqualTo(content);
    }

    @Test
    void firstWriteKeepsWhatAnotherLocalHandleWrote() {
        fs.write("f", fs.open("f", O_WRONLY | O_TRUNC), 0, "second", O_WRONLY);
        fs.write("f", first, 0, "XY", O_RDWR);
        assertThat(fs.tree.text("f")).isEqualTo("XYcond");
    }

    @Test
    void firstWriteKeepsWhatAnotherNodeWrote() {
        fs.rewrite("f", "remote");
        fs.write("f", first, 0, "!", O_RDWR | O_APPEND);
        assertThat(fs.tree.text("f")).isEqualTo("remote!");
    }

    @Test
    void closeTruncatesAndKeepsALocalUtime() throws TreeException {
        fs.ask(new SetAttributes(node, SetAttributes.MTIME, 0, 1234, 0, 0));
        close(first);
        assertThat(fs.tree.text("f")).isEmpty();
        assertThat(fs.tree.entry("f").mtimeSeconds()).isEqualTo(1234);
    }

    @Test
    void closeTruncatesAndKeepsTheUtimeOfAnotherNode() throws TreeException {
        fs.tree.touch("f", 1234).join();
        close(first);
        assertThat(fs.tree.text("f")).isEmpty();
        assertThat(fs.tree.entry("f").mtimeSeconds()).isEqualTo(1234);
    }

    @Test
    void utimeAndRenameDoNotCancelTheTruncation() {
        fs.tree.touch("f", 1234).join();
        fs.tree.rename("f", "g").join();
        fs.write("g", first, 0, "new", O_RDWR);
        assertThat(fs.tree.text("g")).isEqualTo("new");
    }

    @Test
    void aRefusedWriteOfAnotherHandleLeavesTheTruncationPending() {
        fs.tree.setFailure(TreeError.EBUSY);
        fs.write("f", fs.open("f", O_WRONLY), 0, "second", O_WRONLY);
        fs.tree.setFailure(null);
        close(first);
        assertThat(fs.tree.text("f")).isEmpty();
    }

    @Test
    void theRetryOfARefusedWriteKeepsWhatAnotherLocalHandleWrote() {
        fs.tree.setFailure(TreeError.EBUSY);
        fs.write("f", first, 0, "XY", O_RDWR);
        fs.tree.setFailure(null);
        fs.write("f", fs.open("f", O_WRONLY | O_TRUNC), 0, "second", O_WRONLY);
        fs.write("f", first, 0, "XY", O_RDWR);
        assertThat(fs.tree.text("f")).isEqualTo("XYcond");
    }

    @Test
    void anAppendWaitsForTheTruncationOfAConcurrentClose() {
        long second = fs.open("f", O_WRONLY | O_APPEND);
        var ring = new ArrayDeque<Runnable>();
        fs.tree.setExecutor(ring::add);
        var closing = fs.send(new Request.Flush(node, first));
        var writing = fs.send(new Request.Write(node, second, 0, "second".getBytes(UTF_8), O_WRONLY | O_APPEND));
        fs.tree.setExecutor(Runnable::run);
        ring.forEach(Runnable::run);
        assertThat(closing.join()).isEqualTo(Response.DONE);
        assertThat(writing.join()).isEqualTo(new Response.Written(6));
        assertThat(fs.tree.text("f")).isEqualTo("second");
    }

    private void close(long handle) {
        assertThat(fs.ask(new Request.Flush(node, handle))).isEqualTo(Response.DONE);
        fs.ask(new Request.Release(node, handle));
    }
}
