package quorate.notifications.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import java.util.Optional;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.RuntimeState;
import org.quorate.tree.TreeException;
import quorate.notifications.core.Ledger;

/** Where a {@link Ledger} is stored. */
interface LedgerFile {
    /** The leader's ledger in the cluster file system. */
    String SHARED = RuntimeState.PLUGINS + "/notifications.json";

    Gson JSON = new GsonBuilder().disableHtmlEscaping().create();

    /** Returns no bytes if the file does not exist. */
    byte[] read() throws IOException, TreeException, InterruptedException;

    void write(byte[] content) throws IOException, TreeException, InterruptedException;

    /** Returns empty for a damaged file. */
    static Optional<Ledger> decode(byte[] content) {
        try {
            var ledger =
                    Objects.requireNonNullElseGet(JSON.fromJson(new String(content, UTF_8), Ledger.class), Ledger::new);
            ledger.resume(System.currentTimeMillis());
            return Optional.of(ledger);
        } catch (JsonParseException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** The ledger that a leader passes to its successor. */
    record Shared(ClusterTree tree) implements LedgerFile {
        @Override
        public byte[] read() throws TreeException, InterruptedException {
            ClusterTree.await(tree.sync());
            return tree.contentOrEmpty(SHARED);
        }

        @Override
        public void write(byte[] content) throws TreeException, InterruptedException {
            tree.makeFolders(RuntimeState.PLUGINS);
            ClusterTree.await(tree.put(SHARED, content));
        }

        @Override
        public String toString() {
            return SHARED;
        }
    }

    /** The ledger of one node, which is writable without quorum. */
    record Local(Path path) implements LedgerFile {
        @Override
        public byte[] read() throws IOException {
            return Files.exists(path) ? Files.readAllBytes(path) : new byte[0];
        }

        @Override
        public void write(byte[] content) throws IOException {
            var directory = Files.createDirectories(Objects.requireNonNull(path.getParent()));
            var temporary = Files.write(Path.of(path + ".new"), content);
            sync(temporary);
            Files.move(temporary, path, StandardCopyOption.ATOMIC_MOVE);
            sync(directory);
        }

        private static void sync(Path file) throws IOException {
            try (var channel = FileChannel.open(file)) {
                channel.force(true);
            }
        }

        @Override
        public String toString() {
            return path.toString();
        }
    }
}
