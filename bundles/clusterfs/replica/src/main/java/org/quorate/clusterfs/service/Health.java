package org.quorate.clusterfs.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.status.ClusterLog;
import org.quorate.status.ClusterStatus;
import org.quorate.tree.TreeProblem;

/**
 * The problems of this node's replica. Each one is written to the node's log and to the cluster log when it begins and
 * when it ends, and is published as a status value. The status group needs neither the store nor quorum.
 *
 * <p>Thread safe. {@link #report} and {@link #resolve} call no other service; {@link #publish} does that later.
 */
final class Health {
    /**
     * Key of the status value: a line with {@link #FORMAT}, then a line for each problem, with its kind, 1 or 0 for
     * {@link TreeProblem#blocksWrites}, and its message. It is never empty, because the other nodes keep the value of an
     * earlier process until it is replaced.
     */
    static final String KEY = "tree-problems";

    private static final String FORMAT = "1";
    private static final int MAX_MESSAGE_CHARACTERS = 1000;
    private static final int MAX_UNLOGGED = 100;
    private static final System.Logger LOG = System.getLogger(Health.class.getName());

    private record Problem(String message, boolean blocksWrites) {}

    private record Entry(int priority, String message) {}

    private final Map<String, Problem> byKind = new ConcurrentSkipListMap<>();
    private final Queue<Entry> unlogged = new ArrayDeque<>();

    /** Sets the problem of this kind, which is one word. Does nothing if the problem is already set. */
    synchronized void report(String kind, String message, boolean blocksWrites) {
        if (set(kind, message, blocksWrites)) {
            LOG.log(Level.ERROR, "clusterfs: {0}", oneLine(message));
        }
    }

    /** Like {@link #report}, but leaves the node's log to the caller. Returns whether the problem is new. */
    synchronized boolean set(String kind, String message, boolean blocksWrites) {
        var line = oneLine(message);
        var problem = new Problem(line.substring(0, Math.min(line.length(), MAX_MESSAGE_CHARACTERS)), blocksWrites);
        boolean changed = !problem.equals(byKind.put(kind, problem));
        if (changed) {
            enqueue(new Entry(ClusterLog.ERROR, line));
        }
        return changed;
    }

    private static String oneLine(String message) {
        return message.replaceAll("\\R", " ");
    }

    /** Ends the problem of this kind and logs the message, unless that is null. Does nothing if there is no such problem. */
    synchronized void resolve(String kind, @Nullable String message) {
        if (byKind.remove(kind) != null && message != null) {
            LOG.log(Level.INFO, "clusterfs: {0}", message);
            enqueue(new Entry(ClusterLog.INFO, message));
        }
    }

    /** Writes an event that is no lasting problem to the node's log and to the cluster log. */
    synchronized void log(int priority, String message) {
        LOG.log(priority == ClusterLog.ERROR ? Level.ERROR : Level.INFO, "clusterfs: {0}", message);
        enqueue(new Entry(priority, message));
    }

    boolean has(String kind) {
        return byKind.containsKey(kind);
    }

    private void enqueue(Entry entry) {
        if (unlogged.size() == MAX_UNLOGGED) {
            unlogged.remove();
        }
        unlogged.add(entry);
    }

    private synchronized @Nullable Entry nextUnlogged() {
        return unlogged.poll();
    }

    /** Sends what has changed to the services that exist. Called by one thread. */
    void publish(int nodeId, @Nullable ClusterStatus status, @Nullable ClusterLog log) {
        if (status != null) {
            var value = byKind.entrySet().stream()
                    .map(problem -> problem.getKey()
                            + (problem.getValue().blocksWrites() ? " 1 " : " 0 ")
                            + problem.getValue().message() + "\n")
                    .collect(Collectors.joining("", FORMAT + "\n", ""))
                    .getBytes(UTF_8);
            if (!Arrays.equals(value, status.value(nodeId, KEY).orElse(null))) {
                status.put(KEY, value);
            }
        }
        if (log != null) {
            for (var entry = nextUnlogged(); entry != null; entry = nextUnlogged()) {
                log.log(entry.priority(), "root", "clusterfs", entry.message());
            }
        }
    }

    /** Returns the problems of this node, which has the given id and name. */
    List<TreeProblem> own(int nodeId, String name) {
        var problems = new ArrayList<TreeProblem>();
        byKind.forEach((kind, problem) ->
                problems.add(new TreeProblem(nodeId, name, kind, problem.message(), problem.blocksWrites())));
        return problems;
    }

    /** Returns the problems that another node has published. Ignores formats and lines that it does not know. */
    static List<TreeProblem> published(ClusterStatus status, int nodeId, String name) {
        var lines = new String(status.value(nodeId, KEY).orElse(new byte[0]), UTF_8)
                .lines()
                .toList();
        if (lines.isEmpty() || !lines.getFirst().equals(FORMAT)) {
            return List.of();
        }
        return lines.stream()
                .map(line -> line.split(" ", 3))
                .filter(fields -> fields.length == 3)
                .map(fields -> new TreeProblem(nodeId, name, fields[0], fields[2], fields[1].equals("1")))
                .toList();
    }
}
