package org.quorate.operations.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.spi.command.Table;

class TerminalStyleTest {
    private static final Optional<Values> UNITS = Optional.of(new Values(Map.of("1", "n1", "2", "n2"), ZoneOffset.UTC));
    private static final TerminalStyle PLAIN = new TerminalStyle(40, false, UNITS);

    private static String table(String titles, String... rows) {
        var table = new Table(titles.split("\\|", -1));
        Stream.of(rows).forEach(row -> table.row(row.split("\\|", -1)));
        return table.toString();
    }

    @Test
    void aLongCellWrapsAtItsCommas() {
        assertThat(PLAIN.restyle(
                        table("roleid|privs", "Auditor|Datastore.Audit,Mapping.Audit,Pool.Audit,Sys.Audit", "None|")))
                .isEqualTo("""
                ROLEID   PRIVS
                Auditor  Datastore.Audit,Mapping.Audit,
                         Pool.Audit,Sys.Audit
                None
                """);
    }

    @Test
    void aColumnWithoutRoomGoesBelowItsRow() {
        assertThat(PLAIN.restyle("Tasks:\n"
                        + table("Time|UPID|Status", "1799104628|UPID:n1:00000261:qmcreate:100:|OK")
                                .indent(2) + "End\n"))
                .isEqualTo("""
                Tasks:
                  TIME                 STATUS
                  2027-01-04 23:17:08  OK
                      upid:
                      UPID:n1:00000261:qmcreate:100:
                End
                """);
    }

    @Test
    void anyTableFitsAndKeepsItsText() {
        var random = new Random(81);
        for (int round = 0; round < 300; round++) {
            int columns = 2 + random.nextInt(12);
            var table =
                    new Table(IntStream.range(0, columns).mapToObj(i -> "T" + i).toArray(String[]::new));
            for (int rows = 1 + random.nextInt(12); rows > 0; rows--) {
                table.row(Stream.generate(() -> random.ints(1 + random.nextInt(1 << random.nextInt(8)), 0, 12)
                                .mapToObj(i -> "xxxxxxxy\u4e2d\u00e4, ".substring(i, i + 1))
                                .collect(Collectors.joining("", "x", "x")))
                        .limit(columns)
                        .toArray(String[]::new));
            }
            int width = 20 + random.nextInt(100);
            var styled = new TerminalStyle(width, false, UNITS).restyle(table.toString());
            assertThat(styled.lines()).allMatch(line -> Lines.width(line) <= width, "fits " + width);
            assertThat(characters(styled)).isEqualTo(characters(table.toString()));
        }
    }

    private static int[] characters(String text) {
        return text.replaceAll("[Tt\\d:\\s]", "").chars().sorted().toArray();
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
        size: 1536                          => size: 1.5 KiB
        Bytes: 12 of 134217728              => Bytes: 12 B of 128.0 MiB
        swap: 512;memory: 512               => swap: 512;memory: 512
        swap: 512;maxswap: 1048576          => swap: 512 B;maxswap: 1.0 MiB
        total: 3;other:;  used: 2           => total: 3;other:;  used: 2
        total: 2048;used: 1024              => total: 2.0 KiB;used: 1.0 KiB
        uptime: 13715;expire: 0;time: 5     => uptime: 3 h 48 min;expire: never;time: 5
        Started: 2027-01-04T23:17:08Z       => Started: 2027-01-04 23:17:08
        Members: 1 2 3;Node ID: 2           => Members: n1 n2 3;Node ID: 2 (n2)
        description:;  size: 5;size: 5      => description:;  size: 5;size: 5 B
        @@ -1 +1 @@; size: 5                => @@ -1 +1 @@; size: 5
        """)
    void valuesGetTheUnitsThatTheirFieldsImply(String plain, String expected) {
        assertThat(PLAIN.restyle(plain.replace(';', '\n'))).isEqualTo(expected.replace(';', '\n') + "\n");
    }

    @Test
    void theUnitsOfAPluginAreUnknown() {
        assertThat(new TerminalStyle(40, false, Optional.empty()).restyle(table("node|size", "1|3")))
                .isEqualTo("NODE  SIZE\n1     3\n");
    }

    @Test
    void onlyStatesAreColored() {
        assertThat(new TerminalStyle(40, true, UNITS).restyle(table("name|state", "error|started", "b|error")))
                .contains("\nerror  \033[32mstarted\033[0m\n", "\nb      \033[31merror\033[0m\n");
    }

    @Test
    void aRecommendedCommandIsNotBroken() {
        assertThat(PLAIN.restyle("Remedy: the node's power is off, so run 'quorate fence ack n2' now\n"))
                .isEqualTo("""
                Remedy: the node's power is off, so run
                        'quorate fence ack n2' now
                """);
        var command = "pvecm add 192.0.2.1 --fingerprint AB:CD --token 1234\n";
        assertThat(PLAIN.restyle(command)).isEqualTo(command);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
        List the groups with their members.            => No groups.
        List the tasks of this node, newest first.     => No tasks on this node.
        List the warnings about corosync.conf.         => No warnings about corosync.conf.
        List the ACL, with one entry per path.         => The list is empty.
        Show the state of the quorum device.           => Nothing to show.
        Reload the file, and return the warnings.      => ''
        """)
    void theSentenceForAnEmptyListComesFromTheDescription(String description, String expected) {
        assertThat(TerminalStyle.nothing(description).strip()).isEqualTo(expected);
    }
}
