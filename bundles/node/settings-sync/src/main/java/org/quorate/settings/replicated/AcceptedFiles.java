package org.quorate.settings.replicated;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.support.DurableFiles;

/**
 * The last valid content of the settings files that concern this node. A copy on disk serves the plugins that start before the cluster file
 * system, such as transports. Not thread safe.
 */
final class AcceptedFiles {
    private static final System.Logger LOG = System.getLogger(AcceptedFiles.class.getName());

    /** Refuses a value in a public file. */
    interface Check {
        void run(String pid, String key, Object value) throws BadSettingsException;
    }

    private final Path copy;
    private final Properties texts = new Properties();
    private final Map<String, Layer> layers = new TreeMap<>();
    private final Map<String, Finding> refused = new TreeMap<>();
    private boolean unsaved;

    AcceptedFiles(Path copy) {
        this.copy = copy;
        if (Files.exists(copy)) {
            try (var in = Files.newInputStream(copy)) {
                texts.load(in);
                for (var path : texts.stringPropertyNames()) {
                    layers.put(path, layer(path, texts.getProperty(path)));
                }
            } catch (IOException | BadSettingsException | RuntimeException _) {
                LOG.log(Level.WARNING, "{0} cannot be read; it will be restored from the cluster file system", copy);
                texts.clear();
                layers.clear();
                unsaved = true;
            }
        }
    }

    private AcceptedFiles(AcceptedFiles original) {
        copy = original.copy;
        texts.putAll(original.texts);
        layers.putAll(original.layers);
    }

    /** Returns what {@link #update} would result in. The result must not be saved. */
    AcceptedFiles preview(Map<String, String> files, Check check) {
        var preview = new AcceptedFiles(this);
        preview.update(files, check);
        return preview;
    }

    /** Returns the accepted content by path. */
    Map<String, String> texts() {
        return texts.stringPropertyNames().stream().collect(Collectors.toMap(path -> path, texts::getProperty));
    }

    private static Layer layer(String path, String bytes) throws BadSettingsException {
        if (!SettingsFolder.isPid(Scope.pid(path))) {
            throw new BadSettingsException("is not named after a PID");
        }
        return new Layer(
                Scope.of(path).node().isPresent() ? Layer.Source.NODE : Layer.Source.CLUSTER,
                path,
                SettingsFile.parse(bytes.getBytes(ISO_8859_1)));
    }

    /** Takes the current content by path, with one character per byte. An empty file is being written, and changes nothing. */
    void update(Map<String, String> files, Check check) {
        refused.clear();
        unsaved |= texts.keySet().retainAll(files.keySet());
        layers.keySet().retainAll(files.keySet());
        files.forEach((path, text) -> {
            try {
                if (!text.isEmpty() && !text.equals(texts.getProperty(path))) {
                    layers.put(path, checked(layer(path, text), check));
                    texts.setProperty(path, text);
                    unsaved = true;
                }
            } catch (BadSettingsException e) {
                refused.put(
                        path,
                        Finding.ofCluster(
                                Severity.WARNING,
                                path + ": " + e.getMessage() + "; the previous settings stay active",
                                "correct the file"));
            }
        });
    }

    /** An edit by hand applies as a whole or not at all. The command has checked a private file, which may have keys for a later version. */
    private Layer checked(Layer layer, Check check) throws BadSettingsException {
        var previous = layers.get(layer.place());
        for (var entry : layer.values().entrySet()) {
            if (layer.isPublic()
                    && (previous == null
                            || !Objects.deepEquals(previous.values().get(entry.getKey()), entry.getValue()))) {
                check.run(Scope.pid(layer.place()), entry.getKey(), entry.getValue());
            }
        }
        return layer;
    }

    void save() throws IOException {
        if (unsaved) {
            DurableFiles.write(copy, DurableFiles.PRIVATE, out -> texts.store(out, null));
            unsaved = false;
        }
    }

    List<String> pids() {
        return Stream.concat(layers.keySet().stream(), refused.keySet().stream())
                .map(Scope::pid)
                .toList();
    }

    /** Returns the layers of a PID by ascending precedence. */
    List<Layer> layers(String pid) {
        return layers.values().stream()
                .filter(layer -> Scope.pid(layer.place()).equals(pid))
                .sorted(Comparator.comparing(Layer::source).thenComparing(layer -> !layer.isPublic()))
                .toList();
    }

    List<Finding> problems(String pid) {
        return refused.entrySet().stream()
                .filter(entry -> Scope.pid(entry.getKey()).equals(pid))
                .map(Map.Entry::getValue)
                .toList();
    }
}
