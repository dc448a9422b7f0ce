package org.quorate.cli.client;

import org.quorate.config.NodeEntry;
import org.quorate.launcher.Arguments;
import org.quorate.launcher.StartException;

/** {@code --name}: what this machine is called in its cluster, as the machine itself unless given. */
final class NodeName {
    static final String OPTION = "--name";

    private NodeName() {}

    static String of(String command, Arguments arguments) throws StartException {
        var name = arguments.value(OPTION).or(LinkOptions::hostName).orElse("");
        if (!name.matches(NodeEntry.NAME)) {
            throw StartException.usage(
                    command + ": " + OPTION + ": found \"" + name + "\", must be " + NodeEntry.NAME_RULE);
        }
        return name;
    }
}
