package org.quorate.guest.service;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import org.quorate.access.Caller;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.archive.ArchiveReader;
import org.quorate.guest.archive.Transfer;
import org.quorate.pve.formats.VolumeId;
import org.quorate.support.DurableFiles;
import org.quorate.tasks.Cancellation;
import org.quorate.tree.Author;

/** Performs one request to read a whole archive, and records the result alongside it. The constructor checks the request. */
final class Verification {
    private static final String TASK = "verify";

    private final GuestHost host;
    private final String name;
    private final Path file;
    private final Path marker;
    private final long bytesPerSecond;

    Verification(GuestHost host, Caller caller, Map<String, String> request)
            throws GuestException, InterruptedException {
        this.host = host;
        var parameters = new Parameters(TASK, request);
        name = parameters.text("archive").orElse("");
        bytesPerSecond = parameters.bandwidth("restore", caller, host.files());
        parameters.requireNoOthers();
        file = ArchiveAccess.locate(host, caller, TASK, name);
        if (!name.endsWith(".qva")) {
            throw parameters.invalid(name + " is not a .qva archive; archives of Proxmox VE need Proxmox VE");
        }
        marker = DamagedArchives.marker(file);
    }

    String submit(GuestTasks tasks, Caller caller) throws GuestException {
        var subject = VolumeId.parse(name)
                .flatMap(VolumeId::owner)
                .map(String::valueOf)
                .orElse("");
        return tasks.run(TASK, subject, caller.getName(), this::perform);
    }

    private void perform(Consumer<String> log) throws GuestException, InterruptedException {
        try (var _ = Cancellation.interruptible();
                var archive = new ArchiveReader(file)) {
            for (var entry : archive.entries()) {
                archive.read(entry, in -> new Transfer(bytesPerSecond, log).copy(in, OutputStream.nullOutputStream()));
                log.accept(entry + ": verified");
            }
        } catch (IOException e) {
            Cancellation.check();
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            throw new GuestException(Kind.FAILED, name + ": " + e.getMessage() + mark(e), e);
        }
        try {
            DurableFiles.delete(marker);
        } catch (IOException e) {
            throw new GuestException(Kind.FAILED, name + " is intact, but " + marker + " cannot be deleted: " + e, e);
        }
        log.accept(name + " is intact");
    }

    /** Reports and marks the archive, unless the failure says nothing about its content. Returns the end of the error message. */
    private String mark(IOException failure) {
        if (failure instanceof ArchiveReader.NewerFormatException || !Files.isReadable(file)) {
            return "";
        }
        var reason = String.valueOf(failure.getMessage());
        var event = Occurrence.of("backup.damaged", Severity.ERROR, "the archive " + name + " is damaged")
                .withReason(reason)
                .withActor(Author.current().map(Author::user).orElse(""))
                .with("archive", name);
        host.events()
                .accept(DamagedArchives.guest(file)
                        .map(id -> event.with("guest", id.longValue()))
                        .orElse(event));
        try {
            new DamagedArchives(host).mark(file, reason);
            return "";
        } catch (IOException e) {
            return "; it cannot be marked as damaged: " + e;
        }
    }
}
