package org.quorate.events.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;

class StamperTest {
    @Test
    void secretsAreMaskedBeforeATextIsShortened() {
        var url = "https://ann:hunter2" + "x".repeat(Stamper.MAX_TEXT_CHARS) + "@example.org";
        var what = Occurrence.of("acme.failed", Severity.ERROR, "cannot read " + url)
                .withReason("password=hunter2")
                .with("url", url);
        var event = new Stamper("n1", 0).stamp(what, Instant.EPOCH, 0).what();
        assertThat(event.message()).isEqualTo("cannot read https://***@example.org");
        assertThat(event.reason()).isEqualTo("password=***");
        assertThat(event.text("url")).isEqualTo("https://***@example.org");
    }
}
