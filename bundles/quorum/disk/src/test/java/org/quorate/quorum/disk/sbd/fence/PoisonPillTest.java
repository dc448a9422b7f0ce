package org.quorate.quorum.disk.sbd.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.spi.fence.AgentAction.OFF;
import static org.quorate.spi.fence.AgentAction.ON;
import static org.quorate.spi.fence.AgentAction.STATUS;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.config.FormerNames;
import org.quorate.quorum.disk.io.BlockDevice;
import org.quorate.quorum.disk.sbd.SbdDisk;
import org.quorate.quorum.disk.sbd.SbdHeader;
import org.quorate.quorum.disk.sbd.SbdMessage;
import org.quorate.quorum.disk.sbd.SbdMessage.Command;
import org.quorate.quorum.disk.sbd.SbdSlot;
import org.quorate.quorum.disk.sbd.reader.Identity;
import org.quorate.quorum.disk.sbd.reader.Peers.Peer;
import org.quorate.quorum.disk.sbd.reader.ReaderStatus;
import org.quorate.quorum.disk.sbd.reader.ReaderStatus.State;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;

/** The agent of n1 and the reader of n2 share a file. Waiting runs a step of the test instead. */
class PoisonPillTest implements Sender.Host {
    private static final AgentAnswer DONE = new AgentAnswer.Done();

    private Path path;
    private SbdDisk disk;
    private TestMachine n1;
    private TestMachine n2;
    private Peer peer = Peer.UNKNOWN;
    private OptionalLong ring = OptionalLong.of(8);
    private Runnable meanwhile = () -> n2.run();
    private Duration waited = Duration.ZERO;

    @BeforeEach
    void arm(@TempDir Path directory) throws IOException {
        path = Files.write(directory.resolve("disk"), new byte[1 << 20]);
        format();
        disk = SbdDisk.open(BlockDevice::open, path);
        n1 = new TestMachine(path, "n1", "c").run();
        n2 = new TestMachine(path, "n2", "c").run();
        assertThat(n2.status.state()).isEqualTo(State.ARMED);
    }

    @AfterEach
    void close() {
        disk.close();
    }

    @Test
    void aPillStopsTheMachineAndHoldsItUntilItIsUnfenced() throws Exception {
        int feeds = n2.feeds;
        assertThat(run(OFF, "n2")).isEqualTo(DONE);
        assertThat(n2.obeyed).containsExactly(Command.RESET);
        assertThat(n2.feeds).isEqualTo(feeds);
        assertThat(run(STATUS, "n2")).isEqualTo(new AgentAnswer.Power(false));
        n2.reboot();
        n2.restartProcess();
        assertThat(n2.status.state()).isEqualTo(State.FENCED);
        assertThat(n2.obeyed).isEmpty();
        assertThat(run(ON, "n2")).isEqualTo(DONE);
        assertThat(n2.run().status.state()).isEqualTo(State.ARMED);
    }

    @Override
    public FormerNames formerNames() {
        return n1.formerNames;
    }

    @Test
    void aRenamedNodeKeepsItsSlotAndItsPill() throws Exception {
        n1.formerNames = new FormerNames(Map.of("n2", "new"));
        n2.formerNames = n1.formerNames;
        assertThat(run(OFF, "new")).isEqualTo(DONE);
        assertThat(n2.obeyed).containsExactly(Command.RESET);

        n2.identity = new Identity("new", n2.identity.cluster(), n2.identity.boot());
        n2.reboot();
        assertThat(n2.status.state()).isEqualTo(State.FENCED);
        assertThat(disk.slots()).filteredOn(SbdSlot::used).map(SbdSlot::node).containsExactly("n1", "new");
        assertThat(run(ON, "n2")).isEqualTo(DONE);
        assertThat(n2.run().status.state()).isEqualTo(State.ARMED);
    }

    @Test
    void aHeldMachineObeysTheNextPill() throws Exception {
        run(OFF, "n2");
        n2.reboot();
        assertThat(run(OFF, "n2")).isEqualTo(DONE);
        assertThat(n2.obeyed).containsExactly(Command.RESET);
    }

    @Test
    void theWaitCoversTheRealWatchdogWhenMsgwaitIsTooShort() throws Exception {
        n2.timeoutSeconds = 60;
        n2.reboot();
        assertThat(n2.status.risk()).contains("120 s", "30 s");
        assertThat(new SbdAgent(this).waitTime(OFF, parameters("n2"))).hasSeconds(182);
        assertThat(run(OFF, "n2")).isEqualTo(DONE);
        assertThat(waited).hasSeconds(122);
    }

