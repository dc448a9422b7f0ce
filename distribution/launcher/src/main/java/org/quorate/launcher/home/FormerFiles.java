package org.quorate.launcher.home;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a machine had before it joined, under names that end with {@code .TIME.bak}; and a list of it, by which it comes back if the cluster never
 * admits the machine. Each step can be the last before a power failure: whoever goes on then does the rest.
 */
public record FormerFiles(Path home) {
    /** SQLite's, which belong to the file before them. */
    private static final List<String> PARTS = List.of("", "-wal", "-shm");

    /** A file of the cluster, and the former one beside it. */
    private record Place(Path present, Path former) {}

    /** Its first line is the name that the machine has in the cluster, the second the end of the names; then all files that there were. */
    private Path list() {
        return home.resolve("etc/before-joining");
    }

    /** The same list while the files come back. */
    private Path returning() {
        return home.resolve("etc/returning");
    }

    private List<Place> places(String end) {
        var places = new ArrayList<Place>();
        for (var name : List.of(
                "etc/corosync.conf",
                "etc/authkey",
                "db/config.db",
                "db/history.db",
                "state/tree-version",
                "state/tree-lineage")) {
            PARTS.forEach(part -> places.add(new Place(home.resolve(name + part), home.resolve(name + end + part))));
        }
        return places;
    }

    /** They stay where they are, and are no way back any more. */
    public void forgetWay() throws IOException {
        Files.deleteIfExists(list());
    }

    /**
     * Makes room for the files of a cluster.
     *
     * @param node name of this machine there
     */
    public void setAside(String node) throws IOException {
        if (Files.notExists(list())) {
            var lines = new ArrayList<>(List.of(node, "." + Instant.now().getEpochSecond() + ".bak"));
            for (var place : places("")) {
                if (Files.exists(place.present())) {
                    lines.add(home.relativize(place.present()).toString());
                }
            }
            Files.move(Files.write(home.resolve("etc/before-joining.new"), lines), list(), ATOMIC_MOVE);
        }
        for (var place : places(Files.readAllLines(list()).get(1))) {
            if (Files.exists(place.present())) {
                Files.move(place.present(), place.former());
            }
        }
    }

    /** The name that this machine was to have; absent if there is no way back. */
    public Optional<String> node() throws IOException {
        return Files.exists(list()) ? Optional.of(Files.readAllLines(list()).getFirst()) : Optional.empty();
    }

    /** From now on the machine is what it was, if there is a way back. */
    public void bringBack() throws IOException {
        if (Files.exists(list())) {
            Files.move(list(), returning(), ATOMIC_MOVE);
            goOn();
        }
    }

    public boolean isReturning() {
        return Files.exists(returning());
    }

    /** Does what is left of that. The files of the cluster go: its nodes have them. */
    public void goOn() throws IOException {
        if (!isReturning()) {
            return;
        }
        var lines = Files.readAllLines(returning());
        for (var place : places(lines.get(1))) {
            if (Files.exists(place.former())) {
                Files.move(place.former(), place.present(), ATOMIC_MOVE); // takes its place
            } else if (!lines.contains(home.relativize(place.present()).toString())) {
                Files.deleteIfExists(place.present());
            }
        }
        Files.delete(returning());
    }
}
