package org.quorate.provisioning.operation;

import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.config.NodeEntry;
import org.quorate.provisioning.Link;
import org.quorate.provisioning.NodeSpec;
import org.quorate.provisioning.ProvisioningException;

/** Validates a {@link NodeSpec} and fills in its defaults from the local machine. */
final class NodeSpecs {
    private NodeSpecs() {}

    static void checkNumbers(String command, NodeSpec spec, int minVotes) throws ProvisioningException {
        checkRange(command, "--nodeid", spec.id().orElse(1), 1, NodeSpec.MAX_ID);
        checkRange(command, "--votes", spec.votes(), minVotes, NodeSpec.MAX_VOTES);
    }

    static void checkRange(String command, String option, int value, int min, int max) throws ProvisioningException {
        if (value < min || value > max) {
            throw ProvisioningException.usage(
                    command + ": " + option + ": found " + value + ", must be a number from " + min + " to " + max);
        }
    }

    /** Returns the requested name; the default is the host name up to its first dot. */
    static String name(String command, NodeSpec spec) throws ProvisioningException {
        var name = spec.name().orElseGet(() -> LinkAddresses.system().hostName().replaceFirst("\\..*", ""));
        if (!name.matches(NodeEntry.NAME)) {
            throw ProvisioningException.usage(
                    command + ": --name: found \"" + name + "\", must be " + NodeEntry.NAME_RULE);
        }
        return name;
    }

    /** Returns the requested links; the default is link 0 with the address of the host name. */
    static SortedMap<Integer, Link> links(String command, NodeSpec spec) throws ProvisioningException {
        var links = new TreeMap<>(spec.links());
        for (var link : links.entrySet()) {
            checkRange(command, "link number", link.getKey(), 0, Link.MAX_LINKS - 1);
            checkRange(
                    command,
                    "priority of --link" + link.getKey(),
                    link.getValue().priority(),
                    0,
                    Link.MAX_PRIORITY);
        }
        if (links.isEmpty()) {
            links.put(0, new Link(LinkAddresses.system().defaultAddress(command), 0));
        }
        return links;
    }
}
