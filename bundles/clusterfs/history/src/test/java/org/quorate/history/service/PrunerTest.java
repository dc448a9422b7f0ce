package org.quorate.history.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.history.HistoryException;
import org.quorate.history.TreeChange;
import org.quorate.history.service.Backlog.Waiting;
import org.quorate.spi.history.PastEntry;

/** Random changes, written in batches of random length and forgotten, against copies of the trees. */
@Tag("slow")
class PrunerTest {
    private static final int DAYS = 36_500;
    private static final int NAMES = 40;
    private static final int MAX_BYTES = 520 << 10;

    @TempDir
    Path folder;

    private final FakeTree tree = new FakeTree();
    private final List<Waiting> batch = new ArrayList<>();
    private final TreeMap<Long, TreeMap<String, String>> versions = new TreeMap<>();
    private final Map<String, TreeMap<String, String>> snapshots = new TreeMap<>();
    private Connection connection;
    private StepWriter writer;
    private StepReader reader;
    private PastReader past;

    @BeforeEach
    void open() throws Exception {
        var file = new HistoryFile(folder.resolve(HistoryRecorder.FILE_NAME)).prepare();
        connection = file.connect();
        Sql.update(connection, "PRAGMA synchronous = OFF");
        writer = new StepWriter(connection);
        reader = new StepReader(file.connect());
        past = new PastReader(file.connect());
        tree.record(step -> batch.add(new Waiting(step, false)));
    }

    @AfterEach
    void close() throws SQLException {
        past.close();
        reader.close();
        writer.close();
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Boolean.getBoolean("quorate.long") ? 2 : 1);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void whatStaysIsWholeAndNothingElseStays(long seed) throws Exception {
        var random = new Random(seed);
        tree.mkdir("d");
        tree.mkdir("d/e");
        tree.mkdir("d0");
        for (int round = 0; round < 16; round++) {
            for (int i = random.nextInt(random.nextBoolean() ? 700 : 20); i >= 0; i--) {
                change(tree, random);
                versions.put(tree.version().version(), tree.files());
            }
            if (round % 5 == 1) {
                loseTo(random);
            }
            writer.write(batch);
            batch.clear();
            writer.forget(new Budget(MAX_BYTES, DAYS));
            checkVersions(random);
            checkRows();
        }
        assertThat(past.tree(versions.firstKey().toString())).isEmpty();
        assertThat(past.tree(Long.toString(versions.lastKey() - 20))).isPresent();
        assertThat(reader.snapshots()).hasSize(3);

        tree.put("last", "");
        writer.write(batch);
        writer.forget(new Budget(0, DAYS));
        assertThat(reader.snapshots()).isEmpty();
        assertThat(files(Long.toString(tree.version().version()))).isEqualTo(tree.files());
        assertThat(checkRows()).isEqualTo(tree.files().size());
    }

    private static void change(FakeTree tree, Random random) {
        var files = tree.files();
        var path = path(random);
        var other = path(random);
        int what = random.nextInt(10);
        if (what == 0 && files.containsKey(path)) {
            tree.delete(path);
        } else if (what == 1 && files.containsKey(path) && !path.equals(other)) {
            tree.rename(path, other);
        } else {
            tree.put(path, what < 6 ? "x".repeat(what % 4) : random.nextInt() + "y".repeat(300));
        }
    }

    /** The first of the names is changed more often than a row has states. */
    private static String path(Random random) {
        return List.of("", "d/", "d/e/", "d0/").get(random.nextInt(4)) + "f"
                + (random.nextInt(3) == 0 ? 0 : random.nextInt(NAMES));
    }

    /** In a step with more paths than a row has. */
    private void loseTo(Random random) {
        var winner = tree.copy();
        tree.alone = true;
        tree.put("mine", "" + random.nextInt());
        tree.alone = false;
        snapshots.put(Points.SNAPSHOT + (snapshots.size() + 1), tree.files());
        for (int i = 0; i < 600; i++) {
            winner.put("d/many" + i, snapshots.size() % 2 == 0 ? "" : "x");
            if (i % 20 == 0) {
                change(winner, random);
            }
        }
        tree.takeOver(winner);
        versions.put(tree.version().version(), tree.files());
    }

