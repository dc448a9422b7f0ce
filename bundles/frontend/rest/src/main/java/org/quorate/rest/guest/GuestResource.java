package org.quorate.rest.guest;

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
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.access.Caller;
import org.quorate.pve.formats.GuestType;
import org.quorate.rest.request.OpenParameters;
import org.quorate.rest.resource.RrdDataResource;
import org.quorate.rest.resource.RrdPeriod;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/**
 * The routes that virtual machines and containers have in common. A changing route returns the UPID of its task, and its undeclared
 * parameters go to a service, which checks them and the privileges that depend on them.
 */
public abstract class GuestResource {
    static final String AUDIT = "VM.Audit";
    static final String POWER = "VM.PowerMgmt";
    static final String GUEST = "/vms/{vmid}";

    final LocalGuests guests;
    final GuestServices services;
    private final String type;

    GuestResource(LocalGuests guests) {
        this.guests = guests;
        services = guests.services();
        type = guests.type().id();
    }

    /** Lists the guests on which the caller has {@code VM.Audit}. */
    @GET
    @Allowed(Allowed.USERS)
    public List<GuestReplies.Summary> list(
            @PathParam("node") @Field("node name") String node,
            @QueryParam("full") @Field(value = "accepted for compatibility; has no effect", optional = true) @Nullable
                    Boolean full,
            @Context SecurityContext security)
            throws InterruptedException {
        return guests.list((Caller) security.getUserPrincipal());
    }

    /** Creates a guest. */
    @POST
    @Allowed(Allowed.USERS)
    public String create(
            @PathParam("node") @Field("node name") String node,
            @FormParam("vmid") @Field(value = "guest ID", least = 100, most = 999_999_999) long vmid,
            @BeanParam OpenParameters parameters,
            @Context SecurityContext security)
            throws InterruptedException {
        return GuestServices.call(
                security, parameters, (caller, values) -> services.guests().create(caller, type, vmid, values));
    }

    /** Deletes a stopped guest and its volumes. */
    @DELETE
    @Path("{vmid}")
    @Allowed(value = "VM.Allocate", path = GUEST)
    public String destroy(
            @BeanParam GuestPath guest, @BeanParam OpenParameters parameters, @Context SecurityContext security)
            throws InterruptedException {
        return GuestServices.call(
                security, parameters, (caller, values) -> services.guests().destroy(caller, type, guest.vmid, values));
    }

    /** Lists the paths below a guest. */
    @GET
    @Path("{vmid}")
    @Allowed(value = AUDIT, path = GUEST)
    public List<GuestReplies.Subdirectory> index(@BeanParam GuestPath guest) {
        guests.read(guest.vmid);
        return paths(
                GuestType.LXC,
                "interfaces",
                "config",
                "firewall",
                "migrate",
                "pending",
                "rrddata",
                "snapshot",
                "status");
    }

    /** Lists the paths below {@code status}. */
    @GET
    @Path("{vmid}/status")
    @Allowed(value = AUDIT, path = GUEST)
    public List<GuestReplies.Subdirectory> statusIndex(@BeanParam GuestPath guest) {
        guests.read(guest.vmid);
        return paths(GuestType.QEMU, "reset", "current", "reboot", "resume", "shutdown", "start", "stop", "suspend");
    }

    private List<GuestReplies.Subdirectory> paths(GuestType owner, String own, String... common) {
        var names = Stream.concat(Stream.of(own).filter(_ -> guests.type() == owner), Stream.of(common));
        return GuestReplies.Subdirectory.of(names.sorted().toArray(String[]::new));
    }

    /** Returns the status. */
    @GET
    @Path("{vmid}/status/current")
    @Allowed(value = AUDIT, path = GUEST)
    public GuestReplies.Status status(@BeanParam GuestPath guest) throws InterruptedException {
        return guests.status(guest.vmid);
    }

    /** Returns the settings, by default with the pending changes applied. */
    @GET
    @Path("{vmid}/config")
    @Allowed(value = AUDIT, path = GUEST)
    public GuestReplies.Config config(@BeanParam GuestPath guest, @BeanParam ConfigView view) {
        return guests.config(guest.vmid, view);
    }

    /** Changes the settings. */
    @PUT
    @Path("{vmid}/config")
    @Allowed(Allowed.USERS)
    public void configure(
            @BeanParam GuestPath guest, @BeanParam OpenParameters parameters, @Context SecurityContext security)
            throws InterruptedException {
        change(guest, parameters, security);
    }

