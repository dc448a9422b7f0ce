package org.quorate.config.readdress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.config.readdress.Samples.ALL_MOVE;
import static org.quorate.config.readdress.Samples.QDEVICE;
import static org.quorate.config.readdress.Samples.config;
import static org.quorate.config.readdress.Samples.list;
import static org.quorate.config.readdress.Samples.text;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.config.catchup.Offer;

class OfflinePlanTest {
    private final MoveReport report = new MoveReport();

    private String plan(String own, String stored, String list, Offer... offers) {
        return OfflinePlan.of(config(own), stored, List.of(offers), list(list), false, report)
                .orElseThrow()
                .file()
                .text();
    }

    private static Offer offer(boolean quorate, String text) {
        return new Offer("n2", quorate, config(text).configVersion(), text);
    }

    @Test
    void allNodesDeriveOneFileWhichARepetitionKeeps() {
        var moved = plan(text(4), text(4), ALL_MOVE);
        assertThat(moved).contains("config_version: 5", "10.5.0.3", "readdress {");
        assertThat(plan(text(4), "", String.join("\n", ALL_MOVE.lines().toList().reversed())))
                .isEqualTo(moved);
        assertThat(plan(moved, text(4), ALL_MOVE)).isEqualTo(moved);
        assertThat(plan(text(3), text(3), ALL_MOVE, offer(false, moved))).isEqualTo(moved);
        assertThat(report.hasObstacles()).isFalse();
    }

    @Test
    void aChangeThatTheNodeHadNotAppliedIsKept() {
        var newer = text(5).replace("version: 2", "version: 2\ntoken: 9000");
        assertThat(plan(text(4), newer, ALL_MOVE)).contains("token: 9000", "config_version: 6");
        assertThat(plan(text(4), text(4), ALL_MOVE, offer(false, newer))).contains("token: 9000", "config_version: 6");
    }

    @Test
    void theMovedFileOfAnOutdatedNodeDoesNotHideAChange() {
        var newer = text(5).replace("version: 2", "version: 2\ntoken: 9000");
        assertThat(plan(plan(text(4), "", ALL_MOVE), "", ALL_MOVE, offer(false, newer)))
                .contains("token: 9000", "config_version: 6");
    }

    @Test
    void aLateNodeTakesTheFileOfTheQuorateOnesEvenIfItsOwnVersionIsHigher() {
        var running = text(6).replace("10.0.0.", "10.5.0.");
        assertThat(plan(text(9), text(4), ALL_MOVE, offer(true, running))).isEqualTo(running);
        assertThat(report.hasObstacles()).isFalse();
    }

    @Test
    void aRunningClusterIsNotMovedBehindItsBack() {
        plan(text(4), text(4), ALL_MOVE, offer(true, text(4)));
        assertThat(report.text()).contains("obstacle: n2 is quorate with other addresses");
    }

    @Test
    void anotherListOnAnotherNodeIsAnObstacleButACorrectionIsNot() {
        var mistyped = plan(text(4), "", ALL_MOVE.replace("10.5.0.3", "10.5.0.33"));
        assertThat(plan(mistyped, text(4), ALL_MOVE, offer(false, mistyped))).contains("config_version: 6");
        assertThat(report.hasObstacles()).isFalse();

        plan(text(4), text(4), ALL_MOVE, offer(false, mistyped));
        assertThat(report.text()).contains("obstacle: n2 was given other addresses");
    }

    @Test
    void theQnetdServerMovesOnlyIfItIsListed() {
        assertThat(plan(text(4) + QDEVICE, "", ALL_MOVE + "qdevice=10.5.0.9")).contains("host: 10.5.0.9");
        assertThat(report.text()).doesNotContain("warning");
        assertThat(plan(text(4) + QDEVICE, "", ALL_MOVE)).contains("host: 10.0.0.9");
        assertThat(report.text()).contains("warning: the QNetd server stays at 10.0.0.9");
    }
}
