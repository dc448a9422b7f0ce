package org.quorate.cli.cman;

import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.launcher.StartException;
import org.quorate.provisioning.home.ClusterFiles;

/**
 * A converted {@code cluster.conf}, in memory.
 *
 * @param files the content of the files for the cluster file system, by path
 * @param omissions what was not converted, each with its line and consequence
 */
public record Conversion(
        ClusterFiles cluster, SortedMap<String, String> files, List<String> omissions, List<String> warnings) {
    /** Reads, converts and validates a file; {@code command} starts the error messages. */
    public static Conversion of(String command, Path file) throws StartException {
        var root = CmanFile.read(command, file);
        var report = new Report();
        var membership = new Membership(root, report);
        var cluster = membership.convert();
        try {
            ClusterConfig.parse(cluster.text(), "the new corosync.conf");
        } catch (ConfigurationException e) {
            throw new StartException(
                    StartException.CONFIGURATION,
                    e.problems().stream()
                            .map(problem -> command + ": " + file + " cannot be converted: " + problem)
                            .toList());
        }
        boolean twoNode = cluster.quorum().contains("two_node: 1");
        var files = new TreeMap<>(FenceMethods.convert(root, membership.nodes(), twoNode, report));
        if (!files.isEmpty() && cluster.quorum().contains("wait_for_all: 0")) {
            report.warn(
                    "with two_node, HA leaves a fenced node off even where cman rebooted it, to prevent a fence loop;"
                            + " power it on with 'quorate fence on', or set wait_for_all: 1 in corosync.conf");
        }
        files.putAll(Services.convert(root, membership.nodes(), report));
        report.omitUnread(root);
        return new Conversion(cluster, files, report.omissions(), report.warnings());
    }
}
