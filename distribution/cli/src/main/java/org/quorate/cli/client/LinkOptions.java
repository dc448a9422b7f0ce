package org.quorate.cli.client;

import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.launcher.StartException;
import org.quorate.provisioning.Link;
import picocli.CommandLine.Option;

/** The options {@code --link0} to {@code --link7}; a picocli mixin. */
final class LinkOptions {
    @Option(
            names = "--link0",
            paramLabel = "ADDR",
            description =
                    "Address of this node on link 0, as ADDRESS or ADDRESS,priority=N. A host name is resolved, and its address is stored. The working link with the highest priority carries the traffic. Default: the address of the host name.")
    private @Nullable String link0;

    @Option(names = "--link1", paramLabel = "ADDR", description = "Address of this node on link 1.")
    private @Nullable String link1;

    @Option(names = "--link2", paramLabel = "ADDR", description = "Address of this node on link 2.")
    private @Nullable String link2;

    @Option(names = "--link3", paramLabel = "ADDR", description = "Address of this node on link 3.")
    private @Nullable String link3;

    @Option(names = "--link4", paramLabel = "ADDR", description = "Address of this node on link 4.")
    private @Nullable String link4;

    @Option(names = "--link5", paramLabel = "ADDR", description = "Address of this node on link 5.")
    private @Nullable String link5;

    @Option(names = "--link6", paramLabel = "ADDR", description = "Address of this node on link 6.")
    private @Nullable String link6;

    @Option(names = "--link7", paramLabel = "ADDR", description = "Address of this node on link 7.")
    private @Nullable String link7;

    /** Returns the given links by number. */
    SortedMap<Integer, Link> links(String command) throws StartException {
        var values = Arrays.asList(link0, link1, link2, link3, link4, link5, link6, link7);
        var links = new TreeMap<Integer, Link>();
        for (int number = 0; number < values.size(); number++) {
            var text = values.get(number);
            if (text != null) {
                var link = Link.parse(text);
                if (link.isEmpty()) {
                    throw StartException.usage(command + ": --link" + number + ": found " + text
                            + ", must be ADDRESS or ADDRESS,priority=0 to " + Link.MAX_PRIORITY);
                }
                links.put(number, link.get());
            }
        }
        return links;
    }
}
