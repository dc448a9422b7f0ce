package org.quorate.guest.operations;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.access.Caller;
import org.quorate.access.RootCaller;
import org.quorate.inventory.ClusterNode;
import org.quorate.inventory.Guest;
import org.quorate.inventory.Inventory;
import org.quorate.inventory.NodeDirectory;
import org.quorate.node.demand.Demands;
import org.quorate.operations.DirectCalls;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.operation.OperationException;

class BackupJobOperationsTest {
    private static final Caller ROOT = new RootCaller();
    private static final String FOREIGN = """
            realm-sync: sync
            \trealm corp

            # written by Proxmox VE
            vzdump: old
            \tschedule sat 02:00
            \texclude-path /tmp
            \texclude-path /var/cache
            \tmailto ops@example.com
            \tprune-backups keep-last=3
            \tstorage pbs
            \tvmid 100,999
            """;

    private final MemoryTree tree = new MemoryTree();
    private final DirectCalls calls;

    BackupJobOperationsTest() {
        tree.texts().put("jobs.cfg", FOREIGN);
        tree.texts().put("storage.cfg", "dir: nas\n\tpath /nas\n\tcontent backup\n\ndir: disks\n\tpath /d\n");
        tree.texts().put("user.cfg", "pool:web::100::\n");
        var nodes = fake(
                NodeDirectory.class,
                (_, _, arguments) -> Optional.of(new ClusterNode(1, "n1", "", true, true))
                        .filter(node -> node.name().equals(arguments[0])));
        Optional<String> none = Optional.empty();
        var guest = new Guest(100, "qemu", "n1", "", none, Optional.empty(), none, none, none, none, Map.of());
        var inventory = fake(
                Inventory.class, (_, method, _) -> method.getName().equals("guests") ? List.of(guest) : Set.of(100L));
        calls = new DirectCalls(
                new BackupJobOperations(nodes, tree),
                new BackupRunOperations(fake(Demands.class, (_, _, _) -> Optional.empty()), inventory, tree));
    }

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static Caller user(String... grants) {
        return fake(Caller.class, (_, method, arguments) -> switch (method.getName()) {
            case "may" -> List.of(grants).contains(arguments[0] + " " + arguments[1]);
            case "isRoot" -> false;
            default -> "ann@pve";
        });
    }

    private List<String> added() {
        return tree.text("jobs.cfg")
                .replace(FOREIGN, "")
                .strip()
                .lines()
                .map(String::strip)
                .toList();
    }

    @Test
    void aJobIsAddedChangedAndRemovedAndOtherSectionsStay() throws Exception {
        calls.command("backup-job add nightly --schedule 02:00 --storage nas --exclude 101 --repeat-missed".split(" "));
        assertThat(added())
                .containsExactly(
                        "vzdump: nightly",
                        "all 1",
                        "enabled 1",
                        "exclude 101",
                        "repeat-missed 1",
                        "schedule 02:00",
                        "storage nas");
        assertThat(((ProgramResult) requireNonNull(calls.command("backup-job", "list"))).output())
                .containsPattern("nightly +yes +02:00 +20.* all +all except 101 +nas");

        calls.request(ROOT, "PUT /cluster/backup/nightly", "pool=web", "comment=a\nb: 5%", "delete=repeat-missed");
        calls.request(ROOT, "PUT /cluster/backup/nightly", "starttime=21:30", "dow=mon,thu", "enabled=0");
        assertThat(added())
                .containsExactly(
                        "vzdump: nightly",
                        "enabled 0",
                        "schedule mon,thu 21:30",
                        "storage nas",
                        "comment a%0Ab%3A 5%25",
                        "pool web");
        assertThat(String.valueOf(calls.request(ROOT, "GET /cluster/backup/nightly")))
                .contains("comment=a\nb: 5%")
                .doesNotContain("next-run");

        calls.command("backup-job", "remove", "nightly");
        assertThat(tree.text("jobs.cfg").strip()).isEqualTo(FOREIGN.strip());
        calls.request(ROOT, "POST /cluster/backup", "schedule=daily", "all=1", "storage=nas");
        assertThat(added().getFirst()).matches("vzdump: backup-\\p{XDigit}{8}-\\p{XDigit}{4}");
    }

