package org.quorate.guest.lxc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.quorate.filter.Firewall;
import org.quorate.guest.GuestActivity;
import org.quorate.guest.GuestConsole;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestSpec;
import org.quorate.node.NodeHome;
import org.quorate.pve.edit.GuestFirewall;
import org.quorate.spi.guest.GuestRuntime;
import org.quorate.tree.ClusterTree;

/** Runs containers with LXC's programs. Keeps no state in memory, and does nothing until it is called. */
@Component(property = GuestRuntime.TYPE + "=lxc")
public final class LxcRuntime implements GuestRuntime {
    private final Path lxcPath;
    private final HostTools programs;

    /** Optional, so that running containers stay reachable while the cluster file system restarts. */
    @Reference(cardinality = ReferenceCardinality.OPTIONAL)
    private volatile @Nullable ClusterTree tree;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL)
    volatile @Nullable Firewall firewall;

    /** Creates the runtime of a node. */
    @Activate
    public LxcRuntime(@Reference NodeHome home) {
        this(home.run(), new HostTools(List.of()));
    }

    LxcRuntime(Path run, HostTools programs) {
        this.lxcPath = realPath(run).resolve("lxc");
        this.programs = programs;
    }

    /** LXC identifies a container by this path, so every spelling of the node's home must give the same one. */
    private static Path realPath(Path directory) {
        try {
            return directory.toRealPath();
        } catch (IOException _) {
            return directory.toAbsolutePath().normalize();
        }
    }

    @Override
    public Optional<String> unavailable() {
        return Prerequisites.missing();
    }

    @Override
    public Map<String, String> check(GuestSpec guest) {
        return new ContainerSettings(guest).problems();
    }

    @Override
    public Set<Long> running() {
        return KernelFiles.directories(lxcPath).stream()
                .map(directory -> String.valueOf(directory.getFileName()))
                .filter(name -> name.matches("[0-9]{1,18}"))
                .map(Long::valueOf)
                .filter(id -> container(id).isRunning())
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public Optional<GuestActivity> activity(long id) {
        return Files.isDirectory(lxcPath.resolve(Long.toString(id)))
                ? container(id).activity()
                : Optional.empty();
    }

    @Override
    public void initialize(GuestSpec guest, String key, Consumer<String> log)
            throws GuestException, InterruptedException {
        try {
            new ContainerVolumes(settings(guest)).initialize(key, programs, log);
        } catch (IOException e) {
            throw Failures.failed(guest.id(), "initialize " + key, e);
        }
    }

    @Override
    public void install(GuestSpec guest, Path template, Consumer<String> log)
            throws GuestException, InterruptedException {
        install(guest, template, Map.of(), log);
    }

    @Override
    public void install(GuestSpec guest, Path template, Map<String, String> credentials, Consumer<String> log)
            throws GuestException, InterruptedException {
        var settings = settings(guest);
        requireAvailable(guest.id());
        requireStopped(guest.id());
        var action = "unpack " + template;
        try (var namespace = MountNamespace.create(programs)) {
            var login = new Credentials(credentials);
            log.accept("unpacking " + template);
            Prerequisites.checkIds(settings.idMap(), namespace);
            var root = new ContainerVolumes(settings).mountForInstallation(namespace);
            Template.unpack(template.toAbsolutePath(), namespace, settings.idMap());
            action = "set the credentials of root";
            login.write(root);
        } catch (SettingException e) {
            throw Failures.of(GuestException.Kind.INVALID, guest.id(), String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw Failures.failed(guest.id(), action, e);
        }
    }

    @Override
    public void resize(GuestSpec guest, String key, long bytes, Consumer<String> log)
            throws GuestException, InterruptedException {
        boolean running = container(guest.id()).isRunning();
        if (!running) {
            requireStopped(guest.id());
        }
        try {
            // The volume has already grown, so a problem of another key must not prevent this.
            new ContainerVolumes(new ContainerSettings(guest)).grow(key, running, programs, log);
        } catch (IOException e) {
            throw Failures.failed(guest.id(), "grow the file system of " + key, e);
        }
    }

    @Override
    public void start(GuestSpec guest, Consumer<String> log) throws GuestException, InterruptedException {
        var settings = settings(guest);
        requireAvailable(guest.id());
        requireStopped(guest.id());
        var container = container(guest.id());
        boolean started = false;
        try {
            container.kill();
            launch(container, settings, log);
            started = true;
        } catch (IOException e) {
            throw Failures.failed(guest.id(), "start", e);
        } finally {
            if (!started) {
                cleanUp(container, log);
            }
        }
    }

    private void launch(Container container, ContainerSettings settings, Consumer<String> log)
            throws IOException, InterruptedException {
        if (settings.has("mknod") && !settings.idMap().isPrivileged()) {
            log.accept("features: mknod has no effect, because only a privileged container can create devices");
        }
        Prerequisites.checkBridges(settings.networks(), programs);
        var ports = NetworkDevice.firewallPorts(settings.guest().id(), settings.networks());
        new GuestFirewall(firewall, tree).attach(settings.guest().id(), ports);
        try (var namespace = MountNamespace.create(programs)) {
            Prerequisites.checkIds(settings.idMap(), namespace);
            var root = new ContainerVolumes(settings).mount(namespace);
            container.launch(settings, namespace, ports, !configure(settings, root, log));
        }
        var volume = settings.guest().volumes().get("rootfs");
        if (volume != null && !Files.isDirectory(volume.path())) {
            container.reportDiskUsage();
        }
    }

    /** Writes the container's system files, and returns whether they assign its addresses. */
    private static boolean configure(ContainerSettings settings, ContainerRoot root, Consumer<String> log)
            throws IOException {
        // Other containers may change a bind mount at any time, so writing to one is not safe.
        var etc = Path.of("/etc");
        boolean writable = settings.mounts().stream()
                .filter(mount -> mount.isRoot() || mount.path().startsWith(etc))
                .noneMatch(mount -> mount.readOnly() || mount.isBindMount());
        boolean addresses = false;
        if (!writable) {
            log.accept("/etc is not updated, because the root or a part of /etc is read-only or a bind mount");
        } else if (!settings.text("ostype", "").equals("unmanaged")) {
            try {
                SystemFiles.write(settings, root, KernelFiles.read(Path.of("/etc/resolv.conf")));
                addresses = NetworkFiles.write(settings, root);
            } catch (IOException e) {
                throw new IOException(
                        "cannot update /etc: " + Failures.describe(e)
                                + "; set ostype=unmanaged to start without the update",
                        e);
            }
        }
        for (var network : settings.networks()) {
            if (!addresses && network.ips().stream().anyMatch(ip -> ip.method().equals("dhcp"))) {
                log.accept("net" + network.index() + ": configure a DHCP client for " + network.name()
                        + " inside the container");
            }
        }
        return addresses;
    }

    private static void cleanUp(Container container, Consumer<String> log) {
        boolean interrupted = Thread.interrupted();
        try {
            container.kill();
        } catch (IOException e) {
            log.accept("cannot clean up after the failed start: " + Failures.describe(e));
        } catch (InterruptedException _) {
            interrupted = true;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public boolean shutdown(long id, Duration timeout) throws GuestException, InterruptedException {
        try {
            return container(id).shutdown(timeout);
        } catch (IOException e) {
            throw Failures.failed(id, "shut down", e);
        }
    }

    @Override
    public void stop(long id) throws GuestException, InterruptedException {
        try {
            container(id).kill();
        } catch (IOException e) {
            throw Failures.failed(id, "stop", e);
        }
    }

    @Override
    public void pause(long id, boolean paused) throws GuestException, InterruptedException {
        try {
            runningContainer(id).pause(paused);
        } catch (IOException e) {
            throw Failures.failed(id, paused ? "suspend" : "resume", e);
        }
    }

    @Override
    public GuestConsole console(long id, String kind, List<String> arguments) throws GuestException {
        if (kind.equals("enter")) {
            return new GuestConsole.Program(runningContainer(id).enter(arguments));
        }
        if (kind.equals("terminal") && arguments.isEmpty()) {
            return new GuestConsole.Program(runningContainer(id).terminal());
        }
        throw Failures.of(GuestException.Kind.INVALID, id, "no such console; use terminal without arguments, or enter");
    }

    private Container container(long id) {
        return new Container(id, lxcPath, programs);
    }

    private Container runningContainer(long id) throws GuestException {
        var container = container(id);
        if (!container.isRunning()) {
            throw Failures.of(GuestException.Kind.CONFLICT, id, "not running; start it first");
        }
        return container;
    }

    private void requireAvailable(long id) throws GuestException {
        var problem = unavailable();
        if (problem.isPresent()) {
            throw Failures.of(GuestException.Kind.UNSUPPORTED, id, problem.get());
        }
    }

    private void requireStopped(long id) throws GuestException {
        if (Cgroups.ofMachine().isRunByProxmox(id)) {
            throw Failures.of(
                    GuestException.Kind.CONFLICT, id, "Proxmox VE runs it on this machine; stop it there first");
        }
        if (container(id).isRunning()) {
            throw Failures.of(GuestException.Kind.CONFLICT, id, "already running");
        }
    }

    private static ContainerSettings settings(GuestSpec guest) throws GuestException {
        var settings = new ContainerSettings(guest);
        if (!settings.problems().isEmpty()) {
            throw Failures.of(
                    GuestException.Kind.INVALID,
                    guest.id(),
                    settings.problems().entrySet().stream()
                            .map(problem -> problem.getKey() + ": " + problem.getValue())
                            .collect(Collectors.joining("; ")));
        }
        return settings;
    }
}