    private void checkVersions(Random random) throws SQLException, HistoryException {
        var trees = new TreeMap<>(snapshots);
        var kept = new ArrayList<>(versions.tailMap(oldestVersion()).keySet());
        for (int i = 0; i < 6; i++) {
            var version = i == 0 ? kept.getFirst() : kept.get(random.nextInt(kept.size()));
            trees.put(version.toString(), versions.get(version));
        }
        var all = new ArrayList<>(trees.entrySet());
        for (var one : all) {
            assertThat(files(one.getKey())).as(one.getKey()).isEqualTo(one.getValue());
            var other = all.get(random.nextInt(all.size()));
            for (var path : List.of("", "d", "d/e/f0")) {
                assertThat(reader.differences(path, reader.step(one.getKey()), reader.step(other.getKey())))
                        .extracting(Delta::path)
                        .as("%s from %s to %s", path, one.getKey(), other.getKey())
                        .isEqualTo(differing(path, one.getValue(), other.getValue()));
            }
        }
        var ofFolder = reader.changes("", 100).stream()
                .filter(change -> change.entries().stream().anyMatch(entry -> Names.isAtOrBelow(entry.path(), "d")))
                .map(TreeChange::version)
                .toList();
        assertThat(reader.changes("d", ofFolder.size()))
                .extracting(TreeChange::version)
                .isEqualTo(ofFolder);
    }

    private long oldestVersion() throws SQLException {
        return Sql.number(connection, "SELECT version FROM span ORDER BY seq LIMIT 1");
    }

    private static List<String> differing(String below, Map<String, String> one, Map<String, String> other) {
        var paths = new TreeSet<>(one.keySet());
        paths.addAll(other.keySet());
        return paths.stream()
                .filter(path -> Names.isAtOrBelow(path, below) && !Objects.equals(one.get(path), other.get(path)))
                .toList();
    }

    private TreeMap<String, String> files(String name) throws SQLException {
        var files = new TreeMap<String, String>();
        walk(past.tree(name).orElseThrow(() -> new AssertionError(name + " is not kept")), files);
        return files;
    }

    private void walk(PastEntry directory, Map<String, String> files) throws SQLException {
        for (var entry : past.children(directory)) {
            if (entry.directory()) {
                assertThat(past.entry(entry.inode())).contains(entry);
                files.put(entry.path() + "/", "");
                walk(entry, files);
            } else {
                files.put(entry.path(), new String(past.content(entry.inode()).orElseThrow(), UTF_8));
            }
        }
    }

    /** Each state has its path, and each content as many uses as it says. Answers how many states there are. */
    private int checkRows() throws SQLException {
        var paths = new HashMap<Long, String>();
        var uses = new HashMap<Content, Integer>();
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery("SELECT folder, name, states FROM state")) {
            while (rows.next()) {
                for (var state : State.unpack(rows.getBytes(3))) {
                    paths.put(state.id(), Names.path(rows.getString(1), rows.getString(2)));
                    state.hash().ifPresent(content -> uses.merge(content, 1, Integer::sum));
                }
            }
        }
        assertThat(paths()).isEqualTo(paths);
        assertThat(uses()).isEqualTo(uses);
        return paths.size();
    }

    private Map<Long, String> paths() throws SQLException {
        var paths = new HashMap<Long, String>();
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery("SELECT id, paths FROM path")) {
            while (rows.next()) {
                long id = rows.getLong(1);
                for (var from = new Unpacker(rows.getBytes(2)); from.hasMore(); id++) {
                    assertThat(paths.put(id, from.text())).isNull();
                }
            }
        }
        return paths;
    }

    private Map<Content, Integer> uses() throws SQLException {
        var uses = new HashMap<Content, Integer>();
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery("SELECT hash, uses FROM content")) {
            while (rows.next()) {
                uses.put(new Content(rows.getBytes(1)), rows.getInt(2));
            }
        }
        return uses;
    }
}
