package org.quorate.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.config.CorosyncConf;

/** The {@code logging} section, from its text to the lines at each destination. */
class LogDestinationsTest {
    @TempDir
    Path directory;

    private final ByteArrayOutputStream stderr = new ByteArrayOutputStream();
    private final List<String> syslog = new CopyOnWriteArrayList<>();
    private boolean hasSyslog = true;

    private LogDestinations destinations(boolean journal) {
        return new LogDestinations(new PrintStream(stderr, true, UTF_8), journal, new SystemLog() {
            @Override
            public boolean exists() {
                return hasSyslog;
            }

            @Override
            public void send(int facility, int priority, String text) {
                syslog.add(facility + "." + priority + " " + text);
            }
        });
    }

    private static String section(String keys) {
        return "logging {\n" + keys.replace("; ", "\n") + "\n}\n";
    }

    private static LogRules rules(String keys) throws Exception {
        return LoggingSection.read(CorosyncConf.parse(section(keys), "corosync.conf"));
    }

    /** Logs one line for each level; the warning comes from the quorum provider. */
    private List<String> log(boolean journal, String keys) throws Exception {
        var destinations = destinations(journal);
        destinations.use(rules(keys));
        for (var level : List.of(Level.FINE, Level.INFO, Level.WARNING, Level.SEVERE)) {
            var record = new LogRecord(level, level.getName());
            record.setLoggerName(level == Level.WARNING ? "org.quorate.quorum.Votes" : "org.quorate.ha.Manager");
            destinations.publish(record);
        }
        destinations.close();
        return stderr.toString(UTF_8).lines().toList();
    }

    @Test
    void byDefaultSyslogGetsInformationAndStandardErrorGetsWarnings() throws Exception {
        assertThat(log(false, "")).containsExactly("quorate: warning: WARNING", "quorate: SEVERE");
        assertThat(syslog).containsExactly("3.6 INFO", "3.4 WARNING", "3.3 SEVERE");
    }

    @Test
    void theJournalGetsEachLineOnceWithItsPriority() throws Exception {
        assertThat(log(true, "to_syslog: yes; to_stderr: yes")).containsExactly("<6>INFO", "<4>WARNING", "<3>SEVERE");
        assertThat(syslog).isEmpty();
    }

    @Test
    void anotherFacilityReachesTheJournalOnlyThroughTheSocket() throws Exception {
        assertThat(log(true, "syslog_facility: local4; syslog_priority: warning"))
                .isEmpty();
        assertThat(syslog).containsExactly("20.4 WARNING", "20.3 SEVERE");
    }

    @Test
    void withoutTheSocketTheJournalStillGetsTheLines() throws Exception {
        hasSyslog = false;
        assertThat(log(true, "syslog_facility: local4; syslog_priority: error"))
                .containsExactly("<4>WARNING", "<3>SEVERE");
    }

    @Test
    void errorsReachStandardErrorEvenIfAllDestinationsAreOff() throws Exception {
        assertThat(log(false, "to_syslog: no; to_stderr: no")).containsExactly("quorate: SEVERE");
        assertThat(syslog).isEmpty();
    }

    @Test
    void debugOverridesThePriorities() throws Exception {
        assertThat(log(false, "debug: on; syslog_priority: err; to_stderr: yes; timestamp: off"))
                .startsWith("DEBUG   org.quorate.ha.Manager FINE");
        assertThat(syslog).startsWith("3.7 FINE");
    }

    @Test
    void aSubsystemOverridesAndInheritsKeys() throws Exception {
        var file = directory.resolve("quorum.log");
        log(
                false,
                "timestamp: on; logfile: " + file
                        + "; logger_subsys {; subsys: QUORUM; to_logfile: yes; to_syslog: no; }");
        assertThat(Files.readString(file)).matches("[0-9-]{10} [0-9:]{8} WARNING org.quorate.quorum.Votes WARNING\n");
        assertThat(syslog).containsExactly("3.6 INFO", "3.3 SEVERE");
    }

    @Test
    void thePlaceInTheCodeIsThatOfTheCaller() throws Exception {
        var destinations = destinations(false);
        destinations.use(rules("fileline: on; function_name: on"));
        var logger = Logger.getAnonymousLogger();
        logger.setUseParentHandlers(false);
        logger.addHandler(destinations);
        logger.info("text");
        destinations.close();
        assertThat(syslog.getFirst())
                .matches("3.6 LogDestinationsTest.java:\\d+ thePlaceInTheCodeIsThatOfTheCaller text");
    }

