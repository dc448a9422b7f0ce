package org.quorate.provisioning.home;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.guests.Belongings;
import org.quorate.provisioning.guests.FileSet;
import org.quorate.support.DurableFiles;
import org.quorate.support.StagedGuests;

/** Copies the guests of a joining node out of its database. The node imports them when it runs with another database. */
public record GuestStaging(Path home) {
    /** Returns the staged files. */
    public StagedGuests staged() {
        return new StagedGuests(home.resolve("state"));
    }

    /** Reads all files of the database, even while the node runs. */
    public FileSet storedFiles() throws ProvisioningException {
        var files = new TreeMap<String, byte[]>();
        for (var entry : HomeDatabase.of(home).inodes()) {
            if (!entry.isDirectory()) {
                files.put(entry.path(), entry.content());
            }
        }
        return new FileSet(files);
    }

    /** Stages the guests of a node as they are in the database now. */
    public void stage(String node) throws IOException {
        stage(node, read());
    }

    private void stage(String node, FileSet stored) throws IOException {
        staged().write(Belongings.of(stored, node).files());
    }

    /** Updates the staged files, if they are a copy of this database. Below Proxmox VE, {@code pvecm add} deletes a database that is closed. */
    public void refresh() throws IOException {
        if (staged().exists()) {
            var stored = read();
            var node = Belongings.markedNode(stored);
            if (node.isPresent()) {
                stage(node.get(), stored);
            }
        }
    }

    private FileSet read() throws IOException {
        try {
            return storedFiles();
        } catch (ProvisioningException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private Path target() {
        return home.resolve("state/guest-import-target");
    }

    /** Records the member through which a join with guests begins, so that a repetition of the command can be recognized. */
    public void setTarget(String host) throws IOException {
        DurableFiles.createDirectories(home.resolve("state"));
        DurableFiles.writeString(target(), host);
    }

    /** Returns whether the last join with guests went through this member. */
    public boolean hasTarget(String host) throws IOException {
        return Files.exists(target()) && Files.readString(target()).equals(host);
    }
}
