package org.quorate.cli;

import java.util.List;
import org.quorate.cli.options.Commands;
import org.quorate.launcher.NodeRequest;
import org.quorate.launcher.StartException;

/** Validates the arguments of {@code quorate node} for other commands. */
public final class NodeArguments {
    private NodeArguments() {}

    /** Parses the arguments without starting a node. */
    public static NodeRequest parse(List<String> arguments) throws StartException {
        return Commands.parse("quorate node", new NodeCommand(), arguments).request();
    }
}
