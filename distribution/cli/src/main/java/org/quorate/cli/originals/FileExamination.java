package org.quorate.cli.originals;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import org.quorate.cli.transfer.Databases;
import org.quorate.health.Severity;
import org.quorate.health.files.OfflineFiles;
import org.quorate.provisioning.home.TreeItem;
import org.quorate.spi.files.FileCheck;
import org.quorate.spi.files.FileProblem;
import org.quorate.spi.store.StoreException;
import org.quorate.support.LocalFiles;

/** Examines the cluster file system. It reads a copy of the database, because the mount of a stalled pmxcfs would block. */
record FileExamination(Findings findings) {
    private static final String CHECK = "files";

    /** Problems that describe a limit of Quorate, and not an error in the file. */
    private static final Pattern OWN_LIMIT = Pattern.compile("Quorate|is not supported");

    /** The check of SSH keys would log its library's start. The field keeps the level, because loggers are weakly referenced. */
    private static final Logger SSH_LOG = Logger.getLogger("org.apache.sshd");

    /** Returns the contents by path; none if the database is missing or cannot be read. */
    Map<String, byte[]> read(Path database) {
        var files = new TreeMap<String, byte[]>();
        if (ConfigurationExamination.isClosed(database)) {
            findings.addNeedsRoot(CHECK, "the files in /etc/pve");
        } else if (Files.exists(database)) {
            try {
                for (var item : TreeItem.of(Databases.read(database))) {
                    var content = item.content();
                    if (content != null) {
                        files.put(item.path(), content);
                    }
                }
            } catch (StoreException e) {
                findings.addText(
                        CHECK,
                        e.isDamage() ? Severity.CRITICAL : Severity.WARNING,
                        "the files in /etc/pve are not examined: ",
                        String.valueOf(e.getMessage()),
                        "check the database");
            }
        }
        return files;
    }

    /**
     * Applies the checks that the bundles list in {@code META-INF/services}. No bundle is started.
     *
     * @param proxmox whether Proxmox VE interprets the files, also after a conversion
     */
    void check(Path distribution, Map<String, byte[]> files, boolean proxmox) throws IOException, InterruptedException {
        if (files.isEmpty()) {
            return;
        }
        SSH_LOG.setLevel(Level.SEVERE);
        var jars = new ArrayList<URL>();
        for (var jar : LocalFiles.list(distribution.resolve("system"))) {
            jars.add(jar.toUri().toURL());
        }
        try (var loader =
                new URLClassLoader(jars.toArray(URL[]::new), getClass().getClassLoader())) {
            var found = OfflineFiles.findings(
                    ServiceLoader.load(FileCheck.class, loader),
                    files,
                    problem -> !proxmox || concernsProxmox(problem));
            if (!proxmox) {
                findings.addAll(CHECK, found);
                return;
            }
            for (var finding : found) {
                boolean summary = finding.severity() == Severity.INFO;
                findings.add(
                        CHECK,
                        summary ? Severity.INFO : Severity.WARNING,
                        finding.message(),
                        summary
                                ? "resolve the listed problems first"
                                : "edit the file in /etc/pve, unless your release of Proxmox VE accepts the line");
            }
        }
    }

    private static boolean concernsProxmox(FileProblem problem) {
        return problem.severity() != Severity.INFO
                && !OWN_LIMIT.matcher(problem.message()).find();
    }
}
