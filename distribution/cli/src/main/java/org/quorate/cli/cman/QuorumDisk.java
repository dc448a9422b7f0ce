package org.quorate.cli.cman;

import java.util.ArrayList;
import java.util.List;
import org.quorate.config.QuorumDiskOptions;
import org.quorate.launcher.StartException;

/** Converts {@code <quorumd>} into the section {@code quorum.device}. */
final class QuorumDisk {
    private static final int MAX_NUMBER = 0xFFFF;
    private static final int MAX_TIMEOUT_SECONDS = 600;
    private static final int MAX_HEURISTICS = 32;

    /** The characters that a value of {@code corosync.conf} can hold. */
    private static final String VALUE = "[^{}\\p{C}]{1,400}";

    private final Element disk;
    private final Report report;

    private QuorumDisk(Element disk, Report report) {
        this.disk = disk;
        this.report = report;
    }

    /** Returns the lines of the section, or none if the disk is not converted. */
    static List<String> convert(Element disk, List<Membership.Node> nodes, Report report) throws StartException {
        int votes = nodes.stream().mapToInt(Membership.Node::votes).sum();
        if (nodes.size() < 2 || votes % 2 != 0) {
            report.omit(disk, "a quorum disk breaks only ties, and these nodes have none; only the nodes vote");
            return List.of();
        }
        if (nodes.size() > QuorumDiskOptions.MAX_SLOT) {
            report.omit(disk, "a quorum disk has " + QuorumDiskOptions.MAX_SLOT + " slots; only the nodes vote");
            return List.of();
        }
        return new QuorumDisk(disk, report).section(nodes);
    }

    private List<String> section(List<Membership.Node> nodes) throws StartException {
        var lines = new ArrayList<>(List.of("device {", "  model: disk", "  votes: 1"));
        if (disk.number("votes", 1, 0, MAX_NUMBER) != 1) {
            report.omit(disk, "votes", "the disk has one vote, so quorum needs at least half of the nodes' votes");
        }
        long seconds = (long) disk.number("interval", 1, 1, MAX_NUMBER) * disk.number("tko", 10, 1, MAX_NUMBER);
        if (seconds > MAX_TIMEOUT_SECONDS) {
            throw disk.invalid("interval times tko is " + seconds + " s, must be at most " + MAX_TIMEOUT_SECONDS);
        }
        lines.addAll(List.of("  timeout: " + seconds * 1000, "  disk {", "    " + selector()));
        if (nodes.stream().anyMatch(node -> node.id() > QuorumDiskOptions.MAX_SLOT)) {
            for (int i = 0; i < nodes.size(); i++) {
                lines.add("    slot_" + nodes.get(i).id() + ": " + (i + 1));
            }
        }
        lines.add("  }");
        lines.addAll(heuristics());
        lines.add("}");
        report.warn(
                disk,
                "the disk has cman's format and does not vote yet; stop qdiskd, start all nodes, and run"
                        + " 'pvecm qdisk setup DEVICE --force' on one of them");
        return lines;
    }

    /** The label takes precedence, as in cman. */
    private String selector() throws StartException {
        var label = disk.text("label");
        var device = disk.text("device");
        if (!label.isEmpty()) {
            if (!label.matches(QuorumDiskOptions.LABEL)) {
                throw disk.invalid("label: found \"" + Element.quoted(label)
                        + "\", must be 1 to 64 letters, digits, dots, hyphens or underscores; choose a new label");
            }
            return "label: " + label;
        }
        if (!device.startsWith("/") || !device.matches(VALUE)) {
            throw disk.invalid("needs a label, or a device with an absolute path");
        }
        return "device: " + device;
    }

    private List<String> heuristics() throws StartException {
        var heuristics = disk.children("heuristic");
        var obstacle = obstacle(heuristics);
        if (!obstacle.isEmpty()) {
            heuristics.forEach(heuristic -> report.omit(
                    heuristic, obstacle + "; put the checks in a script, and name it in quorum.device.heuristics"));
        }
        if (heuristics.isEmpty() || !obstacle.isEmpty()) {
            return List.of();
        }
        var commands = new ArrayList<String>();
        int seconds = MAX_NUMBER;
        for (var heuristic : heuristics) {
            seconds = Math.min(seconds, heuristic.number("interval", 2, 1, MAX_NUMBER));
            var quoted = heuristic.text("program").replaceAll("[\"\\\\]", "\\\\$0");
            commands.add("    exec_" + (commands.size() + 1) + ": /bin/sh -c \"" + quoted + "\"");
        }
        report.warn(disk, "heuristics only choose between the halves of a split; a node that fails them keeps running");
        var lines = new ArrayList<>(List.of("  heuristics {", "    mode: on", "    interval: " + seconds * 1000));
        lines.addAll(commands);
        lines.add("  }");
        return lines;
    }

    /** Returns why the heuristics have no equivalent; empty if they have one. */
    private String obstacle(List<Element> heuristics) throws StartException {
        long total = 0;
        int lowest = MAX_NUMBER;
        for (var heuristic : heuristics) {
            int score = heuristic.number("score", 1, 0, MAX_NUMBER);
            total += score;
            lowest = Math.min(lowest, score);
        }
        int minimum = disk.number("min_score", 0, 0, MAX_NUMBER);
        if (total - lowest >= (minimum == 0 ? (total + 1) / 2 : minimum)) {
            return "scores are not supported, and min_score does not require all heuristics";
        }
        if (heuristics.size() > MAX_HEURISTICS) {
            return "there are more than " + MAX_HEURISTICS + " heuristics";
        }
        return heuristics.stream()
                        .allMatch(heuristic -> heuristic.peek("program").matches(VALUE))
                ? ""
                : "a program is empty or too long, or has braces or control characters";
    }
}
