package org.quorate.clusterfs.fuse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.fuse.Unmounted.O_TRUNC;
import static org.quorate.clusterfs.fuse.Unmounted.O_WRONLY;

import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.fuse.protocol.Request;
import org.quorate.clusterfs.fuse.protocol.Response;
import org.quorate.tree.Prompt;

/** There may be one reader only, and while it waits the whole mount stands still. */
class NoReaderWaitsTest {
    private static final long ROOT = 1;
    private static final int FATTR_SIZE = 1 << 3;
    private static final int FATTR_MTIME = 1 << 5;

    private final Unmounted fs = new Unmounted();

    @Test
    @SuppressWarnings("deprecation") // scheduling hints are deprecated for plugins only
    void eachChangeIsAskedForWithThePromiseThatKeepsItsCallerFromWaiting() {
        var promised = new ArrayList<Boolean>();
        fs.tree.setExecutor(change -> {
            promised.add(Prompt.isPromised());
            change.run();
        });
        var created = fs.ask(new Request.Create(ROOT, "f", O_WRONLY), Response.Created.class);
        fs.write("f", created.opened().handle(), 0, "content", 0);
        fs.ask(new Request.SetAttributes(fs.node("f"), FATTR_SIZE, 3, 0, 0, 0));
        fs.ask(new Request.SetAttributes(fs.node("f"), FATTR_MTIME, 0, 1_700_000_000, 0, 0));
        long emptied = fs.open("f", O_WRONLY | O_TRUNC);
        fs.ask(new Request.Flush(fs.node("f"), emptied));
        fs.ask(new Request.MakeNode(ROOT, "n", 0100644));
        fs.ask(new Request.MakeDirectory(ROOT, "d"));
        fs.ask(new Request.Rename(ROOT, "n", ROOT, "m", 0));
        fs.ask(new Request.Unlink(ROOT, "m"));
        fs.ask(new Request.RemoveDirectory(ROOT, "d"));

        assertThat(fs.tree.takeChanges()).hasSizeGreaterThanOrEqualTo(9);
        assertThat(promised).containsOnly(true);
    }
}
