package org.quorate.pve.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CalendarEventTest {
    private static final ZoneId VIENNA = ZoneId.of("Europe/Vienna");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            */15                  | 2026-01-05T10:15:00Z | 2026-01-05T10:30:00Z
            30                    | 2026-01-05T10:31:00Z | 2026-01-05T11:30:00Z
            */2:00                | 2026-01-05T11:00:00Z | 2026-01-05T13:00:00Z
            mon..fri 8..17,22:0/20| 2026-01-09T21:40:00Z | 2026-01-12T07:00:00Z
            Sat..Monday           | 2026-01-03T23:00:00Z | 2026-01-04T23:00:00Z
            sat *-1..7 15:00 UTC  | 2026-01-05T00:00:00Z | 2026-02-07T15:00:00Z
            02-29                 | 2026-01-05T00:00:00Z | 2028-02-28T23:00:00Z
            *:*:0/10              | 2026-01-05T10:00:55Z | 2026-01-05T10:01:00Z
            quarterly utc         | 2026-01-05T00:00:00Z | 2026-04-01T00:00:00Z
            2:30                  | 2026-03-28T12:00:00Z | 2026-03-29T01:30:00Z
            2:30                  | 2026-10-25T00:30:00Z | 2026-10-26T01:30:00Z
            */15                  | 2026-10-25T00:45:00Z | 2026-10-25T01:00:00Z
            2020-1-1              | 2026-01-05T00:00:00Z |
            """)
    void findsTheNextTime(String text, Instant after, @Nullable Instant next) throws FormatException {
        assertThat(CalendarEvent.parse(text).next(after, VIENNA)).isEqualTo(Optional.ofNullable(next));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "", "utc", "often", "60", "24:00", "*/0", "5..1", "1,", "mon..", "13-1", "1:2:3:4", "1 2", "-", "1-"
            })
    void refusesInvalidText(String text) {
        assertThatThrownBy(() -> CalendarEvent.parse(text)).hasMessageContaining("must be a calendar event");
    }
}
