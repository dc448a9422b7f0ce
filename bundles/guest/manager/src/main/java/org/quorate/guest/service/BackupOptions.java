package org.quorate.guest.service;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.quorate.access.Caller;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.storage.StorageException;

/**
 * Where and how a {@link Backup} writes its archives.
 *
 * @param prefix precedes the file name in the name of an archive
 * @param stop whether the mode is {@code stop}
 */
record BackupOptions(
        Path directory,
        String prefix,
        boolean compress,
        long bytesPerSecond,
        boolean stop,
        Duration stopTimeout,
        Optional<Path> tmpdir) {
    /** Consumes the remaining parameters of a request, and checks the caller's access to the target. */
    static BackupOptions of(GuestHost host, Caller caller, Parameters parameters)
            throws GuestException, InterruptedException {
        var storage = parameters.storage();
        var dumpdir = parameters.text("dumpdir");
        boolean stop = parameters.choice("mode", "snapshot", "suspend", "stop").equals(Optional.of("stop"));
        var minutes = parameters.text("stopwait").orElse("10");
        if (!minutes.matches("[0-9]{1,4}")) {
            throw parameters.invalid("stopwait must be a number of minutes from 0 to 9999");
        }
        var tmpdir = parameters.text("tmpdir");
        if (tmpdir.isPresent() && !caller.isRoot()) {
            throw new GuestException(Kind.DENIED, "vzdump: only root@pam may use tmpdir");
        }
        if (tmpdir.isPresent() && (!tmpdir.get().startsWith("/") || !new File(tmpdir.get()).isDirectory())) {
            throw parameters.invalid("tmpdir must be the absolute path of an existing directory");
        }
        boolean compress = !parameters
                .choice("compress", "0", "1", "gzip", "lzo", "zstd")
                .orElse("0")
                .equals("0");
        long bytesPerSecond = parameters.bandwidth("backup", caller, host.files());
        parameters.requireNoOthers();
        Path directory;
        String prefix;
        if (dumpdir.isPresent()) {
            if (!caller.isRoot()) {
                throw new GuestException(Kind.DENIED, "vzdump: only root@pam may use dumpdir");
            }
            if (storage.isPresent() || !dumpdir.get().startsWith("/") || !new File(dumpdir.get()).isDirectory()) {
                throw parameters.invalid(
                        "dumpdir must be the absolute path of an existing directory, and excludes storage");
            }
            directory = Path.of(dumpdir.get());
            prefix = directory + "/";
        } else {
            var id = storage.orElse(StorageConfig.LOCAL);
            Privileges.require(caller, "/storage/" + id, "Datastore.AllocateSpace");
            try {
                directory = host.volumes().directory(id, "backup");
            } catch (StorageException e) {
                throw parameters.invalid(String.valueOf(e.getMessage()));
            }
            prefix = id + ":backup/";
        }
        return new BackupOptions(
                directory,
                prefix,
                compress,
                bytesPerSecond,
                stop,
                Duration.ofMinutes(Long.parseLong(minutes)),
                tmpdir.map(Path::of));
    }
}
