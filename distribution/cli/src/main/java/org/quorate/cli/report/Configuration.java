package org.quorate.cli.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.quorate.cli.transfer.Databases;
import org.quorate.input.IoErrors;
import org.quorate.input.LimitedInput;
import org.quorate.launcher.FileTrees;
import org.quorate.spi.store.StoreException;

/** Selects and filters the configuration files of a report, and registers the node's secrets with the redactor. */
final class Configuration {
    private static final Pattern SETTINGS = Pattern.compile("(?:nodes/[^/]+/)?(?:priv/)?quorate/config/([^/]+)\\.json");
    private static final Pattern SECTIONS = Pattern.compile("ha/(resources|rules|groups)\\.cfg|status\\.cfg");
    private static final Pattern STATUS = Pattern.compile("ha/manager_status|nodes/[^/]+/lrm_status");
    private static final Pattern PRIVATE = Pattern.compile("(nodes/[^/]+/)?priv/.*|.*\\.(key|pw)");
    private static final Pattern PRIVATE_WITHOUT_SECRETS =
            Pattern.compile("priv/(authorized_keys|known_hosts|logins|lock/.*|merge-conflicts/.*(?<!\\.pw|\\.key))");

    /** A word of this length in a private file is taken for a key, a hash or a token. */
    private static final Pattern KEY_MATERIAL = Pattern.compile("[\\w+/=$.-]{16,}");

    private static final int MAX_PASSWORD_BYTES = 4096;

    private final Path home;
    private final Redactor redactor;
    private final ConfigFilter filter;
    private final List<String> notes;
    private final SortedMap<String, String> files = new TreeMap<>();

    /** @param notes receives what could not be read */
    Configuration(Path home, Redactor redactor, List<String> notes) {
        this.home = home;
        this.redactor = redactor;
        this.notes = notes;
        filter = new ConfigFilter(redactor);
    }

    /** Returns the filtered files by their names in the archive. */
    SortedMap<String, String> collect() throws IOException {
        include("etc/corosync.conf", filter::corosync);
        include("etc/quorate.features", text -> text.replaceAll("#.*", "")); // a comment may contain anything
        include("etc/quorate.json", text -> filter.settings(text, ""));
        for (var name : List.of("etc/authkey", "state/ssh_host_key")) {
            addSecrets(read(home.resolve(name)));
        }
        for (var file : FileTrees.children(home.resolve("deploy"))) {
            if (file.toString().endsWith(".cfg")) {
                filter.properties(read(file));
            }
        }
        try {
            for (var entry : Databases.read(home.resolve("db/config.db")).inodes()) {
                if (!entry.isDirectory()) {
                    addFromCluster(entry.path(), Redactor.text(entry.content()));
                }
            }
        } catch (StoreException e) {
            notes.add(
                    "the cluster file system cannot be read, so its secrets are recognized in the logs only by their form;"
                            + " review the logs before you share them (" + e.getMessage() + ")");
        }
        return files;
    }

    private void include(String name, UnaryOperator<String> lineFilter) {
        var text = read(home.resolve(name));
        if (!text.isEmpty()) {
            files.put(name, lineFilter.apply(text));
        }
    }

    private String read(Path file) {
        try {
            return Files.exists(file) ? Redactor.text(LimitedInput.bytes(file)) : "";
        } catch (IOException e) {
            notes.add(file + " cannot be read: " + IoErrors.describe(e));
            return "";
        }
    }

    private void addFromCluster(String path, String text) {
        var settings = SETTINGS.matcher(path);
        if (settings.matches() && PRIVATE.matcher(path).matches()) {
            filter.settings(text, ""); // registers the values; the file itself is left out
        } else if (PRIVATE.matcher(path).matches()) {
            if (!PRIVATE_WITHOUT_SECRETS.matcher(path).matches()) {
                addSecrets(text);
            }
        } else if (path.equals("corosync.conf")) {
            files.put("cluster/" + path, filter.corosync(text));
        } else if (path.equals("ha/fence.cfg") || path.equals("ha/fence.cfg.new")) {
            files.put("cluster/" + path, filter.fence(text));
        } else if (SECTIONS.matcher(path).matches()) {
            files.put("cluster/" + path, filter.sections(text));
        } else if (settings.matches()) {
            files.put("cluster/" + path, filter.settings(text, settings.group(1)));
        } else if (STATUS.matcher(path).matches()) {
            files.put("cluster/" + path, text);
        }
    }

    /** A private file is one password, or contains keys, hashes or tokens. */
    private void addSecrets(String text) {
        if (text.length() <= MAX_PASSWORD_BYTES) {
            redactor.add(text);
            redactor.add(text.strip());
            text.lines()
                    .findFirst()
                    .filter(line -> line.length() > 3 && !line.startsWith("-----"))
                    .ifPresent(redactor::add);
        }
        KEY_MATERIAL.matcher(text).results().forEach(word -> redactor.add(word.group()));
    }
}
