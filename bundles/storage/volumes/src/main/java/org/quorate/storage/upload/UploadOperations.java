package org.quorate.storage.upload;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.access.UserConfig;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.pve.formats.VolumeId;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Unsupported;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.storage.StorageException;
import org.quorate.storage.Storages;
import org.quorate.storage.Volumes;
import org.quorate.support.DurableFiles;
import org.quorate.tasks.Cancellation;
import org.quorate.tasks.Tasks;

/** Stores uploads. A file becomes a volume only when it is complete, checked and durable. */
@Component
public final class UploadOperations implements OperationProvider {
    private static final int MAX_PER_USER = 16;

    private final Storages storages;
    private final Volumes volumes;
    private final Tasks tasks;
    private final Drafts drafts;
    private final Map<String, Semaphore> permits = new ConcurrentHashMap<>();

    /** Creates the provider. */
    @Activate
    public UploadOperations(
            @Reference Storages storages,
            @Reference Volumes volumes,
            @Reference Tasks tasks,
            @Reference Drafts drafts) {
        this.storages = storages;
        this.volumes = volumes;
        this.tasks = tasks;
        this.drafts = drafts;
    }

    @Operation(
            "Upload an ISO image, a container template or a disk image, and return the task that stores it.\nThe body is multipart/form-data, or the file itself. Replacing a volume also needs Datastore.Allocate.")
    @Route("POST /nodes/{node}/storage/{storage}/upload")
    @Allowed(value = "Datastore.AllocateTemplate", path = "/storage/{storage}")
    @Unsupported("tmpfilename")
    public String upload(
            Caller caller,
            @Field(value = "storage ID", pattern = StorageConfig.ID, rule = "a storage ID, such as local")
                    String storage,
            UploadedFile file,
            InputStream body)
            throws IOException, StorageException, InterruptedException {
        var volume = new VolumeId(storage, file.content() + "/" + file.safeName());
        var transfer = new Transfer(body, file.newDigest(), file.checksum());
        var target = volumes.directory(storage, file.content()).resolve(file.safeName());
        var upload = new Upload(caller, volume, file.extension(), target, transfer);
        upload.checkReplacement();
        drafts.sweepInBackground();
        var user = UserConfig.userOf(caller.getName());
        var permit = permits.computeIfAbsent(user, _ -> new Semaphore(MAX_PER_USER));
        if (!permit.tryAcquire()) {
            throw OperationException.conflict(
                    user + " already has " + MAX_PER_USER + " uploads on this node; wait for one to finish");
        }
        try {
            var upid = tasks.run("imgcopy", "", caller.getName(), upload);
            upload.received.get();
            return upid;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof OperationException refusal
                    ? refusal
                    : OperationException.conflict(
                            Objects.requireNonNull(e.getCause()).getMessage());
        } finally {
            permit.release();
        }
    }

    /** The task. The request waits while it reads the body. */
    private final class Upload implements Tasks.Stoppable {
        private final CompletableFuture<Boolean> received = new CompletableFuture<>();
        private final Caller caller;
        private final VolumeId volume;
        private final String extension;
        private final Path target;
        private final Transfer transfer;

        Upload(Caller caller, VolumeId volume, String extension, Path target, Transfer transfer) {
            this.caller = caller;
            this.volume = volume;
            this.extension = extension;
            this.target = target;
            this.transfer = transfer;
        }

        @Override
        public void run(Consumer<String> log) throws StorageException, InterruptedException {
            try {
                store(log);
            } catch (OperationException e) {
                fail(e);
                throw new StorageException(String.valueOf(e.getMessage()), e);
            } catch (IOException e) {
                var failure = new StorageException(
                        "cannot write " + volume + ": " + e.getMessage()
                                + "; check the storage's free space and permissions",
                        e);
                fail(failure);
                throw failure;
            } finally {
                fail(new StorageException("the upload has failed; see the log of this node"));
            }
        }

        /** Ends the request, unless the body is complete. */
        private void fail(Exception cause) {
            received.completeExceptionally(Cancellation.currentRequester()
                    .<Exception>map(user -> new StorageException("the upload was stopped by " + user, cause))
                    .orElse(cause));
        }

        private void store(Consumer<String> log) throws IOException, StorageException, InterruptedException {
            log.accept("receiving " + volume);
            var draft = drafts.begin(target);
            try {
                try (var _ = Cancellation.interruptible()) {
                    transfer.writeTo(draft, log);
                    received.complete(true);
                    inspect(draft);
                    DurableFiles.sync(draft);
                }
                Cancellation.commit("the file is complete");
                if (checkReplacement()) {
                    log.accept("replacing the existing file");
                    DurableFiles.move(draft, target);
                } else {
                    Files.move(draft, target);
                    DurableFiles.sync(Objects.requireNonNull(target.getParent()));
                }
                log.accept("stored " + volume);
            } finally {
                drafts.discard(draft);
            }
        }

        private void inspect(Path draft) throws StorageException, InterruptedException {
            if (!Set.of("img", "raw", "qcow2", "vmdk").contains(extension)) {
                return;
            }
            String format;
            try {
                format = volumes.inspect(draft.toString()).format();
            } catch (StorageException e) {
                throw new StorageException(
                        String.valueOf(e.getMessage()).replace(draft.toString(), volume.toString()), e);
            }
            if (!extension.equals("img") && !extension.equals(format)) {
                throw new StorageException(
                        volume + " has the format " + format + ", not " + extension + "; check the file, or rename it");
            }
        }

        /** Returns whether the volume exists. Replacing it destroys its data, so the rules for a deletion apply. */
        boolean checkReplacement() throws StorageException, InterruptedException {
            if (volumes.find(volume.toString()).isEmpty()) {
                return false;
            }
            var path = "/storage/" + volume.storage();
            if (!caller.may("Datastore.Allocate", path)) {
                throw OperationException.forbidden("Datastore.Allocate on " + path + ", because " + volume
                        + " already exists; or choose another name");
            }
            storages.requireUnused(volume.toString());
            return true;
        }
    }
}
