package org.quorate.quorum.disk.sbd.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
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
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.operation.Alias;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Default;
import org.quorate.spi.operation.Lenient;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.ReadOnly;
import org.quorate.spi.rest.Field;
import org.quorate.threads.Supervised;

/** Formats, lists and tests SBD devices. */
@Component
public final class SbdOperations implements OperationProvider {
    private static final String DEVICE = "path of the shared disk (default: the configured one)";
    private static final int MAX_NUMBER = 999_999;

    /** Longer than a test waits for its answer. */
    private static final long TIMEOUT_SECONDS = 45;

    private final SbdNode node;

    private interface Action {
        ProgramResult on(SbdDisk disk) throws IOException, InterruptedException;
    }

    /** Creates the commands. */
    @Activate
    public SbdOperations(@Reference SbdNode node) {
        this.node = node;
    }

    @Operation("Format a shared disk for SBD.\nA quorum disk keeps its votes.")
    @Command("sbd create {device}")
    public ProgramResult create(
            @Field("overwrite data or existing slots") @Alias("f") boolean force,
            @Field(value = "the longest watchdog timeout of the nodes, in seconds", most = MAX_NUMBER)
                    @Default("" + SbdHeader.DEFAULT_WATCHDOG_SECONDS)
                    int watchdog,
            @Field(value = "seconds that a sender waits (default: twice the watchdog timeout)", most = MAX_NUMBER)
                    @Lenient
                    Optional<Integer> msgwait,
            @Field("path of the shared disk") @Lenient String device)
            throws CommandFailedException, InterruptedException {
        var path = path(device);
        int msgwaitSeconds = msgwait.orElse(2 * watchdog);
        return bounded(path, () -> {
            try (var opened = BlockDevice.open(path)) {
                var header = SbdHeader.create(opened.sectorBytes(), watchdog, msgwaitSeconds);
                if (!force) SbdFormat.checkUnused(opened);
                header.format(opened);
                return done("formatted %s for SBD: watchdog timeout %d s, msgwait %d s"
                        .formatted(path, watchdog, msgwaitSeconds));
            }
        });
    }

    @Operation("Show the header of an SBD device, its slots and their messages.")
    @Command("sbd list")
    @ReadOnly
    public ProgramResult list(@Field(DEVICE) @Alias("d") @Default("") @Lenient String device)
            throws CommandFailedException, InterruptedException {
        return withDisk(device, SlotList::of);
    }

    @Operation("Show whether SBD can fence this node.")
    @Command("sbd status")
    @ReadOnly
    public ProgramResult status() {
        var state = node.status().map(status -> status.state().label()).orElse("off");
        var detail = node.status().map(status -> status.detail()).orElse("this node has no SBD device");
        return ProgramResult.of(0, state + ": " + detail + "\n", Map.of("state", state, "detail", detail));
    }

    @Operation("Send a harmless message to a node, and wait until the node has read it.")
    @Command("sbd test {target}")
    public ProgramResult test(
            @Field(DEVICE) @Alias("d") @Default("") @Lenient String device, @Field("node name") String target)
            throws CommandFailedException, InterruptedException {
        return withDisk(device, disk -> {
            new Sender(disk, new NodeView(node)).test(target);
            return done(target + " has read the test message");
        });
    }

    @Operation("Empty a node's mailbox.\nA fence action that is waiting for it fails.")
    @Command("sbd clear {target}")
    public ProgramResult clear(
            @Field(DEVICE) @Alias("d") @Default("") @Lenient String device, @Field("node name") String target)
            throws CommandFailedException, InterruptedException {
        return withDisk(device, disk -> {
            disk.send(disk.require(target), SbdMessage.NONE);
            return done("cleared the mailbox of " + target);
        });
    }

    @Operation("Free a duplicate slot, or that of a removed node.")
    @Command("sbd release {number}")
    public ProgramResult release(
            @Field("free the slot even if its reader is armed") @Alias("f") boolean force,
            @Field(DEVICE) @Alias("d") @Default("") @Lenient String device,
            @Field(value = "slot number, as 'quorate sbd list' shows it", most = MAX_NUMBER) int number)
            throws CommandFailedException, InterruptedException {
        return withDisk(device, disk -> {
            var slot = disk.slot(number);
            if (!slot.used()) throw new IOException("slot " + number + " is not in use; see 'quorate sbd list'");
            if (slot.armed().isPresent() && !force) {
                throw new IOException(
                        slot.node() + " is armed in slot " + number + "; if that node is gone, add --force");
            }
            disk.release(slot);
            return done("freed slot " + number + " of " + slot.node());
        });
    }

    private ProgramResult withDisk(String device, Action action) throws CommandFailedException, InterruptedException {
        var path = device.isEmpty()
                ? node.device().orElseThrow(() -> failure("this node has no SBD device; add --device PATH"))
                : path(device);
        return bounded(path, () -> {
            try (var disk = SbdDisk.open(BlockDevice::open, path, node::formerNames)) {
                return action.on(disk);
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

    private static ProgramResult done(String message) {
        return ProgramResult.of(0, message + "\n", Map.of("message", message));
    }

    private static CommandFailedException failure(String problem) {
        return new CommandFailedException("sbd: " + problem);
    }
}
