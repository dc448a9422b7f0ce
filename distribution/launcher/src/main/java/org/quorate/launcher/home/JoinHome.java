package org.quorate.launcher.home;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.quorate.clusterfs.tree.GuestConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.CorosyncConf;
import org.quorate.config.NodelistEdit;
import org.quorate.launcher.HomeFolders;
import org.quorate.launcher.HomeLock;
import org.quorate.launcher.Reason;
import org.quorate.launcher.StartException;

/**
 * The home of a machine that joins: what it has of its own, and what it gets. That waits in a folder until no node runs there, and takes its
 * place in steps, each of which can be the last before a power failure.
 */
public record JoinHome(Path home) {
    private static final String KEY = "authkey";
    private static final String CONFIGURATION = "corosync.conf";

    /** What the cluster has answered; complete as soon as the folder has this name. */
    private Path answer() {
        return home.resolve("etc/joining");
    }

    /** The same, and nothing stands in its way any more. */
    private Path entry() {
        return home.resolve("etc/joined");
    }

    /** Whether this machine is in one, or about to be. */
    public boolean hasCluster() {
        return Stream.of(answer(), entry(), NewCluster.file(home)).anyMatch(Files::exists);
    }

    private FormerFiles former() {
        return new FormerFiles(home);
    }

    /** A cluster of its own, or guests, whose ids others may have: the cluster's tree takes the place of this one. */
    public List<String> problems() throws StartException {
        var problems = new ArrayList<String>();
        for (var file : List.of(NewCluster.file(home), NewCluster.key(home))) {
            if (Files.exists(file)) {
                problems.add(file + " is there already, so this node has a cluster; run 'pvecm leave' first");
            }
        }
        var guests = StreamSupport.stream(HomeTree.of(home).inodes().spliterator(), false)
                .map(entry -> GuestConfig.of(entry.path()))
                .filter(Objects::nonNull)
                .map(guest -> Integer.toString(guest.id()))
                .collect(Collectors.joining(", "));
        if (!guests.isEmpty()) {
            problems.add("there are guests here (" + guests
                    + "), whose ids others may have; save their configurations with 'quorate export', and remove them");
        }
        return problems;
    }

    /** All or nothing. */
    public void keep(String configuration, String key) throws IOException {
        var etc = Files.createDirectories(home.resolve("etc"));
        var folder = Files.createTempDirectory(
                etc, "joining", PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        try {
            var file = Files.writeString(folder.resolve(CONFIGURATION), configuration);
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
            if (!key.isEmpty()) {
                var secret = Files.write(folder.resolve(KEY), key.getBytes(ISO_8859_1));
                Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-------"));
            }
            forget();
            former().forgetWay();
            Files.move(folder, answer(), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            remove(folder);
            throw e;
        }
    }

    /**
     * Until when the cluster waits for this machine, by its name there; absent if it does so for ever. That is the last end in the file, as who
     * was invited before has an earlier one. What cannot be read was not written to its end, and is over.
     */
    private Optional<Map.Entry<String, Instant>> end() {
        try {
            return NodelistEdit.ends(CorosyncConf.read(answer().resolve(CONFIGURATION))).entrySet().stream()
                    .max(Map.Entry.comparingByValue());
        } catch (ConfigurationException e) {
            return Optional.of(Map.entry("", Instant.EPOCH));
        }
    }

    /** The machine stays what it was. */
    public void forget() throws IOException {
        remove(answer());
    }

    private static void remove(Path folder) throws IOException {
        for (var name : List.of(KEY, CONFIGURATION)) {
            Files.deleteIfExists(folder.resolve(name));
        }
        Files.deleteIfExists(folder);
    }

    /** Puts what waits into its place, if there is anything; what was there gets another name. */
    public void settle() throws StartException {
        if (Files.exists(answer()) || Files.exists(entry()) || former().isReturning()) {
            change("the files of the cluster cannot take their place", this::enter);
        }
    }

    private void enter() throws IOException {
        former().goOn();
        if (Files.exists(answer())) {
            var end = end();
            if (end.isPresent() && end.get().getValue().isBefore(Instant.now())) { // the cluster has taken it back
                former().bringBack(); // what was set aside already; without the answer nobody would look for it
                forget();
                return;
            }
            former().setAside(end.map(Map.Entry::getKey).orElse(""));
            Files.move(answer(), entry(), StandardCopyOption.ATOMIC_MOVE);
        }
        for (var name : List.of(KEY, CONFIGURATION)) { // the configuration is what a node looks for
            var file = entry().resolve(name);
            if (Files.exists(file)) {
                Files.move(file, home.resolve("etc").resolve(name), StandardCopyOption.ATOMIC_MOVE);
            }
        }
        Files.deleteIfExists(entry());
    }

    /**
     * For a node that cannot go on: if its cluster has never admitted it, the machine is what it was before it joined.
     *
     * @return whether it is, and so can start again
     */
    public boolean leave() throws StartException {
        try {
            var node = former().node();
            if (node.isEmpty()
                    || !NodelistEdit.ends(CorosyncConf.read(NewCluster.file(home)))
                            .containsKey(node.get())) {
                return false;
            }
        } catch (IOException | ConfigurationException e) {
            return false; // the reason why it cannot go on, perhaps
        }
        change("the files from before it joined cannot take their place again", former()::bringBack);
        return true;
    }

    private interface Change {
        void run() throws IOException;
    }

    private void change(String ifNot, Change change) throws StartException {
        var folders = new HomeFolders(home);
        folders.create();
        try (var _ = HomeLock.take(folders)) {
            change.run();
        } catch (IOException e) {
            throw StartException.environment(
                    home + ": " + ifNot + ": " + Reason.of(e) + "; it is tried again when the node starts");
        }
    }
}
