package org.quorate.firewall.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.quorate.support.DurableFiles;

/**
 * The outcome of past changes, which survives a restart. It holds the files and not the compiled rules, so that the automatic rules always
 * follow the current corosync.conf.
 *
 * @param accepted the last files that did not cut the node off
 * @param rejected the files that did, if {@code reason} is not empty
 */
record Verdicts(HostFiles accepted, HostFiles rejected, String reason) {
    static Verdicts accept(HostFiles files) {
        return new Verdicts(files, HostFiles.NONE, "");
    }

    boolean rejects(HostFiles files) {
        return !reason.isEmpty() && rejected.equals(files);
    }

    static Verdicts read(Path file) throws IOException {
        var values = new Properties();
        try (var in = Files.newInputStream(file)) {
            values.load(in);
        } catch (NoSuchFileException _) {
            return accept(HostFiles.NONE);
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " is corrupt and must be deleted", e);
        }
        return new Verdicts(files(values, "accepted"), files(values, "rejected"), values.getProperty("reason", ""));
    }

    private static HostFiles files(Properties values, String key) {
        return new HostFiles(values.getProperty(key + ".cluster", ""), values.getProperty(key + ".host", ""));
    }

    void write(Path file) throws IOException {
        var values = new Properties();
        values.putAll(Map.of(
                "accepted.cluster",
                accepted.cluster(),
                "accepted.host",
                accepted.host(),
                "rejected.cluster",
                rejected.cluster(),
                "rejected.host",
                rejected.host(),
                "reason",
                reason));
        DurableFiles.write(file, out -> values.store(out, null));
    }
}