    @Test
    void aJobOfProxmoxIsReadAndCanBeChanged() throws Exception {
        assertThat(String.valueOf(calls.request(ROOT, "GET /cluster/backup")))
                .contains("exclude-path=[/tmp, /var/cache]", "prune-backups={keep-last=3}", "enabled=1", "next-run=")
                .doesNotContain("realm");
        calls.request(ROOT, "PUT /cluster/backup/old", "mailto=ops@example.com", "mode=stop", "delete=exclude-path");
        assertThat(tree.text("jobs.cfg")).contains("mode stop", "mailto").doesNotContain("exclude-path");
        assertThatThrownBy(() -> calls.request(ROOT, "DELETE /cluster/backup/sync"))
                .hasMessageContaining("does not exist");
    }

    @Test
    void anInvalidJobCanBeDisabled() throws Exception {
        tree.texts().put("jobs.cfg", "vzdump: bad\n\tschedule often\n\tall 1\n");
        calls.request(ROOT, "PUT /cluster/backup/bad", "enabled=0");
        assertThat(tree.text("jobs.cfg")).contains("enabled 0");
        assertThatThrownBy(() -> calls.request(ROOT, "PUT /cluster/backup/bad", "enabled=1"))
                .isInstanceOf(OperationException.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            id=old all=1 schedule=daily storage=nas              | already exists
            id=sync all=1 schedule=daily storage=nas             | type realm-sync
            all=1 storage=nas                                    | schedule=is required
            all=1 schedule=often storage=nas                     | calendar event
            schedule=daily storage=nas                           | exactly one of
            all=1 vmid=100 schedule=daily storage=nas            | exactly one of
            vmid=100 exclude=101 schedule=daily storage=nas      | exactly one of
            vmid=web schedule=daily storage=nas                  | must be an integer
            pool=db schedule=daily storage=nas                   | pool 'db' does not exist
            all=1 node=n9 schedule=daily storage=nas             | node 'n9' does not exist
            all=1 schedule=daily storage=disks                   | content type backup
            all=1 schedule=daily storage=nas dumpdir=/d          | excludes storage
            all=1 schedule=daily storage=nas script=/hook        | script=is not supported
            all=1 schedule=daily storage=nas mailto=a@b.example  | notification target
            all=1 schedule=daily storage=nas scedule=1           | did you mean schedule
            all=1 schedule=daily storage=nas prune-backups=last=1 | unknown key 'last'
            """)
    void anInvalidRequestChangesNothing(String parameters, String problem) {
        var refusal = catchThrowableOfType(
                OperationException.class, () -> calls.request(ROOT, "POST /cluster/backup", parameters.split(" ")));
        assertThat(refusal.getMessage() + refusal.errors()).contains(problem);
        assertThat(tree.text("jobs.cfg")).isEqualTo(FOREIGN);
    }

    @Test
    void theAuthorOfAJobNeedsThePrivilegesForItsTarget() throws Exception {
        var author = user("Sys.Modify /", "Datastore.Allocate /storage/nas");
        assertThatThrownBy(() -> calls.request(author, "POST /cluster/backup", "all=1", "schedule=daily", "dumpdir=/"))
                .hasMessageContaining("only root@pam");
        assertThatThrownBy(() -> calls.request(author, "PUT /cluster/backup/old", "prune-backups=keep-last=1"))
                .hasMessageContaining("/storage/pbs");
        assertThatThrownBy(() -> calls.request(author, "POST /cluster/backup/old/run"))
                .hasMessageContaining("/storage/pbs");
        calls.request(author, "POST /cluster/backup", "id=own", "all=1", "schedule=daily", "storage=nas");
        assertThatThrownBy(() -> calls.request(author, "PUT /cluster/backup/own", "delete=storage"))
                .hasMessageContaining("/storage/local");
    }

    @Test
    void theVolumesOfAJobAreListedWithTheReasonsForOmissions() throws Exception {
        tree.texts().put("nodes/n1/qemu-server/100.conf", """
                ide2: local:iso/a.iso,media=cdrom
                scsi0: local:100/a.raw
                scsi1: local:100/b.raw,backup=0
                scsi2: /dev/sdb
                unused0: local:100/c.raw
                """);
        var table = ((ProgramResult) requireNonNull(calls.command("backup-job", "volumes", "old"))).output();
        assertThat(table.lines().skip(1).map(line -> line.replaceAll(" +", " ").strip()))
                .containsExactly(
                        "100:scsi0 local:100/a.raw yes",
                        "100:scsi1 local:100/b.raw no (backup=no)",
                        "100:scsi2 /dev/sdb no (not a volume)",
                        "100:unused0 local:100/c.raw no (unused disk)",
                        "999 - no (does not exist)");
    }
}
