package org.quorate.rename.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.NameResolver;
import org.quorate.node.NodeHome;
import org.quorate.node.NodeIdentity;
import org.quorate.spi.rename.NodeReferences;
import org.quorate.spi.rename.NodeRename;
import org.quorate.spi.rename.RenameChanges;
import org.quorate.support.HostName;
import org.quorate.support.LocalFiles;
import org.quorate.support.StagedGuests;

/** The references on each machine: its table of addresses, and the programs that depend on its host name. The launcher changes that name. */
@Component
public final class Machine implements NodeReferences {
    private static final Path CEPH = Path.of("/var/lib/ceph");
    private static final Path DRBD = Path.of("/etc/drbd.d");

    private final String self;
    private final boolean managed;
    private final StagedGuests staged;

    /** Called by the component runtime. */
    @Activate
    public Machine(@Reference NodeIdentity self, @Reference NodeHome home) {
        this.managed = HostName.isManagedBy(home.root());
        this.self = self.name();
        this.staged = new StagedGuests(home.state());
    }

    @Override
    public void describe(NodeRename rename, RenameChanges changes) throws IOException {
        boolean renamed = self.equals(rename.oldName());
        if (renamed) {
            changes.note("restart Quorate");
        }
        if (renamed && staged.exists()) {
            changes.obstacle("guests of its join wait in " + staged.directory() + "; see 'quorate doctor'");
        }
        if (!managed) {
            return;
        }
        boolean listed = HostName.isIn(HostName.HOSTS, rename.oldName());
        if (listed && !HostName.isIn(HostName.HOSTS, rename.newName())) {
            changes.runLocal(
                    "edit " + HostName.HOSTS, () -> HostName.replaceInHosts(rename.oldName(), rename.newName()));
        }
        if (renamed && HostName.current().equalsIgnoreCase(self)) {
            changes.note("set the host name to " + rename.newName() + ", also in /etc/hostname and /etc/mailname");
            checkResolution(rename, listed, changes);
            findStorageDaemons(self, CEPH, DRBD, changes);
        }
    }

    /** The address of the host name is the node's management address, which must stay. */
    private static void checkResolution(NodeRename rename, boolean listed, RenameChanges changes) {
        var before = NameResolver.system().resolve(rename.oldName());
        var after = NameResolver.system().resolve(rename.newName());
        if (after.isEmpty() ? !before.isEmpty() && !listed : Collections.disjoint(before, after)) {
            changes.obstacle(rename.newName() + " would not resolve to the address of " + rename.oldName()
                    + "; correct /etc/hosts or the DNS");
        }
    }

    static void findStorageDaemons(String host, Path ceph, Path drbd, RenameChanges changes) throws IOException {
        for (var kind : List.of("mon", "mgr", "mds", "osd", "radosgw")) {
            var daemons = LocalFiles.names(ceph.resolve(kind)).sorted().toList();
            if (!daemons.isEmpty()) {
                changes.obstacle("this host has Ceph daemons (" + kind + ": " + String.join(", ", daemons)
                        + "), and Ceph knows them by its name; remove them first");
            }
        }
        var section = Pattern.compile("(?m)^[^#\\n]*\\bon\\s+(\\S+\\s+)*?\"?" + Pattern.quote(host) + "[\\s\".{]");
        for (var name : LocalFiles.names(drbd)
                .filter(file -> file.endsWith(".res"))
                .sorted()
                .toList()) {
            if (section.matcher(Files.readString(drbd.resolve(name), ISO_8859_1))
                    .find()) {
                changes.obstacle(drbd.resolve(name)
                        + " selects this host by its name; use 'floating' addresses in that resource first");
            }
        }
    }
}
