package org.quorate.quorum.disk.sbd.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Parameter;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.quorum.disk.io.BlockDevice;
import org.quorate.quorum.disk.sbd.SbdDisk;
import org.quorate.quorum.disk.sbd.SbdFormat;
import org.quorate.quorum.disk.sbd.SbdHeader;
import org.quorate.quorum.disk.sbd.SbdMessage;
import org.quorate.quorum.disk.sbd.fence.NodeView;
import org.quorate.quorum.disk.sbd.fence.Sender;
import org.quorate.quorum.disk.sbd.reader.SbdNode;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;
import org.quorate.threads.Supervised;

/** Formats, lists and tests SBD devices. */
@Component(service = SbdCommands.class)
@GogoCommand(
        scope = "sbd",
        function = {"create", "list", "status", "test", "clear", "release"})
public final class SbdCommands {
    private static final String DEVICE = "path of the shared disk (default: the configured one)";

    /** Longer than a test waits for its answer. */
    private static final long TIMEOUT_SECONDS = 45;

    private final SbdNode node;

    private interface Operation {
        ProgramResult on(SbdDisk disk) throws IOException, InterruptedException;
    }

    /** Creates the commands. */
    @Activate
    public SbdCommands(@Reference SbdNode node) {
        this.node = node;
    }

    /** Formats a shared disk for SBD. */
    @Descriptor("Formats a shared disk for SBD; a quorum disk keeps its votes")
    @Audited
    public ProgramResult create(
            @Descriptor("overwrite data or existing slots")
                    @Parameter(
                            names = {"-f", "--force"},
                            presentValue = "true",
                            absentValue = "false")
                    boolean force,
            @Descriptor("the longest watchdog timeout of the nodes, in seconds (default: 15)")
                    @Parameter(names = "--watchdog", absentValue = "" + SbdHeader.DEFAULT_WATCHDOG_SECONDS)
                    String watchdog,
            @Descriptor("seconds that a sender waits (default: twice the watchdog timeout)")
                    @Parameter(names = "--msgwait", absentValue = "")
                    String msgwait,
            @Descriptor("path of the shared disk") String device)
            throws CommandFailedException, InterruptedException {
        var path = path(device);
        int watchdogSeconds = number("--watchdog", watchdog);
        int msgwaitSeconds = msgwait.isEmpty() ? 2 * watchdogSeconds : number("--msgwait", msgwait);
        return bounded(path, () -> {
            try (var opened = BlockDevice.open(path)) {
                var header = SbdHeader.create(opened.sectorBytes(), watchdogSeconds, msgwaitSeconds);
                if (!force) SbdFormat.checkUnused(opened);
                header.format(opened);
                return done("formatted %s for SBD: watchdog timeout %d s, msgwait %d s"
                        .formatted(path, watchdogSeconds, msgwaitSeconds));
            }
        });
    }

    /** Shows the header, the slots and their messages. */
    @Descriptor("Shows the header of an SBD device, its slots and their messages")
    public ProgramResult list(
            @Descriptor(DEVICE)
                    @Parameter(
                            names = {"-d", "--device"},
                            absentValue = "")
                    String device)
            throws CommandFailedException, InterruptedException {
        return withDisk(device, SlotList::of);
    }

    /** Shows the state of this node's reader. */
    @Descriptor("Shows whether SBD can fence this node")
    public ProgramResult status() {
        var state = node.status().map(status -> status.state().label()).orElse("off");
        var detail = node.status().map(status -> status.detail()).orElse("this node has no SBD device");
        return ProgramResult.of(0, state + ": " + detail + "\n", Map.of("state", state, "detail", detail));
    }

    /** Sends a test message, and waits for the answer. */
    @Descriptor("Sends a harmless message to a node, and waits until the node has read it")
    @Audited
    public ProgramResult test(
            @Descriptor(DEVICE)
                    @Parameter(
                            names = {"-d", "--device"},
                            absentValue = "")
                    String device,
            @Descriptor("node name") String target)
            throws CommandFailedException, InterruptedException {
        return withDisk(device, disk -> {
            new Sender(disk, new NodeView(node)).test(target);
            return done(target + " has read the test message");
        });
    }

    /** Empties a node's mailbox. */
    @Descriptor("Empties a node's mailbox; a fence action that is waiting for it fails")
    @Audited
    public ProgramResult clear(
            @Descriptor(DEVICE)
                    @Parameter(
                            names = {"-d", "--device"},
                            absentValue = "")
                    String device,
            @Descriptor("node name") String target)
            throws CommandFailedException, InterruptedException {
        return withDisk(device, disk -> {
            disk.send(disk.require(target), SbdMessage.NONE);
            return done("cleared the mailbox of " + target);
        });
    }

    /** Frees a slot. */
    @Descriptor("Frees a duplicate slot, or that of a removed node")
    @Audited
    public ProgramResult release(
            @Descriptor("free the slot even if its reader is armed")
                    @Parameter(
                            names = {"-f", "--force"},
                            presentValue = "true",
                            absentValue = "false")
                    boolean force,
            @Descriptor(DEVICE)
                    @Parameter(
                            names = {"-d", "--device"},
                            absentValue = "")
                    String device,
            @Descriptor("slot number, as sbd:list shows it") String number)
            throws CommandFailedException, InterruptedException {
        int index = number("the slot", number);
        return withDisk(device, disk -> {
            var slot = disk.slot(index);
            if (!slot.used()) throw new IOException("slot " + index + " is not in use; see 'sbd:list'");
            if (slot.armed().isPresent() && !force) {
                throw new IOException(
                        slot.node() + " is armed in slot " + index + "; if that node is gone, add --force");
            }
            disk.release(slot);
            return done("freed slot " + index + " of " + slot.node());
        });
    }

    private ProgramResult withDisk(String device, Operation operation)
            throws CommandFailedException, InterruptedException {
        var path = device.isEmpty()
                ? node.device().orElseThrow(() -> failure("this node has no SBD device; add --device PATH"))
                : path(device);
        return bounded(path, () -> {
            try (var disk = SbdDisk.open(BlockDevice::open, path)) {
                return operation.on(disk);
            }
        });
    }

    /** Uses a platform thread, because stalled storage blocks its caller and ignores interrupts. */
    private static ProgramResult bounded(Path path, Callable<ProgramResult> work)
            throws CommandFailedException, InterruptedException {
        var task = new FutureTask<>(work);
        Thread.ofPlatform().name("quorate-sbd-command").daemon().start(Supervised.logged(task));
        try {
            return task.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException _) {
            throw failure(path + " does not respond, and a write may still take effect; check the storage");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException || e.getCause() instanceof IllegalArgumentException) {
                throw failure(String.valueOf(e.getCause().getMessage()));
            }
            throw new IllegalStateException("cannot access " + path, e.getCause());
        } finally {
            task.cancel(true);
        }
    }

    private static Path path(String device) throws CommandFailedException {
        if (!device.matches("/\\P{Cntrl}+")) {
            throw failure("the device must be an absolute path, such as /dev/disk/by-id/NAME");
        }
        return Path.of(device);
    }

    private static int number(String name, String text) throws CommandFailedException {
        if (!text.matches("[0-9]{1,6}")) throw failure(name + " must be a whole number, not '" + text + "'");
        return Integer.parseInt(text);
    }

    private static ProgramResult done(String message) {
        return ProgramResult.of(0, message + "\n", Map.of("message", message));
    }

    private static CommandFailedException failure(String problem) {
        return new CommandFailedException("sbd: " + problem);
    }
}
