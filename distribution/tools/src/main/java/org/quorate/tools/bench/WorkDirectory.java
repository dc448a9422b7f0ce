package org.quorate.tools.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.input.IoErrors;
import org.quorate.launcher.FileTrees;
import org.quorate.launcher.StartException;
import org.quorate.tools.demo.DemoNode;

/**
 * The directory that holds the home directories of a run.
 *
 * @param temporary whether it is deleted after a successful run
 */
record WorkDirectory(Path path, boolean temporary) {
    private static final String DEFAULT_TIMERS = "defaults";
    private static final String SCALE = "scale";

    static WorkDirectory of(BenchOptions options) throws StartException {
        try {
            if (options.directory().isEmpty()) {
                return new WorkDirectory(Files.createTempDirectory("quorate-bench-"), true);
            }
            Path path = options.directory().get();
            if (Files.exists(new DemoNode(path, 1).home())
                    || Files.exists(path.resolve(DEFAULT_TIMERS))
                    || Files.exists(path.resolve(SCALE))) {
                throw StartException.environment(
                        path + " already contains nodes; choose another --dir, or remove it if its nodes are stopped");
            }
            return new WorkDirectory(Files.createDirectories(path), false);
        } catch (IOException e) {
            throw StartException.environment(
                    "cannot create the work directory: " + IoErrors.describe(e) + "; choose one with --dir");
        }
    }

    /**
     * Returns a separate directory per cluster, so that each starts with empty homes.
     *
     * @param replacement the number of earlier clusters with these timers in the repetition
     */
    Path homes(int repetition, Timers timers, int replacement) {
        Path parent = repetition == 1 ? path : path.resolve("repeat" + repetition);
        Path first = timers == Timers.TUNED ? parent : parent.resolve(DEFAULT_TIMERS);
        return replacement == 0 ? first : first.resolve("new" + replacement);
    }

    /** Returns the directory of a cluster of {@link ScalePart}, numbered within the run. */
    Path scaleHomes(int cluster) {
        return path.resolve(SCALE, Integer.toString(cluster));
    }

    /** Deletes the directory. All mounts below it must be unmounted first. */
    void delete() throws IOException {
        FileTrees.delete(path);
    }
}
