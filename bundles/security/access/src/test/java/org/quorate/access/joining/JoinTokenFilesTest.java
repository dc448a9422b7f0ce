package org.quorate.access.joining;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.access.JoinTokens.Step;
import org.quorate.plugin.kit.MemoryTree;

class JoinTokenFilesTest {
    private final MemoryTree memory = new MemoryTree();
    private Instant now = Instant.ofEpochSecond(1_800_000_000);
    private final JoinTokenFiles tokens = new JoinTokenFiles(memory, () -> now);

    @Test
    @SuppressWarnings("deprecation")
    void aTokenIsForOneNodeAndEnds() throws Exception {
        var token = tokens.issue(Duration.ofMinutes(10));
        var other = tokens.issue(Duration.ofMinutes(30));
        assertThat(memory.files().get("priv/join-tokens")).asString(UTF_8).doesNotContain(token.text());
        tokens.redeem(token.text(), "n2");
        tokens.redeem(token.text(), "n2");
        assertThatThrownBy(() -> tokens.redeem(token.text(), "n3")).hasMessageContaining("was used by n2");
        tokens.redeem(other.text(), "n3");
        now = now.plus(Duration.ofMinutes(10));
        assertThatThrownBy(() -> tokens.redeem(token.text(), "n2")).hasMessageContaining("expired");
        tokens.redeem(other.text(), "n3");
    }

    @Test
    @SuppressWarnings("deprecation")
    void aNameCannotWriteIntoTheFile() throws Exception {
        var token = tokens.issue(Duration.ofMinutes(10));
        assertThatThrownBy(() -> tokens.redeem(token.text(), "n2\nabc 9999999999 -"))
                .hasMessageContaining("invalid node name");
        assertThatThrownBy(() -> tokens.redeem("", "n2")).hasMessageContaining("token is unknown");
    }

    private String issue() throws Exception {
        return tokens.issue(Duration.ofHours(1)).text();
    }

    /** Asks a new instance, as another node or a restarted one would. */
    private List<Step> permitted(String token, String node) {
        var other = new JoinTokenFiles(memory, () -> now);
        return Stream.of(Step.values())
                .filter(step -> catchThrowable(() -> other.verify(token, node, step)) == null)
                .toList();
    }

    @Test
    void eachStepOfAJoinIsPossibleOnce() throws Exception {
        var token = issue();
        tokens.use(token, "n1", Step.CHECK);
        assertThat(permitted(token, "n2")).containsExactly(Step.CHECK, Step.ADD);
        tokens.use(token, "n2", Step.ADD);
        assertThat(permitted(token, "n2")).containsExactly(Step.CONFIRM, Step.CANCEL);
        assertThat(permitted(token, "n1")).isEmpty();
        assertThatThrownBy(() -> tokens.use(token, "n2", Step.ADD)).hasMessageContaining("was used by n2; create");
        tokens.use(token, "n2", Step.CONFIRM);
        tokens.release(token, "n2");
        assertThat(permitted(token, "n2")).containsExactly(Step.CANCEL);
        tokens.use(token, "n2", Step.CANCEL);
        assertThat(permitted(token, "n2")).isEmpty();
    }

    @Test
    void aRefusedNodeKeepsItsTokenAndANewAttemptClosesTheOldOne() throws Exception {
        var first = issue();
        tokens.use(first, "n1", Step.ADD);
        tokens.release(first, "n1");
        tokens.use(first, "n2", Step.ADD);
        var second = issue();
        tokens.use(second, "n2", Step.ADD);
        tokens.supersede(second, "n2");
        assertThat(permitted(first, "n2")).isEmpty();
        assertThat(permitted(second, "n2")).contains(Step.CONFIRM);
    }

    /** {@code redeem} reads and writes the file as release 0.1.0 does. */
    @Test
    @SuppressWarnings("deprecation")
    void aTokenUsedOnOneReleaseIsUsedOnTheOther() throws Exception {
        var old = issue();
        tokens.redeem(old, "n2");
        assertThat(permitted(old, "n2")).isEmpty();
        var recent = issue();
        tokens.use(recent, "n3", Step.ADD);
        assertThatThrownBy(() -> tokens.redeem(recent, "n3")).hasMessageContaining("was used by n3");
    }

    @Test
    void onlyOneOfConcurrentRequestsAddsANode() throws Exception {
        var token = issue();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Callable<Boolean> add = () -> catchThrowable(() -> tokens.use(token, "n2", Step.ADD)) == null;
            assertThat(threads.invokeAll(Collections.nCopies(16, add)))
                    .filteredOn(Future::resultNow)
                    .hasSize(1);
        }
    }
}
