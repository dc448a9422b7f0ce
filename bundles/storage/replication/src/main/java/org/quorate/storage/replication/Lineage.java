package org.quorate.storage.replication;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.pve.formats.Values;
import org.quorate.spi.guest.ReplicaGuard.Replica;

/**
 * The cluster's record of one guest's copies, which {@code docs/design/replica-lineage.md} explains. Each state that a node keeps gets the
 * next number. Has no I/O and no clock; not thread safe.
 */
final class Lineage {
    private static final Pattern LINE = Pattern.compile("([a-z]+)(?:\\s+([^:\\s]+))?\\s*:\\s*(.*)");

    /** What a node has reported. {@code branch} is the {@link History#branch} in which the number was given. */
    private record Report(long branch, long number, Instant time, List<String> volumes) {}

    /** Distinguishes the guests that have had one VMID. */
    final String id;

    /** The guest's SMBIOS UUID, which reveals a guest that another program has put in its place. */
    final String uuid;

    private final Map<String, Report> reports = new TreeMap<>();
    private String owner = "";
    private long last;
    private History history = History.FIRST;

    Lineage(String id, String uuid) {
        this.id = id;
        this.uuid = uuid;
    }

    /** Throws {@link IllegalArgumentException} for invalid text. Unknown keys are left for later releases. */
    static Lineage parse(byte[] content) {
        var values = new TreeMap<String, String>();
        var reports = new TreeMap<String, Report>();
        for (var text : new String(content, UTF_8).replace("\ufeff", "").lines().toList()) {
            var line = LINE.matcher(text.strip());
            if (line.matches() && line.group(1).equals("copy") && line.group(2) != null) {
                reports.put(line.group(2), report(Values.list(line.group(3))));
            } else if (line.matches()) {
                values.put(line.group(1), line.group(3));
            } else if (!text.isBlank() && !text.strip().startsWith("#")) {
                throw new IllegalArgumentException("invalid line '" + text + "'");
            }
        }
        var lineage = new Lineage(values.getOrDefault("id", ""), values.getOrDefault("uuid", ""));
        lineage.reports.putAll(reports);
        lineage.owner = values.getOrDefault("owner", "");
        lineage.last = Long.parseLong(values.getOrDefault("last", ""));
        lineage.history = History.parse(values.getOrDefault("history", ""));
        return lineage;
    }

    private static Report report(List<String> words) {
        try {
            return new Report(
                    Long.parseLong(words.get(0)),
                    Long.parseLong(words.get(1)),
                    Instant.parse(words.get(2)),
                    words.subList(3, words.size()).stream()
                            .map(volume -> URLDecoder.decode(volume, UTF_8))
                            .toList());
        } catch (IndexOutOfBoundsException | DateTimeParseException e) {
            throw new IllegalArgumentException("invalid copy " + words, e);
        }
    }

    byte[] bytes() {
        var text = new StringBuilder("# Written by storage replication. Do not edit.\n");
        text.append("id: %s\nuuid: %s\nowner: %s\nlast: %s\nhistory: %s\n"
                .formatted(id, uuid, owner, last, history.text()));
        reports.forEach((node, report) -> {
            text.append("copy %s: %s %s %s".formatted(node, report.branch(), report.number(), report.time()));
            report.volumes()
                    .forEach(volume -> text.append(' ')
                            .append(URLEncoder.encode(volume, UTF_8)
                                    .replace("%3A", ":")
                                    .replace("%2F", "/")));
            text.append('\n');
        });
        return text.toString().getBytes(UTF_8);
    }

    boolean isOwner(String node) {
        return owner.equals(node);
    }

    /** Returns whether copies belong to this guest. Those of release 0.2 are assumed to. */
    boolean describes(Origin origin) {
        return origin.lineage().isEmpty() || origin.lineage().equals(id);
    }

    /** Returns whether the guest's disks have all writes of a replica. */
    boolean contains(Origin origin) {
        return describes(origin) && history.contains(origin.history().branch(), origin.number());
    }

    /** Numbers a new state, which a node has received. */
    Origin copied(String node, Instant time, List<String> volumes) {
        reports.put(node, new Report(history.branch(), ++last, time, volumes));
        return new Origin(id, history, last, time);
    }

    /** Records that a node has the guest and its current disks. The state that the previous node keeps, if any, gets a number. */
    Origin own(String node, Instant now) {
        if (!owner.isEmpty() && !owner.equals(node)) {
            copied(owner, now, List.of());
        }
        owner = node;
        reports.remove(node);
        return new Origin(id, history, 0, now);
    }

    /** As {@link #own}, for a node that continues from its copies. All states that those lack are abandoned. */
    Origin recover(String node, Origin copies, Instant now) {
        long number = withNumber(node, copies).number();
        own(node, now);
        last = Math.max(Math.max(last, number), copies.history().branch());
        history = copies.history().continuedFrom(number, last + 1);
        return new Origin(id, history, 0, now);
    }

    /** Returns the origin of the disks that a node keeps after a migration. The new owner may have numbered them already. */
    Origin handOver(String node, Origin disks, Instant now) {
        if (hasLeft(node)) {
            return withNumber(node, disks);
        }
        owner = isOwner(node) ? "" : owner;
        return copied(node, now, List.of());
    }

    /** Returns whether the guest has left a node since that node was its owner. */
    boolean hasLeft(String node) {
        return reports.containsKey(node);
    }

    /** Completes the origin of a former owner's disks with the number that they got when the guest left. */
    private Origin withNumber(String node, Origin origin) {
        var report = reports.get(node);
        return origin.number() == 0
                        && report != null
                        && report.branch() == origin.history().branch()
                ? new Origin(id, origin.history(), report.number(), report.time())
                : origin.of(id);
    }

    /** Records which complete copies a node has now. */
    void report(String node, Origin origin, List<String> volumes) {
        if (!isOwner(node)) {
            var known = withNumber(node, origin);
            reports.put(node, new Report(known.history().branch(), known.number(), known.time(), volumes));
        }
    }

    /** Lists the copies, the newest ancestor of the disks first. Numbers decide, because clocks can be wrong; release 0.2 gave none. */
    List<Replica> replicas() {
        boolean numbered = reports.values().stream()
                .allMatch(report -> report.number() > 0 || report.volumes().isEmpty());
        var order = Comparator.comparing(this::isAncestor)
                .thenComparingLong(
                        report -> numbered ? report.number() : report.time().getEpochSecond());
        return reports.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(order.reversed()))
                .map(entry -> new Replica(
                        entry.getKey(),
                        entry.getValue().time(),
                        entry.getValue().volumes(),
                        !isAncestor(entry.getValue())))
                .toList();
    }

    private boolean isAncestor(Report report) {
        return history.contains(report.branch(), report.number());
    }
}
