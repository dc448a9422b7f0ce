package org.quorate.tools.hasim;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.quorate.input.LimitedInput;

/** Reads the files of a scenario. Nothing is written. */
record ScenarioFiles(Path directory) {
    /** Reads a directory in the format of the regression cases, or a cluster file system, and appends steps. */
    static Scenario read(Path directory, List<String> moreSteps) throws ScenarioException {
        var files = new ScenarioFiles(directory);
        if (!Files.isDirectory(directory)) {
            throw new ScenarioException(directory.toString(), "not a directory; name a scenario or /etc/pve");
        }
        if (files.has(CaseReader.HARDWARE)) {
            return new CaseReader(files).read(moreSteps);
        }
        if (files.has("nodes")) {
            return new ClusterReader(files).read(moreSteps);
        }
        throw new ScenarioException(
                directory.toString(),
                "neither " + CaseReader.HARDWARE + " nor nodes/ exists; name a scenario, /etc/pve or a copy of it");
    }

    boolean has(String name) {
        return Files.exists(directory.resolve(name));
    }

    String place(String name) {
        return directory.resolve(name).toString();
    }

    /** Returns the text of a file; empty if it does not exist. */
    String text(String name) throws ScenarioException {
        try {
            return LimitedInput.text(directory.resolve(name));
        } catch (NoSuchFileException _) {
            return "";
        } catch (IOException e) {
            throw unreadable(name, e);
        }
    }

    JsonPart json(String name) throws ScenarioException {
        return JsonPart.parse(place(name), text(name));
    }

    /** Returns the sorted names in a directory; empty if it does not exist. */
    List<String> list(String name) throws ScenarioException {
        try (var entries = Files.list(directory.resolve(name))) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        } catch (NoSuchFileException _) {
            return List.of();
        } catch (IOException e) {
            throw unreadable(name, e);
        }
    }

    private ScenarioException unreadable(String name, IOException e) {
        return new ScenarioException(
                place(name),
                e instanceof AccessDeniedException
                        ? "permission denied; run the command as a user who can read it"
                        : "cannot be read: " + e.getMessage());
    }

    /** Returns the steps of {@code cmdlist}, followed by those of the command line. */
    List<List<Command>> steps(List<String> more, Set<String> nodes, Set<String> initial) throws ScenarioException {
        var services = new HashSet<>(initial);
        var steps = new ArrayList<List<Command>>();
        for (var step : json("cmdlist").elements("step")) {
            var texts = new ArrayList<String>();
            for (var command : step.elements("command")) {
                texts.add(command.text());
            }
            steps.add(Command.step(step.place(), texts, nodes, services));
        }
        for (var step : more) {
            var texts = List.of(step.split(";", -1)).stream()
                    .map(String::strip)
                    .filter(text -> !text.isEmpty())
                    .toList();
            steps.add(Command.step("--step", texts, nodes, services));
        }
        return steps;
    }
}
