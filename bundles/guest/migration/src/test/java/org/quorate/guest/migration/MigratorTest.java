package org.quorate.guest.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.access.Caller;
import org.quorate.guest.GuestException;
import org.quorate.ha.HighAvailability;
import org.quorate.pve.formats.GuestType;
import org.quorate.spi.guest.Replicas;
import org.quorate.tasks.Tasks;

class MigratorTest {
    private static final String DISK = "local:100/vm-100-disk-0.raw";

    @TempDir
    private Path directory = Path.of("");

    @SuppressWarnings("NullAway.Init")
    private FakeCluster cluster;

    private final List<String> calls = new ArrayList<>();
    private boolean armed = true;

    @BeforeEach
    void createGuest() throws IOException {
        cluster = new FakeCluster(directory, GuestType.QEMU);
        cluster.settings.put("scsi0", DISK);
        Files.writeString(cluster.source.path(DISK), "data");
    }

    @Test
    void copiesOnlyTheBlocksWithData() throws Exception {
        try (var file = new RandomAccessFile(cluster.source.path(DISK).toFile(), "rw")) {
            file.seek(8 << 20);
            file.writeBytes("end");
        }
        var original = Files.readAllBytes(cluster.source.path(DISK));
        cluster.migrate(Map.of());
        assertThat(Files.readAllBytes(cluster.target.path(DISK))).isEqualTo(original);
        assertThat(cluster.log).anyMatch(line -> line.contains("sent 0.1 MiB"));
        assertThat(cluster.source.volumes()).isEmpty();
        assertThat(new Journal(cluster.target.home()).tokens()).isEmpty();
    }

    @Test
    void copiesADirectoryWithItsLinksAndModes() throws Exception {
        cluster = new FakeCluster(directory.resolve("ct"), GuestType.LXC);
        var volume = "local:100/subvol-100-disk-0.subvol";
        cluster.settings.put("rootfs", volume);
        var root = Files.createDirectory(cluster.source.path(volume));
        var mode = PosixFilePermissions.fromString("r-x---rw-");
        Files.setPosixFilePermissions(Files.writeString(root.resolve("--help"), "text"), mode);
        Files.createSymbolicLink(root.resolve("link"), Path.of("/missing"));
        cluster.migrate(Map.of());
        var copy = cluster.target.path(volume);
        assertThat(copy.resolve("--help")).hasContent("text");
        assertThat(Files.getPosixFilePermissions(copy.resolve("--help"))).isEqualTo(mode);
        assertThat(Files.readSymbolicLink(copy.resolve("link"))).isEqualTo(Path.of("/missing"));
    }

    @Test
    void aCloudInitVolumeKeepsItsNameAndReplacesALeftover() throws Exception {
        var name = ":100/vm-100-cloudinit.raw";
        cluster.settings.put("ide2", "local" + name + ",media=cdrom");
        Files.writeString(cluster.source.path("local" + name), "seed");
        Files.writeString(cluster.target.path("other" + name), "leftover");

        cluster.migrate(Map.of("targetstorage", "other"));

        assertThat(cluster.settings).containsEntry("ide2", "other" + name + ",media=cdrom");
        assertThat(cluster.target.path("other" + name)).hasContent("seed");
        assertThat(cluster.source.volumes()).isEmpty();
    }

    @Test
    void aMissingCloudInitVolumeIsLeftToTheNextStart() throws Exception {
        cluster.settings.put("ide2", "local:100/vm-100-cloudinit.qcow2,media=cdrom");

        cluster.migrate(Map.of("targetstorage", "other"));

        assertThat(cluster.settings).containsEntry("ide2", "other:100/vm-100-cloudinit.raw,media=cdrom");
    }

    @Test
    void leavesAVolumeOfTheSameNameUntouched() throws Exception {
        Files.writeString(cluster.target.path(DISK), "foreign");
        cluster.migrate(Map.of());
        assertThat(cluster.target.path(DISK)).hasContent("foreign");
        assertThat(cluster.settings).containsEntry("scsi0", "local:100/vm-100-disk-1.raw");
        assertThat(cluster.target.path("local:100/vm-100-disk-1.raw")).hasContent("data");
    }

    @Test
    void refusesToRenameTheVolumeOfASnapshot() throws Exception {
        cluster.sections = "[before]\nscsi0: " + DISK + "\n";
        Files.writeString(cluster.target.path(DISK), "foreign");
        assertThatThrownBy(() -> cluster.migrate(Map.of()))
                .hasMessageContainingAll("already exists", "stays on node n1");
        assertThat(cluster.target.path(DISK)).hasContent("foreign");
        assertThat(cluster.settings).containsOnlyKeys("scsi0");
    }

