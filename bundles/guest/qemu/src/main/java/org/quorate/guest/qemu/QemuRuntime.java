package org.quorate.guest.qemu;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.guest.GuestActivity;
import org.quorate.guest.GuestConsole;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.GuestSpec;
import org.quorate.guest.qemu.config.Firmware;
import org.quorate.guest.qemu.config.Layout;
import org.quorate.guest.qemu.config.Tpm;
import org.quorate.guest.qemu.config.VmConfig;
import org.quorate.guest.qemu.replication.Exports;
import org.quorate.guest.qemu.replication.Overlays;
import org.quorate.spi.guest.BlockedDisk;
import org.quorate.spi.guest.GuestRuntime;
import org.quorate.tree.TreeException;

/** Runs the guests of type {@code qemu}. Keeps no state of its own. */
@Component(property = GuestRuntime.TYPE + "=qemu")
public final class QemuRuntime implements GuestRuntime {
    private static final List<String> SERIAL_PORTS = List.of("serial0", "serial1", "serial2", "serial3");
    private static final Duration MIN_MONITOR_TIMEOUT = Duration.ofSeconds(1);

    private final Machines machines;

    /** Creates the component. */
    @Activate
    public QemuRuntime(@Reference Machines machines) {
        this.machines = machines;
    }

    @Override
    public Optional<String> unavailable() {
        return Program.QEMU.locate().isPresent() ? Optional.empty() : Optional.of(Program.QEMU.missing());
    }

    @Override
    public Map<String, String> check(GuestSpec guest) {
        return new VmConfig(guest).problems();
    }

    @Override
    public Map<String, String> creationSettings() throws GuestException, InterruptedException {
        try {
            var version = unavailable().isEmpty() ? "creation-qemu=" + Machines.qemuVersion() + "," : "";
            return Map.of("meta", version + "ctime=" + Instant.now().getEpochSecond());
        } catch (IOException e) {
            throw new GuestException(Kind.FAILED, "cannot find the version of QEMU: " + e.getMessage(), e);
        }
    }

    @Override
    public Set<Long> running() throws GuestException {
        try {
            var running = new TreeSet<Long>();
            for (long id : machines.directories()) {
                machines.launched(id).ifPresent(_ -> running.add(id));
            }
            return running;
        } catch (IOException e) {
            throw new GuestException(Kind.FAILED, "cannot list the running VMs: " + e, e);
        }
    }

    @Override
    public Optional<GuestActivity> activity(long id) throws GuestException, InterruptedException {
        var process = process(id);
        if (process.isEmpty()) {
            return Optional.empty();
        }
        var activity = Counters.measure(process.get(), machines.files(id));
        return activity.state().equals("unknown") && process(id).isEmpty() ? Optional.empty() : Optional.of(activity);
    }

    @Override
    public void initialize(GuestSpec guest, String key, Consumer<String> log)
            throws GuestException, InterruptedException {
        var volume = guest.volumes().get(key);
        if (key.equals(Tpm.KEY) && volume != null) {
            try {
                TpmEmulator.check(volume);
            } catch (IOException e) {
                throw Machines.failed(guest.id(), "cannot create its TPM", e);
            }
        }
        if (!key.equals(Firmware.KEY) || volume == null) {
            return;
        }
        var config = new VmConfig(guest);
        if (config.problems().containsKey(key)) {
            throw new GuestException(
                    Kind.INVALID,
                    "VM " + guest.id() + ": " + key + ": " + config.problems().get(key));
        }
        try {
            log.accept(key + ": copied the UEFI variables from " + Images.writeVariables(config.firmware(), volume));
        } catch (IOException e) {
            throw Machines.failed(guest.id(), "cannot initialize the EFI disk", e);
        }
    }

