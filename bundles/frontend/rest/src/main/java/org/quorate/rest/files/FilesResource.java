package org.quorate.rest.files;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.SecurityContext;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.history.HistoryException;
import org.quorate.history.TreeHistory;
import org.quorate.pve.formats.Digest;
import org.quorate.rest.edit.DigestParameter;
import org.quorate.rest.request.Upload;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.operation.IndexEntry;
import org.quorate.spi.operation.ReadOnly;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;

/** {@code /cluster/files}: the cluster file system. Content is sent as the body, so that it keeps its bytes. Proxmox VE has no such route. */
@Component(service = FilesResource.class)
@JakartarsResource
@Path("cluster/files")
public final class FilesResource {
    private static final String FORCE = "proceed even if the content has errors";
    private static final String VERSION = "[A-Za-z0-9][A-Za-z0-9_.:-]*";
    private static final String VERSION_RULE = "a version from the history, or the name of a snapshot";

    private final FileAccess files;
    private final Validation validation;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile @Nullable TreeHistory history;

    /** The parameter {@code path} in the query. */
    public static final class QueryPath {
        @QueryParam("path")
        @Field(
                value = FilePaths.DESCRIPTION,
                pattern = FilePaths.PATTERN,
                rule = FilePaths.RULE,
                longest = FilePaths.MAX_CHARS)
        String path = "";
    }

    /** The parameter {@code path} in the form. */
    public static final class FormPath {
        @FormParam("path")
        @Field(
                value = FilePaths.DESCRIPTION,
                pattern = FilePaths.PATTERN,
                rule = FilePaths.RULE,
                longest = FilePaths.MAX_CHARS)
        String path = "";
    }

    /** Creates the resource. */
    @Activate
    public FilesResource(@Reference ClusterTree tree, @Reference Validation validation) {
        this.files = new FileAccess(tree);
        this.validation = validation;
    }

    /** Lists the paths below this one. */
    @GET
    @Allowed(FilePaths.AUDIT)
    public List<IndexEntry> index() {
        return IndexEntry.of("check", "conflicts", "content", "directory", "entry", "rename", "restore");
    }

    /** Describes an entry, and lists it if it is a directory. The default is the root. */
    @GET
    @Path("entry")
    @Allowed(FilePaths.AUDIT)
    public FileReplies.Listing entry(
            @QueryParam("path")
                    @Field(
                            value = FilePaths.DESCRIPTION,
                            pattern = FilePaths.PATTERN,
                            rule = FilePaths.RULE,
                            longest = FilePaths.MAX_CHARS,
                            optional = true)
                    @Nullable
                    String path,
            @Context SecurityContext caller) {
        return files.list(FilePaths.visible(path, caller));
    }

    /** Deletes a file or an empty directory. */
    @DELETE
    @Path("entry")
    @Allowed(FilePaths.ROOT_EQUIVALENT)
    public void delete(@BeanParam QueryPath entry, @BeanParam DigestParameter digest) throws InterruptedException {
        files.delete(FilePaths.changeable("path", entry.path), digest);
    }

    /** Returns the content of a file. */
    @GET
    @Path("content")
    @Allowed(FilePaths.ROOT_EQUIVALENT)
    public FileReplies.Content content(
            @BeanParam QueryPath file,
            @QueryParam("version")
                    @Field(
                            value = "default: the current content",
                            pattern = VERSION,
                            rule = VERSION_RULE,
                            optional = true)
                    @Nullable
                    String version) {
        return FileReplies.Content.of(files.read(FilePaths.clean("path", file.path), version));
    }

    /** Saves the body as the content of a file. */
    @PUT
    @Path("content")
    @Upload
    @Consumes(MediaType.WILDCARD)
    @Allowed(FilePaths.ROOT_EQUIVALENT)
    public FileReplies.Saved write(
            @BeanParam QueryPath file,
            @QueryParam("digest")
                    @Field(
                            value = "refuse the change unless the file still has this digest",
                            pattern = "[0-9a-fA-F]{40}",
                            rule = "the digest from a previous reply",
                            optional = true)
                    @Nullable
                    String digest,
            @QueryParam("create") @Field(value = "refuse the change if the file exists", optional = true) @Nullable
                    Boolean create,
            @QueryParam("force") @Field(value = FORCE, optional = true) @Nullable Boolean force,
            InputStream body)
            throws IOException, InterruptedException {
        var path = FilePaths.changeable("path", file.path);
        var content = files.receive(path, body);
        var verdict = validation.require(path, content, force);
        files.write(path, content, DigestParameter.of(digest), Boolean.TRUE.equals(create));
        return new FileReplies.Saved(Digest.of(content), verdict);
    }

    /** Validates the body as the content of a file, without saving it. */
    @POST
    @Path("check")
    @Upload
    @ReadOnly
    @Consumes(MediaType.WILDCARD)
    @Allowed(FilePaths.ROOT_EQUIVALENT)
    public FileReplies.Verdict check(@BeanParam QueryPath file, InputStream body)
            throws IOException, InterruptedException {
        var path = FilePaths.clean("path", file.path);
        return validation.of(path, files.receive(path, body));
    }

    /** Creates a directory and its parents. */
    @POST
    @Path("directory")
    @Allowed(FilePaths.ROOT_EQUIVALENT)
    public void createDirectory(@BeanParam FormPath directory) throws InterruptedException {
        files.createDirectory(FilePaths.changeable("path", directory.path));
    }

    /** Renames a file or an empty directory. The target must not exist. */
    @POST
    @Path("rename")
    @Allowed(FilePaths.ROOT_EQUIVALENT)
    public void rename(
            @BeanParam FormPath entry,
            @FormParam("target")
                    @Field(
                            value = FilePaths.DESCRIPTION,
                            pattern = FilePaths.PATTERN,
                            rule = FilePaths.RULE,
                            longest = FilePaths.MAX_CHARS)
                    String target,
            @BeanParam DigestParameter digest,
            @FormParam("force") @Field(value = FORCE, optional = true) @Nullable Boolean force)
            throws IOException, InterruptedException {
        var from = FilePaths.changeable("path", entry.path);
        var to = FilePaths.changeable("target", target);
        if (files.isFile(from)) {
            validation.require(to, files.read(from, null), force);
        }
        files.rename(from, to, digest);
    }

    /** Restores a file from this node's history. */
    @POST
    @Path("restore")
    @Allowed(FilePaths.ROOT_EQUIVALENT)
    public void restore(
            @BeanParam FormPath file,
            @FormParam("version") @Field(value = "the version to restore", pattern = VERSION, rule = VERSION_RULE)
                    String version,
            @BeanParam DigestParameter digest,
            @FormParam("force") @Field(value = FORCE, optional = true) @Nullable Boolean force,
            @Context SecurityContext caller)
            throws IOException, InterruptedException {
        var path = FilePaths.changeable("path", file.path);
        var service = FileHistoryResource.running(history);
        validation.require(path, files.read(path, version), force);
        files.whileUnchanged(path, digest, () -> {
            try {
                service.restore(path, version, caller.getUserPrincipal().getName());
            } catch (HistoryException e) {
                throw ApiException.conflict(e.getMessage());
            }
        });
    }
}