    @Test
    void replacesAReplicaAndKeepsTheOriginal() throws Exception {
        replicate();
        cluster.migrate(Map.of());
        assertThat(calls).containsExactly("setAside", "replaced", "retained");
        assertThat(cluster.target.path(DISK)).hasContent("data");
        assertThat(cluster.source.path(DISK)).hasContent("data");
    }

    @Test
    void restoresAReplicaAfterAFailure() throws Exception {
        replicate();
        var second = "local:100/vm-100-disk-5.raw";
        cluster.sections = "[before]\nscsi1: " + second + "\n";
        Files.writeString(cluster.source.path(second), "snapshot");
        Files.writeString(cluster.target.path(second), "foreign");
        assertThatThrownBy(() -> cluster.migrate(Map.of())).hasMessageContaining("already exists");
        assertThat(cluster.target.path(DISK)).hasContent("replica");
        assertThat(cluster.target.volumes()).containsExactly(DISK, second);
    }

    private void replicate() throws IOException {
        cluster.files.put("replication.cfg", "local: 100-0\n\ttarget n2\n");
        var replica = Files.writeString(cluster.target.path(DISK), "replica");
        var aside = directory.resolve("aside");
        cluster.target.replicas = Optional.of(fake(Replicas.class, (method, arguments) -> {
            calls.add(method);
            boolean known = arguments[1].equals(DISK);
            if (known && List.of("setAside", "restore").contains(method)) {
                Files.move(method.equals("restore") ? aside : replica, method.equals("restore") ? replica : aside);
            }
            return known;
        }));
        cluster.source.replicas = cluster.target.replicas;
    }

