package org.quorate.shell.command;

import java.util.List;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.quorate.ring.ClusterRing;
import org.quorate.ring.RingStatus;
import org.quorate.shell.result.LinkRow;
import org.quorate.spi.command.CommandFailedException;

/** The ring and its links. */
@Component(service = RingCommands.class)
@GogoCommand(
        scope = "ring",
        function = {"status", "links"})
public final class RingCommands {
    private final Services services;

    /** Called by the component runtime. */
    @Activate
    public RingCommands(BundleContext context) {
        services = new Services(context);
    }

    /** All of it. */
    @Descriptor("Shows the ring: id, phase, members, transport and counters")
    public RingStatus status() throws CommandFailedException {
        return ring().status();
    }

    /** The part that fails first. */
    @Descriptor("Lists the links to all nodes")
    public List<LinkRow> links() throws CommandFailedException {
        var service = ring();
        var failures = service.authenticationFailures();
        return LinkRow.of(service.status(), service.linkProblems()).stream()
                .map(row -> row.with(failures))
                .toList();
    }

    private ClusterRing ring() throws CommandFailedException {
        return services.find(ClusterRing.class)
                .orElseThrow(
                        () -> new CommandFailedException(
                                "the ring service is not available on this node; if it was stopped, run"
                                        + " 'systemctl restart corosync' or ring:start; otherwise check bundle:list and the node's log"));
    }
}
