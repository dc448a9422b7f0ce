package org.quorate.ha.command;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.RootCaller;
import org.quorate.ha.HaService;
import org.quorate.ha.HaStatus;
import org.quorate.ha.ServiceState;
import org.quorate.ha.ServiceType;
import org.quorate.inventory.Inventory;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.NodeFeatures;
import org.quorate.pve.formats.GuestType;
import org.quorate.quorum.Quorum;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Subpaths;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.status.ClusterStatus;

/** Shows the state of HA, and the service types of this node. */
@Component
public final class HaStatusOperations extends HaProvider implements OperationProvider {
    private final String self;

    /** A path below {@code /cluster/ha}. */
    public record Child(String id) implements Reply {}

    /** Creates the operations. */
    @Activate
    public HaStatusOperations(@Reference Demands demands, @Reference NodeIdentity self) {
        super(demands);
        this.self = self.name();
    }

    @Operation("List the paths below this one.")
    @Route("GET /cluster/ha")
    @Allowed(AUDIT)
    public List<Child> index(Subpaths paths) {
        return paths.names().stream().map(Child::new).toList();
    }

    @Operation("Show the state of the HA master, the nodes and the services.")
    @Route(value = "GET /cluster/ha/status/current", fixed = "verbose", view = "items")
    @Route(value = "GET /cluster/ha/status/manager_status", fixed = "verbose", view = "document")
    @Command(value = "ha status", fixed = "verbose")
    @Command(value = "ha-manager status", view = "lines")
    @Allowed(AUDIT)
    public HaStatus status(@Field("also print the table of 'quorate ha status'") boolean verbose) {
        return withGuestStates(ha().status());
    }

    /** HA does not restart a guest that has a process but does not execute, so the service alone would look healthy. */
    private HaStatus withGuestStates(HaStatus status) {
        var idle = new HashMap<String, String>();
        if (status.services().stream().anyMatch(service -> service.id().matches("(vm|ct):.*"))) {
            demands.find(Inventory.class).stream()
                    .flatMap(inventory -> inventory.guests(new RootCaller()).stream())
                    .filter(guest -> !Set.of("running", "stopped", "unknown").contains(guest.status()))
                    .forEach(guest -> idle.put(
                            GuestType.of(guest.type()).haId(guest.id()),
                            "the guest does not execute: its state is " + guest.status()));
        }
        var services = status.services().stream()
                .map(service -> service.state() == ServiceState.STARTED && idle.containsKey(service.id())
                        ? new HaService(
                                service.id(),
                                service.state(),
                                service.node(),
                                service.requested(),
                                idle.get(service.id()) + (service.problem().isEmpty() ? "" : "; " + service.problem()))
                        : service)
                .toList();
        return new HaStatus(status.master(), status.nodes(), services, status.problem());
    }

    @Operation("Describe the service types of this node and their options.")
    @Route(value = "GET /cluster/ha/types", view = "typeReplies")
    @Command("ha types")
    @Allowed(AUDIT)
    public List<ServiceType> types() throws InterruptedException {
        return ha().types();
    }

    List<HaStatusReply> items(HaStatus result) {
        var activity = ha().activity();
        long now = Instant.now().getEpochSecond();
        var all = new ArrayList<HaStatusReply>();
        all.add(HaStatusReply.QuorumItem.of(self, isQuorate()));
        if (!result.master().isEmpty()) {
            all.add(HaStatusReply.MasterItem.of(result, now));
            all.add(HaStatusReply.FencingItem.of(result, activity));
        }
        for (var node : result.nodes()) {
            all.add(HaStatusReply.NodeItem.of(node, HaStatusReply.timestamp(result, node.name(), now)));
        }
        result.services().forEach(service -> all.add(HaStatusReply.ServiceItem.of(service, activity)));
        return all;
    }

    HaManagerReply document(HaStatus result) {
        var quorum = new HaManagerReply.HaQuorum(self, isQuorate());
        return HaManagerReply.of(result, quorum, Instant.now().getEpochSecond());
    }

    private boolean isQuorate() {
        return demands.find(Quorum.class)
                .map(quorum -> quorum.status().quorate())
                .orElse(false);
    }

    ProgramResult lines(HaStatus result, boolean verbose) {
        var withoutHa = demands.find(ClusterStatus.class)
                .map(values -> NodeFeatures.membersWithout(values, "ha"))
                .orElse(Set.of());
        var activity = ha().activity();
        var text = HaManagerText.status(result, activity, withoutHa, self, ZonedDateTime.now(ZoneId.systemDefault()));
        return new ProgramResult(
                ProgramResult.OK,
                verbose ? text + "\n" + HaText.status(result) : text,
                HaManagerText.problems(result, activity),
                Optional.of(result));
    }

    static List<HaTypeReply> typeReplies(List<ServiceType> result) {
        return result.stream().map(HaTypeReply::of).toList();
    }
}
