package org.quorate.guest.service;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.access.Caller;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.pve.formats.Spelling;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.pve.formats.Values;

/** Consumes the parameters of a request, so that an unknown one can be refused. */
final class Parameters {
    private static final long MAX_SECONDS = 7 * 24 * 3600;

    private final String subject;
    private final Map<String, String> remaining;
    private final Set<String> known = new TreeSet<>();

    /** Copies the parameters. The subject begins each error message. */
    Parameters(Object subject, Map<String, String> parameters) {
        this.subject = subject.toString();
        remaining = new TreeMap<>(parameters);
    }

    Optional<String> text(String name) {
        known.add(name);
        return Optional.ofNullable(remaining.remove(name));
    }

    List<String> list(String name) {
        return Values.list(text(name).orElse(""));
    }

    boolean flag(String name, boolean fallback) throws GuestException {
        var text = text(name);
        return text.isEmpty() ? fallback : Values.bool(text.get()).orElseThrow(() -> invalid(name + " must be 0 or 1"));
    }

    Duration seconds(String name, Duration fallback) throws GuestException {
        var text = text(name);
        if (text.isPresent() && (!text.get().matches("[0-9]{1,9}") || Long.parseLong(text.get()) > MAX_SECONDS)) {
            throw invalid(name + " must be a number of seconds from 0 to " + MAX_SECONDS);
        }
        return text.map(Long::parseLong).map(Duration::ofSeconds).orElse(fallback);
    }

    Optional<String> choice(String name, String... values) throws GuestException {
        var text = text(name);
        if (text.isPresent() && !List.of(values).contains(text.get())) {
            throw invalid(name + " must be one of " + String.join(", ", values));
        }
        return text;
    }

    Optional<String> storage() throws GuestException {
        var id = text("storage");
        if (id.isPresent() && !id.get().matches(StorageConfig.ID)) {
            throw invalid("'" + id.get() + "' is not the ID of a storage");
        }
        return id;
    }

    /** Returns {@code bwlimit}, or else the limit of datacenter.cfg for an operation, in bytes per second; 0 is unlimited. */
    long bandwidth(String operation, Caller caller, GuestFiles files) throws GuestException {
        long configured = files.datacenter().bandwidthLimit(operation);
        var text = text("bwlimit");
        if (text.isEmpty()) {
            return configured;
        }
        if (!text.get().matches("[0-9]{1,12}")) {
            throw invalid("bwlimit must be a whole number of KiB per second");
        }
        long requested = Long.parseLong(text.get()) * 1024;
        if (configured > 0 && (requested == 0 || requested > configured)) {
            Privileges.require(caller, "/", "Sys.Modify");
        }
        return requested;
    }

    boolean skipLock(Caller caller) throws GuestException {
        boolean skip = flag("skiplock", false);
        if (skip && !caller.isRoot()) {
            throw new GuestException(Kind.DENIED, subject + ": only root@pam may use skiplock");
        }
        return skip;
    }

    /** Returns the parameters that have not been consumed. */
    Map<String, String> rest() {
        return remaining;
    }

    void requireNoOthers() throws GuestException {
        if (!remaining.isEmpty()) {
            var name = remaining.keySet().iterator().next();
            throw invalid("unknown parameter '" + name + "'" + Spelling.hint(name, known));
        }
    }

    GuestException invalid(String problem) {
        return new GuestException(Kind.INVALID, subject + ": " + problem);
    }
}