    @Test
    void aMachineThatLostTheDiskIsLeftToItsWatchdogEvenIfItsProcessStopsOrRestarts() throws Exception {
        int feeds = n2.feeds;
        n2.readable = false;
        assertThat(run(OFF, "n2")).isEqualTo(DONE);
        assertThat(n2.status.state()).isEqualTo(State.FAILING);
        n2.reader.stop();
        n2.restartProcess();
        assertThat(n2.feeds).isEqualTo(feeds);
        assertThat(n2.running).isTrue();
    }

    @Test
    void aRestartedProcessObeysBeforeItTouchesTheWatchdog() throws Exception {
        int feeds = n2.feeds;
        meanwhile = () -> {
            n2.restartProcess();
            meanwhile = () -> {};
        };
        assertThat(run(OFF, "n2")).isEqualTo(DONE);
        assertThat(n2.obeyed).containsExactly(Command.RESET);
        assertThat(n2.feeds).isEqualTo(feeds);
    }

    @Test
    void aMachineThatStopsItsReaderAfterThePillStillObeys() throws Exception {
        meanwhile = () -> n2.reader.stop();
        run(OFF, "n2");
        assertThat(n2.obeyed).containsExactly(Command.RESET);
        assertThat(n2.running).isTrue();
    }

    @Test
    void aMachineWithoutARunningWatchdogIsNotFenced() throws Exception {
        n2.reader.stop();
        assertThat(n2.running).isFalse();
        assertFails(OFF, "n2", "n2 is not armed");
        n2.restartProcess();
        n2.hasWatchdog = false;
        n2.reboot();
        assertFails(OFF, "n2", "n2 is not armed");
        assertFails(STATUS, "n2", "n2 is not armed");
        assertThat(disk.require("n2").message()).isEqualTo(SbdMessage.NONE);
    }

    @Test
    void aWatchdogThatCannotBeFedIsRetracted() throws Exception {
        n2.feedable = false;
        n2.reader.step();
        assertThat(n2.running).isFalse();
        assertFails(OFF, "n2", "n2 is not armed");
    }

    @Test
    void aReadOnlyDiskOrAnUnusableTimeoutArmsNothing() {
        n2.writable = false;
        n2.reboot();
        assertThat(n2.running).isFalse();
        n2.writable = true;
        n2.timeoutSeconds = 600;
        assertThat(n2.run().status.detail()).contains("600 s");
        assertThat(n2.running).isFalse();
    }

    @Test
    void theRecordOfAnEarlierBootDoesNotFenceAMachineThatRunsWithoutTheDisk() throws Exception {
        n2.readable = false;
        n2.reboot();
        peer = new Peer(false, n2.identity.boot().toString(), false);
        assertFails(OFF, "n2", "since it booted");
        peer = new Peer(true, "", false);
        assertFails(STATUS, "n2", "since it booted");
    }

    @Test
    void aMemberIsFencedOnlyIfItLeavesOrReboots() throws Exception {
        peer = new Peer(true, n2.identity.boot().toString(), true);
        assertFails(OFF, "n2", "still a cluster member");
        meanwhile = n2::reboot;
        assertThat(run(OFF, "n2")).isEqualTo(DONE);
    }

    @Test
    void aPillThatWasOverwrittenProvesNothing() throws Exception {
        meanwhile = () -> send("n2", Command.TEST);
        assertFails(OFF, "n2", "cleared or overwritten");
    }

    @Test
    void aNodeWithAPillOfItsOwnNeitherFencesNorUnfencesItself() throws Exception {
        assertThat(run(ON, "n1")).isEqualTo(DONE);
        send("n1", Command.RESET);
        n1.run();
        assertFails(OFF, "n2", "has itself been sent");
        assertFails(ON, "n1", "received 'reset'");
        assertFails(OFF, "n1", "cannot fence itself");
        assertThat(waited).isZero();
    }

    @Test
    void messagesOfTheProgramAreObeyedAndClearedAfterTheBoot() throws Exception {
        send("n2", Command.OFF);
        assertThat(n2.run().obeyed).containsExactly(Command.OFF);
        n2.reboot();
        assertThat(n2.status.state()).isEqualTo(State.ARMED);
        send("n2", Command.EXIT);
        assertThat(n2.run().running).isFalse();
        assertThat(disk.require("n2").message()).isEqualTo(SbdMessage.NONE);
    }

    @Test
    void aTestNeedsAnAnswer() throws Exception {
        new Sender(disk, this).test("n2");
        meanwhile = () -> {};
        assertThatThrownBy(() -> new Sender(disk, this).test("n2")).hasMessageContaining("did not answer");
    }

