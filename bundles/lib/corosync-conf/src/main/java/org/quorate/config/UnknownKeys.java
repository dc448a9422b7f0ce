package org.quorate.config;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Warns about keys that neither Quorate nor any release of corosync reads, which are usually typing errors. */
final class UnknownKeys {
    private static final int MAX_TYPOS = 2;

    /** The keys by section. Other sections may contain anything. */
    private static final Map<String, List<String>> KNOWN = Map.of(
            "totem", words("""
                    version cluster_name config_version transport ip_version link_mode block_unlisted_ips relay quarantine netmtu knet_mtu
                    clone_detection knet_pmtud_interval secauth crypto_cipher crypto_hash crypto_model keyfile key knet_compression_model
                    knet_compression_threshold knet_compression_level token token_coefficient token_retransmits_before_loss_const
                    token_retransmit token_warning hold join send_join consensus merge downcheck fail_recv_const seqno_unchanged_const
                    window_size max_messages miss_count_const heartbeat_failures_allowed max_network_delay threads ip_dscp
                    cancel_token_hold_on_retransmit clear_node_high_bit nodeid vsftype rrp_mode rrp_problem_count_timeout
                    rrp_problem_count_threshold rrp_problem_count_mcast_threshold rrp_token_expired_timeout rrp_autorecovery_check_timeout
                    """),
            "totem.interface", words("""
                    linknumber ringnumber mcastport mcastaddr ttl broadcast bindnetaddr knet_link_priority knet_ping_interval
                    knet_ping_timeout knet_ping_precision knet_pong_count knet_transport
                    """),
            "nodelist.node", words("""
                    name nodeid quorum_votes votes_to_come come_by former_names ring0_addr ring1_addr ring2_addr ring3_addr ring4_addr
                    ring5_addr ring6_addr ring7_addr management_addr
                    """),
            "quorum", words("""
                    provider expected_votes votes two_node wait_for_all last_man_standing last_man_standing_window auto_tie_breaker
                    auto_tie_breaker_node allow_downscale expected_votes_tracking
                    """),
            "quorum.device", words("model votes timeout sync_timeout master_wins"),
            "quorum.device.net",
                    words(
                            "host port algorithm tls tie_breaker connect_timeout force_ip_version keep_active_partition_tie_breaker"),
            "logging", words("""
                    timestamp fileline function_name blackbox to_stderr to_logfile to_syslog logfile logfile_priority syslog_facility
                    syslog_priority debug
                    """));

    /** The subsections by section. */
    private static final Map<String, List<String>> SECTIONS = Map.of(
            "", words("totem nodelist quorum logging"),
            "totem", words("interface"),
            "nodelist", words("node"),
            "quorum", words("device"),
            "quorum.device", words("net disk heuristics"));

    private static final List<String> UNAPPLIED = words("""
            quorum.device.master_wins quorum.device.net.connect_timeout quorum.device.net.force_ip_version
            """);

    private UnknownKeys() {}

    private static List<String> words(String text) {
        return List.of(text.strip().split("\\s+"));
    }

    /** Checks a file. The transport of a plugin may read any key in {@code totem}, so only near misses are reported there. */
    static void check(CorosyncConf document, String transport, Findings findings) {
        boolean builtIn = List.of("knet", "udpu", "udp").contains(transport);
        KNOWN.forEach((path, known) -> document.sections(path).stream()
                .flatMap(section -> section.entries().stream())
                .forEach(entry -> checkEntry(path, entry, known, builtIn || !path.startsWith("totem"), findings)));
        SECTIONS.forEach((path, known) -> (path.isEmpty() ? List.of(document.root()) : document.sections(path))
                .forEach(parent -> checkSections(path.isEmpty() ? "" : path + ".", parent, known, findings)));
        checkDevice(document, findings);
        for (var entry : document.root().entries()) {
            KNOWN.entrySet().stream()
                    .filter(section -> section.getValue().contains(entry.key()))
                    .map(Map.Entry::getKey)
                    .min(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                    .ifPresent(path -> findings.warning(
                            entry.line(),
                            entry.key(),
                            "",
                            "is outside a section and has no effect",
                            "move it into " + path));
        }
    }

    /** These keys are valid for corosync-qdevice, which the corosync engine may use. */
    private static void checkDevice(CorosyncConf document, Findings findings) {
        for (var key : UNAPPLIED) {
            int dot = key.lastIndexOf('.');
            document.sections(key.substring(0, dot)).stream()
                    .flatMap(section -> section.entry(key.substring(dot + 1)).stream())
                    .filter(entry -> !List.of("off", "0").contains(entry.value()))
                    .forEach(entry -> findings.warning(
                            entry.line(),
                            key,
                            "",
                            "is ignored by Quorate's QDevice client",
                            "remove it, unless a node runs corosync-qdevice"));
        }
    }

    /** Omits the value, which may be a misplaced secret. */
    private static void checkEntry(
            String path, CorosyncConf.Entry entry, List<String> known, boolean closed, Findings findings) {
        var key = path + "." + entry.key();
        if (known.contains(entry.key())) {
            entry.value()
                    .codePoints()
                    .filter(ConfLine::isInvisible)
                    .findFirst()
                    .ifPresent(c -> findings.warning(
                            entry.line(),
                            key,
                            "",
                            "contains the invisible character U+%04X".formatted(c),
                            "type the line again"));
            return;
        }
        var hint = hint(entry.key(), known);
        if (closed || hint.isPresent()) {
            findings.warning(entry.line(), key, "", "is an unknown key and has no effect", hint.orElse("remove it"));
        }
    }

    /** Other programs and plugins have sections of their own, so only near misses are reported. */
    private static void checkSections(
            String prefix, CorosyncConf.Section parent, List<String> known, Findings findings) {
        for (var section : parent.sections()) {
            if (!known.contains(section.name())) {
                hint(section.name(), known)
                        .ifPresent(hint -> findings.warning(
                                section.line(),
                                prefix + section.name(),
                                "",
                                "is an unknown section and has no effect",
                                hint));
            }
        }
    }

    private static Optional<String> hint(String word, List<String> known) {
        var lower = word.toLowerCase(Locale.ROOT);
        return known.stream()
                .filter(key ->
                        Math.abs(key.length() - lower.length()) <= MAX_TYPOS && distance(key, lower) <= MAX_TYPOS)
                .min(Comparator.comparingInt(key -> distance(key, lower)))
                .map(key -> "did you mean " + key + "?");
    }

    /** Returns the Levenshtein distance. */
    private static int distance(String from, String to) {
        int[] row = IntStream.rangeClosed(0, to.length()).toArray();
        for (int i = 1; i <= from.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int replaced = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[to.length()];
    }
}
