package org.quorate.rest.terminal;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.Caller;
import org.quorate.node.demand.Demands;
import org.quorate.rest.request.Unaudited;
import org.quorate.rest.terminal.ByteWindow.OffsetException;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.terminal.Consoles;

/** {@code /nodes/NODE/terminals}: shells and guest consoles. Only the user or token that opened a session can use it. */
@Component(service = TerminalsResource.class)
@JakartarsResource
@Path("nodes/{node}/terminals")
public final class TerminalsResource {
    private static final int MAX_WAIT_SECONDS = 5;
    private static final Duration INPUT_WAIT = Duration.ofSeconds(5);

    /** 48 KiB in base64. */
    private static final int MAX_INPUT_CHARS = 65_536;

    /** The largest integer that JavaScript represents exactly. */
    private static final long MAX_OFFSET = (1L << 53) - 1;

    private final Terminals terminals;
    private final Demands demands;

    /** A new session. */
    public record TerminalSession(String id) implements Reply {}

    /**
     * A part of the output.
     *
     * @param data the bytes in base64
     * @param offset the offset for the next request
     * @param end the reason why the session has ended; present only with the last bytes
     */
    public record TerminalOutput(String data, long offset, Optional<String> end) implements Reply {}

    /** The number of input bytes that the session has accepted since its start. The client sends the remaining ones again. */
    public record TerminalInput(long offset) implements Reply {}

    /** Creates the resource. */
    @Activate
    public TerminalsResource(@Reference Terminals terminals, @Reference Demands demands) {
        this.terminals = terminals;
        this.demands = demands;
    }

    /** Opens the node's Gogo shell. The caller must also be root-equivalent. */
    @POST
    @Path("shell")
    @Allowed(value = "Sys.Console", path = "/nodes/{node}")
    public TerminalSession shell(
            @PathParam("node") @Field("node name") String node,
            @BeanParam WindowSize size,
            @Context SecurityContext security) {
        return new TerminalSession(terminals.openShell(caller(security), node, size.columns, size.rows));
    }

    /** Opens a login shell of the node's user. Without {@link Allowed}, only {@code root@pam} is admitted. */
    @POST
    @Path("system")
    public TerminalSession system(
            @PathParam("node") @Field("node name") String node,
            @BeanParam WindowSize size,
            @Context SecurityContext security) {
        return new TerminalSession(terminals.openSystemShell(caller(security), size.columns, size.rows));
    }

    /** Connects to a serial port of a virtual machine. */
    @POST
    @Path("qemu/{vmid}")
    @Allowed(value = "VM.Console", path = "/vms/{vmid}")
    public TerminalSession vm(
            @PathParam("node") @Field("node name") String node,
            @PathParam("vmid") @Field(value = "guest ID", least = 100, most = 999_999_999) long vmid,
            @FormParam("serial")
                    @Field(
                            value = "serial port; by default the first one",
                            optional = true,
                            pattern = "serial[0-3]",
                            rule = "one of serial0 to serial3")
                    @Nullable
                    String serial,
            @BeanParam WindowSize size,
            @Context SecurityContext security)
            throws InterruptedException {
        var console = consoles().locate(caller(security), "qemu", vmid, Optional.ofNullable(serial));
        return new TerminalSession(terminals.openGuest(caller(security), "VM", vmid, console, size.columns, size.rows));
    }

    /** Connects to the console of a container. */
    @POST
    @Path("lxc/{vmid}")
    @Allowed(value = "VM.Console", path = "/vms/{vmid}")
    public TerminalSession container(
            @PathParam("node") @Field("node name") String node,
            @PathParam("vmid") @Field(value = "guest ID", least = 100, most = 999_999_999) long vmid,
            @BeanParam WindowSize size,
            @Context SecurityContext security)
            throws InterruptedException {
        var console = consoles().locate(caller(security), "lxc", vmid, Optional.empty());
        return new TerminalSession(
                terminals.openGuest(caller(security), "container", vmid, console, size.columns, size.rows));
    }

    /** Acknowledges the output before an offset, and returns the output from there on. */
    @GET
    @Path("sessions/{id}/output")
    @Allowed(Allowed.USERS)
    @Unaudited
    public TerminalOutput output(
            @BeanParam SessionPath path,
            @QueryParam("offset") @Field(value = "number of bytes received so far", most = MAX_OFFSET) long offset,
            @QueryParam("wait")
                    @Field(value = "seconds to wait for output; default 0", optional = true, most = MAX_WAIT_SECONDS)
                    int wait,
            @Context SecurityContext security)
            throws InterruptedException {
        var session = find(path, security);
        try {
            var chunk = session.read(offset, Duration.ofSeconds(wait));
            return new TerminalOutput(
                    Base64.getEncoder().encodeToString(chunk.bytes()),
                    offset + chunk.bytes().length,
                    session.endReason().filter(_ -> chunk.last()));
        } catch (OffsetException e) {
            throw OperationException.invalid("offset", String.valueOf(e.getMessage()));
        }
    }

    /** Sends input. Bytes that the session has already accepted are not repeated. */
    @POST
    @Path("sessions/{id}/input")
    @Allowed(Allowed.USERS)
    @Unaudited
    public TerminalInput input(
            @BeanParam SessionPath path,
            @FormParam("offset") @Field(value = "number of bytes sent before these", most = MAX_OFFSET) long offset,
            @FormParam("data") @Field(value = "the bytes in base64", longest = MAX_INPUT_CHARS) String data,
            @Context SecurityContext security)
            throws InterruptedException {
        try {
            return new TerminalInput(findOpen(path, security).write(offset, decode(data), INPUT_WAIT));
        } catch (OffsetException e) {
            throw OperationException.invalid("offset", String.valueOf(e.getMessage()));
        }
    }

    /** Changes the size of the terminal. */
    @PUT
    @Path("sessions/{id}/size")
    @Allowed(Allowed.USERS)
    @Unaudited
    public void resize(@BeanParam SessionPath path, @BeanParam WindowSize size, @Context SecurityContext security) {
        findOpen(path, security).resize(size.columns, size.rows);
    }

    /** Closes a session and ends its program. The session itself audits its end. */
    @DELETE
    @Path("sessions/{id}")
    @Allowed(Allowed.USERS)
    @Unaudited
    public void close(@BeanParam SessionPath path, @Context SecurityContext security) {
        terminals.sessions().delete(caller(security), path.id);
    }

    private Consoles consoles() {
        return demands.find(Consoles.class).orElseThrow(() -> OperationException.unavailable("guests"));
    }

    private Session find(SessionPath path, SecurityContext security) {
        return terminals.sessions().find(caller(security), path.id);
    }

    private Session findOpen(SessionPath path, SecurityContext security) {
        var session = find(path, security);
        var reason = session.endReason();
        if (reason.isPresent()) {
            throw OperationException.conflict("the terminal is closed: " + reason.get());
        }
        return session;
    }

    private static byte[] decode(String data) {
        try {
            return Base64.getDecoder().decode(data);
        } catch (IllegalArgumentException _) {
            throw OperationException.invalid("data", "must be base64");
        }
    }

    private static Caller caller(SecurityContext security) {
        return (Caller) security.getUserPrincipal();
    }
}
