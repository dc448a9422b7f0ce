package org.quorate.config.cmap;

import static java.util.stream.Collectors.toSet;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.config.ConfigurationException;
import org.quorate.config.CorosyncConf;
import org.quorate.quorum.QuorumRefusedException;

/**
 * Keys that are set or deleted while the node runs. Those that corosync 3.1 lets one change are changed here by the services that they
 * belong to; others of the configuration are refused with the way that there is; whatever else somebody sets is kept until the node ends.
 */
final class KeyChanges {
    private static final String NAME = "[a-zA-Z0-9._/:-]{3,255}";
    private static final int MAX_KEYS = 4096;
    private static final int MAX_CHARACTERS = 8 << 20;
    private static final String EXPECTED = "quorum.expected_votes";
    private static final String CANCEL = "quorum.cancel_wait_for_all";
    private static final String CONFIGURED_IDS = "uidgid.config.";
    private static final Pattern ACCESS_KEY = Pattern.compile("uidgid[.][ug]id[.](.*)");
    private static final long MAX_ID = 0xFFFF_FFFFL;

    /** Of corosync.conf; corosync refuses the same. */
    private static final Set<String> FIXED = Set.of("totem.version", "totem.netmtu");

    private static final Set<String> SETTABLE = Stream.concat(
                    ConfigurationKeys.TOTEM_NUMBERS.stream().map(key -> "totem." + key),
                    Stream.of("totem.link_mode", "quorum.two_node"))
            .filter(key -> !FIXED.contains(key))
            .collect(toSet());

    /** What keys of the node begin with, and where each is changed. */
    private static final Map<String, String> WAYS = Map.of(
            "totem.",
            "change it in corosync.conf, with a higher config_version",
            "quorum.",
            "change it in corosync.conf, with a higher config_version",
            "system.",
            "change it in corosync.conf, and restart the node",
            "logging.",
            "change it in corosync.conf, or set log levels with 'quorate log level'",
            "nodelist.",
            "add and remove nodes with pvecm; set votes with 'corosync-quorumtool -v VOTES -n NODEID'",
            CONFIGURED_IDS,
            "change it in corosync.conf or uidgid.d, or set uidgid.uid.ID or uidgid.gid.ID",
            "runtime.",
            "the key is read-only runtime state",
            "stats.",
            "the key is a counter; 'corosync-cmapctl -C all' resets it",
            "internal_configuration.",
            "the key is read-only runtime state");

    private final KeyMap node;
    private final SortedMap<String, CmapValue> others = new ConcurrentSkipListMap<>();

    KeyChanges(KeyMap node) {
        this.node = node;
    }

    /** What was set and is no key of the node's own. */
    SortedMap<String, CmapValue> others() {
        return others;
    }

    /**
     * Sets a key.
     *
     * @return a notice or warning for the operator; empty in most cases
     */
    String set(String key, CmapValue value) throws KeyRefusedException, InterruptedException {
        if (!key.matches(NAME)) {
            throw new KeyRefusedException(
                    "CS_ERR_NAME_TOO_LONG", "a key has 3 to 255 letters, digits, dots and some other characters");
        }
        if (key.equals(CANCEL)) {
            throw refused(
                    "start the missing nodes, or set wait_for_all: 0 in this node's corosync.conf and restart it");
        }
        if (key.equals(EXPECTED) || SETTABLE.contains(key)) {
            var type = ConfigurationKeys.type(key);
            if (!type.equals(value.type())) {
                throw new KeyRefusedException(
                        "CS_ERR_INVALID_PARAM", "found type " + value.type() + ", must be " + type);
            }
            return key.equals(EXPECTED) ? expect(value) : share(key, file -> file.with(key, value.text()));
        }
        if (!key.startsWith(CONFIGURED_IDS)) {
            checkOwner(key);
        }
        add(key, value);
        return accessRemedy(key, value)
                .map(remedy -> "warning: " + key + " grants no access; " + remedy + "\n")
                .orElse("");
    }

    /** Returns the remedy for a {@code uidgid} key that admits no client. Release 0.1.0 accepted such keys, so they are stored. */
    private static Optional<String> accessRemedy(String key, CmapValue value) {
        if (key.startsWith(CONFIGURED_IDS)) {
            return Optional.ofNullable(WAYS.get(CONFIGURED_IDS));
        }
        var access = ACCESS_KEY.matcher(key);
        if (!access.matches()) {
            return Optional.empty();
        }
        var id = access.group(1);
        boolean numeric = id.matches("0|[1-9][0-9]{0,9}") && Long.parseLong(id) <= MAX_ID;
        return numeric && value.type().equals("u8")
                ? Optional.empty()
                : Optional.of("use a numeric ID without leading zeros, and the type u8");
    }

    private synchronized void add(String key, CmapValue value) throws KeyRefusedException {
        var rest = others.entrySet().stream()
                .filter(other -> !other.getKey().equals(key))
                .toList();
        long characters = value.text().length()
                + rest.stream()
                        .mapToLong(other -> other.getValue().text().length())
                        .sum();
        if (rest.size() >= MAX_KEYS || characters > MAX_CHARACTERS) {
            throw new KeyRefusedException(
                    "CS_ERR_NO_MEMORY",
                    "programs can add " + MAX_KEYS + " keys with " + (MAX_CHARACTERS >> 20)
                            + " MiB in total; delete some");
        }
        others.put(key, value);
    }

    /** Deletes a key that is there. */
    String delete(String key) throws KeyRefusedException, InterruptedException {
        if (others.remove(key) != null) {
            return "";
        }
        if (!SETTABLE.contains(key)) {
            checkOwner(key);
        }
        int dot = key.indexOf('.');
        return share(key, file -> file.withoutAll(key.substring(0, dot), key.substring(dot + 1)));
    }

    private static void checkOwner(String key) throws KeyRefusedException {
        for (var way : WAYS.entrySet()) {
            if (key.startsWith(way.getKey())) {
                throw refused(way.getValue());
            }
        }
    }

    private static KeyRefusedException refused(String way) {
        return new KeyRefusedException("CS_ERR_ACCESS", way);
    }

    private String expect(CmapValue votes) throws KeyRefusedException {
        try {
            node.quorum().expectVotes(Integer.parseUnsignedInt(votes.text()));
            return "";
        } catch (QuorumRefusedException e) {
            throw new KeyRefusedException("CS_ERR_INVALID_PARAM", String.valueOf(e.getMessage()));
        }
    }

    private String share(String key, UnaryOperator<CorosyncConf> edit)
            throws KeyRefusedException, InterruptedException {
        try {
            long version = node.sharedConfiguration().change(edit).configVersion();
            return key + ": applied on all nodes with version " + Long.toUnsignedString(version)
                    + " of corosync.conf\n";
        } catch (ConfigurationException e) {
            throw new KeyRefusedException("CS_ERR_INVALID_PARAM", String.valueOf(e.getMessage()));
        }
    }
}
