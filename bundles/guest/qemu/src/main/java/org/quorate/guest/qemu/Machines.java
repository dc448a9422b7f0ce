package org.quorate.guest.qemu;

import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.osgi.service.metatype.annotations.Option;
import org.quorate.events.EventLog;
import org.quorate.filter.Firewall;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.GuestSpec;
import org.quorate.guest.qemu.cloudinit.InstanceIds;
import org.quorate.guest.qemu.config.CommandLine;
import org.quorate.guest.qemu.config.Layout;
import org.quorate.guest.qemu.config.VmConfig;
import org.quorate.guest.qemu.layout.Layouts;
import org.quorate.node.NodeHome;
import org.quorate.pve.edit.GuestFirewall;
import org.quorate.support.LocalFiles;
import org.quorate.tree.ClusterTree;

/** Starts, finds and stops the QEMU processes of this node. Thread safe; the caller serializes the changes to one VM. */
@Component(service = Machines.class, configurationPid = Machines.PID)
@Designate(ocd = Machines.Config.class)
public final class Machines {
    static final String PID = "org.quorate.guest.qemu";

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Pattern VERSION = Pattern.compile("version ([0-9]+\\.[0-9]+\\.[0-9]+)");
    private static final Path PROXMOX_FILES = Path.of("/run/qemu-server");

    @ObjectClassDefinition(name = "Virtual machines")
    @interface Config {
        @AttributeDefinition(
                name = "Accelerator",
                description =
                        "How VMs that start from now on are executed. auto uses KVM if it works, and otherwise TCG.",
                options = {@Option(value = "auto"), @Option(value = "kvm"), @Option(value = "tcg")})
        String accelerator() default "auto";
    }

    private final Path directory;
    private final Taps taps;
    private final KvmProbe probe = new KvmProbe();
    private final boolean inNode;
    private volatile String setting;

