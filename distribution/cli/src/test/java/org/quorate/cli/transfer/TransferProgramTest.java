package org.quorate.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.launcher.StartException;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.home.HomeDatabase;

/** A tree between folders, files of a database, and nodes that are stopped. */
@Tag("slow")
class TransferProgramTest {
    private static final String SCHEMA = "CREATE TABLE tree (inode INTEGER PRIMARY KEY NOT NULL,parent INTEGER NOT NULL"
            + " CHECK(typeof(parent)=='integer'),version INTEGER NOT NULL CHECK(typeof(version)=='integer'),"
            + "writer INTEGER NOT NULL CHECK(typeof(writer)=='integer'),mtime INTEGER NOT NULL"
            + " CHECK(typeof(mtime)=='integer'),type INTEGER NOT NULL CHECK(typeof(type)=='integer'),"
            + "name TEXT NOT NULL,data BLOB)";
    private static final String ROWS = "INSERT INTO tree VALUES (0,0,4,1,1700000004,4,'__version__',NULL),"
            + " (2,0,2,1,1700000002,4,'nodes',x''), (3,2,3,1,1700000003,8,'f',x'6f6c64'), (4,0,4,1,1700000004,8,'empty',NULL)";

    /** SQLite fills a page from its end: three short rows are within so many bytes. */
    private static final int BYTES_OF_ROWS = 128;

    @TempDir
    Path folder;

    private Path path(String name) {
        return folder.resolve(name);
    }

    private void run(String command, String option, Path of, Path path) throws StartException {
        assertThat(TransferProgram.run(command, List.of(option, of.toString(), path.toString())))
                .isZero();
    }

    private List<String> refusal(String command, String option, Path of, Path path) {
        return catchThrowableOfType(StartException.class, () -> run(command, option, of, path))
                .lines();
    }

    private Path source() throws IOException {
        var source = path("source");
        Files.createDirectories(source.resolve("nodes/n1/qemu-server"));
        Files.createDirectories(source.resolve("priv/lock"));
        Files.writeString(source.resolve("nodes/n1/qemu-server/100.conf"), "memory: 1\n");
        Files.writeString(source.resolve("it's called 'grüße 日本'"), "");
        Files.write(source.resolve("priv/largest"), new byte[1 << 20]);
        int seconds = 1_600_000_000;
        try (var all = Files.walk(source)) {
            for (var each : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.setLastModifiedTime(each, FileTime.from(seconds++, TimeUnit.SECONDS));
            }
        }
        return source;
    }

    private static Map<String, String> facts(Path root) throws IOException {
        var facts = new TreeMap<String, String>();
        try (var all = Files.walk(root).filter(each -> !each.equals(root))) {
            for (var each : all.toList()) {
                var content = Files.isDirectory(each) ? "directory" : Arrays.hashCode(Files.readAllBytes(each));
                facts.put(root.relativize(each).toString(), Files.getLastModifiedTime(each) + " " + content);
            }
        }
        return facts;
    }

    private static Connection open(Path file) throws SQLException {
        return DriverManager.getConnection("jdbc:sqlite:" + file);
    }

    private static void sql(Path file, String... commands) throws SQLException {
        try (var connection = open(file);
                var statement = connection.createStatement()) {
            for (var command : commands) {
                statement.execute(command);
            }
        }
    }

