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
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.Caller;
import org.quorate.inventory.Inventory;
import org.quorate.inventory.NodeDirectory;
import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.pve.formats.SectionSyntax;
import org.quorate.rest.edit.ConfigFiles;
import org.quorate.rest.edit.DigestParameter;
import org.quorate.rest.edit.SchemaParameters;
import org.quorate.rest.edit.UpdateParameters;
import org.quorate.rest.request.OpenParameters;
import org.quorate.rest.response.ApiException;
import org.quorate.rest.response.Inline;
import org.quorate.rest.response.Reply;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;

/** {@code /cluster/replication}: the job definitions in {@code replication.cfg}. */
@Component(service = ReplicationResource.class)
@JakartarsResource
@Path("cluster/replication")
public final class ReplicationResource {
    static final String AUDIT = "VM.Audit";
    static final String REPLICATE = "VM.Replicate";

    private final NodeDirectory nodes;
    private final Inventory inventory;
    private final ConfigFiles files;

    /** A job with the keys of its section. */
    public record Job(
            String id,
            String type,
            long guest,
            long jobnum,
            String digest,

            @Inline({"target", "source", "schedule", "rate", "disable", "comment", "remove_job"})
            Map<String, Object> keys)
            implements Reply {
        static Job of(ReplicationConfig config, ReplicationConfig.Job job) {
            return new Job(job.id(), ReplicationConfig.TYPE, job.guest(), job.number(), config.digest(), job.values());
        }
    }

    /** Creates the resource. */
    @Activate
    public ReplicationResource(
            @Reference NodeDirectory nodes, @Reference Inventory inventory, @Reference ClusterTree tree) {
        this.nodes = nodes;
        this.inventory = inventory;
        files = new ConfigFiles(tree);
    }

    static boolean may(SecurityContext security, String privilege, long vmid) {
        var caller = (Caller) security.getUserPrincipal();
        return caller.isRoot() || caller.may(privilege, "/vms/" + vmid);
    }

    /** Checks a privilege on the guest that a job ID names, and returns the guest's ID. */
    static long authorize(SecurityContext security, String privilege, String id) {
        long vmid = Long.parseLong(id.substring(0, id.indexOf('-')));
        if (!may(security, privilege, vmid)) {
            throw ApiException.forbidden(privilege + " on /vms/" + vmid);
        }
        return vmid;
    }

    static ReplicationConfig.Job require(ReplicationConfig config, String id) {
        return config.find(id).orElseThrow(() -> ApiException.notFound("replication job '" + id + "'"));
    }

    /** Lists the jobs of the guests that the caller may see. */
    @GET
    @Allowed(Allowed.USERS)
    public List<Job> list(@Context SecurityContext security) {
        var config = ReplicationConfig.parse(files.read(ReplicationConfig.FILE));
        return config.jobs().stream()
                .filter(job -> may(security, AUDIT, job.guest()))
                .map(job -> Job.of(config, job))
                .toList();
    }

    /** Returns one job. */
    @GET
    @Path("{id}")
    @Allowed(Allowed.USERS)
    public Job read(
            @PathParam("id") @Field(value = "job ID", pattern = ReplicationConfig.ID, rule = ReplicationConfig.ID_RULE)
                    String id,
            @Context SecurityContext security) {
        authorize(security, AUDIT, id);
        var config = ReplicationConfig.parse(files.read(ReplicationConfig.FILE));
        return Job.of(config, require(config, id));
    }

    /** Defines a job. The other parameters are its keys. */
    @POST
    @Allowed(Allowed.USERS)
    public void create(
            @FormParam("id") @Field(value = "job ID", pattern = ReplicationConfig.ID, rule = ReplicationConfig.ID_RULE)
                    String id,
            @FormParam("type") @Field(value = "job type", pattern = "local", rule = "local", optional = true) @Nullable
                    String type,
            @BeanParam OpenParameters parameters,
            @Context SecurityContext security)
            throws InterruptedException {
        long vmid = authorize(security, REPLICATE, id);
        var values = new TreeMap<>(SchemaParameters.forCreate(ReplicationConfig.KEYS, parameters.values()));
        var owner = inventory
                .guest(vmid)
                .orElseThrow(() -> ApiException.notFound("guest " + vmid))
                .node();
        var target = values.getOrDefault("target", "");
        if (nodes.find(target).isEmpty()) {
            throw ApiException.invalid("target", "node '" + target + "' does not exist");
        }
        if (target.equals(owner)) {
            throw ApiException.invalid("target", "guest " + vmid + " is on " + owner + "; choose another node");
        }
        if (!values.computeIfAbsent("source", _ -> owner).equals(owner)) {
            throw ApiException.invalid("source", "must be " + owner + ", the node of guest " + vmid);
        }
        edit(new DigestParameter(), file -> {
            if (file.find(ReplicationConfig.TYPE + ":" + id).isPresent()) {
                throw ApiException.invalid("id", "replication job '" + id + "' already exists");
            }
            var other = new ReplicationConfig(file).find(vmid, target);
            if (other.isPresent()) {
                throw ApiException.invalid(
                        "target", "job " + other.get().id() + " already copies guest " + vmid + " to " + target);
            }
            return file.with(ReplicationConfig.TYPE + ":" + id, values);
        });
    }

    /** Changes keys of a job. Its target is fixed. */
    @PUT
    @Path("{id}")
    @Allowed(Allowed.USERS)
    public void update(
            @PathParam("id") @Field(value = "job ID", pattern = ReplicationConfig.ID, rule = ReplicationConfig.ID_RULE)
                    String id,
            @BeanParam UpdateParameters update,
            @BeanParam OpenParameters parameters,
            @Context SecurityContext security)
            throws InterruptedException {
        authorize(security, REPLICATE, id);
        edit(update.digest(), file -> {
            var section = require(new ReplicationConfig(file), id).section();
            return file.with(
                    section.id(),
                    SchemaParameters.forUpdate(ReplicationConfig.KEYS, section, parameters.values(), update));
        });
    }

    /** Marks a job for removal. The guest's node deletes the replicas, and then the job. */
    @DELETE
    @Path("{id}")
    @Allowed(Allowed.USERS)
    public void delete(
            @PathParam("id") @Field(value = "job ID", pattern = ReplicationConfig.ID, rule = ReplicationConfig.ID_RULE)
                    String id,
            @QueryParam("force")
                    @Field(value = "remove the job at once, and leave its replicas", optional = true)
                    @Nullable
                    Boolean force,
            @QueryParam("keep") @Field(value = "leave the replicas on the target", optional = true) @Nullable
                    Boolean keep,
            @BeanParam DigestParameter digest,
            @Context SecurityContext security)
            throws InterruptedException {
        long vmid = authorize(security, REPLICATE, id);
        boolean atOnce = Boolean.TRUE.equals(force) || inventory.guest(vmid).isEmpty();
        edit(digest, file -> {
            var section = ConfigFiles.require(file, "replication job", id).id();
            return atOnce
                    ? file.without(section)
                    : file.with(section, Map.of("remove_job", Boolean.TRUE.equals(keep) ? "local" : "full"));
        });
    }

    private void edit(DigestParameter digest, ConfigFiles.SectionEdit edit) throws InterruptedException {
        files.updateSections(ReplicationConfig.FILE, SectionSyntax.STANDARD, digest, edit);
    }
}
