package org.quorate.plugins.local;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.osgi.framework.BundleContext;
import org.quorate.gate.FunctionTests;
import org.quorate.support.Programs;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Writes, reads and deletes a temporary file of the cluster file system, through the service and through the mount. */
record FileTests(BundleContext context) implements FunctionTests {
    /** Longer than the gate waits, which then kills the program. */
    private static final Duration TIMEOUT = Duration.ofHours(1);

    private static final String WRITE = """
            trap 'rm -f -- "$1"' EXIT
            echo gate > "$1" && read -r line < "$1" && [ "$line" = gate ] && rm -- "$1"
            """;

    @Override
    public void run(Round round) {
        round.probe("writes to the cluster file system", this::write);
        var mount = context.getProperty("quorate.mount");
        if (mount != null) {
            round.probe(
                    "reads through the mount " + mount,
                    () -> shell("read -r line < \"$1\"", Path.of(mount, ".version")));
            round.probe("writes through the mount " + mount, () -> writeThrough(Path.of(mount)));
        }
    }

    /** Merges, restores and the history ignore names with this prefix. */
    private static String temporaryName() {
        return ".put-gate-" + UUID.randomUUID();
    }

    private Optional<String> write() throws TreeException, InterruptedException {
        var tree = Services.call(context, context.getServiceReference(ClusterTree.class), service -> service);
        if (tree.isEmpty()) {
            return Optional.of("its service is not running");
        }
        var name = temporaryName();
        var created = tree.get().create(name);
        var deleted = tree.get().delete(name); // sent at once, so that an interrupt leaves no file
        ClusterTree.await(created);
        ClusterTree.await(deleted);
        return Optional.empty();
    }

    private static Optional<String> writeThrough(Path mount) throws IOException, InterruptedException {
        // Without the mount, the write could succeed in the directory beneath it.
        return shell(
                "[ -e \"${1%/*}/.version\" ] || { echo it is not mounted; exit 1; }\n" + WRITE,
                mount.resolve(temporaryName()));
    }

    /** Uses another process: one that has a thread blocked in its own FUSE mount cannot exit. */
    private static Optional<String> shell(String script, Path file) throws IOException, InterruptedException {
        var exit = Programs.command("/bin/sh", "-c", script, "sh", file.toString())
                .mergeErrors()
                .run(TIMEOUT);
        return exit.status() == 0
                ? Optional.empty()
                : Optional.of(exit.output().lines().findFirst().orElse("the file has another content"));
    }
}
