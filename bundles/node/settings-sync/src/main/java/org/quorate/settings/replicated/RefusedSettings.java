package org.quorate.settings.replicated;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.quorate.support.DurableFiles;
import org.quorate.support.Sha256;

/** The content that the health gate has refused, by PID. It is stored, because a starting plugin would otherwise receive it. Not thread safe. */
final class RefusedSettings {
    private static final System.Logger LOG = System.getLogger(RefusedSettings.class.getName());

    private final Path file;

    /** Each value has the form {@code DIGEST REASON}. */
    private final Properties entries = new Properties();

    private final Map<String, String> trials = new HashMap<>();

    private boolean unsaved;

    RefusedSettings(Path file) {
        this.file = file;
        if (Files.exists(file)) {
            try (var in = Files.newInputStream(file)) {
                entries.load(in);
            } catch (IOException | IllegalArgumentException _) {
                LOG.log(Level.WARNING, "{0} cannot be read; refused settings of plugins are applied again", file);
                entries.clear();
                unsaved = true;
            }
        }
    }

    private static String digest(Map<String, String> content) {
        return Sha256.hex(new TreeMap<>(content).toString().getBytes(UTF_8)) + " ";
    }

    void put(String pid, Map<String, String> content, String reason) {
        entries.setProperty(pid, digest(content) + reason);
        unsaved = true;
    }

    /** Refuses this content at the next start, unless {@link #endTrial} is called first. */
    void beginTrial(String pid, Map<String, String> content) {
        trials.put(pid, digest(content) + "the node stopped while it tested them");
        unsaved = true;
    }

    void endTrial(String pid) {
        unsaved |= trials.remove(pid) != null;
    }

    void remove(String pid) {
        unsaved |= entries.remove(pid) != null;
    }

    /** Returns whether this content was refused. Forgets the refusal of any other content. */
    boolean keepIfSame(String pid, Map<String, String> content) {
        if (entries.containsKey(pid) && entries.getProperty(pid, "").startsWith(digest(content))) {
            return true;
        }
        remove(pid);
        return false;
    }

    Map<String, String> reasons() {
        var reasons = new TreeMap<String, String>();
        entries.forEach((pid, entry) -> reasons.put((String) pid, ((String) entry).replaceFirst("^\\S* ", "")));
        return reasons;
    }

    void save() throws IOException {
        if (unsaved) {
            var stored = new Properties();
            stored.putAll(trials);
            stored.putAll(entries);
            DurableFiles.write(file, DurableFiles.PRIVATE, out -> stored.store(out, null));
            unsaved = false;
        }
    }
}