    /** Optional, so that running VMs stay reachable while the cluster file system restarts. */
    @Reference(cardinality = ReferenceCardinality.OPTIONAL)
    private volatile @Nullable ClusterTree tree;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL)
    volatile @Nullable Firewall firewall;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL)
    private volatile @Nullable EventLog events;

    /** Creates the component. */
    @Activate
    public Machines(@Reference NodeHome home, Config config) {
        this(home.run(), Optional.empty(), true);
        configure(config);
    }

    /**
     * Creates an instance outside a node. It records no layouts, and boots each VM with that of Proxmox VE.
     *
     * @param accelerator if empty, KVM is used where it works
     */
    public static Machines standalone(Path run, Optional<Accelerator> accelerator) {
        return new Machines(run, accelerator, false);
    }

    private Machines(Path run, Optional<Accelerator> accelerator, boolean inNode) {
        this.inNode = inNode;
        directory = run.toAbsolutePath().resolve("qemu");
        taps = new Taps(directory.toString().hashCode());
        setting = accelerator
                .map(forced -> forced.name().toLowerCase(Locale.ROOT))
                .orElse("auto");
    }

    @Modified
    void configure(Config config) {
        setting = config.accelerator();
    }

    /** Returns the name of the block node that has a disk's format and content, for mirrors, exports and dirty bitmaps. */
    public static String blockNode(String key) {
        return CommandLine.blockNode(key);
    }

    /** Returns the paths of a VM, whether or not it runs. */
    public MachineFiles files(long id) {
        return new MachineFiles(directory.resolve(Long.toString(id)));
    }

    /** Returns the process ID of a VM; empty if it has no process. */
    public OptionalLong pid(long id) throws IOException {
        return MachineProcess.find(files(id).pid()).stream()
                .mapToLong(MachineProcess::pid)
                .findFirst();
    }

    /** Connects to the monitor for short use. Commands time out after 30 seconds. */
    public Qmp monitor(long id) throws IOException, InterruptedException {
        return monitor(id, Monitor.CONTROL);
    }

    /** Connects to a monitor. Commands time out after 30 seconds. */
    public Qmp monitor(long id, Monitor monitor) throws IOException, InterruptedException {
        return Qmp.connect(files(id).monitor(monitor), TIMEOUT);
    }

    /** Returns the hardware of a VM that has a process. Uses {@link Monitor#CONTROL}. */
    public Hardware hardware(long id) throws IOException, InterruptedException {
        try (var qmp = monitor(id)) {
            var type = (JsonString) qmp.execute("qom-get", Map.of("path", "/machine", "property", "type"));
            boolean kvm = qmp.execute("query-kvm").asJsonObject().getBoolean("enabled");
            var firmware = qmp
                    .execute("query-named-block-nodes", Map.of("flat", true))
                    .asJsonArray()
                    .getValuesAs(JsonObject.class)
                    .stream()
                    .filter(node -> node.getString("node-name").equals("flash-code"))
                    .mapToLong(node -> node.getJsonObject("image")
                            .getJsonNumber("virtual-size")
                            .longValue())
                    .findFirst();
            return new Hardware(
                    type.getString().replaceFirst("-machine$", ""),
                    kvm ? Accelerator.KVM : Accelerator.TCG,
                    layout(id).orElseThrow(() -> new IOException("its hardware layout is unknown; stop and start it")),
                    firmware);
        }
    }

    /** Returns the layout of a VM's process; empty if it has none, or if a later release has started it with an unknown layout. */
    public Optional<Layout> layout(long id) throws IOException {
        Optional<Layout> layout;
        try {
            layout = Layout.of(Files.readString(files(id).layout()).strip());
        } catch (NoSuchFileException _) {
            layout = Optional.of(Layout.RELEASE_0_2);
        }
        return pid(id).isPresent() ? layout : Optional.empty();
    }

    /** Returns the version of the installed QEMU, such as {@code 10.0.2}. */
    static String qemuVersion() throws IOException, InterruptedException {
        var output = Program.QEMU.run(List.of("--version"), TIMEOUT);
        return VERSION.matcher(output)
                .results()
                .map(result -> result.group(1))
                .findFirst()
                .orElseThrow(() -> new IOException("QEMU reports no version: " + output));
    }

    /**
     * Starts the process of a VM, and returns when its NICs are connected and its monitors respond. Nothing remains if this fails.
     *
     * @param log receives QEMU's warnings, and a line if the VM is emulated
     */
    public void launch(GuestSpec guest, Launch launch, Consumer<String> log)
            throws GuestException, InterruptedException {
        long id = guest.id();
        var config = new VmConfig(guest);
        if (!config.problems().isEmpty()) {
            throw new GuestException(
                    Kind.INVALID,
                    config.problems().entrySet().stream()
                            .map(problem -> problem.getKey() + ": " + problem.getValue())
                            .collect(Collectors.joining(". ", "VM " + id + " cannot start: ", "")));
        }
        var emulator = Program.emulator(config);
        if (emulator.locate().isEmpty()) {
            throw new GuestException(Kind.UNSUPPORTED, "VM " + id + " cannot start: " + emulator.missing());
        }
        try {
            requireStopped(id);
            var chosen = accelerator(config, launch, log);
            var layout = chooseLayout(guest, launch, log);
            stop(id);
            config.notes().forEach(log);
            if (config.cloudInitDrive().isPresent() && launch.mode() != Launch.Mode.INCOMING) {
                new CloudInitDrive(guest, config).write(instanceIds(), log);
            }
            try {
                files(id).create();
                new Launcher(guest, config, launch, files(id), taps, new GuestFirewall(firewall, tree), log)
                        .run(chosen, layout);
            } catch (IOException | InterruptedException | RuntimeException e) {
                discard(id, e);
                throw e;
            }
        } catch (IOException e) {
            throw failed(id, "cannot start", e);
        }
    }

    private Layout chooseLayout(GuestSpec guest, Launch launch, Consumer<String> log)
            throws IOException, InterruptedException {
        var incoming = launch.hardware().map(Hardware::layout);
        if (!inNode) {
            return incoming.orElse(Layout.PROXMOX);
        }
        return layouts().forLaunch(guest, incoming, log);
    }

    Layouts layouts() throws IOException {
        return new Layouts(requireTree(), events);
    }

    InstanceIds instanceIds() throws IOException {
        return new InstanceIds(inNode ? requireTree() : null);
    }

    private ClusterTree requireTree() throws IOException {
        var files = tree;
        if (files == null) {
            throw new IOException("the cluster file system is not available; try again");
        }
        return files;
    }

    private void requireStopped(long id) throws GuestException, IOException {
        if (launched(id).isPresent()) {
            throw new GuestException(Kind.CONFLICT, "VM " + id + " is already running on this node");
        }
        if (Files.isReadable(PROXMOX_FILES)
                && MachineProcess.find(PROXMOX_FILES.resolve(id + ".pid")).isPresent()) {
            throw new GuestException(
                    Kind.CONFLICT, "VM " + id + " is already running under Proxmox VE on this machine; stop it there");
        }
    }

    private Accelerator accelerator(VmConfig config, Launch launch, Consumer<String> log)
            throws IOException, InterruptedException {
        var required = launch.hardware().map(Hardware::accelerator);
        if (!config.kvm() || required.equals(Optional.of(Accelerator.TCG))) {
            return required.orElse(Accelerator.TCG);
        }
        var selected = setting;
        var problem = switch (selected) {
            case "auto" -> probe.problem();
            case "kvm" -> Optional.<String>empty();
            case "tcg" -> Optional.of("the setting accelerator is tcg");
            default ->
                throw new IOException(
                        "the setting accelerator of " + PID + " is '" + selected + "'; set it to auto, kvm or tcg");
        };
        if (problem.isEmpty()) {
            return Accelerator.KVM;
        }
        if (required.isPresent()) {
            throw new IOException("it runs with KVM, which this node cannot use: " + problem.get()
                    + "; migrate it offline, or to another node");
        }
        log.accept("KVM is not used: " + problem.get() + ". The VM is emulated with TCG, which is much slower");
        return Accelerator.TCG;
    }

    /** Removes a failed launch, even if the thread has been interrupted. */
    private void discard(long id, Exception failure) {
        boolean interrupted = Thread.interrupted();
        try {
            stop(id);
        } catch (GuestException e) {
            failure.addSuppressed(e);
        } catch (InterruptedException _) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops a VM that continues on another node. Its swtpm is killed, because an orderly exit could write to a shared volume. */
    public void discardCopy(long id) throws GuestException, InterruptedException {
        try {
            new TpmEmulator(files(id)).process().ifPresent(tpm -> tpm.handle().destroyForcibly());
        } catch (IOException e) {
            throw failed(id, "cannot stop its TPM", e);
        }
        stop(id);
    }

    /** Ends the process of a VM, if it has one, and deletes its files. Needs no monitor. */
    public void stop(long id) throws GuestException, InterruptedException {
        try {
            var process = MachineProcess.find(files(id).pid());
            if (process.isPresent()) {
                process.get().terminate();
            }
            var tpm = new TpmEmulator(files(id)).process();
            if (tpm.isPresent()) {
                tpm.get().terminate();
            }
            files(id).delete();
        } catch (IOException e) {
            throw failed(id, "cannot stop", e);
        }
    }

    /** Returns the process of a VM, unless its launch is in progress or ended with the node's process. Such a guest has never run. */
    Optional<MachineProcess> launched(long id) throws IOException {
        var files = files(id);
        return MachineProcess.find(files.pid()).filter(_ -> !Files.exists(files.incomplete()));
    }

    /** Returns the IDs of the VMs that have files, and may have a process. */
    List<Long> directories() throws IOException {
        return LocalFiles.names(directory)
                .filter(name -> name.matches("[0-9]{1,18}"))
                .map(Long::valueOf)
                .toList();
    }

    static GuestException failed(long id, String action, Exception cause) {
        var problem = cause instanceof FileSystemException ? cause.toString() : cause.getMessage();
        return new GuestException(Kind.FAILED, "VM " + id + ": " + action + ": " + problem, cause);
    }
}