    @Test
    void whatCannotBeHonoredIsReportedWithItsLine() throws Exception {
        assertThat(rules("blackbox: on; to_logfile: yes; logfile: c.log; logger_subsys {; subsys: AMF; debug: on; }")
                        .problems())
                .hasSize(3)
                .anyMatch(line -> line.startsWith("corosync.conf:2: logging.blackbox"))
                .anyMatch(line -> line.startsWith("corosync.conf:4: logging.logfile"))
                .anyMatch(line -> line.startsWith("corosync.conf:5: logging.logger_subsys: subsystem AMF"));
        assertThat(rules("logger_subsys {; subsys: AMF; debug: off; }").problems())
                .isEmpty();
    }

    @Test
    void aNewSectionReplacesOnlyTheLevelsThatTheOldOneSet() throws Exception {
        var file = directory.resolve("corosync.conf");
        Optional<String> none = Optional.empty();
        var options = NodeOptions.of(new NodeRequest(
                directory,
                Optional.of(file),
                none,
                Optional.empty(),
                none,
                none,
                none,
                none,
                false,
                DropIn.NONE,
                List.of("default")));
        var quorum = Logger.getLogger("org.quorate.quorum.Votes");
        var ha = Logger.getLogger("org.quorate.ha.Manager");
        var manual = Logger.getLogger("org.quorate.manual");
        manual.setLevel(Level.FINEST);
        try (var configuration = new LogConfiguration(options, destinations(false))) {
            Files.writeString(file, section("debug: trace; logger_subsys {; subsys: QUORUM; debug: off; }"));
            configuration.apply();
            assertThat(ha.isLoggable(Level.FINER)).isTrue();
            assertThat(quorum.isLoggable(Level.FINE)).isFalse();
            Files.writeString(file, section("logger_subsys {; subsys: QUORUM; debug: on; }"));
            configuration.apply();
            assertThat(ha.isLoggable(Level.FINE)).isFalse();
            assertThat(quorum.isLoggable(Level.FINE)).isTrue();
        }
        assertThat(quorum.isLoggable(Level.FINE)).isFalse();
        assertThat(manual.getLevel()).isEqualTo(Level.FINEST);
    }

    @Test
    void aLibrarysErrorIsNoiseOnlyWhileTheWhiteboardStops() {
        var record = new LogRecord(Level.SEVERE, "Unable to get the service object");
        record.setLoggerName("jersey.extensionProvider");
        assertThat(new LibraryNoise(() -> false).isLoggable(record)).isTrue();
        assertThat(new LibraryNoise(() -> true).isLoggable(record)).isFalse();
        record.setLoggerName("org.apache.felix.http");
        assertThat(new LibraryNoise(() -> false).isLoggable(record)).isTrue();
        assertThat(new LibraryNoise(() -> true).isLoggable(record)).isFalse();
        record.setLoggerName("org.eclipse.jetty.server.Server");
        assertThat(new LibraryNoise(() -> true).isLoggable(record)).isTrue();
    }

    @Test
    void aMissingReferenceIsNoiseOnlyWhileTheNodeStops() {
        var record = new LogRecord(Level.SEVERE, "Guards(295): Unable to get service for reference document");
        record.setLoggerName("org.quorate.rest.request.Guards");
        assertThat(new LibraryNoise(() -> false).isLoggable(record)).isTrue();
        assertThat(new LibraryNoise(() -> true).isLoggable(record)).isFalse();
    }

    @Test
    void noDestinationReceivesCredentials() throws Exception {
        var destinations = destinations(false);
        destinations.use(rules("to_stderr: yes; debug: on"));
        var record = new LogRecord(Level.WARNING, "cannot read {0}");
        record.setParameters(new Object[] {"https://ann:hunter2@example.org/"});
        record.setThrown(new IllegalStateException("password=hunter2"));
        var logger = Logger.getLogger("org.quorate.launcher.masking");
        logger.setLevel(Level.FINE);
        record.setLoggerName(logger.getName());
        destinations.publish(record);
        destinations.close();
        assertThat(stderr.toString(UTF_8)).contains("https://***@", "\tat ").doesNotContain("hunter2");
        assertThat(syslog).singleElement().asString().doesNotContain("hunter2");
    }
}
