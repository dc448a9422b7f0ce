package org.quorate.clusterfs.operations;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.history.HistoryException;
import org.quorate.history.TreeHistory;
import org.quorate.node.demand.Demands;
import org.quorate.pve.edit.DigestParameter;
import org.quorate.pve.edit.TreePath;
import org.quorate.pve.formats.Digest;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Default;
import org.quorate.spi.operation.IndexEntry;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.ReadOnly;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Secret;
import org.quorate.spi.operation.Subpaths;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;

/** Changes files under their locks, after validation. Content is sent as the body, so that it keeps its bytes. */
@Component
public final class FileOperations implements OperationProvider {
    private static final String FORCE = "proceed even if the content has errors";

    private final FileAccess files;
    private final Validation validation;
    private final Demands demands;

    /** A point in this node's history. */
    public record Version(
            @Field(
                    value = "version",
                    pattern = "[A-Za-z0-9][A-Za-z0-9_.:-]*",
                    rule = "a version from the history, or the name of a snapshot")
            String text) {}

    /** Creates the operations. */
    @Activate
    public FileOperations(@Reference ClusterTree tree, @Reference Demands demands) {
        this.files = new FileAccess(tree);
        this.validation = new Validation(demands);
        this.demands = demands;
    }

    @Operation("List the paths below this one.")
    @Route("GET /cluster/files")
    @Allowed("Sys.Audit")
    public List<IndexEntry> index(Subpaths paths) {
        return paths.entries();
    }

    @Operation("Describe an entry and its children, including why they cannot be changed.")
    @Route("GET /cluster/files/entry")
    @Command("file describe {path}")
    @Allowed("Sys.Audit")
    public FileReplies.Listing entry(Caller caller, @Default("/") @Field(TreePath.DESCRIPTION) TreePath path) {
        return files.list(path.visibleTo(caller));
    }

    @Operation("Remove a file or an empty directory.")
    @Route("DELETE /cluster/files/entry")
    @Command("file remove {path}")
    @Allowed(TreePath.ROOT_EQUIVALENT)
    public void remove(@Field(TreePath.DESCRIPTION) TreePath path, DigestParameter digest) throws InterruptedException {
        files.delete(FilePaths.changeable("path", path), digest);
    }

    @Operation("Show the content of a file.")
    @Route(value = "GET /cluster/files/content", view = "encoded")
    @Command(value = "file show {path}", view = "print")
    @Allowed(TreePath.ROOT_EQUIVALENT)
    public byte[] content(
            @Field(TreePath.DESCRIPTION) TreePath path,
            @Field("earlier version or snapshot; default: the current content") Optional<Version> version) {
        return files.read(path.direct("path"), version.map(Version::text).orElse(null));
    }

    static FileReplies.Content encoded(byte[] result) {
        return FileReplies.Content.of(result);
    }

    static void print(byte[] result, OperationContext context) throws IOException {
        context.output().write(result);
        context.output().flush();
    }

    @Operation(
            "Validate and save a file, and create its directories.\nThe content is standard input, or the body of the request.")
    @Route(value = "PUT /cluster/files/content", fixed = "text")
    @Command("file put {path} {text}")
    @Allowed(TreePath.ROOT_EQUIVALENT)
    public FileReplies.Saved write(
            @Field(TreePath.DESCRIPTION) TreePath path,
            @Field(
                            value = "one line of content; default: standard input",
                            pattern = "(?s).*",
                            longest = Integer.MAX_VALUE)
                    @Secret
                    Optional<String> text,
            @Field(
                            value = "refuse the change unless the file still has this digest",
                            pattern = "[0-9a-fA-F]{40}",
                            rule = "the digest from a previous reply")
                    Optional<String> digest,
            @Field("refuse the change if the file exists") boolean create,
            @Field(FORCE) boolean force,
            InputStream body)
            throws IOException, InterruptedException {
        var file = FilePaths.changeable("path", path);
        var content = files.receive(file, text, body);
        var verdict = validation.require(file, content, force);
        files.write(file, content, new DigestParameter(digest.orElse(null)), create);
        return new FileReplies.Saved(Digest.of(content), verdict);
    }

    @Operation(
            "Validate new content for a file without saving it.\nThe content is standard input, or the body of the request. The exit code is 1 if it has errors.")
    @Route("POST /cluster/files/check")
    @Command("file check {path}")
    @ReadOnly
    @Allowed(TreePath.ROOT_EQUIVALENT)
    public FileReplies.Verdict check(@Field(TreePath.DESCRIPTION) TreePath path, InputStream body)
            throws IOException, InterruptedException {
        var file = path.direct("path");
        return validation.of(file, files.receive(file, body));
    }

    @Operation("Create a directory and its parents.")
    @Route("POST /cluster/files/directory")
    @Command("file mkdir {path}")
    @Allowed(TreePath.ROOT_EQUIVALENT)
    public void createDirectory(@Field(TreePath.DESCRIPTION) TreePath path) throws InterruptedException {
        files.createDirectory(FilePaths.changeable("path", path));
    }

    @Operation("Rename a file or an empty directory.")
    @Route("POST /cluster/files/rename")
    @Command("file rename {path} {target}")
    @Allowed(TreePath.ROOT_EQUIVALENT)
    public void rename(
            @Field(TreePath.DESCRIPTION) TreePath path,
            @Field("new path, which must not exist") TreePath target,
            DigestParameter digest,
            @Field(FORCE) boolean force)
            throws IOException, InterruptedException {
        var from = FilePaths.changeable("path", path);
        var to = FilePaths.changeable("target", target);
        if (files.isFile(from)) {
            validation.require(to, files.read(from, null), force);
        }
        files.rename(from, to, digest);
    }

    @Operation("Validate an earlier version of one file, and restore it.")
    @Route("POST /cluster/files/restore")
    @Command("file revert {path} {version}")
    @Allowed(TreePath.ROOT_EQUIVALENT)
    public void revert(
            Caller caller,
            @Field(TreePath.DESCRIPTION) TreePath path,
            @Field("the version to restore") Version version,
            DigestParameter digest,
            @Field(FORCE) boolean force)
            throws IOException, InterruptedException {
        var file = FilePaths.changeable("path", path);
        var history = demands.find(TreeHistory.class).orElseThrow(() -> OperationException.unavailable("history"));
        validation.require(file, files.read(file, version.text()), force);
        files.whileUnchanged(file, digest, () -> {
            try {
                history.restore(file, version.text(), caller.getName());
            } catch (HistoryException e) {
                throw OperationException.conflict(e.getMessage());
            }
        });
    }
}
