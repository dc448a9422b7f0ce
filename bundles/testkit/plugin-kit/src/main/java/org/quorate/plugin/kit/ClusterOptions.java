package org.quorate.plugin.kit;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Describes a test cluster.
 *
 * @param plugins JAR files or directories of classes
 * @param files the content of additional files, by their path in each home directory
 */
record ClusterOptions(int nodes, boolean rest, String transport, List<Path> plugins, Map<Path, String> files) {}
