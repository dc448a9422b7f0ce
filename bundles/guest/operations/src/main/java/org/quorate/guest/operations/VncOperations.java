package org.quorate.guest.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.AccessControl;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.Caller;
import org.quorate.guest.GuestConsole;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Secret;
import org.quorate.spi.operation.Vmid;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.support.Upgradable;
import org.quorate.tasks.Cancellation;
import org.quorate.tasks.Tasks;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Connects VNC clients to the displays of this node's VMs. */
@Component
public final class VncOperations implements OperationProvider {
    private static final String CONSOLE = "VM.Console";

    private final VncSessions sessions = new VncSessions();
    private final GuestServices services;
    private final AccessControl access;

    private final ClusterTree tree;

    /** A new session. {@code cert} is the cluster's CA. */
    public record VncTicket(String user, String ticket, String password, String cert, int port, String upid)
            implements Reply {}

    /** The reply to a request that does not ask for a WebSocket. */
    public record VncPort(String port) implements Reply {}

    /** Creates the provider. */
    @Activate
    public VncOperations(
            @Reference GuestServices services, @Reference AccessControl access, @Reference ClusterTree tree) {
        this.services = services;
        this.access = access;

        this.tree = tree;
    }

    @Deactivate
    void close() {
        sessions.endAll("the node or its guest operations are stopping");
    }

    @Operation(
            "Create a ticket for the display of a running VM.\nIt is valid for one connection to vncwebsocket within 10 seconds.")
    @Route("POST /nodes/{node}/qemu/{vmid}/vncproxy")
    @Allowed(value = CONSOLE, path = "/vms/{vmid}")
    public VncTicket proxy(
            Caller caller,
            @Field("guest ID") Vmid vmid,
            @Field("has no effect: the display is always served as a WebSocket") boolean websocket,
            @Name("generate-password") @Field("has no effect: a password is always generated") boolean generatePassword)
            throws IOException, TreeException, InterruptedException {
        long id = vmid.value();
        var console = GuestServices.call(
                () -> caller, Map.of(), _ -> services.guests().console(caller, "qemu", id, "display", List.of()));
        if (!(console instanceof GuestConsole.Socket(var display))) {
            throw OperationException.conflict("VM " + id + " has no graphical display; use its serial terminal");
        }
        var authority = new String(tree.content("pve-root-ca.pem"), UTF_8);
        var session = sessions.open(caller, id);
        try {
            var upid = services.tasks().run("vncproxy", Long.toString(id), caller.getName(), (Tasks.Stoppable) _ -> {
                try (var _ = Cancellation.interruptible()) {
                    session.serve(display, VncSession.TICKET_LIFETIME, user -> isAdmitted(user, id));
                } finally {
                    session.end("the task has ended");
                    sessions.remove(session);
                }
            });
            return new VncTicket(session.user, session.ticket, session.password, authority, session.port, upid);
        } catch (IOException | RuntimeException e) {
            sessions.remove(session);
            throw e;
        }
    }

    @Operation("Open a WebSocket to the display of a VM.\nIts binary frames carry RFB with VNC authentication.")
    @Route("GET /nodes/{node}/qemu/{vmid}/vncwebsocket")
    @Allowed(value = CONSOLE, path = "/vms/{vmid}")
    public VncPort connect(
            OperationContext context,
            @Field("guest ID") Vmid vmid,
            @Field(value = "port from vncproxy", least = VncSessions.FIRST_PORT, most = VncSessions.LAST_PORT) int port,
            @Secret @Field(value = "ticket from vncproxy", longest = 512) String vncticket)
            throws IOException {
        var session = sessions.find(port)
                .filter(found -> found.accepts(context.caller().getName(), vmid.value(), vncticket))
                .orElseThrow(VncOperations::invalidTicket);
        if (context instanceof Upgradable request && request.wantsWebSocket()) {
            if (!session.claim()) {
                throw invalidTicket();
            }
            session.attach(context.caller(), request.upgrade());
        }
        return new VncPort(Integer.toString(port));
    }

    private static OperationException invalidTicket() {
        return new OperationException(
                OperationException.Kind.UNAUTHENTICATED,
                "the VNC ticket is invalid, used or expired; call vncproxy again");
    }

    private boolean isAdmitted(Caller caller, long vmid) {
        try {
            return access.revalidate(caller).may(CONSOLE, "/vms/" + vmid);
        } catch (AccessRefusedException _) {
            return false;
        }
    }
}
