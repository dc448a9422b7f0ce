package org.quorate.integration.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs backup jobs on real nodes that share one directory. */
@Tag("system")
@SharesCluster
class BackupJobsTest {
    @TempDir
    private static Path nas = Path.of("");

    @SuppressWarnings("NullAway.Init")
    private static TestCluster cluster;

    @BeforeAll
    static void startCluster(TestCluster shared) throws Exception {
        Requires.programs("qemu-system-x86_64", "qemu-img");
        cluster = shared;
        run(1, "pvesm add dir nas --path " + nas + " --shared 1 --content images,backup --prune-backups keep-last=1");
    }

    @Test
    void aScheduledJobPrunesAllButTheNewestAndTheProtectedArchive() throws Exception {
        run(1, "qm create 830 --name web --memory 32 --kvm 0 --scsi0 nas:0.001");
        run(2, "qm create 831 --memory 32 --kvm 0 --scsi0 nas:0.001");
        run(1, "guest backup 830 --storage nas --protected");
        var kept = archives(830).getFirst();
        run(
                3,
                "backup-job add often --schedule '*:*:0/5' --vmid 830,831 --storage nas --notes-template '{{guestname}} on {{node}}'");
        Await.until(
                "the job has saved both guests",
                () -> archives(830).size() >= 2 && !archives(831).isEmpty());
        var first = List.of(archives(830).getLast(), archives(831).getLast());
        Await.until("the job has pruned", () -> first.stream().allMatch(Files::notExists));
        run(3, "backup-job set often --enabled 0");
        Await.match("often +830 +n1 +ok.*often +831 +n2 +ok", () -> run(3, "backup-job status often"));

        Await.until(
                "one archive of the job remains",
                () -> archives(830).size() == 2 && archives(831).size() == 1);
        assertThat(archives(830)).contains(kept);
        assertThat(Path.of(first.getFirst() + ".notes")).doesNotExist();
        Await.match("web on n1", () -> run(2, "json (volume:list nas --content backup)"));
        run(3, "qm restore nas:backup/" + archives(831).getFirst().getFileName() + " 839");
        run(1, "qm destroy 830 --purge");
        assertThat(cluster.file(1, "jobs.cfg")).content().contains("vmid 831\n");
    }

    @Test
    void aFailureIsNotifiedAndFollowsItsGuest() throws Exception {
        var messages = new CopyOnWriteArrayList<String>();
        var webhook = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        webhook.createContext("/", exchange -> {
            messages.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        webhook.start();
        try {
            // Keeps the built-in target away from this machine's sendmail.
            Files.writeString(
                    cluster.file(1, "notifications.cfg"),
                    "sendmail: mail-to-root\n\tmailto-user root@pam\n\tdisable true\n");
            run(1, "plugin install notifications");
            run(1, "plugin settings set quorate.notifications settle.seconds=3");
            var url = "http://127.0.0.1:" + webhook.getAddress().getPort() + "/";
            run(1, "notification webhook add chat --method post --body '{{title}}: {{message}}' --url " + url);
            run(1, "notification matcher add backups --target chat --match-field 'exact:type=vzdump'");

            run(1, "qm create 832 --memory 32 --kvm 0 --scsi0 nas:0.001");
            run(1, "guest backup 832 --storage nas");
            var good = archives(832);
            run(1, "qm set 832 --lock snapshot");
            run(2, "backup-job add yearly --schedule yearly --vmid 832 --storage nas");
            run(2, "backup-job run yearly");
            Await.match("backup job yearly on n1 failed.*guest 832.*is locked", messages::toString);
            assertThat(archives(832)).isEqualTo(good);

            run(1, "qm unlock 832");
            run(1, "qm migrate 832 n3");
            Await.match("backup job yearly failed for guest 832: VM 832 is locked", () -> doctor(3));
            run(3, "guest backup 832 --storage nas");
            Await.until("the failure is forgotten", () -> !doctor(2).contains("backup job yearly"));
        } finally {
            webhook.stop(0);
            cluster.shell(1, "plugin remove notifications");
        }
    }

    @Test
    void aRunContinuesAfterACrashOfItsNode() throws Exception {
        for (int guest : List.of(833, 834)) {
            run(2, "qm create " + guest + " --memory 32 --kvm 0 --scsi0 nas:0.03");
        }
        Files.writeString(
                nas.resolve("images/833/vm-833-disk-0.raw"), "data".repeat(7 << 20), StandardOpenOption.WRITE);
        run(1, "backup-job add slow --schedule yearly --vmid 833,834 --storage nas --bwlimit 1");
        run(1, "backup-job run slow");
        var draft = nas.resolve("dump/vzdump-qemu-833-n2.tmp");
        Await.until("the backup has begun", () -> Files.exists(draft));
        Await.match("833 +n2 +running.*834 +n2 +queued", () -> run(1, "backup-job status slow"));

        cluster.kill(2);
        cluster.awaitVotes(1, 2);
        run(1, "backup-job set slow --delete bwlimit");
        cluster.restart(2);
        cluster.awaitVotes(2, 3);
        Await.match("833 +n2 +ok.*834 +n2 +ok", () -> run(1, "backup-job status slow"));
        assertThat(List.of(archives(833), archives(834))).allMatch(archives -> archives.size() == 1);
        assertThat(draft).doesNotExist();
    }

    private static List<Path> archives(int guest) throws IOException {
        try (Stream<Path> files = Files.list(nas.resolve("dump"))) {
            return files.filter(file -> file.toString().matches(".*/vzdump-qemu-" + guest + "-.*\\.qva"))
                    .sorted()
                    .toList();
        }
    }

    private static String doctor(int node) throws IOException, InterruptedException {
        return Program.ofDistribution()
                .run("doctor", "--home", cluster.home(node).toString())
                .output();
    }

    private static String run(int node, String command) throws IOException, InterruptedException {
        var result = cluster.shell(node, command);
        assertThat(result.exitCode()).as(command + ": " + result).isZero();
        return result.output();
    }
}
