package org.quorate.integration.consistency;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.integration.consistency.NodeShell.Answer;

/**
 * Somebody who reads, writes and locks at one node, one thing after the other. The objects change every few seconds, so that
 * what is unknown of one does not burden the others.
 *
 * @param mount returns the mount of the node, if it has one
 * @param process which of the node's processes is running
 */
record Client(
        String name,
        NodeShell shell,
        Supplier<Optional<Path>> mount,
        Supplier<String> process,
        long beginNanos,
        History history,
        Random random,
        BooleanSupplier over)
        implements Runnable {
    static final String ABSENT = "(absent)";
    static final String EMPTY = "(empty)";
    static final String FREE = "free";
    static final String HELD = "held";
    static final String FILE = "file-";
    static final String LOCK = "priv/lock/lock-";

    private static final long OBJECT_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(30);

    @Override
    public void run() {
        for (int turn = 0; !over.getAsBoolean(); turn++) {
            long period = now() / OBJECT_NANOS;
            var file = FILE + period + (random.nextBoolean() ? "a" : "b");
            try {
                switch (random.nextInt(8)) {
                    case 6, 7 -> update(file, name + "." + turn);
                    case 0, 1 -> write(file, name + "." + turn);
                    case 2, 3 -> read(file, true);
                    case 4 -> read(file, false);
                    default -> lock(LOCK + period);
                }
            } catch (IOException e) {
                // There is no node; it will come back.
            }
            LockSupport.parkNanos(random.nextLong(MAX_PAUSE_NANOS));
        }
    }

    private long now() {
        return System.nanoTime() - beginNanos;
    }

    private void write(String file, String content) throws IOException {
        var shown = process.get();
        long began = now();
        var answer = shell.run("tree:put " + file + " " + content);
        long ended = now();
        switch (answer) {
            case Answer.Done _ -> {
                history.add(file, call("writes " + content, null, content, began, ended));
                history.add(file, new Sighting(shown, content, began, ended));
            }
            case Answer.Refused(var error) when error.equals("EACCES") -> history.refused(content);
            case Answer.Refused(var why) ->
                history.add(file, unknown("writes " + content + ": " + why, content, began));
            case Answer.Unknown(var why) ->
                history.add(file, unknown("writes " + content + ": " + why, content, began));
        }
    }

    /** Replaces a file as a shell script does: it writes a temporary file in two steps, renames it, and outlives the node's process. */
    private void update(String file, String content) throws IOException {
        var temporary = file + ".tmp." + name.replaceAll("\\D", "");
        Files.writeString(awaitMount().resolve(temporary), content.substring(0, 2));
        Files.writeString(awaitMount().resolve(temporary), content.substring(2), CREATE, APPEND);
        var root = awaitMount();
        var shown = process.get();
        long began = now();
        try {
            Files.move(root.resolve(temporary), root.resolve(file), StandardCopyOption.ATOMIC_MOVE);
        } catch (AccessDeniedException _) {
            history.refused(content);
            return;
        } catch (IOException e) {
            history.add(file, unknown("renames " + content + ": " + e, content, began));
            return;
        }
        long ended = now();
        history.add(file, call("renames " + content, null, content, began, ended));
        history.add(file, new Sighting(shown, content, began, ended));
    }

    private Path awaitMount() throws IOException {
        while (!over.getAsBoolean()) {
            LockSupport.parkNanos(random.nextLong(MAX_PAUSE_NANOS));
            var root = mount.get();
            if (root.isPresent()) {
                return root.get();
            }
        }
        throw new IOException("the test has ended");
    }

    /** After a sync the answer must be as new as the call; else only not older than what this node has shown. */
    void read(String file, boolean fresh) throws IOException {
        var shown = process.get();
        long began = now();
        if (fresh && !(shell.run("tree:sync") instanceof Answer.Done)) {
            return;
        }
        long read = now();
        var answer = shell.run("tree:cat " + file);
        long ended = now();
        var content = switch (answer) {
            case Answer.Done(var text) -> text.isEmpty() ? EMPTY : text;
            case Answer.Refused(var error) when error.equals("ENOENT") -> ABSENT;
            case Answer.Refused _, Answer.Unknown _ -> "";
        };
        if (!content.isEmpty()) {
            history.add(file, new Sighting(shown, content, read, ended));
            if (fresh) {
                history.add(file, call("reads " + content, content, null, began, ended));
            }
        }
    }

    private void lock(String lock) throws IOException {
        if (change(lock, "tree:mkdir ", "takes it", "EEXIST", FREE, HELD)) {
            LockSupport.parkNanos(random.nextLong(MAX_PAUSE_NANOS));
            change(lock, "tree:rm ", "releases it", "ENOENT", HELD, FREE);
        }
    }

    /** Whether it may be so now. */
    private boolean change(String lock, String command, String text, String isSo, String before, String after)
            throws IOException {
        long began = now();
        var answer = shell.run(command + lock);
        long ended = now();
        return switch (answer) {
            case Answer.Done _ -> {
                history.add(lock, call(text, before, after, began, ended));
                yield true;
            }
            case Answer.Refused(var error)
            when error.equals(isSo) -> {
                history.add(lock, call(text + ": " + error, after, null, began, ended));
                yield false;
            }
            case Answer.Refused(var error) when error.equals("EACCES") -> false;
            case Answer.Refused(var why) -> {
                history.add(lock, unknown(text + ": " + why, after, began));
                yield true;
            }
            case Answer.Unknown(var why) -> {
                history.add(lock, unknown(text + ": " + why, after, began));
                yield true;
            }
        };
    }

    private Call call(String text, @Nullable String before, @Nullable String after, long began, long ended) {
        return new Call(name + " " + text, before, after, true, began, ended);
    }

    private Call unknown(String text, String after, long began) {
        return new Call(name + " " + text, null, after, false, began, 0);
    }
}
