package org.quorate.timeseries.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.input.Excerpt;
import org.quorate.pve.formats.FormatProblem;
import org.quorate.pve.formats.InvisibleCharacters;
import org.quorate.pve.formats.Section;
import org.quorate.pve.formats.SectionFile;
import org.quorate.pve.formats.SectionSyntax;
import org.quorate.pve.formats.Spelling;
import org.quorate.pve.formats.Values;

/** The content of {@code status.cfg}. An invalid or unknown key loses its line; an unusable section loses only itself. */
record StatusConfig(List<MetricServer> servers, List<FormatProblem> problems) {
    static final String FILE = "status.cfg";

    /** Old files have one section of each type, without an id. */
    private static final Pattern WITHOUT_ID = Pattern.compile("(?m)^(\uFEFF?)(graphite|influxdb):[ \t]*$");

    private static final int HEADER_BYTES = 50;
    private static final int MAX_QUOTE_CHARS = 64;

    static StatusConfig parse(byte[] content) {
        var text = WITHOUT_ID.matcher(new String(content, UTF_8)).replaceAll("$1$2: $2");
        var file = SectionFile.parse(FILE, SectionSyntax.STANDARD, text);
        var servers = new ArrayList<MetricServer>();
        var problems = new ArrayList<>(file.problems());
        for (var section : file.sections()) {
            var keys = new Keys(section, problems);
            if (!Set.of("graphite", "influxdb").contains(section.type())) {
                keys.report(section.line(), "is ignored: the type must be graphite or influxdb");
                continue;
            }
            keys.reportInvisible(section.line(), "name", section.name());
            var server = server(section, keys);
            boolean disabled = keys.flag("disable", false);
            keys.reportUnread();
            if (server.host().isEmpty()) {
                keys.report(section.line(), "is ignored: add a valid key 'server'");
            } else if (!disabled) {
                servers.add(server);
            }
        }
        problems.sort(Comparator.comparingInt(FormatProblem::line));
        return new StatusConfig(List.copyOf(servers), List.copyOf(problems));
    }

    private static MetricServer server(Section section, Keys keys) {
        boolean graphite = section.type().equals("graphite");
        var protocol = graphite
                ? keys.text("proto", "udp", "udp|tcp", "udp or tcp")
                : keys.text("influxdbproto", "udp", "udp|http|https", "udp, http or https");
        int datagram = keys.number("mtu", 1500, 512, 65_536) - HEADER_BYTES;
        int body = graphite ? Integer.MAX_VALUE : keys.number("max-body-size", 25_000_000, 1, Integer.MAX_VALUE);
        return new MetricServer(
                section.name(),
                graphite,
                keys.text("server", "", "[A-Za-z0-9_.:-]{1,253}", "a host name or an IP address"),
                keys.number("port", graphite ? 2003 : 8089, 1, 65_535),
                protocol,
                graphite
                        ? keys.text("path", "proxmox", "[A-Za-z0-9_.-]+", "names separated by dots")
                        : keys.text("api-path-prefix", "", "[A-Za-z0-9_./~-]*", "a URL path"),
                graphite ? "" : keys.text("organization", "proxmox", ".+", "a name"),
                graphite ? "" : keys.text("bucket", "proxmox", ".+", "a name"),
                graphite || keys.flag("verify-certificate", true),
                protocol.equals("udp") ? datagram : body,
                Duration.ofSeconds(Math.max(1, keys.number("timeout", 1, 0, 3600))));
    }

    /** Reads the keys of one section, and reports those that are invalid or never read. */
    private static final class Keys {
        private final Section section;
        private final List<FormatProblem> problems;
        private final Set<String> read = new HashSet<>();

        Keys(Section section, List<FormatProblem> problems) {
            this.section = section;
            this.problems = problems;
        }

        String text(String key, String fallback, String pattern, String rule) {
            read.add(key);
            var value = section.properties().get(key);
            if (value != null && !value.matches(pattern)) {
                invalid(key, rule);
                return fallback;
            }
            if (value == null) {
                return fallback;
            }
            reportInvisible(section.lineOf(key), "'" + key + "'", value);
            return value;
        }

        void reportInvisible(int line, String subject, String text) {
            var hint = InvisibleCharacters.hint(text);
            if (!hint.isEmpty()) {
                report(line, "has a " + subject + " that differs from what an editor shows" + hint);
            }
        }

        int number(String key, int fallback, int minimum, int maximum) {
            var rule = "a number from " + minimum + " to " + maximum;
            long value = Long.parseLong(text(key, Integer.toString(fallback), "[0-9]{1,18}", rule));
            if (value < minimum || value > maximum) {
                invalid(key, rule);
                return fallback;
            }
            return (int) value;
        }

        boolean flag(String key, boolean fallback) {
            var value = Values.bool(text(key, Boolean.toString(fallback), "\\p{Print}*", "0 or 1"));
            if (value.isEmpty()) {
                invalid(key, "0 or 1");
            }
            return value.orElse(fallback);
        }

        private void invalid(String key, String rule) {
            report(
                    section.lineOf(key),
                    "has an invalid '" + key + "', which is ignored; it must be " + rule
                            + InvisibleCharacters.hint(section.properties().getOrDefault(key, "")));
        }

        void reportUnread() {
            section.properties().keySet().stream()
                    .filter(key -> !read.contains(key))
                    .forEach(key -> report(
                            section.lineOf(key),
                            "has the unknown key '" + Excerpt.of(key, MAX_QUOTE_CHARS) + "'; "
                                    + Spelling.nearest(key, read)
                                            .map(known -> "did you mean " + known + "?")
                                            .orElse("correct or remove it")));
        }

        void report(int line, String problem) {
            problems.add(new FormatProblem(FILE, line, Excerpt.of(section.id(), MAX_QUOTE_CHARS) + " " + problem));
        }
    }
}
