package org.quorate.quorum.disk.sbd.fence;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.quorate.config.FormerNames;
import org.quorate.quorum.disk.io.BlockDevice;
import org.quorate.quorum.disk.sbd.ReaderRecord;
import org.quorate.quorum.disk.sbd.SbdMessage;
import org.quorate.quorum.disk.sbd.reader.Identity;
import org.quorate.quorum.disk.sbd.reader.MailboxReader;
import org.quorate.quorum.disk.sbd.reader.ReaderStatus;
import org.quorate.spi.watchdog.Watchdog;

/** A machine with a real reader, a recording watchdog, and a disk connection that can fail. */
final class TestMachine implements MailboxReader.Host, Watchdog {
    final List<SbdMessage.Command> obeyed = new ArrayList<>();
    ReaderStatus status = new ReaderStatus(ReaderStatus.State.STARTING, "", "");
    Identity identity;
    FormerNames formerNames = FormerNames.NONE;
    MailboxReader reader;
    int timeoutSeconds = 15;
    int feeds;
    boolean running;
    boolean hasWatchdog = true;
    boolean feedable = true;
    boolean readable = true;
    boolean writable = true;
    boolean majority;
    long seconds;
    long fedSeconds;

    /** Runs inside the next read, after its data were fetched. */
    Runnable duringRead = () -> {};

    /** Connections that were opened under another number fail. */
    int deviceNumber;

    private final Path path;

    TestMachine(Path path, String node, String cluster) {
        this.path = path;
        identity = new Identity(node, ReaderRecord.clusterId(cluster), UUID.randomUUID());
        reader = newReader();
    }

    private MailboxReader newReader() {
        return new MailboxReader(
                file -> new Connection(BlockDevice.open(file)), path, identity, Duration.ofSeconds(60), this);
    }

    /** Takes enough steps to claim a slot, arm, and read the mailbox. */
    TestMachine run() {
        for (int i = 0; i < 3; i++) reader.step();
        return this;
    }

    void restartProcess() {
        reader = newReader();
        run();
    }

    void reboot() {
        running = false;
        obeyed.clear();
        identity = new Identity(identity.node(), identity.cluster(), UUID.randomUUID());
        restartProcess();
    }

    @Override
    public Watchdog watchdog() throws IOException {
        if (!hasWatchdog) throw new IOException("no watchdog");
        return this;
    }

    @Override
    public void obey(SbdMessage pill) {
        obeyed.add(pill.command());
    }

    @Override
    public void report(ReaderStatus next) {
        status = next;
    }

    @Override
    public FormerNames formerNames() {
        return formerNames;
    }

    @Override
    public boolean hasMajority() {
        return majority;
    }

    @Override
    public long nanos() {
        return Duration.ofSeconds(seconds).toNanos();
    }

    /** Lets both threads of the reader run for a time, or until the watchdog expires. */
    void pass(int duration) {
        for (int i = 0; i < duration && !isReset(); i++) {
            seconds++;
            reader.step();
            bridge();
        }
    }

    void bridge() {
        try {
            reader.bridge();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean isReset() {
        return seconds - fedSeconds >= timeoutSeconds;
    }

    @Override
    public Duration timeout() {
        return Duration.ofSeconds(timeoutSeconds);
    }

    @Override
    public void start() {
        running = true;
        feeds++;
    }

    @Override
    public void feed() throws IOException {
        if (!feedable) throw new IOException("cannot feed");
        fedSeconds = seconds;
        feeds++;
    }

    @Override
    public void stop() {
        running = false;
    }

    private final class Connection implements BlockDevice {
        private final BlockDevice device;
        private final int number = deviceNumber;

        Connection(BlockDevice device) {
            this.device = device;
        }

        @Override
        public String name() {
            return device.name();
        }

        @Override
        public int sectorBytes() {
            return device.sectorBytes();
        }

        @Override
        public long sectors() {
            return device.sectors();
        }

        @Override
        public byte[] read(long firstSector, int count) throws IOException {
            if (!readable || number != deviceNumber) throw new IOException("cannot read");
            var data = device.read(firstSector, count);
            var action = duringRead;
            duringRead = () -> {};
            action.run();
            return data;
        }

        @Override
        public void write(long firstSector, byte[] data) throws IOException {
            if (!readable || !writable) throw new IOException("cannot write");
            device.write(firstSector, data);
        }

        @Override
        public void close() {
            device.close();
        }
    }
}
