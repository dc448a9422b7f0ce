package org.quorate.ha.command;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.NodeEntry;
import org.quorate.ha.DisarmMode;
import org.quorate.ha.HaRefusedException;
import org.quorate.ha.HaSection;
import org.quorate.node.demand.Demands;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Lenient;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** Sends requests to the HA master. Each operation returns once its request is submitted. */
@Component
public final class RequestOperations extends HaProvider implements OperationProvider {
    /** An accepted move. Both lists are empty: a move that other services block or would have to follow is refused. */
    public record Move(
            String sid,
            @JsonName("requested-node") String requestedNode,
            @JsonName("comigrated-resources") List<String> comigrated,
            @JsonName("blocking-resources") List<Map<String, String>> blocking)
            implements Reply {}

    /** Creates the operations. */
    @Activate
    public RequestOperations(@Reference Demands demands) {
        super(demands);
    }

    @Operation("Move an HA service to another node, live if it is a running VM.")
    @Route(value = "POST /cluster/ha/resources/{sid}/migrate", view = "move")
    @Command("ha migrate {sid} {node}")
    @Command(value = "ha-manager migrate {sid} {node}", view = "done")
    @Command(value = "ha-manager crm-command migrate {sid} {node}", view = "done")
    @Allowed(CONSOLE)
    public void migrate(
            OperationContext context,
            @Field(ServiceId.HELP) ServiceId sid,
            @Lenient @Field(value = "target node", pattern = NodeEntry.NAME, rule = NodeEntry.NAME_RULE) String node)
            throws HaRefusedException, InterruptedException {
        ha().migrate(resolve(context, sid), node);
    }

    @Operation("Stop an HA service and start it on another node.")
    @Route(value = "POST /cluster/ha/resources/{sid}/relocate", view = "move")
    @Command("ha relocate {sid} {node}")
    @Command(value = "ha-manager relocate {sid} {node}", view = "done")
    @Command(value = "ha-manager crm-command relocate {sid} {node}", view = "done")
    @Allowed(CONSOLE)
    public void relocate(
            OperationContext context,
            @Field(ServiceId.HELP) ServiceId sid,
            @Lenient @Field(value = "target node", pattern = NodeEntry.NAME, rule = NodeEntry.NAME_RULE) String node)
            throws HaRefusedException, InterruptedException {
        ha().relocate(resolve(context, sid), node);
    }

    @Operation("Stop an HA service, and set its requested state to stopped.")
    @Command("ha stop {sid} {timeout}")
    @Command(value = "ha-manager crm-command stop {sid} {timeout}", view = "done")
    public void stop(
            OperationContext context,
            @Field(ServiceId.HELP) ServiceId sid,
            @Field(value = "seconds after which a guest is stopped by force", most = 999_999_999) int timeout)
            throws HaRefusedException, InterruptedException {
        ha().stop(resolve(context, sid), Duration.ofSeconds(timeout));
    }

    @Operation(
            "Enable or disable maintenance mode, which moves all HA services off a node.\nDisabling it moves them back.")
    @Route("POST /cluster/ha/maintenance")
    @Command(value = "ha maintenance enable {node}", fixed = "enable=1")
    @Command(value = "ha maintenance disable {node}", fixed = "enable=0")
    @Command(value = "ha-manager crm-command node-maintenance enable {node}", fixed = "enable=1", view = "done")
    @Command(value = "ha-manager crm-command node-maintenance disable {node}", fixed = "enable=0", view = "done")
    @Allowed(CONSOLE)
    public void maintenance(
            @Lenient @Field(value = "node name", pattern = NodeEntry.NAME, rule = NodeEntry.NAME_RULE) String node,
            @Field("1 starts maintenance, 0 ends it") Boolean enable)
            throws HaRefusedException, InterruptedException {
        ha().maintenance(node, enable);
    }

    @Operation("Suspend fencing and recovery in the whole cluster, and stop the watchdogs.")
    @Route("POST /cluster/ha/status/disarm-ha")
    @Command("ha disarm {resource-mode}")
    @Command(value = "ha-manager crm-command disarm-ha {resource-mode}", view = "done")
    @Allowed(CONSOLE)
    public void disarm(
            @Name("resource-mode")
                    @Field("'freeze' keeps the services as they are, 'ignore' leaves them to the operator")
                    DisarmMode mode)
            throws HaRefusedException, InterruptedException {
        ha().disarm(mode);
    }

    @Operation("Resume HA after it was disarmed.")
    @Route("POST /cluster/ha/status/arm-ha")
    @Command("ha arm")
    @Command(value = "ha-manager crm-command arm-ha", view = "done")
    @Allowed(CONSOLE)
    public void arm() throws HaRefusedException, InterruptedException {
        ha().arm();
    }

    @Operation(
            "Take over the services of the cluster from which this node was separated.\nThey must no longer run there.")
    @Command("ha adopt")
    public void adopt() throws HaRefusedException, InterruptedException {
        ha().adopt();
    }

    Move move(ServiceId sid, String node) {
        return new Move(configured(sid).map(HaSection::id).orElse(sid.text()), node, List.of(), List.of());
    }
}
