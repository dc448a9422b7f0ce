package org.quorate.fence.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A valid fence configuration that is edited line by line, so that its comments and layout are kept. Not thread safe. */
public final class ConfigLines {
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private final String prefix;
    private final String terminator;
    private final List<ConfigLine> lines = new ArrayList<>();

    /** Refuses a text that {@link FenceConfig#parse} refuses. */
    public ConfigLines(String text) throws FenceConfigException {
        FenceConfig.parse(text);
        prefix = text.startsWith(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK : "";
        terminator = text.contains("\r\n") ? "\r\n" : "\n";
        for (var line : text.substring(prefix.length()).split("(?<=\n)|(?<=\r)(?!\n)", -1)) {
            if (!line.isEmpty()) {
                lines.add(new ConfigLine(line.endsWith("\n") || line.endsWith("\r") ? line : line + terminator));
            }
        }
    }

    /** Returns the {@code device} lines. */
    public List<ConfigLine> devices() {
        return lines.stream().filter(ConfigLine::isDevice).toList();
    }

    /** Returns the line that defines a device. */
    public Optional<ConfigLine> device(String name) {
        return devices().stream().filter(line -> line.device().equals(name)).findFirst();
    }

    /** Returns the {@code connect} lines of a device. */
    public List<ConfigLine> connections(ConfigLine device) {
        return lines.stream()
                .filter(line -> !line.isDevice() && line.device().equals(device.device()))
                .toList();
    }

    /** Appends a device without parameters. */
    public ConfigLine addDevice(String name, String agent) throws FenceConfigException {
        lines.add(new ConfigLine("device " + FenceConfig.name(name) + " " + ConfigText.quoted(agent) + terminator));
        return lines.getLast();
    }

    /** Inserts a connection after the last line of its device. */
    public ConfigLine addConnection(ConfigLine device, String node) throws FenceConfigException {
        var line = new ConfigLine("connect " + device.device() + " node=" + ConfigText.quoted(node) + terminator);
        var others = connections(device);
        lines.add(lines.indexOf(others.isEmpty() ? device : others.getLast()) + 1, line);
        return line;
    }

    /** Replaces a line that this object returned. */
    public void replace(ConfigLine line, ConfigLine next) {
        lines.set(lines.indexOf(line), next);
    }

    /** Removes a line that this object returned, except for its comment. */
    public void remove(ConfigLine line) throws FenceConfigException {
        replace(line, new ConfigLine(line.comment()));
    }

    /** Returns the text, and refuses it if the edits made it invalid. */
    public String text() throws FenceConfigException {
        var text = lines.stream().map(ConfigLine::text).collect(Collectors.joining("", prefix, ""));
        FenceConfig.parse(text);
        return text;
    }
}
