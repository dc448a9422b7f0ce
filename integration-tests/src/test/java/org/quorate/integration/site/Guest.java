package org.quorate.integration.site;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.quorate.integration.corosync.Command.Answer;
import org.quorate.integration.nodes.Await;

/** A Linux VM that writes and verifies its disks all the time. It is reached over the management network, on whichever node it runs. */
public final class Guest {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int NO_REPLY = 255;

    private final Site site;
    private final int id;

    Guest(Site site, int id) {
        this.site = site;
        this.id = id;
    }

    public int id() {
        return id;
    }

    public String address() {
        return Network.MANAGEMENT.address(id);
    }

    /** Runs a command in the guest's busybox shell. It must succeed. */
    public String run(String command) {
        var answer = attempt(command);
        if (answer.exitCode() != 0) {
            throw new AssertionError(
                    "guest %d: '%s' exited with %d:\n%s".formatted(id, command, answer.exitCode(), answer.output()));
        }
        return answer.output();
    }

    /** Returns the writer's status, or throws {@link IllegalStateException} if the guest does not write yet or is unreachable. */
    public WriterStatus status() {
        return WriterStatus.parse(attempt(WriterStatus.COMMAND).output());
    }

    /** Reads the 48 MiB of the first disk that the guest never changes, and returns their checksum. */
    public String imageChecksum() {
        return run("set -o pipefail; dd if=/run/boot-disk bs=1M count=48 iflag=direct 2>/dev/null | md5sum");
    }

    /** Waits until the guest has written more and has verified every block after this call. The caller checks the result for errors. */
    public WriterStatus awaitProgress() {
        var before = await("writes", _ -> true);
        // The scan that is under way began before this call.
        return await("makes progress", now -> now.writes() > before.writes() && now.scans() > before.scans() + 1);
    }

    private WriterStatus await(String what, Predicate<WriterStatus> condition) {
        var last = new AtomicReference<WriterStatus>();
        Await.within(TIMEOUT, "guest " + id + " " + what, () -> {
            var status = status();
            last.set(status);
            return condition.test(status);
        });
        return Objects.requireNonNull(last.get());
    }

    /** Tries one node after another, because some may be off or cut from the management network. */
    private Answer attempt(String command) {
        var answer = new Answer(NO_REPLY, "no node is on");
        for (var node : site.nodes()) {
            if (answer.exitCode() == NO_REPLY && node.isOn()) {
                answer = node.attemptQuietly("/opt/site/guest-run " + id + " " + Scripts.quote(command));
            }
        }
        return answer;
    }
}