    @Test
    void namesContentAndTimesAreTheSameAfterAWayThroughAll() throws Exception {
        var source = source();
        run("import", "--home", path("home"), source);
        run("export", "--home", path("home"), path("copy.db"));
        run("import", "--db", path("another.db"), path("copy.db"));
        run("export", "--db", path("another.db"), path("end"));
        assertThat(facts(path("end"))).isEqualTo(facts(source)).hasSize(8);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path("end/priv/largest"))))
                .isEqualTo("rw-------");
        try (var left = Files.list(folder)) {
            assertThat(left.map(each -> each.getFileName().toString()))
                    .containsExactlyInAnyOrder("source", "home", "copy.db", "another.db", "another.db.lock", "end");
        }
    }

    @Test
    void whatIsThereIsReplacedAndWhatOnlyTheTreeHasStays() throws Exception {
        var file = path("config.db");
        sql(file, SCHEMA, ROWS);
        Files.createDirectories(path("source/nodes"));
        Files.writeString(path("source/nodes/f"), "a");
        run("import", "--db", file, path("source"));
        run("export", "--db", file, path("end"));
        assertThat(facts(path("end"))).containsOnlyKeys("nodes", "nodes/f", "empty");
        assertThat(path("end/nodes/f")).hasContent("a");
    }

    @Test
    void aFileWhoseNewestRowsAreInALogThatWasLeftBehindIsReadWholeAndStaysAsItIs() throws Exception {
        var left = Files.createDirectory(path("left"));
        try (var connection = open(path("live.db"));
                var statement = connection.createStatement()) {
            for (var command : List.of("PRAGMA journal_mode=WAL", "PRAGMA wal_autocheckpoint=0", SCHEMA, ROWS)) {
                statement.execute(command);
            }
            // As it is on the disk of a machine that loses its power now.
            Files.copy(path("live.db"), left.resolve("config.db"));
            Files.copy(path("live.db-wal"), left.resolve("config.db-wal"));
        }
        Files.setPosixFilePermissions(left.resolve("config.db"), PosixFilePermissions.fromString("r--------"));
        var before = Files.readAllBytes(left.resolve("config.db"));
        var log = Files.readAllBytes(left.resolve("config.db-wal"));
        run("export", "--db", left.resolve("config.db"), path("end"));
        assertThat(path("end/nodes/f")).hasContent("old");
        assertThat(left.resolve("config.db")).hasBinaryContent(before);
        assertThat(left.resolve("config.db-wal")).hasBinaryContent(log);
    }

    @Test
    void aDatabaseThatCannotBeReadIsNamedWithTheReasonAndNothingIsMade() throws Exception {
        var file = path("config.db");
        sql(file, SCHEMA, ROWS, "PRAGMA user_version = 7");
        assertThat(refusal("import", "--home", path("home"), file))
                .singleElement()
                .asString()
                .startsWith(file + ": has version 7");
        var whole = Files.readAllBytes(file);
        for (int length : new int[] {50, whole.length / 2}) {
            Files.write(file, Arrays.copyOf(whole, length));
            assertThat(refusal("export", "--db", file, path("end")))
                    .singleElement()
                    .asString()
                    .startsWith(file + ": ")
                    .contains("damaged");
        }
        assertThat(refusal("export", "--db", path("missing.db"), path("end")).getFirst())
                .contains("missing.db: is not a file");
        assertThat(path("end")).doesNotExist();
        assertThat(path("home/db/config.db")).doesNotExist();
    }

    @Test
    void whateverBitOfItsRowsFlipsADatabaseGivesItsTreeOrNone() throws Exception {
        var home = path("home");
        Files.createDirectories(path("source/nodes"));
        Files.writeString(path("source/nodes/f"), "memory: 1\n");
        run("import", "--home", home, path("source"));
        var file = home.resolve("db/config.db");
        var whole = Files.readAllBytes(file);
        var checksum = HomeDatabase.of(home).checksum();
        int refused = 0;
        for (int bit = 8 * (whole.length - BYTES_OF_ROWS); bit < 8 * whole.length; bit++) {
            var flipped = whole.clone();
            flipped[bit / 8] ^= (byte) (1 << bit % 8);
            Files.write(file, flipped);
            try {
                assertThat(HomeDatabase.of(home).checksum()).as("bit %d", bit).isEqualTo(checksum);
            } catch (ProvisioningException e) {
                assertThat(e.lines()).singleElement().asString().startsWith(file + ": ");
                refused++;
            }
        }
        assertThat(refused).isPositive();
    }

    @Test
    void rowsThatWereEditedByHandAreTakenWhenTheChecksumIsRemoved() throws Exception {
        var file = path("config.db");
        run("import", "--db", file, source());
        sql(file, "UPDATE tree SET data = x'6e6577' WHERE name = '100.conf'");
        assertThat(refusal("export", "--db", file, path("end")))
                .singleElement()
                .asString()
                .startsWith(file + ": its rows do not match the checksum in row 0");
        sql(file, "UPDATE tree SET data = NULL WHERE inode = 0");
        run("export", "--db", file, path("end"));
        assertThat(path("end/nodes/n1/qemu-server/100.conf")).hasContent("new");
    }

    @Test
    void aDatabaseThatAnotherProgramHasOpenIsReadButNotWritten() throws Exception {
        var file = path("config.db");
        sql(file, "PRAGMA journal_mode=WAL", SCHEMA, ROWS);
        var source = source();
        try (var connection = open(file);
                var statement = connection.createStatement()) {
            statement.execute("SELECT count(*) FROM tree");
            run("export", "--db", file, path("end"));
            assertThat(refusal("import", "--db", file, source))
                    .singleElement()
                    .asString()
                    .startsWith(file + ": ")
                    .contains("stop that program");
        }
        run("import", "--db", file, source);
    }

    @Test
    void allThatTheTreeCannotHaveIsListedAndNothingIsChanged() throws Exception {
        var source = source();
        Files.createDirectories(source.resolve("nodes/n2/lxc"));
        Files.writeString(source.resolve("nodes/n2/lxc/100.conf"), "");
        Files.write(source.resolve("large"), new byte[(1 << 20) + 1], StandardOpenOption.CREATE);
        Files.createSymbolicLink(source.resolve("link"), Path.of("large"));
        Files.createSymbolicLink(source.resolve("local"), Path.of("nodes/n1")); // a mount has it, and it is passed over
        Files.writeString(source.resolve("empty"), "");
        var file = path("config.db");
        sql(
                file,
                SCHEMA,
                ROWS,
                "INSERT INTO tree VALUES (1,0,1,1,1,4,'large',NULL)",
                "UPDATE tree SET type=4 WHERE name='empty'");
        var before = Files.readAllBytes(file);
        assertThat(refusal("import", "--db", file, source))
                .hasSize(5)
                .anyMatch(line -> line.contains("large: has 1048577 bytes"))
                .anyMatch(line -> line.contains("link: is neither a file nor a directory"))
                .anyMatch(line -> line.contains("100.conf: a guest with this id has its configuration elsewhere"))
                .anyMatch(line -> line.startsWith("empty: is a directory in the cluster file system"))
                .endsWith("quorate import: nothing was changed");
        assertThat(file).hasBinaryContent(before);
    }

    @Test
    void whatIsThereIsNotWrittenOverByAnExport() throws Exception {
        sql(path("config.db"), SCHEMA, ROWS);
        var source = source();
        assertThat(refusal("export", "--db", path("config.db"), source).getFirst())
                .contains("already exists");
        assertThatThrownBy(() -> TransferProgram.run("export", List.of("--home", "a", "--db", "b", "c")))
                .hasMessageContaining("give --home DIR of a node or --db FILE");
    }

    @Test
    void importLeavesRuntimeStateAlone() throws Exception {
        var source = path("source");
        Files.createDirectories(source.resolve("priv/lock/held"));
        Files.createDirectories(source.resolve("ha/fenced"));
        for (var text : List.of("first", "second")) {
            for (var name : List.of("resources.cfg", "owner", "manager_status", "fenced/n1")) {
                Files.writeString(source.resolve("ha/" + name), text);
            }
            run("import", "--db", path("config.db"), source);
        }
        run("export", "--db", path("config.db"), path("result"));
        assertThat(path("result/ha/resources.cfg")).hasContent("second");
        assertThat(path("result/ha/owner")).hasContent("first");
        assertThat(path("result/ha/manager_status")).hasContent("first");
        assertThat(path("result/ha/fenced")).doesNotExist();
        assertThat(path("result/priv/lock")).isEmptyDirectory();
    }
}
