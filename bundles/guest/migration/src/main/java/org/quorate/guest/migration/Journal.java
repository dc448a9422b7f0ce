package org.quorate.guest.migration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.quorate.guest.migration.core.Phase;
import org.quorate.node.NodeHome;
import org.quorate.pve.formats.GuestType;
import org.quorate.support.DurableFiles;
import org.quorate.support.LocalFiles;

/** Stores one file for each unfinished migration of this node. A reader of this object sees a change only once it is durable. */
final class Journal {
    private static final String DIRECTORY = "migrations";
    private static final Pattern TOKEN = Pattern.compile("[0-9]{1,9}-[0-9a-f-]{36}");

    private final Path directory;

    Journal(NodeHome home) {
        directory = home.state().resolve(DIRECTORY);
    }

    /** Returns whether the node has ever taken part in a migration. */
    static boolean exists(NodeHome home) {
        return Files.exists(home.state().resolve(DIRECTORY));
    }

    static String newToken(long guest) {
        return guest + "-" + UUID.randomUUID();
    }

    List<String> tokens() throws IOException {
        return LocalFiles.names(directory).filter(TOKEN.asMatchPredicate()).toList();
    }

    /** Returns an entry that keeps another migration of a guest from starting. */
    Optional<Entry> blocking(long guest) throws IOException {
        for (var token : tokens()) {
            var entry = token.startsWith(guest + "-") ? find(token).filter(Entry::blocks) : Optional.<Entry>empty();
            if (entry.isPresent()) {
                return entry;
            }
        }
        return Optional.empty();
    }

    synchronized Optional<Entry> find(String token) throws IOException {
        var file = file(token);
        try {
            var stored = Message.decode(Files.readAllBytes(file));
            return Optional.of(new Entry(
                    subject(stored, stored.text("peer")),
                    stored.constant("phase", Phase.class),
                    stored.list("volume"),
                    stored.list("replica"),
                    stored.map("restore"),
                    stored.number("proof"),
                    stored.optional("problem")));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw new IOException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    /** Stores an entry, or deletes it if it is finished. Returns the argument. */
    synchronized Entry save(Entry entry) throws IOException {
        var file = file(entry.subject().token());
        try {
            if (entry.phase() == Phase.FINISHED) {
                DurableFiles.delete(file);
            } else {
                var stored = describe("migration", entry.subject())
                        .with("peer", entry.subject().peer())
                        .with("phase", entry.phase())
                        .withList("volume", entry.volumes())
                        .withList("replica", entry.replicas())
                        .withMap("restore", entry.restore())
                        .with("proof", entry.proof())
                        .with("problem", entry.problem());
                DurableFiles.write(file, stored.encode());
            }
            return entry;
        } catch (IOException e) {
            throw new IOException("cannot write " + file + ": " + e, e);
        }
    }

    /** Returns a message with all parts of a subject except the peer. */
    static Message describe(String operation, Entry.Subject subject) {
        return Message.of(operation)
                .with("token", subject.token())
                .with("type", subject.type())
                .with("guest", subject.guest())
                .with("live", subject.live())
                .with("run", subject.run());
    }

    static Entry.Subject subject(Message message, String peer) throws IOException {
        return new Entry.Subject(
                message.text("token"),
                message.constant("type", GuestType.class),
                message.number("guest"),
                peer,
                message.flag("live"),
                message.flag("run"));
    }

    private Path file(String token) throws IOException {
        if (!TOKEN.matcher(token).matches()) {
            throw new IOException("invalid ID of a migration");
        }
        return directory.resolve(token);
    }
}