    @Test
    void duplicateAndForeignSlotsAreRefused() throws Exception {
        var stranger = new TestMachine(path, "n2", "other").run();
        assertThat(stranger.status.detail()).contains("another cluster");
        assertThat(stranger.running).isFalse();
        disk.claim("N2");
        assertFails(OFF, "n2", "slots 1 and 2");
        disk.release(disk.slot(2));
        assertThat(run(OFF, "n2")).isEqualTo(DONE);
        assertFails(OFF, "n3", "n3 has no slot");
    }

    @Test
    void aReaderArmsAgainAfterTheDiskWasFormatted() throws Exception {
        format();
        n2.reader.step();
        assertThat(n2.running).isFalse();
        assertThat(n2.run().status.state()).isEqualTo(State.ARMED);
    }

    @Test
    void aMachineWithAMajoritySurvivesAnOutageAfterWhichTheDiskIsANewDevice() {
        n2.majority = true;
        n2.readable = false;
        n2.pass(20);
        assertThat(n2.status.state()).isEqualTo(State.FAILING);
        n2.readable = true;
        n2.deviceNumber++;
        n2.pass(300);
        assertThat(n2.isReset()).isFalse();
        assertThat(n2.status.state()).isEqualTo(State.ARMED);
    }

    @Test
    void anExcludedMachineWithoutTheDiskIsFencedInTheUsualTime() throws Exception {
        n2.readable = false;
        meanwhile = () -> n2.pass(1);
        assertThat(run(OFF, "n2")).isEqualTo(DONE);
        assertThat(n2.isReset()).isTrue();
        assertThat(waited).hasSeconds(32);
    }

    /** The sender may be a forced minority, or the machine may leave its majority late. */
    @ParameterizedTest
    @ValueSource(ints = {1, 25, 31, 55, 1000})
    void aMachineThatKeepsItsMajorityIsResetBeforeItCountsAsFenced(int secondsWithMajority) throws Exception {
        n2.readable = false;
        ring = OptionalLong.empty();
        meanwhile = () -> {
            n2.majority = waited.toSeconds() <= secondsWithMajority;
            ring = n2.majority ? OptionalLong.empty() : OptionalLong.of(8);
            n2.pass(1);
        };
        assertThat(run(OFF, "n2")).isEqualTo(DONE);
        assertThat(n2.isReset()).isTrue();
        assertThat(waited).hasSeconds(Math.min(92, secondsWithMajority + 33));
    }

    @Test
    void aReadThatHangsThroughAnOutageDoesNotFeed() {
        n2.majority = true;
        n2.duringRead = () -> {
            n2.seconds += 10;
            n2.bridge();
            n2.seconds += 10;
        };
        n2.reader.step();
        assertThat(n2.fedSeconds).isEqualTo(10);
    }

    @Test
    void aMajorityDoesNotKeepAMachineAliveThatHasReadAPill() {
        n2.majority = true;
        send("n2", Command.RESET);
        n2.pass(15);
        assertThat(n2.isReset()).isTrue();
    }

    @Test
    void aSenderOfRelease020WaitsForTheOutageToo() throws Exception {
        int timeout = ByteBuffer.wrap(Files.readAllBytes(path)).getInt(3 * 512 + 136);
        assertThat(2 * timeout).isEqualTo(2 * 15 + 60);
    }

    private void format() throws IOException {
        try (var device = BlockDevice.open(path)) {
            SbdHeader.create(512).format(device);
        }
    }

    private void send(String node, Command command) {
        try {
            disk.send(disk.require(node), new SbdMessage(command, "admin", 0));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Map<String, String> parameters(String node) {
        return Map.of("device", path.toString(), "plug", node);
    }

    private AgentAnswer run(AgentAction action, String node) throws InterruptedException {
        return new SbdAgent(this).run(action, parameters(node), Duration.ofMinutes(5));
    }

    private void assertFails(AgentAction action, String node, String text) throws InterruptedException {
        assertThat(run(action, node))
                .isInstanceOfSatisfying(
                        AgentAnswer.Failed.class,
                        failed -> assertThat(failed.reason()).contains(text));
    }

    @Override
    public Identity identity() {
        return n1.identity;
    }

    @Override
    public Peer peer(String node) {
        return peer;
    }

    @Override
    public OptionalLong ringExcluding(String node) {
        return ring;
    }

    @Override
    public Optional<ReaderStatus> reader() {
        return Optional.of(n1.status);
    }

    @Override
    public void sleep(Duration time) {
        waited = waited.plus(time);
        meanwhile.run();
    }
}
