package org.quorate.group.host;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.quorate.ring.LinkStatus;
import org.quorate.spi.transport.TransportSettings;

/**
 * The state of the local links while the transport cannot be opened: all of them are down.
 *
 * @param message of the transport; it may have a line for each link, beginning with {@code link N:}
 */
record OpenFailure(TransportSettings.Node local, String message) {
    List<LinkStatus> links() {
        return local.addresses().entrySet().stream()
                .map(link -> new LinkStatus(
                        link.getKey(),
                        local.nodeId(),
                        link.getValue().getAddress().getHostAddress(),
                        false))
                .toList();
    }

    Map<Integer, String> problems() {
        return local.addresses().keySet().stream().collect(Collectors.toMap(link -> link, this::problem));
    }

    private String problem(int link) {
        return message.lines()
                .filter(line -> line.startsWith("link " + link + ":"))
                .findFirst()
                .orElse("link " + link + ": the transport is not open: " + message);
    }
}
