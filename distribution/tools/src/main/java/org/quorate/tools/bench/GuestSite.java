package org.quorate.tools.bench;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;
import org.quorate.pve.formats.GuestType;

/**
 * Writes the files of a cluster with stopped VMs. Each VM has one sparse disk on a shared directory, and the VMs are spread evenly over the nodes.
 *
 * @param mount the cluster file system of node 1
 * @param storage the directory of the disks
 */
record GuestSite(Path mount, Path storage, int nodes) {
    static final String STORAGE = "bench";
    static final int FIRST_ID = 100;

    /** There are this many guests for each user, HA resource and firewall rule. */
    private static final int GUESTS_PER_USER = 5;

    private static final int USERS_PER_GROUP = 10;
    private static final String ADMINISTRATOR = "admin@pve!bench";
    private static final String TENANT = "user0@pve!bench";
    private static final String SECRET = UUID.randomUUID().toString();

    /** Returns the token of an administrator, or of a user who administers one pool. */
    static String token(boolean tenant) {
        return (tenant ? TENANT : ADMINISTRATOR) + "=" + SECRET;
    }

    /** Creates guests with consecutive IDs. The kernel serializes the writers of a directory, so each node's directory has one. */
    void addGuests(int firstId, int count) throws StartException, InterruptedException {
        Parallel.on(IntStream.rangeClosed(1, nodes).boxed().toList(), node -> {
            for (int id = firstId; id < firstId + count; id++) {
                if ((id - FIRST_ID) % nodes == node - 1) {
                    addGuest(id, node);
                }
            }
            return true;
        });
    }

    void addGuest(int id, int node) throws StartException {
        var name = id + "/vm-" + id + "-disk-0.raw";
        var disk = storage.resolve("images").resolve(name);
        try {
            Files.createDirectories(disk.getParent());
            try (var file = new RandomAccessFile(disk.toFile(), "rw")) {
                file.setLength(1 << 20);
            }
        } catch (IOException e) {
            throw StartException.environment(disk + ": " + IoErrors.describe(e));
        }
        write(GuestType.QEMU.path("n" + node, id), """
                boot: order=scsi0;net0
                cores: 2
                cpu: x86-64-v2-AES
                memory: 2048
                name: vm%d
                net0: virtio=BC:24:11:%02X:%02X:%02X,bridge=vmbr0,firewall=1
                ostype: l26
                scsi0: %s:%s,iothread=1,size=1M
                scsihw: virtio-scsi-single
                smbios1: uuid=%s
                tags: bench
                """.formatted(
                        id, id >> 16, (id >> 8) & 0xff, id & 0xff, STORAGE, name, UUID.randomUUID()));
    }

    /** Writes the storage, accounts, HA resources and firewall rules for this number of guests, and returns the number of HA resources. */
    int configure(int guests) throws StartException {
        int users = guests / GUESTS_PER_USER;
        write(
                "storage.cfg",
                "dir: " + STORAGE + "\n\tpath " + storage
                        + "\n\tcontent images\n\tshared 1\n\ndir: local\n\tpath /var/lib/vz\n\tdisable\n");
        write("priv/token.cfg", ADMINISTRATOR + " " + SECRET + "\n" + TENANT + " " + SECRET + "\n");
        write("user.cfg", accounts(users));
        write("firewall/cluster.fw", "[RULES]\n" + lines(users, rule -> "IN ACCEPT -p tcp -dport " + (10_000 + rule)));
        write(
                "ha/resources.cfg",
                lines(users, user -> "vm: " + (FIRST_ID + user * GUESTS_PER_USER + 1) + "\n\tstate stopped\n"));
        return users;
    }

    /** Each user is in a group, and administers a pool. */
    private static String accounts(int users) {
        return "user:admin@pve:1:0::::::\ntoken:" + ADMINISTRATOR + ":0:0::\n"
                + lines(users, user -> "user:user" + user + "@pve:1:0::::::")
                + "token:" + TENANT + ":0:0::\n"
                + lines(
                        users / USERS_PER_GROUP,
                        group -> "group:group" + group + ":"
                                + list(USERS_PER_GROUP, member -> "user" + (group * USERS_PER_GROUP + member) + "@pve")
                                + "::")
                + lines(
                        users,
                        user -> "pool:pool" + user + "::"
                                + list(
                                        GUESTS_PER_USER,
                                        guest -> Integer.toString(FIRST_ID + user * GUESTS_PER_USER + guest))
                                + "::")
                + "acl:1:/:admin@pve:Administrator:\n"
                + lines(users, user -> "acl:1:/pool/pool" + user + ":user" + user + "@pve:PVEVMAdmin:");
    }

    private static String lines(int count, IntFunction<String> line) {
        return IntStream.range(0, count).mapToObj(line).collect(Collectors.joining("\n", "", "\n"));
    }

    private static String list(int count, IntFunction<String> item) {
        return IntStream.range(0, count).mapToObj(item).collect(Collectors.joining(","));
    }

    /** Replaces a file by a rename, so that no node reads half of it. */
    private void write(String path, String text) throws StartException {
        var file = mount.resolve(path);
        var temporary = file.resolveSibling(file.getFileName() + ".tmp");
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(temporary, text);
            if (!temporary.toFile().renameTo(file.toFile())) {
                throw new IOException("it cannot be replaced");
            }
        } catch (IOException e) {
            throw StartException.environment(file + ": " + IoErrors.describe(e));
        }
    }
}