    @Override
    public void requireInUse(GuestSpec guest, String key) throws GuestException, InterruptedException {
        try (var qmp = machines.monitor(guest.id())) {
            OpenDisks.require(qmp, machines.pid(guest.id()).orElse(0), guest, key);
        } catch (IOException e) {
            throw Machines.failed(guest.id(), "cannot use " + key, e);
        }
    }

    @Override
    public void resize(GuestSpec guest, String key, long bytes, Consumer<String> log)
            throws GuestException, InterruptedException {
        if (process(guest.id()).isEmpty()) {
            return;
        }
        try (var qmp = machines.monitor(guest.id())) {
            OpenDisks.require(qmp, machines.pid(guest.id()).orElse(0), guest, key);
            OpenDisks.requireNotLarger(qmp, key, bytes);
            // A snapshot would block the change. Its replication run or backup fails.
            Overlays.remove(qmp);
            Exports.activateDisks(qmp, machines.files(guest.id()));
            qmp.execute("block_resize", Map.of("node-name", Machines.blockNode(key), "size", bytes));
        } catch (IOException e) {
            throw Machines.failed(guest.id(), "cannot resize " + key, e);
        }
    }

    @Override
    public Optional<String> layout(GuestSpec guest) throws GuestException, InterruptedException {
        try {
            return machines.layouts().find(guest).map(Layout::id);
        } catch (TreeException | IOException e) {
            throw Machines.failed(guest.id(), "cannot read its hardware layout", e);
        }
    }

    @Override
    public void adoptLayout(GuestSpec guest, String layout) throws GuestException, InterruptedException {
        try {
            var known = Layout.of(layout).orElseThrow(() -> new IOException("it is unknown; upgrade this node"));
            machines.layouts().write(guest.id(), guest.settings(), known);
        } catch (TreeException | IOException e) {
            throw Machines.failed(guest.id(), "cannot record its hardware layout", e);
        }
    }

    @Override
    public void start(GuestSpec guest, Consumer<String> log) throws GuestException, InterruptedException {
        machines.launch(guest, Launch.running(), log);
    }

    @Override
    public boolean shutdown(long id, Duration timeout) throws GuestException, InterruptedException {
        long start = System.nanoTime();
        var process = process(id);
        if (process.isPresent()) {
            var limit = timeout.compareTo(MIN_MONITOR_TIMEOUT) < 0 ? MIN_MONITOR_TIMEOUT : timeout;
            try {
                if (!requestShutdown(machines.files(id), limit)) {
                    return false;
                }
            } catch (IOException _) {
                // QEMU is exiting or hangs; the wait distinguishes the two.
            }
            if (!process.get().awaitExit(timeout.minusNanos(System.nanoTime() - start))) {
                return false;
            }
        }
        machines.stop(id);
        return true;
    }

    /** Asks the guest agent, or else presses the power button. Returns false if the guest does not execute. */
    private static boolean requestShutdown(MachineFiles files, Duration limit)
            throws IOException, InterruptedException {
        try (var qmp = Qmp.connect(files.monitor(Monitor.CONTROL), limit)) {
            if (!qmp.status().equals("running")) {
                // A paused guest cannot react, and resuming it could run the copy that a migration left behind.
                return false;
            }
        }
        var wait = Collections.min(List.of(Agent.PING_TIMEOUT, limit.dividedBy(4)));
        try (var agent = Agent.connect(files, wait)) {
            agent.trigger("shutdown", wait);
        } catch (IOException _) {
            try (var qmp = Qmp.connect(files.monitor(Monitor.CONTROL), limit)) {
                qmp.execute("system_powerdown");
            }
        }
        return true;
    }

    @Override
    public void stop(long id) throws GuestException, InterruptedException {
        machines.stop(id);
    }

