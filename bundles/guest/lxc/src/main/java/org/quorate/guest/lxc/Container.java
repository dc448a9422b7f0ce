package org.quorate.guest.lxc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.filter.GuestPort;
import org.quorate.guest.GuestActivity;

/**
 * Controls the processes of one container. All state is in its directory and its control groups, so a new instance finds a container
 * that another one has started.
 */
final class Container {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(25);
    private static final long TICKS_PER_SECOND = 100;

    private final long id;
    private final Path lxcPath;
    private final Path directory;
    private final String cgroup;
    private final HostTools programs;
    private final Cgroups cgroups = Cgroups.ofMachine();

    Container(long id, Path lxcPath, HostTools programs) {
        this.id = id;
        this.lxcPath = lxcPath;
        this.programs = programs;
        directory = lxcPath.resolve(Long.toString(id));
        // The path distinguishes the nodes of one machine.
        cgroup = "quorate-"
                + UUID.nameUUIDFromBytes(lxcPath.toString().getBytes(UTF_8))
                        .toString()
                        .substring(0, 8) + "-ct" + id;
    }

    /** Starts LXC's monitor in the namespace where the volumes are mounted. It moves to a session and a control group of its own. */
    void launch(ContainerSettings settings, MountNamespace namespace, List<GuestPort> ports, boolean assignAddresses)
            throws IOException, InterruptedException {
        Files.createDirectories(directory);
        var placement = new LxcConfig.Placement(cgroup, MountNamespace.ROOT, directory.resolve("seccomp"), ports);
        Files.writeString(
                placement.seccomp(),
                LxcConfig.seccomp(settings, Files.readString(LxcConfig.DEFAULTS.resolve("common.seccomp"))));
        Files.writeString(
                directory.resolve("config"), LxcConfig.translate(settings, cgroups.host(), placement, assignAddresses));
        Files.writeString(directory.resolve("cmode"), settings.consoleMode());
        if (!settings.idMap().isPrivileged()) {
            // LXC refuses a path that the container's root user cannot enter.
            namespace.expose(lxcPath);
        }
        var log = directory.resolve("log");
        var pidFile = directory.resolve("pid");
        try {
            namespace
                    .programs()
                    .run(
                            START_TIMEOUT,
                            Path.of("/dev/null"),
                            command(
                                    "lxc-start",
                                    "--daemon",
                                    "--pidfile=" + pidFile,
                                    "--logfile=" + log,
                                    "--logpriority=" + (settings.has("debug") ? "DEBUG" : "ERROR")));
        } catch (InterruptedException e) {
            abort(namespace);
            throw e;
        } catch (IOException e) {
            abort(namespace);
            var errors = KernelFiles.read(log)
                    .lines()
                    .filter(line -> line.contains(" ERROR "))
                    .map(line -> line.replaceFirst("^.*?:\\d+ - ", ""))
                    .limit(4)
                    .collect(Collectors.joining("\n"));
            throw errors.isEmpty() ? e : new IOException("LXC reports: " + HostTools.oneLine(errors), e);
        }
        // LXC removes its file before the monitor exits, and so before the volumes are unmounted.
        var pid = KernelFiles.read(pidFile);
        if (pid.matches("[0-9]+")) {
            Files.writeString(
                    directory.resolve("monitor"), identity(Long.parseLong(pid)).orElse(""));
        }
    }

    /** Kills the monitor of a failed start, which may not yet, or no longer, be in its control group. */
    private static void abort(MountNamespace namespace) throws InterruptedException {
        var killed = new HashSet<>(namespace.processes());
        long start = System.nanoTime();
        while (!killed.isEmpty() && System.nanoTime() - start < EXIT_TIMEOUT.toNanos()) {
            killed.forEach(ProcessHandle::destroyForcibly);
            Thread.sleep(POLL_INTERVAL);
            killed.addAll(namespace.processes());
            killed.removeIf(process -> startTicks(process.pid()).isEmpty());
        }
    }

    /** Returns whether a process remains that can keep the volumes mounted. */
    boolean isRunning() {
        return monitor().isPresent()
                || !cgroups.processes(cgroup + Cgroups.MONITOR).isEmpty()
                || !cgroups.processes(cgroup).isEmpty();
    }

    Optional<GuestActivity> activity() {
        // Process 1 of a nested namespace has more IDs than that of the container.
        long depth = KernelFiles.read(Path.of("/proc/self/status"))
                .lines()
                .filter(line -> line.startsWith("NSpid:"))
                .flatMapToInt(String::chars)
                .filter(c -> c == '\t')
                .count();
        var isInit = Pattern.compile("(?m)^NSpid:(\t\\d+){" + depth + "}\t1$").asPredicate();
        var init = cgroups.processes(cgroup).stream()
                .filter(pid -> isInit.test(KernelFiles.read(pid, "status")))
                .findFirst();
        if (init.isEmpty()) {
            // The container reboots, or has halted and is still being unmounted.
            return isRunning()
                    ? Optional.of(new GuestActivity(monitor().orElse(0L), "unknown", Map.of()))
                    : Optional.empty();
        }
        long pid = init.get();
        var counters = cgroups.counters(cgroup);
        startTicks(pid)
                .ifPresent(ticks -> KernelFiles.sum(KernelFiles.read(Path.of("/proc/uptime")), "^(\\d+)")
                        .ifPresent(now -> counters.put("uptime", Math.max(0, now - ticks / TICKS_PER_SECOND))));
        var devices = KernelFiles.read(pid, "net/dev").replaceAll("(?m)^\\s*lo:.*", "");
        KernelFiles.sum(devices, ":\\s*(\\d+)").ifPresent(bytes -> counters.put("netin", bytes));
        KernelFiles.sum(devices, ":\\s*(?:\\d+\\s+){8}(\\d+)").ifPresent(bytes -> counters.put("netout", bytes));
        if (Files.exists(directory.resolve("own-file-system"))) {
            var root = new File("/proc/" + pid + "/root");
            counters.put("disk", Math.max(0, root.getTotalSpace() - root.getFreeSpace()));
        }
        return Optional.of(new GuestActivity(pid, cgroups.isFrozen(cgroup) ? "paused" : "running", counters));
    }

