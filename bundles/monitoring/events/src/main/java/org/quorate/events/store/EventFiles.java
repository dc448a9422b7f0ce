package org.quorate.events.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.events.Event;
import org.quorate.events.EventQuery;
import org.quorate.support.DurableFiles;
import org.quorate.support.LocalFiles;

/** The numbered files of a node's events. One thread writes; any thread or process may read at the same time. */
public final class EventFiles implements EventWriter.Disk {
    private static final int FILE_BYTES = 1 << 20;
    private static final int FILES = 8;
    private static final int RESERVE_BYTES = 128 << 10;

    /** Of a file that another program has enlarged, only this much of the end is read. */
    private static final int MAX_READ_BYTES = 8 << 20;

    private static final Pattern NAME = Pattern.compile("events-\\d{8}\\.jsonl");

    private final Path log;
    private final Path directory;
    private final int fileBytes;

    /** Locates the files below a node's log directory. */
    public EventFiles(Path log) {
        this(log, FILE_BYTES);
    }

    EventFiles(Path log, int fileBytes) {
        this.log = log;
        this.directory = log.resolve("events");
        this.fileBytes = fileBytes;
    }

    /** Returns the directory of the files. */
    public Path directory() {
        return directory;
    }

    private List<Path> files() throws IOException {
        return LocalFiles.names(directory)
                .filter(NAME.asMatchPredicate())
                .map(directory::resolve)
                .toList();
    }

    /**
     * Returns the newest events that match a query.
     *
     * @param unwritten newer events, which may have been written meanwhile
     */
    public Selection read(EventQuery query, List<Event> unwritten) throws IOException {
        var selection = Selection.EMPTY.after(unwritten, query);
        for (var file : files().reversed()) {
            if (selection.truncated()) {
                break;
            }
            var lines = EventCodec.decode(content(file));
            selection = new Selection(selection.events(), false, selection.damaged() + lines.damaged())
                    .after(lines.events(), query);
        }
        return selection;
    }

    /**
     * Returns the events after a logical clock. The result is truncated if the file that reached back to that clock has been deleted.
     *
     * @param unwritten newer events, which may have been written meanwhile
     */
    public Selection after(long clock, List<Event> unwritten) throws IOException {
        var events = new TreeMap<Long, Event>();
        unwritten.forEach(event -> events.put(event.clock(), event));
        int damaged = 0;
        boolean complete = true;
        for (var file : files().reversed()) {
            var lines = EventCodec.decode(content(file));
            lines.events().forEach(event -> events.put(event.clock(), event));
            damaged += lines.damaged();
            complete = events.floorKey(clock) != null || number(file) == 1;
            if (complete) {
                break;
            }
        }
        return new Selection(
                List.copyOf(events.tailMap(clock, false).values()), !complete && !events.isEmpty(), damaged);
    }

    private static int number(Path file) {
        return Integer.parseInt(file.getFileName().toString().replaceAll("\\D", ""));
    }

    /** Returns the newest event whose type starts with a prefix. Parses only the lines that are candidates. */
    public Optional<Event> last(String prefix) throws IOException {
        for (var file : files().reversed()) {
            var found = new String(content(file), UTF_8)
                    .lines().toList().reversed().stream()
                            .filter(line -> line.contains(prefix))
                            .flatMap(line -> EventCodec.parse(line).stream())
                            .filter(event -> event.type().startsWith(prefix))
                            .findFirst();
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private static byte[] content(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            in.skipNBytes(Math.max(0, Files.size(file) - MAX_READ_BYTES));
            return in.readNBytes(MAX_READ_BYTES);
        } catch (NoSuchFileException _) {
            return new byte[0]; // rotated meanwhile
        }
    }

    /** Opens the file for each call, so that the log continues after an operator has deleted files. */
    @Override
    public void append(List<Event> events) throws IOException {
        DurableFiles.createDirectories(log);
        DurableFiles.createDirectories(
                directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-x---")));
        try (var file = new RandomAccessFile(current().toFile(), "rw")) {
            long end = endOfLastLine(file);
            file.setLength(end);
            file.seek(end);
            try {
                file.write(EventCodec.encode(events));
                file.getFD().sync();
                if (end == 0) {
                    DurableFiles.sync(directory);
                }
            } catch (IOException e) {
                file.setLength(end); // the caller repeats all of the events
                throw e;
            }
        }
    }

    /** Returns the file to append to. Deletes the oldest file before it begins a new one. */
    private Path current() throws IOException {
        var files = files();
        if (!files.isEmpty() && Files.size(files.getLast()) < fileBytes) {
            return files.getLast();
        }
        for (var old : files.subList(0, Math.max(0, files.size() - FILES + 1))) {
            Files.deleteIfExists(old);
        }
        int last = files.isEmpty() ? 0 : number(files.getLast());
        return directory.resolve(String.format(Locale.ROOT, "events-%08d.jsonl", last + 1));
    }

    private static long endOfLastLine(RandomAccessFile file) throws IOException {
        for (long end = file.length(); end > 0; end--) {
            file.seek(end - 1);
            if (file.read() == '\n') {
                return end;
            }
        }
        return 0;
    }

    @Override
    public void reserve() throws IOException {
        var reserve = directory.resolve(".reserve");
        if (!Files.exists(reserve) || Files.size(reserve) < RESERVE_BYTES) {
            var filler = new byte[RESERVE_BYTES];
            new Random(0).nextBytes(filler); // occupies the space even on a file system that compresses
            Files.write(reserve, filler);
        }
    }

    @Override
    public boolean releaseReserve() throws IOException {
        return Files.deleteIfExists(directory.resolve(".reserve"));
    }
}