    @Override
    public void pause(long id, boolean paused) throws GuestException, InterruptedException {
        requireRunning(id);
        try (var qmp = machines.monitor(id)) {
            var state = qmp.status();
            if (state.contains("migrate")) {
                throw new GuestException(
                        Kind.CONFLICT, "VM " + id + " is in the state " + state + "; wait for its migration to end");
            }
            var held = machines.files(id).held();
            if (!paused) {
                Files.deleteIfExists(held);
            } else if (!Files.exists(held)) {
                Files.createFile(held);
            }
            qmp.execute(paused ? "stop" : state.equals("suspended") ? "system_wakeup" : "cont");
        } catch (IOException e) {
            throw Machines.failed(id, paused ? "cannot suspend" : "cannot resume", e);
        }
    }

    @Override
    public List<BlockedDisk> blockedDisks(long id) throws GuestException, InterruptedException {
        try {
            return new DiskErrors(machines.files(id)).blocked();
        } catch (IOException e) {
            throw Machines.failed(id, "cannot query its disks", e);
        }
    }

    @Override
    public boolean retryWrites(long id) throws GuestException, InterruptedException {
        try {
            return new DiskErrors(machines.files(id)).retry();
        } catch (IOException e) {
            throw Machines.failed(id, "cannot resume", e);
        }
    }

    @Override
    public void reset(long id) throws GuestException, InterruptedException {
        requireRunning(id);
        try (var qmp = machines.monitor(id)) {
            qmp.execute("system_reset");
        } catch (IOException e) {
            throw Machines.failed(id, "cannot reset", e);
        }
    }

    @Override
    public boolean changeMedium(GuestSpec guest, String key) throws GuestException, InterruptedException {
        var process = process(guest.id());
        var config = new VmConfig(guest);
        // A cloud-init volume is empty until the next start.
        if (process.isEmpty()
                || config.problems().containsKey(key)
                || config.cloudInitDrive().equals(Optional.of(key))) {
            return false;
        }
        try (var qmp = machines.monitor(guest.id())) {
            return Media.change(qmp, process.get().pid(), guest, key);
        } catch (IOException e) {
            throw Machines.failed(guest.id(), "cannot change the medium of " + key, e);
        }
    }

    @Override
    public GuestConsole console(long id, String kind, List<String> arguments) throws GuestException {
        if (kind.equals("display")) {
            return display(id);
        }
        if (!kind.equals("terminal")) {
            throw new GuestException(Kind.UNSUPPORTED, "VM " + id + " cannot be entered; use its serial terminal");
        }
        if (arguments.size() > 1 || !SERIAL_PORTS.containsAll(arguments)) {
            throw new GuestException(Kind.INVALID, "VM " + id + ": the port must be one of serial0 to serial3");
        }
        requireRunning(id);
        Stream<String> ports = arguments.isEmpty() ? SERIAL_PORTS.stream() : arguments.stream();
        var wanted = arguments.isEmpty() ? "serial0" : arguments.getFirst();
        return ports.map(machines.files(id)::serial)
                .filter(Files::exists)
                .findFirst()
                .map(GuestConsole.Socket::new)
                .orElseThrow(() -> new GuestException(
                        Kind.CONFLICT,
                        "VM " + id + " has no " + wanted + "; run 'qm set " + id + " --" + wanted
                                + " socket', then stop and start the VM"));
    }

    private GuestConsole display(long id) throws GuestException {
        requireRunning(id);
        var socket = machines.files(id).display();
        if (!Files.exists(socket)) {
            throw new GuestException(
                    Kind.CONFLICT,
                    "VM " + id + " has no display; use its serial terminal, or run 'qm set " + id
                            + " --vga std', then stop and start the VM");
        }
        return new GuestConsole.Socket(socket);
    }

    private void requireRunning(long id) throws GuestException {
        if (process(id).isEmpty()) {
            throw new GuestException(Kind.CONFLICT, "VM " + id + " is not running; start it first");
        }
    }

    private Optional<MachineProcess> process(long id) throws GuestException {
        try {
            return machines.launched(id);
        } catch (IOException e) {
            throw Machines.failed(id, "cannot find its process", e);
        }
    }
}
