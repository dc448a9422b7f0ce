package org.quorate.tasks.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.node.NodeHome;
import org.quorate.node.NodeIdentity;
import org.quorate.node.NodeProcess;
import org.quorate.status.ClusterStatus;
import org.quorate.tasks.Cancellation;
import org.quorate.tasks.PublishedTask;
import org.quorate.tasks.Task;
import org.quorate.tasks.Tasks;
import org.quorate.tasks.Upid;
import org.quorate.threads.Supervised;

/** Runs tasks as child processes or threads, each of which writes to a file in {@code log/tasks}. */
@Component(service = Tasks.class)
public final class ProcessTasks implements Tasks {
    private static final String AUDIT = "Sys.Audit";
    private static final int PUBLISHED = 25;
    private static final int KEPT = 100;

    private final Path directory;
    private final NodeIdentity identity;
    private final NodeProcess programs;
    private final ClusterStatus status;
    private final Map<Upid, Cancellation> stoppable = new ConcurrentHashMap<>();

    /** Publishes the existing tasks and watches those that still run. */
    @Activate
    public ProcessTasks(
            @Reference NodeHome home,
            @Reference NodeIdentity identity,
            @Reference NodeProcess programs,
            @Reference ClusterStatus status) {
        this.directory = home.log().resolve("tasks");
        this.identity = identity;
        this.programs = programs;
        this.status = status;
        publish();
        newest().stream().filter(task -> task.end().isEmpty()).forEach(task -> publishOnExit(task.upid()));
    }

    @Override
    public String start(String type, String subject, String user, List<String> arguments, String input)
            throws IOException {
        Files.createDirectories(directory);
        var file = Files.createTempFile(directory, ".starting", "");
        var program = programs.pvecm(arguments)
                .redirectErrorStream(true)
                .redirectOutput(Redirect.to(new File(file.toString())));
        program.environment().put("QUORATE_TASK", type);
        var process = program.start();
        try (var stdin = process.getOutputStream()) {
            stdin.write((input + "\n").getBytes(UTF_8));
        } catch (IOException e) {
            // the process exited without reading; its log has the reason
        }
        long started = TaskLog.startTime(process.toHandle());
        var upid = new Upid(identity.name(), process.pid(), started, started, type, subject, user);
        Files.move(file, directory.resolve(upid.toString()));
        deleteOldLogs();
        publish();
        publishOnExit(upid);
        return upid.toString();
    }

    @Override
    public String run(String type, String subject, String user, Work work) throws IOException {
        deleteOldLogs();
        var task = ThreadTask.create(Files.createDirectories(directory), identity.name(), type, subject, user);
        var cancellation = new Cancellation();
        if (work instanceof Stoppable) {
            stoppable.put(task.upid(), cancellation);
        }
        publish();
        // A task can block in a file system. On a virtual thread, it would take one of the few carriers with it.
        Thread.ofPlatform().daemon().name("quorate-task").start(Supervised.logged(() -> {
            try {
                task.perform(work, cancellation);
            } finally {
                stoppable.remove(task.upid());
            }
            publish();
        }));
        return task.upid().toString();
    }

    @Override
    public Optional<String> stop(Task task, String user) {
        var cancellation = stoppable.get(task.upid());
        if (read(task.upid()).filter(now -> now.end().isEmpty()).isEmpty()) {
            return Optional.empty();
        }
        if (cancellation == null) {
            return Optional.of(
                    "this " + task.upid().type() + " task cannot be stopped, because it cannot undo its changes");
        }
        var refusal = cancellation.request(user);
        if (refusal.isEmpty()) {
            Thread.ofPlatform().daemon().name("quorate-task-stop").start(Supervised.logged(cancellation::interrupt));
        }
        return refusal.map(
                reason -> "this " + task.upid().type() + " task can no longer be stopped, because " + reason);
    }

    /** Goes by the exit time, because a task such as {@code migrateall} outlasts any number of later ones. */
    private void deleteOldLogs() throws IOException {
        var expired = newest().stream()
                .filter(task -> task.end().isPresent())
                .sorted(Comparator.comparing(task -> task.end().orElseThrow(), Comparator.reverseOrder()))
                .skip(KEPT)
                .toList();
        for (var task : expired) {
            Files.deleteIfExists(directory.resolve(task.upid().toString()));
        }
    }

    private void publishOnExit(Upid upid) {
        TaskLog.process(upid)
                .filter(process -> !process.equals(ProcessHandle.current()))
                .ifPresent(process -> process.onExit().thenRun(this::publish));
    }

    private void publish() {
        status.put(
                TaskList.KEY, TaskList.encode(newest().stream().limit(PUBLISHED).toList()));
    }

    @Override
    public List<Task> list(Caller caller) {
        return newest().stream().filter(task -> isVisible(task, caller)).toList();
    }

    @Override
    public Optional<Task> find(Upid upid, Caller caller) {
        // A UPID that was not parsed may contain a path.
        return Upid.parse(upid.toString()).flatMap(this::read).filter(task -> isVisible(task, caller));
    }

    private boolean isVisible(Task task, Caller caller) {
        return task.upid().user().equals(caller.getName()) || caller.may(AUDIT, "/nodes/" + identity.name());
    }

    @Override
    public List<String> log(Task task) throws IOException {
        var upid = Upid.parse(task.upid().toString()).orElseThrow(() -> new IOException("invalid UPID " + task.upid()));
        return TaskLog.lines(directory.resolve(upid.toString()));
    }

    @Override
    public List<PublishedTask> listCluster(Caller caller) {
        boolean all = caller.may(AUDIT, "/");
        return status.nodes().stream()
                .flatMap(node -> status.value(node.nodeId(), TaskList.KEY).stream())
                .flatMap(value -> TaskList.decode(value).stream())
                .filter(task -> all || task.user().equals(caller.getName()))
                .toList();
    }

    private List<Task> newest() {
        if (Files.notExists(directory)) {
            return List.of();
        }
        try (var files = Files.list(directory)) {
            return files.flatMap(file -> Upid.parse(file.getFileName().toString()).stream())
                    .flatMap(upid -> read(upid).stream())
                    .sorted(Comparator.comparingLong((Task task) -> task.upid().start())
                            .reversed())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Optional<Task> read(Upid upid) {
        try {
            return Optional.of(TaskLog.read(upid, directory.resolve(upid.toString())));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
