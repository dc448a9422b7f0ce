package org.quorate.guest.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.quorate.guest.jobs.core.Progress;
import org.quorate.pve.formats.Section;
import org.quorate.pve.formats.SectionFile;
import org.quorate.pve.formats.SectionSyntax;
import org.quorate.pve.formats.TextEncoding;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.RuntimeState;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/**
 * Keeps the progress of the jobs in the cluster file system, in one file for each guest. Thread safe.
 *
 * <p>Only the guest's node writes a file, so it needs no cluster lock. The directory is runtime state for older nodes too.
 */
public final class ProgressStore {
    private static final String DIRECTORY = RuntimeState.PLUGINS + "/org.quorate.guest.jobs";
    private static final String REQUESTS = DIRECTORY + "/requests";

    /** Serializes the writers of this node: the rounds, the runs, and manual backups. */
    private static final ReentrantLock WRITER = new ReentrantLock();

    /** How many writes are under way at once. More would delay the other writers of the cluster. */
    private static final int WINDOW = 64;

    private record Parsed(String content, Map<String, Progress> jobs) {}

    private final ClusterTree tree;
    private final Map<Long, Parsed> cache = new ConcurrentHashMap<>();

    ProgressStore(ClusterTree tree) {
        this.tree = tree;
    }

    /** Returns the file of a guest, which a new guest with the same ID must not inherit. */
    public static String path(long guest) {
        return DIRECTORY + "/" + guest;
    }

    /** Returns the guests that have a file. */
    Set<Long> guests() {
        var guests = Coverage.children(tree, DIRECTORY).stream()
                .map(entry -> entry.name())
                .filter(Coverage.GUEST_ID.asMatchPredicate())
                .map(Long::valueOf)
                .collect(Collectors.toSet());
        cache.keySet().retainAll(guests);
        return guests;
    }

    /** Returns a guest's progress by job. A damaged value counts as 0, which at worst causes a backup or a warning. */
    Map<String, Progress> read(long guest) throws TreeException {
        var content = tree.has(path(guest)) ? new String(tree.contentOrEmpty(path(guest)), UTF_8) : "";
        var known = cache.get(guest);
        if (known == null || !known.content().equals(content)) {
            var jobs = new TreeMap<String, Progress>();
            sections(content).forEach(section -> jobs.put(section.name(), parse(section)));
            known = new Parsed(content, Collections.unmodifiableMap(jobs));
            cache.put(guest, known);
        }
        return known.jobs();
    }

    /** Changes a guest's progress, and deletes the file if no job remains. Needs quorum if the edit changes something. */
    void update(long guest, Consumer<Map<String, Progress>> edit) throws TreeException, InterruptedException {
        WRITER.lockInterruptibly();
        try {
            await(submit(guest, edit));
        } finally {
            WRITER.unlock();
        }
    }

    /** Changes the progress of many guests, without waiting for each write before the next one. */
    void updateAll(List<Coverage.Guest> guests, BiConsumer<Coverage.Guest, Map<String, Progress>> edit)
            throws TreeException, InterruptedException {
        for (int first = 0; first < guests.size(); first += WINDOW) {
            WRITER.lockInterruptibly();
            try {
                var writes = new ArrayList<CompletableFuture<Long>>();
                for (var guest : guests.subList(first, Math.min(first + WINDOW, guests.size()))) {
                    writes.add(submit(guest.id(), jobs -> edit.accept(guest, jobs)));
                }
                for (var write : writes) {
                    await(write);
                }
            } finally {
                WRITER.unlock();
            }
        }
    }

    private CompletableFuture<Long> submit(long guest, Consumer<Map<String, Progress>> edit)
            throws TreeException, InterruptedException {
        var before = read(guest);
        var jobs = new TreeMap<>(before);
        edit.accept(jobs);
        if (jobs.isEmpty() && tree.has(path(guest))) {
            return tree.delete(path(guest));
        }
        if (jobs.equals(before)) {
            return CompletableFuture.completedFuture(0L);
        }
        var text = new StringBuilder();
        jobs.forEach((job, progress) -> text.append(format(job, progress)));
        tree.makeFolders(DIRECTORY);
        return tree.put(path(guest), text.toString().getBytes(UTF_8));
    }

    void delete(long guest) throws TreeException, InterruptedException {
        if (tree.has(path(guest))) {
            await(tree.delete(path(guest)));
        }
    }

    /** Another node may have deleted the file first. */
    private static void await(CompletableFuture<Long> change) throws TreeException, InterruptedException {
        try {
            ClusterTree.await(change);
        } catch (TreeException e) {
            if (e.error() != TreeError.ENOENT) {
                throw e;
            }
        }
    }

    /** Returns the time of each job's last request for an immediate run, in milliseconds. */
    Map<String, Long> requests() throws TreeException {
        return requests(tree.contentOrEmpty(REQUESTS));
    }

    /** Records a request, and forgets those that have expired. */
    void request(String job, long millis) throws TreeException, InterruptedException {
        tree.update(REQUESTS, content -> {
            var requests = requests(content);
            requests.values().removeIf(time -> Math.abs(millis - time) > Progress.GRACE_SECONDS * 1000);
            requests.put(job, millis);
            var text = new StringBuilder();
            requests.forEach((id, time) -> text.append("job: " + id + "\n\ttime " + time + "\n\n"));
            return text.toString().getBytes(UTF_8);
        });
    }

    private static Map<String, Long> requests(byte[] content) {
        var requests = new TreeMap<String, Long>();
        sections(new String(content, UTF_8)).forEach(section -> requests.put(section.name(), number(section, "time")));
        return requests;
    }

    private static Iterable<Section> sections(String content) {
        return SectionFile.parse(DIRECTORY, SectionSyntax.STANDARD, content).sections();
    }

    private static Progress parse(Section section) {
        return new Progress(
                text(section, "schedule"),
                seconds(section, "since"),
                seconds(section, "served"),
                number(section, "request"),
                seconds(section, "queued"),
                (int) Math.min(number(section, "starts"), Progress.MAX_STARTS),
                new Progress.Result(
                        seconds(section, "last-success"), seconds(section, "last-try"), text(section, "error")));
    }

    private static String format(String job, Progress progress) {
        var result = progress.result();
        var lines = Arrays.asList(
                "schedule " + TextEncoding.encode(progress.schedule()),
                "since " + progress.since(),
                "served " + progress.served(),
                "request " + progress.request(),
                "queued " + progress.queued(),
                "starts " + progress.starts(),
                "last-success " + result.lastSuccess(),
                "last-try " + result.lastTry(),
                "error " + TextEncoding.encode(result.error()));
        return "job: " + job + "\n\t" + String.join("\n\t", lines) + "\n\n";
    }

    private static String text(Section section, String key) {
        return TextEncoding.decode(section.properties().getOrDefault(key, ""));
    }

    private static long seconds(Section section, String key) {
        return number(section, key) % 10_000_000_000L;
    }

    private static long number(Section section, String key) {
        var value = text(section, key);
        return value.matches("[0-9]{1,15}") ? Long.parseLong(value) : 0;
    }
}
