package org.quorate.cli.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.cli.transfer.TestFiles.configuration;
import static org.quorate.cli.transfer.TestFiles.quorate;
import static org.quorate.cli.transfer.TestFiles.store;
import static org.quorate.cli.transfer.TestFiles.unpack;
import static org.quorate.cli.transfer.TestFiles.write;

import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every planted secret contains {@code ZQ}, which must not occur anywhere in the archive. */
class ReportCommandTest {
    @TempDir
    Path home;

    private Map<String, String> report() throws Exception {
        var archive = home.resolve("report.tar.gz");
        quorate("report", "--home", home, archive);
        return unpack(archive);
    }

    @Test
    void theBundlesOfEveryDirectoryAreListed(@TempDir Path distribution) throws Exception {
        write(home.resolve("etc/corosync.conf"), configuration("one", 1));
        var jars = List.of("system/a.jar", "system/b.jar");
        for (var jar : jars) {
            write(distribution.resolve(jar), "");
        }
        System.setProperty("quorate.distribution", distribution.toString());
        try {
            assertThat(report().toString()).contains(jars);
        } finally {
            System.clearProperty("quorate.distribution");
        }
    }

    @Test
    void configuredSecretsAreMaskedEverywhere() throws Exception {
        var conf = configuration("one", 1).replace("secauth: on", "key: ZQinline\n# old key ZQcomment");
        write(home.resolve("etc/corosync.conf"), conf);
        write(home.resolve("etc/authkey"), "ZQauthkey");
        write(home.resolve("etc/quorate.json"), """
                { // ZQremark
                  "org.quorate.ha": { "watchdog": "/dev/watchdog", "lease.seconds": 60, },
                  "com.example": { "root": "ZQplugin", "list": ["ZQ\\"quoted", "ZQ\\u00fcni"], "pin": 987654321 }
                }
                """);
        write(home.resolve("deploy/com.example.cfg"), "login = ZQdeployed\n");
        write(home.resolve("log/ocf-web.log"), "ZQagentoutput");
        store(
                home.resolve("db/config.db"),
                Map.of(
                        "corosync.conf", conf,
                        "ha/fence.cfg", """
                        device bmc fence_ipmilan ip=10.0.0.12 password="ZQfence ZQword" p=ZQflag # ZQtrailing
                        connect bmc node=n2 passwd=ZQ1
                        """,
                        "ha/fence.cfg.new", "device bmc fence_ipmilan password=ZQstaged\n",
                        "ha/resources.cfg",
                                "ocf: web\n\tagent heartbeat:mysql\n\tdsn ZQoption\n\tip 10.0.0.5\nZQstray\n",
                        "nodes/n1/lrm_status", "{\"problem\":\"cannot use ZQoption\"}",
                        "quorate/config/com.example.json", "{\"anything\": \"ZQshared\"}",
                        "priv/fence/bmc.pw", "ZQ pw&file\n",
                        "priv/token.cfg", "root@pam!ci ZQ345678-1234-1234-1234-123456789abc\n",
                        "nodes/n1/pve-ssl.key",
                                "-----BEGIN PRIVATE KEY-----\nZQAAAAAAAAAAAAAAAAAAAA\n-----END PRIVATE KEY-----\n",
                        "storage.cfg", "ZQnotlisted"));
        var encoded = Base64.getEncoder().encodeToString("ZQ pw&file".getBytes(UTF_8));
        var leaks =
                "link 0 to 10.0.0.5 is down; ZQinline ZQauthkey ZQplugin ZQ\"quoted ZQ\\\"quoted ZQüni 987654321 ZQdeployed"
                        + " ZQfence ZQword ZQflag ZQstaged ZQ1 xZQoptionx ZQshared ZQ pw&file ZQ+pw%26file " + encoded
                        + " ZQ345678-1234-1234-1234-123456789abc ZQAAAAAAAAAAAAAAAAAAAA\n";
        for (var log : new String[] {"quorate.log", "quorate.log.1", "events/events.jsonl"}) {
            write(home.resolve("log/" + log), leaks);
        }
        write(home.resolve("log/events/.reserve"), "filler");

        var files = report();

        assertThat(files).doesNotContainKey("quorate-report/log/events/.reserve");
        assertThat(files.toString()).doesNotContain("ZQ", "987654321", encoded.replace("=", ""));
        assertThat(files.get("quorate-report/log/quorate.log.1")).startsWith("link 0 to 10.0.0.5 is down; ***");
        assertThat(files.get("quorate-report/log/events/events.jsonl")).startsWith("link 0");
        assertThat(files.get("quorate-report/etc/corosync.conf")).contains("cluster_name: one", "key: ***");
        assertThat(files.get("quorate-report/etc/quorate.json"))
                .contains("\"watchdog\": \"/dev/watchdog\", \"lease.seconds\": 60, }");
        assertThat(files.get("quorate-report/cluster/ha/fence.cfg"))
                .contains("device bmc fence_ipmilan ip=10.0.0.12 password=***", "node=n2");
        assertThat(files.get("quorate-report/cluster/ha/resources.cfg"))
                .contains("ocf: web\n\tagent heartbeat:mysql\n\tdsn ***");
        assertThat(files.get("quorate-report/notes.txt"))
                .contains("the node is not running", "'doctor' exited with code");
    }

    @Test
    void aDamagedDatabaseIsNoted() throws Exception {
        write(home.resolve("db/config.db"), "not a database, and long enough to be read");
        write(home.resolve("log/quorate.log"), "the store failed\n");
        assertThat(report())
                .containsEntry("quorate-report/log/quorate.log", "the store failed\n")
                .hasEntrySatisfying(
                        "quorate-report/notes.txt", notes -> assertThat(notes).contains("review the logs"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "agent failed: password=ZQ ip=1", "snmp_priv_passwd='ZQ ZQ'",
                        "{\"message\":\"secret=\\\"ZQ ZQ\\\" rejected\"}", "{\"token\": \"ZQ\\\"ZQ\"}",
                "pvecm add host --token ZQ", "OCF_RESKEY_dsn=ZQ", "Authorization: PVEAPIToken=root@pam!a=ZQ",
                        "PVE:root@pam:5F000000::ZQ==",
                "proxy http://user:ZQ@ZQ@host/", "audit: ha:set ocf:web dsn=ZQ other=\"ZQ\"",
                        "settings:set com.example key ZQ", "tree:put priv/a.pw ZQ ZQ",
                "-----BEGIN EC PRIVATE KEY-----\nZQ\n-----END EC PRIVATE KEY-----"
            })
    void secretsThatAreNoLongerConfiguredAreMaskedByTheirForm(String line) {
        assertThat(new Redactor().redact(line + "\nnext line"))
                .doesNotContain("ZQ")
                .endsWith("\nnext line");
    }

    @Test
    void theTokenOfTheRingIsNoSecret() {
        var text = "token: 3000\ntoken=3000, the token was lost";
        assertThat(new Redactor().redact(text)).isEqualTo(text);
    }
}
