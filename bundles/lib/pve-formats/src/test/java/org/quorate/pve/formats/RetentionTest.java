package org.quorate.pve.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.pve.formats.Retention.Archive;

class RetentionTest {
    private static final LocalDateTime NOW = LocalDateTime.parse("2027-01-08T12:00");

    /** A time, followed by {@code !} for a damaged archive or {@code *} for a protected one. */
    private static Archive archive(String text) {
        var time = text.replaceAll("[!*]", "");
        return new Archive(
                text,
                LocalDateTime.parse(time.contains("T") ? time : time + "T02:00"),
                !text.contains("!"),
                text.contains("*"));
    }

    private static List<Archive> survivors(Retention retention, List<Archive> archives) {
        var rest = new ArrayList<>(archives);
        rest.removeAll(retention.obsolete(archives, NOW));
        return rest;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            keep-last=2               | 2027-01-03 2027-01-02 2027-01-01                    | 2027-01-01
            keep-all=1                | 2027-01-03 2027-01-02                               | ''
            keep-last=0               | 2027-01-03 2027-01-02                               | ''
            keep-hourly=2             | 2027-01-03T05:50 2027-01-03T05:10 2027-01-02T05:10  | 2027-01-03T05:10
            # Days without a backup do not count.
            keep-daily=2              | 2027-01-08 2026-03-01 2026-02-01                    | 2026-02-01
            # A day that keep-last has served does not count for keep-daily.
            keep-last=1,keep-daily=1  | 2027-01-08T09:00 2027-01-08 2027-01-07 2027-01-06   | 2027-01-06 2027-01-08
            # ISO week 53 of 2026 lasts from Monday, December 28, to January 3.
            keep-weekly=2             | 2027-01-03 2026-12-28 2026-12-27 2026-12-20         | 2026-12-20 2026-12-28
            # keep-monthly considers only archives before the weeks of keep-weekly.
            keep-weekly=1,keep-monthly=1 | 2027-01-02 2026-12-31 2026-12-20 2026-12-10      | 2026-12-10 2026-12-31
            keep-yearly=2             | 2027-01-02 2026-12-31 2026-01-01 2025-06-01         | 2025-06-01 2026-01-01
            keep-last=1               | 2027-01-03* 2027-01-02 2027-01-01 2026-01-01*       | 2027-01-01
            keep-last=1               | 2027-01-04! 2027-01-03! 2027-01-02 2027-01-01!      | 2027-01-01!
            keep-last=2               | 2027-01-04 2027-01-03! 2027-01-02 2027-01-01        | 2027-01-01
            keep-last=1               | 2027-01-04! 2027-01-03!                             | ''
            keep-last=1               | 2031-01-01 2027-01-03 2027-01-02                    | 2027-01-02
            """)
    void examples(String retention, String archives, String removed) throws FormatException {
        var all = Stream.of(archives.split(" ")).map(RetentionTest::archive).toList();
        assertThat(Retention.parse(retention).obsolete(all, NOW).stream()
                        .map(Archive::name)
                        .collect(Collectors.joining(" ")))
                .isEqualTo(removed);
    }

    @Test
    void tenYearsOfDailyBackupsEndWithTheSumOfTheCounts() throws FormatException {
        var retention = Retention.parse("keep-last=3,keep-daily=13,keep-weekly=8,keep-monthly=11,keep-yearly=9");
        List<Archive> archives = new ArrayList<>();
        for (var day = NOW.minusYears(12); !day.isAfter(NOW); day = day.plusDays(1)) {
            archives.add(new Archive(day.toString(), day, true, false));
            archives = survivors(retention, archives);
        }
        assertThat(archives).hasSize(3 + 13 + 8 + 11 + 9);
        assertThat(archives.getFirst().time().getYear()).isEqualTo(2016);
    }

    @Test
    void propertiesOfRandomHistories() throws FormatException {
        for (int seed = 0; seed < 1500; seed++) {
            var random = new Random(seed);
            var archives = history(random);
            var retention = retention(random);
            var obsolete = retention.obsolete(archives, NOW);
            var rest = survivors(retention, archives);
            var as = "seed " + seed + ", " + retention;

            assertThat(obsolete).as(as).noneMatch(Archive::isProtected);
            assertThat(obsolete)
                    .as(as)
                    .allMatch(gone -> rest.stream()
                            .anyMatch(kept -> kept.good() && !kept.time().isBefore(gone.time())));

            // Neither a damaged nor a protected archive changes the fate of a good one.
            var plain = archives.stream()
                    .filter(archive -> archive.good() && !archive.isProtected())
                    .toList();
            assertThat(obsolete.stream().filter(Archive::good).toList())
                    .as(as)
                    .isEqualTo(retention.obsolete(plain, NOW));
            assertThat(retention.obsolete(survivors(retention, plain), NOW))
                    .as(as)
                    .isEmpty();

            // Two nodes with different retentions remove the union of their plans.
            rest.removeAll(retention(random).obsolete(archives, NOW));
            var newest = archives.stream()
                    .filter(Archive::good)
                    .max(Comparator.comparing(Archive::time).thenComparing(Archive::name));
            assertThat(rest).as(as).containsAll(newest.stream().toList());

            Collections.shuffle(archives, random);
            assertThat(Retention.parse(retention.toString()).obsolete(archives, NOW))
                    .as(as)
                    .isEqualTo(obsolete);
        }
    }

    private static List<Archive> history(Random random) {
        int minutes = 1 << random.nextInt(4, 22);
        int damage = random.nextInt(101);
        return IntStream.range(0, random.nextInt(30))
                .mapToObj(number -> new Archive(
                        "a" + number,
                        NOW.minusMinutes(random.nextInt(-minutes / 16, minutes)),
                        random.nextInt(100) >= damage,
                        random.nextInt(10) == 0))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static Retention retention(Random random) throws FormatException {
        return Retention.parse(Stream.of("last", "hourly", "daily", "weekly", "monthly", "yearly")
                .filter(_ -> random.nextBoolean())
                .map(rule -> "keep-" + rule + "=" + random.nextInt(4))
                .collect(Collectors.joining(",")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "keep-all=1,keep-last=1|excludes",
                "keep-lats=1|did you mean keep-last",
                "keep-last=-1|at least 0",
                "3|KEY=VALUE",
                "keep-last=1,keep-last=2|duplicate"
            })
    void anInvalidValueIsRefused(String text, String problem) {
        assertThatThrownBy(() -> Retention.parse(text)).hasMessageContainingAll("prune-backups", problem);
    }

    @Test
    void maxfilesStandsForKeepLast() throws FormatException {
        assertThat(Retention.of(Map.of("maxfiles", "3")).orElseThrow()).hasToString("keep-last=3");
        assertThat(Retention.of(Map.of("maxfiles", "0")).orElseThrow()).hasToString("keep-all=1");
        assertThat(Retention.of(Map.of("maxfiles", "3", "prune-backups", "keep-daily=1"))
                        .orElseThrow())
                .hasToString("keep-daily=1");
        assertThat(Retention.of(Map.of())).isEmpty();
    }
}
