package org.quorate.guest.service;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.pve.formats.FormatProblem;
import org.quorate.pve.formats.GuestConfig;
import org.quorate.pve.formats.GuestEditor;
import org.quorate.pve.view.GuestEntry;

/** The configuration of a guest, as it was read from a node's directory. */
final class GuestFile {
    private final GuestId guest;
    private final String node;
    private final byte[] content;
    private final GuestConfig config;

    GuestFile(GuestId guest, String node, byte[] content) {
        this.guest = guest;
        this.node = node;
        this.content = content;
        config = GuestConfig.parse(path(), guest.type(), content);
    }

    /** Shares the configuration that the index has parsed. */
    GuestFile(GuestEntry entry) {
        guest = new GuestId(entry.type(), entry.id());
        node = entry.node();
        content = entry.file().content();
        config = entry.config();
    }

    GuestId guest() {
        return guest;
    }

    String node() {
        return node;
    }

    String path() {
        return guest.type().path(node, guest.id());
    }

    GuestConfig config() {
        return config;
    }

    GuestEditor edit() {
        return new GuestEditor(path(), guest.type(), content);
    }

    Map<String, String> settings() {
        return config.current().asText();
    }

    boolean isSet(String flag) {
        return config.current().flag(flag).orElse(false);
    }

    void requireDigest(Optional<String> digest) throws GuestException {
        if (digest.isPresent() && !digest.get().equals(config.digest())) {
            throw guest.error(
                    Kind.CONFLICT, "the configuration has changed since it was read (digest mismatch); read it again");
        }
    }

    void requireUnlocked() throws GuestException {
        var lock = config.current().text("lock");
        if (lock.isPresent()) {
            throw new GuestException(
                    Kind.CONFLICT,
                    guest + " is locked (" + lock.get() + "); if that operation has ended, run "
                            + (isClaim() ? guest.command("destroy", "--skiplock 1") : guest.command("unlock")));
        }
    }

    /** Returns whether the file only reserves the ID and the volumes of an incomplete guest. */
    boolean isClaim() {
        return isClaim(config);
    }

    static boolean isClaim(GuestConfig config) {
        return config.current()
                        .text("lock")
                        .filter(lock -> lock.matches("create|clone"))
                        .isPresent()
                && config.current().values().keySet().stream().allMatch(key -> key.matches("lock|unused[0-9]+"));
    }

    /** Refuses a file with a line that has no effect, because the guest would run differently than the file says. */
    void requireValid() throws GuestException {
        if (!config.dropped().isEmpty()) {
            var problems = config.dropped().values().stream().map(FormatProblem::toString);
            throw guest.error(
                    Kind.INVALID, problems.collect(Collectors.joining("; ")) + "; correct or delete the setting");
        }
    }
}
