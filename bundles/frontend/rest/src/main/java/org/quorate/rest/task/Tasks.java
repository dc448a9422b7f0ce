package org.quorate.rest.task;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.Json;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.NodeHome;
import org.quorate.node.NodeIdentity;
import org.quorate.node.NodeProcess;
import org.quorate.status.ClusterStatus;

/**
 * The tasks of this node, each a process and a file in {@code log/tasks}. They go on while the node starts again, which some of them make it do.
 * The newest are told to all nodes, as Proxmox VE's services do it.
 */
@Component(service = Tasks.class)
public final class Tasks {
    /** Among the values of a node: a JSON array. */
    static final String VALUE = "tasklist";

    private static final int TOLD = 25;
    private static final int KEPT = 100;

    private final Path folder;
    private final NodeIdentity identity;
    private final NodeProcess programs;
    private final ClusterStatus status;

    /** Tells what there is. */
    @Activate
    public Tasks(
            @Reference NodeHome home,
            @Reference NodeIdentity identity,
            @Reference NodeProcess programs,
            @Reference ClusterStatus status) {
        this.folder = home.log().resolve("tasks");
        this.identity = identity;
        this.programs = programs;
        this.status = status;
        tell();
        newest().stream().filter(task -> task.end().isEmpty()).forEach(task -> tellAtEnd(task.name()));
    }

    /**
     * Runs {@code pvecm} for this node.
     *
     * @param subject what it is about
     * @param user who asked for it
     * @param input one line that it reads, a password perhaps
     * @return its name
     */
    public String start(String type, String subject, String user, List<String> words, String input) throws IOException {
        Files.createDirectories(folder);
        var file = Files.createTempFile(folder, ".starting", "");
        var program =
                programs.pvecm(words).redirectErrorStream(true).redirectOutput(Redirect.to(new File(file.toString())));
        program.environment().put("QUORATE_TASK", type);
        var process = program.start();
        try (var stdin = process.getOutputStream()) {
            stdin.write((input + "\n").getBytes(UTF_8));
        } catch (IOException e) {
            // it has ended without reading, and says why
        }
        long started = Task.started(process.toHandle());
        var name = new Upid(identity.name(), process.pid(), started, started, type, subject, user);
        Files.move(file, folder.resolve(name.toString()));
        forgetOld();
        tell();
        tellAtEnd(name);
        return name.toString();
    }

    private void forgetOld() throws IOException {
        for (var task : newest().stream().skip(KEPT).toList()) {
            Files.deleteIfExists(folder.resolve(task.name().toString()));
        }
    }

    private void tellAtEnd(Upid name) {
        Task.process(name).ifPresent(process -> process.onExit().thenRun(this::tell));
    }

    private void tell() {
        var list = Json.createArrayBuilder();
        newest().stream().limit(TOLD).forEach(task -> list.add(Json.createObjectBuilder(task.entry())));
        status.put(VALUE, list.build().toString().getBytes(UTF_8));
    }

    /** The last that was begun is first. */
    List<Task> newest() {
        if (Files.notExists(folder)) {
            return List.of();
        }
        try (var files = Files.list(folder)) {
            return files.flatMap(file -> Upid.of(file.getFileName().toString()).stream())
                    .flatMap(name -> task(name).stream())
                    .sorted(Comparator.comparingLong((Task task) -> task.name().start())
                            .reversed())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Absent if there is none, or not any more. */
    Optional<Task> task(Upid name) {
        try {
            return Optional.of(Task.of(name, folder.resolve(name.toString())));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** What it has said. */
    List<String> lines(Upid name) throws IOException {
        return Task.lines(folder.resolve(name.toString()));
    }
}