    @Test
    void suspendedGuestStaysSuspended() throws Exception {
        cluster.source.process = "paused";
        cluster.migrate(Map.of("online", "1", "with-local-disks", "1"));
        assertThat(cluster.target.process).isEqualTo("paused");
        assertThat(cluster.source.process).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | tls -, tls 127.0.0.1/32",
                "migration: insecure,network=192.0.2.0/24 | tls 192.0.2.0/24, tcp 127.0.0.1/32",
                "migration: type=insecur | tls -, tls 127.0.0.1/32"
            })
    void dataFollowsTheControlConnectionAndOnlyDataCanBeUnencrypted(String options, String connections)
            throws Exception {
        cluster.files.put("datacenter.cfg", options);
        cluster.migrate(Map.of());
        assertThat(String.join(", ", cluster.connections)).isEqualTo(connections);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "lock | backup | it is locked (backup)",
                "scsi1 | /dev/sdb | belongs to this machine",
                "scsi1 | local:100/vm-100-disk-9.raw | does not exist",
                "scsi1 | local:101/vm-101-disk-0.raw | does not belong to this guest",
                "ide2 | local:iso/a.iso,media=cdrom | eject it first"
            })
    void refusesBeforeItChangesAnything(String key, String value, String message) throws Exception {
        Files.createFile(cluster.source.path("local:101/vm-101-disk-0.raw"));
        Files.createFile(cluster.source.path("local:iso/a.iso"));
        cluster.settings.put(key, value);
        assertThatThrownBy(() -> cluster.migrate(Map.of())).hasMessageContaining(message);
        assertThat(cluster.version).isZero();
        assertThat(cluster.connections).isEmpty();
    }

    @Test
    void runningGuestNeedsItsFlags() {
        cluster.source.run();
        assertThatThrownBy(() -> cluster.migrate(Map.of())).hasMessageContaining("--online");
        assertThatThrownBy(() -> cluster.migrate(Map.of("online", "1"))).hasMessageContaining("--with-local-disks");
    }

    @ParameterizedTest
    @CsvSource({
        "force,1",
        "online,maybe",
        "bwlimit,-1",
        "timeout,x",
        "targetstorage,'aa,bb'",
        "migration_type,ssh",
        "migration_network,eth0"
    })
    void refusesAnInvalidParameter(String key, String value) {
        assertThatThrownBy(() -> cluster.request(Map.of(key, value))).hasMessageContainingAll("invalid", key);
    }

    @Test
    void namesTheNodeThatHasTheGuest() {
        cluster.owner = cluster.target;
        assertThatThrownBy(() -> submit(Set.of("VM.Migrate"), Map.of()))
                .hasMessageEndingWith("repeat the request on node n2");
    }

    @Test
    void checksThePrivileges() throws Exception {
        cluster.files.put("datacenter.cfg", "bwlimit: default=1,migration=100\n");
        assertThat(cluster.request(Map.of()).bytesPerSecond()).isEqualTo(102_400);
        var user = Set.of("VM.Migrate");
        assertThatThrownBy(() -> submit(Set.of(), Map.of())).hasMessageContaining("VM.Migrate");
        assertThatThrownBy(() -> submit(user, Map.of("migration_type", "insecure")))
                .hasMessageContaining("only root@pam");
        assertThatThrownBy(() -> submit(user, Map.of("targetstorage", "other"))).hasMessageContaining("/storage/other");
        assertThatThrownBy(() -> submit(user, Map.of("bwlimit", "0"))).hasMessageContaining("Sys.Modify");
        assertThat(submit(user, Map.of("bwlimit", "50"))).isEqualTo("qmigrate");
        assertThat(cluster.owner).isSameAs(cluster.target);
    }

    @Test
    void passesAManagedGuestToHa() throws Exception {
        cluster.files.put("ha/resources.cfg", "vm: 100\n\tstate started\n");
        var user = Set.of("VM.Migrate");
        assertThatThrownBy(() -> submit(user, Map.of("bwlimit", "50"))).hasMessageContaining("HA manages it");
        assertThat(submit(user, Map.of("online", "1"))).isEqualTo("hamigrate");
        assertThat(calls).containsExactly("migrate vm:100 n2");
        assertThat(cluster.owner).isSameAs(cluster.source);
    }

    @Test
    void movesAGuestThatADisarmedHaIgnores() throws Exception {
        cluster.files.put("ha/resources.cfg", "vm: 100\n\tstate started\n");
        armed = false;
        assertThat(submit(Set.of("VM.Migrate"), Map.of())).isEqualTo("qmigrate");
        assertThat(cluster.owner).isSameAs(cluster.target);
    }

    @ParameterizedTest
    @EnumSource
    void relocationStopsAGuestOnlyOnceBothNodesAcceptIt(GuestType type) throws Exception {
        cluster = new FakeCluster(directory.resolve("relocation"), type);
        var keys = type == GuestType.QEMU ? List.of("scsi0", "scsi1") : List.of("rootfs", "mp0");
        var options = type == GuestType.QEMU ? "" : ",mp=/data";
        cluster.settings.put(keys.getFirst(), DISK);
        Files.writeString(cluster.source.path(DISK), "data");
        cluster.source.run();
        var request = cluster.request(Map.of()).stopping();
        for (var refused : List.of("/dev/sdb", "/dev/sdb,shared=1")) {
            cluster.settings.put(keys.getLast(), refused + options);
            assertThatThrownBy(() -> cluster.migrate(request)).hasMessageContaining("/dev/sdb");
            assertThat(cluster.source.process).isEqualTo("running");
        }
        cluster.settings.remove(keys.getLast());
        cluster.migrate(request);
        assertThat(cluster.target.path(DISK)).hasContent("data");
        assertThat(cluster.source.process + cluster.target.process).isEmpty();
    }

    @Test
    void doctorReportsAMigrationThatWaitsForTheTarget() throws Exception {
        var probe = new FakeCluster(directory.resolve("probe"), GuestType.QEMU);
        probe.settings.put("scsi0", DISK);
        Files.writeString(probe.source.path(DISK), "data");
        probe.migrate(Map.of());
        cluster.faults.put(probe.steps.indexOf("n1 move done"), FakeCluster.Fault.CUT);
        assertThatThrownBy(() -> cluster.migrate(Map.of())).hasMessageContaining("now belongs to node n2");
        var check = new MigrationCheck(cluster.source.home());
        assertThat(check.check()).singleElement().asString().contains("VM 100", "waiting for node n2");
        assertThat(cluster.source.volumes()).containsExactly(DISK);
        cluster.recover(List.of(cluster.source, cluster.target));
        assertThat(check.check()).isEmpty();
        assertThat(cluster.source.volumes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true,false", "false,true", "true,true"})
    void targetKeepsTheLastCopyOfALostSource(boolean removed, boolean movedByHand) throws Exception {
        loseTheSourceBeforeTheRename();
        cluster.sourceRemoved = removed;
        if (movedByHand) {
            cluster.owner = cluster.target;
            cluster.writer = 2;
        }
        assertThat(cluster.target.migrator().settleAll()).isFalse();
        assertThat(cluster.target.path(DISK)).hasContent("data");
    }

    @Test
    void targetPrefersItsReplicaToTheCopyOfALostSource() throws Exception {
        replicate();
        loseTheSourceBeforeTheRename();
        cluster.sourceRemoved = true;
        assertThat(cluster.target.migrator().settleAll()).isFalse();
        assertThat(cluster.target.path(DISK)).hasContent("replica");
    }

    @Test
    void aRollbackAfterACrashStartsTheContainerOnlyFromACurrentCopy() throws Exception {
        cluster = new FakeCluster(directory.resolve("ct"), GuestType.LXC);
        cluster.source.run();
        cluster.fatalStep = "n1 move";
        assertThatThrownBy(() -> cluster.migrate(Map.of("restart", "1"))).isInstanceOf(FakeNode.KilledException.class);

        cluster.staleCopy = Optional.of("n2 may have newer files");
        assertThat(cluster.source.migrator().settleAll()).isTrue();
        assertThat(cluster.source.process).isEmpty();

        cluster.staleCopy = Optional.empty();
        cluster.recover(List.of(cluster.source, cluster.target));
        assertThat(cluster.source.process).isEqualTo("running");
    }

    private void loseTheSourceBeforeTheRename() throws Exception {
        cluster.fatalStep = "n1 move";
        assertThatThrownBy(() -> cluster.migrate(Map.of())).isInstanceOf(FakeNode.KilledException.class);
        cluster.cut = true;
        assertThat(cluster.target.migrator().settleAll()).isTrue();
    }

    @Test
    void refusesToTakeAVolumeFromAnotherGuest() {
        cluster.users.put(DISK, "guest 101 (scsi3)");
        assertThatThrownBy(() -> cluster.migrate(Map.of())).hasMessageContaining("is also used by guest 101");
        assertThat(cluster.source.path(DISK)).hasContent("data");
    }

    @Test
    void refusesAConfigurationWhoseDisksAreNotThoseOfTheProcess() throws IOException {
        var other = "local:100/vm-100-disk-1.raw";
        Files.writeString(cluster.source.path(other), "other");
        cluster.source.run();
        cluster.source.openDisks.put("scsi0", cluster.source.path(DISK));
        var live = Map.of("online", "1", "with-local-disks", "1");
        cluster.settings.putAll(Map.of("scsi0", other, "unused0", DISK));
        assertThatThrownBy(() -> cluster.migrate(live))
                .hasMessageContaining("scsi0 (" + other + ") is not what the running guest uses");
        cluster.settings.remove("scsi0");
        assertThatThrownBy(() -> cluster.migrate(live)).hasMessageContaining("as scsi0, which its configuration lacks");
        assertThat(cluster.source.volumes()).hasSize(2);
        assertThat(cluster.target.volumes()).isEmpty();
    }

    @Test
    void anUnusedVolumeThatWasNotReplicatedDoesNotPreventAFailback() throws Exception {
        cluster.settings.put("unused0", "local:100/vm-100-disk-1.raw");
        cluster.migrate(Map.of());
        assertThat(cluster.log).anyMatch(line -> line.contains("does not exist on this node, and is not copied"));
        assertThat(cluster.target.path(DISK)).hasContent("data");
    }

    @Test
    void messagesKeepAnyText() throws IOException {
        var text = " a=b:c #!\\u12\n\tü\u0000";
        assertThat(Message.decode(Message.of("x").with(text, text).encode()).text(text))
                .isEqualTo(text);
    }

    /** Runs the task at once, and returns its type. */
    private String submit(Set<String> privileges, Map<String, String> parameters)
            throws GuestException, InterruptedException {
        var caller = fake(Caller.class, (method, arguments) -> switch (method) {
            case "may" -> privileges.contains(arguments[0]);
            case "isRoot" -> false;
            default -> "user@pve";
        });
        var tasks = fake(Tasks.class, (_, arguments) -> {
            ((Tasks.Work) arguments[3]).run(cluster.log::add);
            return arguments[0];
        });
        var ha = fake(HighAvailability.class, (method, arguments) -> switch (method) {
            case "manages" -> armed;
            case "configuration" -> new TreeMap<>(Map.of("vm:100", Map.of()));
            default -> calls.add(method + " " + arguments[0] + " " + arguments[1]);
        });
        return new Submissions(cluster.source.services(), cluster.source.migrator(), tasks, () -> Optional.of(ha))
                .submit(caller, "qemu", FakeCluster.GUEST, "n2", parameters);
    }

    private static <T> T fake(Class<T> type, FakeNode.Call call) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (_, method, arguments) -> call.apply(method.getName(), arguments)));
    }
}
