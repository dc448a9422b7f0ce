package org.quorate.cli.migrate;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;
import org.quorate.spi.store.StoreException;

/** The result of the preflight checks, and the steps of a migration with their undo actions. */
final class Plan {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    interface Action {
        void run() throws StartException, StoreException, IOException;
    }

    /** Returns why a wait must continue; an empty text ends it. */
    interface Obstacle {
        String get() throws StartException, StoreException, IOException;
    }

    private record Step(String description, Action action) {}

    private final List<String> errors = new ArrayList<>();
    private final List<String> missingPackage = new ArrayList<>();
    private final List<String> risks = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();
    private final Deque<Step> undo = new ArrayDeque<>();

    /** Records a problem that prevents the migration. */
    void error(String text) {
        errors.add(text);
    }

    /** Records a problem that the installation of the package {@code quorate} resolves. */
    void missingPackage(String text) {
        error(text);
        missingPackage.add(text);
    }

    /** Records a problem that {@code --force} overrides. */
    void risk(String text) {
        risks.add(text);
    }

    void warning(String text) {
        warnings.add(text);
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** Returns the problems that would remain with the package {@code quorate} installed. */
    List<String> obstaclesAfterInstallation() {
        var obstacles = new ArrayList<>(errors);
        obstacles.removeAll(missingPackage);
        obstacles.addAll(risks);
        return obstacles;
    }

    void step(String description, Action action) {
        steps.add(new Step(description, action));
    }

    /** Registers an action that runs if the current or a later step fails. A step calls this before the change that it undoes. */
    void onFailure(String description, Action action) {
        undo.push(new Step(description, action));
    }

    /** Prints the warnings, and throws all problems at once. */
    void check(boolean force) throws StartException {
        warnings.forEach(warning -> System.err.println("warning: " + warning));
        var problems = new ArrayList<>(errors);
        if (force) {
            risks.forEach(risk -> System.err.println("warning: " + risk));
        } else {
            risks.forEach(risk -> problems.add(risk + ", or use --force"));
        }
        if (!problems.isEmpty()) {
            problems.add("the preflight checks failed; nothing was changed");
            throw new StartException(StartException.ENVIRONMENT, problems);
        }
    }

    List<String> labels() {
        return IntStream.range(0, steps.size()).mapToObj(this::label).toList();
    }

    private String label(int index) {
        return (index + 1) + ". " + steps.get(index).description();
    }

    /** Runs the steps. After a failure, runs the undo actions in reverse order, and throws. */
    void execute() throws StartException {
        for (int i = 0; i < steps.size(); i++) {
            System.out.println(label(i));
            var failure = attempt(steps.get(i));
            if (!failure.isEmpty()) {
                var lines = new ArrayList<>(List.of("step " + (i + 1) + " failed: " + failure));
                lines.addAll(rollBack());
                throw new StartException(StartException.ENVIRONMENT, lines);
            }
        }
    }

    /** Stops at the first failure, because starting one stack while the other still runs would be worse. */
    private List<String> rollBack() {
        for (; !undo.isEmpty(); undo.pop()) {
            var step = undo.getFirst();
            System.out.println("undo: " + step.description());
            var failure = attempt(step);
            if (!failure.isEmpty()) {
                var lines =
                        new ArrayList<>(List.of("the undo failed: " + failure, "complete it by hand, in this order:"));
                undo.forEach(left -> lines.add("  " + left.description()));
                return lines;
            }
        }
        return List.of("all steps were undone");
    }

    private static String attempt(Step step) {
        try {
            step.action().run();
            return "";
        } catch (StartException | StoreException e) {
            return String.valueOf(e.getMessage());
        } catch (IOException e) {
            return IoErrors.withPath(e);
        } catch (RuntimeException e) {
            return e.toString();
        }
    }

    /** Polls until there is no obstacle. */
    static void await(String subject, Duration timeout, Obstacle obstacle)
            throws StartException, StoreException, IOException {
        long begun = System.nanoTime();
        for (var reason = obstacle.get(); !reason.isEmpty(); reason = obstacle.get()) {
            if (System.nanoTime() - begun >= timeout.toNanos()) {
                throw StartException.environment(
                        subject + " is not ready after " + timeout.toSeconds() + " s: " + reason);
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }
}