    /** Changes the settings, and returns a line for each change. */
    final List<String> change(GuestPath guest, OpenParameters parameters, SecurityContext security)
            throws InterruptedException {
        return GuestServices.call(security, parameters, (caller, values) -> {
            var log = new ArrayList<String>();
            services.guests().configure(caller, type, guest.vmid, values, log::add);
            return log;
        });
    }

    /** Lists the current settings alongside their pending changes. */
    @GET
    @Path("{vmid}/pending")
    @Allowed(value = AUDIT, path = GUEST)
    public List<GuestReplies.Change> pending(@BeanParam GuestPath guest) {
        return GuestReplies.changes(guests.read(guest.vmid));
    }

    /** Lists the snapshots. */
    @GET
    @Path("{vmid}/snapshot")
    @Allowed(value = AUDIT, path = GUEST)
    public List<GuestReplies.Snapshot> snapshots(@BeanParam GuestPath guest) {
        return GuestReplies.snapshots(guests.read(guest.vmid));
    }

    /** Returns the recorded measurements. */
    @GET
    @Path("{vmid}/rrddata")
    @Allowed(value = AUDIT, path = GUEST)
    public List<RrdDataResource.Row> measurements(@BeanParam GuestPath guest, @BeanParam RrdPeriod period)
            throws IOException {
        return RrdDataResource.guest(services.series(), guest.vmid, period);
    }

    /** Starts a guest. */
    @POST
    @Path("{vmid}/status/start")
    @Allowed(value = POWER, path = GUEST)
    public String start(
            @BeanParam GuestPath guest, @BeanParam OpenParameters parameters, @Context SecurityContext security)
            throws InterruptedException {
        return power("start", guest, parameters, security);
    }

    /** Stops a guest at once. */
    @POST
    @Path("{vmid}/status/stop")
    @Allowed(value = POWER, path = GUEST)
    public String stop(
            @BeanParam GuestPath guest, @BeanParam OpenParameters parameters, @Context SecurityContext security)
            throws InterruptedException {
        return power("stop", guest, parameters, security);
    }

    /** Asks a guest to shut down. */
    @POST
    @Path("{vmid}/status/shutdown")
    @Allowed(value = POWER, path = GUEST)
    public String shutdown(
            @BeanParam GuestPath guest, @BeanParam OpenParameters parameters, @Context SecurityContext security)
            throws InterruptedException {
        return power("shutdown", guest, parameters, security);
    }

    /** Shuts a guest down and starts it with its pending changes. */
    @POST
    @Path("{vmid}/status/reboot")
    @Allowed(value = POWER, path = GUEST)
    public String reboot(
            @BeanParam GuestPath guest, @BeanParam OpenParameters parameters, @Context SecurityContext security)
            throws InterruptedException {
        return power("reboot", guest, parameters, security);
    }

    /** Pauses a guest. */
    @POST
    @Path("{vmid}/status/suspend")
    @Allowed(value = POWER, path = GUEST)
    public String suspend(
            @BeanParam GuestPath guest, @BeanParam OpenParameters parameters, @Context SecurityContext security)
            throws InterruptedException {
        return power("suspend", guest, parameters, security);
    }

    /** Resumes a paused guest. */
    @POST
    @Path("{vmid}/status/resume")
    @Allowed(value = POWER, path = GUEST)
    public String resume(
            @BeanParam GuestPath guest, @BeanParam OpenParameters parameters, @Context SecurityContext security)
            throws InterruptedException {
        return power("resume", guest, parameters, security);
    }

    final String power(String action, GuestPath guest, OpenParameters parameters, SecurityContext security)
            throws InterruptedException {
        return GuestServices.call(
                security,
                parameters,
                (caller, values) -> services.guests().power(caller, type, guest.vmid, action, values));
    }

    /** Moves a guest to another node. */
    @POST
    @Path("{vmid}/migrate")
    @Allowed(value = "VM.Migrate", path = GUEST)
    public String migrate(
            @BeanParam GuestPath guest,
            @FormParam("target") @Field("name of the target node") String target,
            @BeanParam OpenParameters parameters,
            @Context SecurityContext security)
            throws InterruptedException {
        return GuestServices.call(
                security,
                parameters,
                (caller, values) -> services.migrations().submit(caller, type, guest.vmid, target, values));
    }
}
