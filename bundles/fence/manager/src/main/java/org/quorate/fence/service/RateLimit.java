package org.quorate.fence.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.fence.FenceLimit;
import org.quorate.fence.FenceLimit.Entry;
import org.quorate.fence.FenceRefusedException;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/**
 * Limits the fence actions of the whole cluster within a time window. An action is recorded in the cluster file system before a device is
 * called, so concurrent actions and a new HA master see it. Thread safe.
 */
final class RateLimit {
    /** Has one line for each action: {@code TIME NODE started|confirmed}. */
    static final String PATH = "ha/fence.recent";

    /** Not the lock of the other HA files, which the failed node is more likely to hold. No node has this name. */
    private static final String LOCK = "fence_limit";

    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(10);
    private static final System.Logger LOG = System.getLogger(RateLimit.class.getName());

    private final ClusterTree tree;
    private final int count;
    private final Duration window;
    private final InstantSource clock;

    private interface Edit<E extends Exception> {
        void apply(List<Entry> recent) throws E;
    }

    /** A count of 0 disables the limit, which then writes nothing. */
    RateLimit(ClusterTree tree, int count, Duration window, InstantSource clock) {
        this.tree = tree;
        this.count = count;
        this.window = window;
        this.clock = clock;
    }

    FenceLimit status() {
        var recent = count == 0 ? List.<Entry>of() : read();
        return new FenceLimit(count, window, recent, refusal(recent));
    }

    /** Returns why {@link #admit} would refuse a node now; empty if it would not. */
    String refusal(String node) {
        var status = status();
        return status.recent().stream().anyMatch(entry -> isOpen(entry, node)) ? "" : status.refusal();
    }

    private String refusal(List<Entry> recent) {
        if (count == 0 || recent.size() < count) {
            return "";
        }
        return "the limit of " + count + " fence " + (count == 1 ? "action" : "actions") + " in " + window.toMinutes()
                + " min is reached (" + recent.stream().map(Entry::node).collect(Collectors.joining(", "))
                + "); no device fences another node until "
                + recent.get(recent.size() - count).time().plus(window);
    }

    /**
     * Counts an action before it begins. A retry of an unconfirmed action is always admitted, and is not counted again.
     *
     * @param force whether to exceed the limit
     * @return whether a new action was counted
     */
    boolean admit(String node, boolean force) throws FenceRefusedException, TreeException, InterruptedException {
        return count > 0
                && update(recent -> {
                    if (recent.stream().anyMatch(entry -> isOpen(entry, node))) {
                        return;
                    }
                    var refusal = refusal(recent);
                    if (!force && !refusal.isEmpty()) {
                        throw new FenceRefusedException(
                                refusal + ". Find out why nodes keep failing, then run 'quorate fence resume'");
                    }
                    recent.add(new Entry(node, now(), false));
                });
    }

    /** Records that the node was fenced, so that the next action against it counts again. */
    void confirm(String node) throws InterruptedException {
        settle(recent -> recent.replaceAll(entry -> isOpen(entry, node) ? new Entry(node, entry.time(), true) : entry));
    }

    /** Removes an action for which no device was called. */
    void cancel(String node) throws InterruptedException {
        settle(recent -> recent.removeIf(entry -> isOpen(entry, node)));
    }

    void clear() throws TreeException, InterruptedException {
        update(List::clear);
    }

    private void settle(Edit<RuntimeException> edit) throws InterruptedException {
        try {
            if (count > 0) {
                update(edit);
            }
        } catch (TreeException e) {
            LOG.log(Level.WARNING, "fence: cannot update {0}: {1}", PATH, e.getMessage());
        }
    }

    private static boolean isOpen(Entry entry, String node) {
        return entry.node().equals(node) && !entry.confirmed();
    }

    private <E extends Exception> boolean update(Edit<E> edit) throws E, TreeException, InterruptedException {
        try (var _ = tree.lock(LOCK, LOCK_TIMEOUT)) {
            ClusterTree.await(tree.sync());
            var before = read();
            var recent = new ArrayList<>(before);
            edit.apply(recent);
            if (recent.equals(before)) {
                return false;
            }
            var text = recent.stream()
                    .map(entry ->
                            entry.time() + " " + entry.node() + (entry.confirmed() ? " confirmed\n" : " started\n"))
                    .collect(Collectors.joining());
            tree.makeFolders("ha");
            ClusterTree.await(tree.put(PATH, text.getBytes(UTF_8)));
            return true;
        }
    }

    /** Ignores an entry far in the future as well, so that a wrong clock cannot block fencing indefinitely. */
    private List<Entry> read() {
        String text;
        try {
            text = new String(tree.content(PATH), UTF_8);
        } catch (TreeException _) {
            return List.of(); // no action was recorded yet
        }
        var recent = new ArrayList<Entry>();
        for (var line : text.lines().toList()) {
            var words = line.split(" ", -1);
            try {
                var time = Instant.parse(words[0]);
                if (words.length == 3 && Duration.between(time, now()).abs().compareTo(window) < 0) {
                    recent.add(new Entry(words[1], time, words[2].equals("confirmed")));
                }
            } catch (DateTimeParseException _) {
                LOG.log(Level.WARNING, "fence: {0} has an invalid line, which is ignored", PATH);
            }
        }
        recent.sort(Comparator.comparing(Entry::time));
        return recent;
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS);
    }
}
