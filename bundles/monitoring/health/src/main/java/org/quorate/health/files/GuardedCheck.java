package org.quorate.health.files;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginFaultException;
import org.quorate.containment.PluginOrigin;
import org.quorate.spi.files.FileCheck;
import org.quorate.spi.files.FileProblem;

/** Calls a {@link FileCheck}, and contains its failures. Thread safe. */
final class GuardedCheck {
    private static final Duration PLUGIN_TIMEOUT = Duration.ofSeconds(2);

    private final FileCheck check;
    private final PluginOrigin origin;
    private @Nullable List<String> patterns;

    GuardedCheck(FileCheck check) {
        this.check = check;
        origin = PluginOrigin.of(check);
    }

    PluginOrigin origin() {
        return origin;
    }

    /** Returns the paths to check; none if a plugin fails to name them. Calls the check only once. */
    synchronized List<String> patterns() throws InterruptedException {
        if (patterns == null) {
            try {
                patterns = origin.builtIn()
                        ? check.files()
                        : PluginCalls.call(origin, "FileCheck.files", PLUGIN_TIMEOUT, () -> List.copyOf(check.files()));
            } catch (PluginFaultException reported) {
                patterns = List.of(); // the log and the check of the plugins have the fault
            }
        }
        return patterns;
    }

    boolean covers(String path) throws InterruptedException {
        return patterns().stream()
                .anyMatch(pattern -> WatchedFiles.glob(pattern).matcher(path).matches());
    }

    List<FileProblem> problems(String path, byte[] content) throws InterruptedException {
        try {
            return origin.builtIn()
                    ? check.check(path, content)
                    : PluginCalls.call(
                            origin, "FileCheck.check", PLUGIN_TIMEOUT, () -> List.copyOf(check.check(path, content)));
        } catch (PluginFaultException e) {
            return failed();
        } catch (RuntimeException | StackOverflowError e) {
            System.getLogger(GuardedCheck.class.getName())
                    .log(System.Logger.Level.ERROR, "the check of " + path + " failed; the node continues", e);
            return failed();
        }
    }

    /** Omits the exception's message, which may quote a private file. */
    private List<FileProblem> failed() {
        return List.of(FileProblem.warning(0, origin.name() + " failed to check the file; see the node's log"));
    }
}