    /** Records that the usage of the root's file system is that of the container, which is not true of a directory. */
    void reportDiskUsage() throws IOException {
        Files.writeString(directory.resolve("own-file-system"), "");
    }

    void pause(boolean paused) throws IOException, InterruptedException {
        run(paused ? "lxc-freeze" : "lxc-unfreeze");
    }

    /** Sends init the signal to halt, and returns whether the container stopped in time. */
    boolean shutdown(Duration timeout) throws IOException, InterruptedException {
        try {
            if (cgroups.isFrozen(cgroup)) {
                pause(false);
            }
            if (isRunning()) {
                run("lxc-stop", "--nokill", "--nowait");
            }
        } catch (IOException e) {
            // The container may be halting by itself.
            if (!awaitExit(timeout.compareTo(COMMAND_TIMEOUT) < 0 ? timeout : COMMAND_TIMEOUT)) {
                throw e;
            }
        }
        if (!awaitExit(timeout)) {
            return false;
        }
        remove();
        return true;
    }

    /** Kills the container and removes its files. Does not depend on the monitor, which may be dead or stuck. */
    void kill() throws IOException, InterruptedException {
        if (isRunning()) {
            killGroup(cgroup);
            if (!awaitExit(Duration.ofSeconds(5))) {
                monitor().flatMap(ProcessHandle::of).ifPresent(ProcessHandle::destroyForcibly);
                killGroup(cgroup + Cgroups.MONITOR);
                killGroup(cgroup);
                if (!awaitExit(EXIT_TIMEOUT)) {
                    throw new IOException(
                            "processes of the control group " + cgroup + " do not exit; check the container's storage");
                }
            }
        }
        remove();
    }

    /** Returns the command that connects a terminal as {@code cmode} specifies. */
    List<String> terminal() {
        return switch (KernelFiles.read(directory.resolve("cmode"))) {
            case "shell" -> enter(List.of());
            case "console" -> programs.command(command("lxc-console", "--tty=0"));
            default -> programs.command(command("lxc-console"));
        };
    }

    /** Returns the command that runs a program in the container, or root's shell if there are no arguments. */
    List<String> enter(List<String> arguments) {
        var command = command("lxc-attach", "--clear-env", "--keep-var=TERM", "--set-var=HOME=/root", "--");
        command.addAll(arguments);
        return programs.command(command);
    }

    private void killGroup(String group) {
        cgroups.processes(group).forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
        cgroups.thaw(group);
    }

    private boolean awaitExit(Duration timeout) throws InterruptedException {
        long start = System.nanoTime();
        while (isRunning()) {
            if (Duration.ofNanos(System.nanoTime() - start).compareTo(timeout) >= 0) {
                return false;
            }
            Thread.sleep(POLL_INTERVAL);
        }
        return true;
    }

    private void remove() throws IOException {
        cgroups.remove(cgroup);
        if (Files.isDirectory(directory)) {
            try (var files = Files.walk(directory)) {
                for (var file : files.toList().reversed()) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    private Optional<Long> monitor() {
        var recorded = KernelFiles.read(directory.resolve("monitor"));
        return KernelFiles.sum(recorded, "^(\\d+) ").filter(pid -> identity(pid).equals(Optional.of(recorded)));
    }

    /** Identifies a live process, even after its ID has been reused or the machine has restarted. */
    private static Optional<String> identity(long pid) {
        return startTicks(pid)
                .map(ticks -> pid + " " + ticks + " " + KernelFiles.read(Path.of("/proc/sys/kernel/random/boot_id")));
    }

    /** Returns when a process started, in clock ticks since the boot; empty if it has exited. */
    private static Optional<Long> startTicks(long pid) {
        var stat = KernelFiles.read(pid, "stat");
        var fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
        return fields.length < 20 || fields[0].matches("[ZX]")
                ? Optional.empty()
                : Optional.of(Long.valueOf(fields[19]));
    }

    private void run(String program, String... options) throws IOException, InterruptedException {
        programs.run(COMMAND_TIMEOUT, Path.of("/dev/null"), command(program, options));
    }

    private List<String> command(String program, String... options) {
        var command = new ArrayList<>(List.of(program, "--lxcpath=" + lxcPath, "--name=" + id));
        command.addAll(List.of(options));
        return command;
    }
}
