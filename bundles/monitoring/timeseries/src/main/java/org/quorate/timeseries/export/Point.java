package org.quorate.timeseries.export;

import java.util.List;
import java.util.Map;

/**
 * A group of values of one object.
 *
 * @param object the components of the object's name in Graphite
 * @param tags the tags that identify the object in InfluxDB
 * @param group the group and its instance, such as {@code nics} and {@code eth0}; empty for top-level values
 * @param values numbers and text
 */
record Point(List<String> object, Map<String, String> tags, List<String> group, Map<String, ?> values) {}
