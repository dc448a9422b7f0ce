package org.quorate.pve.formats;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Splits a guest's configuration into sections and converts their values. */
final class GuestParser {
    static final String CURRENT = "";
    static final String PENDING = "pve:pending";
    static final String SPECIAL = "special:";
    static final String DELETE = "delete";

    private static final Pattern HEADER = Pattern.compile("\\[((?i:special:)?[A-Za-z0-9_-]+|(?i:pve:pending))]");
    static final Pattern SETTING = Pattern.compile("([A-Za-z][A-Za-z0-9_-]*):\\s*(.*)", Pattern.DOTALL);
    static final Pattern RAW_LXC = Pattern.compile("(lxc\\.[A-Za-z0-9_.-]+)\\s*[:=]\\s*(.*)", Pattern.DOTALL);

    private static final class Draft {
        final String name;
        final List<String> description = new ArrayList<>();
        final Map<String, Object> values = new HashMap<>();
        final Map<String, Integer> keyLines = new HashMap<>();
        final List<Map.Entry<String, String>> lxc = new ArrayList<>();

        Draft(String name) {
            this.name = name;
        }
    }

    private final String file;
    private final GuestType type;
    private final Map<String, Draft> drafts = new LinkedHashMap<>();
    private final List<FormatProblem> problems = new ArrayList<>();
    private final Map<String, FormatProblem> dropped = new TreeMap<>();
    private Draft section = new Draft(CURRENT);
    private int number;
    private String line = "";

    GuestParser(String file, GuestType type, Lines lines) {
        this.file = file;
        this.type = type;
        drafts.put(CURRENT, section);
        for (number = 1; number <= lines.size(); number++) {
            line = lines.get(number - 1);
            read(line.strip());
        }
    }

    /** Returns the sections by name: {@link #CURRENT}, {@link #PENDING}, those that begin with {@link #SPECIAL}, and snapshots. */
    Map<String, GuestSettings> sections() {
        var sections = new TreeMap<String, GuestSettings>();
        drafts.forEach((name, draft) ->
                sections.put(name, new GuestSettings(String.join("\n", draft.description), draft.values, draft.lxc)));
        return sections;
    }

    List<FormatProblem> problems() {
        return List.copyOf(problems);
    }

    /** Returns the problems of the current and pending lines that have no effect, by key or, without one, by line. */
    Map<String, FormatProblem> dropped() {
        return Collections.unmodifiableMap(dropped);
    }

    private void read(String text) {
        var setting = SETTING.matcher(text);
        var raw = RAW_LXC.matcher(text);
        if (text.startsWith("#")) {
            section.description.add(TextEncoding.decode(line.stripLeading().substring(1)));
        } else if (text.startsWith("[")) {
            open(text);
        } else if (type == GuestType.LXC && raw.matches()) {
            section.lxc.add(Map.entry(raw.group(1), raw.group(2)));
        } else if (setting.matches()) {
            set(setting.group(1), setting.group(2));
        } else if (!text.isEmpty()) {
            report("expected 'KEY: VALUE'; the line is ignored" + InvisibleCharacters.hint(text));
            drop("line " + number, "expected 'KEY: VALUE'" + InvisibleCharacters.hint(text));
        }
    }

    private void open(String text) {
        var header = HEADER.matcher(text);
        if (!header.matches()) {
            report("expected '[NAME]' with letters, digits, '-' and '_'; the section is ignored"
                    + InvisibleCharacters.hint(text));
            drop("line " + number, "expected '[NAME]' with letters, digits, '-' and '_'");
            section = new Draft(text);
            return;
        }
        var lowercase = header.group(1).toLowerCase(Locale.ROOT);
        if (lowercase.equals(PENDING) || (type == GuestType.QEMU && lowercase.equals("pending"))) {
            section = new Draft(PENDING);
        } else {
            section = new Draft(lowercase.startsWith(SPECIAL) ? lowercase : header.group(1));
        }
        if (drafts.put(section.name, section) != null) {
            report("duplicate section " + text + " replaces the earlier one; remove one");
        }
    }

    private void set(String key, String value) {
        if (key.equals("description")) {
            section.description.add(TextEncoding.decode(value));
        } else if (section.name.startsWith(SPECIAL) || (section.name.equals(PENDING) && key.equals(DELETE))) {
            put(key, value);
        } else if (!GuestKeys.names(type).contains(key)) {
            reject(key, value, "unknown key '" + key + "'", Spelling.hint(key, GuestKeys.names(type)));
        } else if (value.isEmpty()) {
            // Proxmox VE writes an empty boot order for a VM without a boot device.
            if (!key.equals("boot")) {
                report(key + " has no value; the line is ignored");
                drop(key, key + " has no value");
            }
        } else {
            try {
                put(key, GuestKeys.convert(type, key, value));
                InvisibleCharacters.find(value)
                        .ifPresent(name -> report(key + " contains the invisible character " + name + "; remove it"));
            } catch (FormatException e) {
                reject(key, value, String.valueOf(e.getMessage()), InvisibleCharacters.hint(value));
            }
        }
    }

    /** Reports an invalid setting. As in Proxmox VE, a container keeps it and a virtual machine does not. */
    private void reject(String key, String value, String problem, String hint) {
        drop(key, problem + hint);
        if (type == GuestType.LXC) {
            report(problem + "; the value is listed as text and has no effect" + hint);
            put(key, value);
        } else {
            report(problem + "; the line is ignored" + hint);
        }
    }

    private void drop(String key, String problem) {
        if (section.name.equals(CURRENT) || section.name.equals(PENDING)) {
            dropped.put(key, new FormatProblem(file, number, problem));
        }
    }

    private void put(String key, Object value) {
        section.values.put(key, value);
        var earlier = section.keyLines.put(key, number);
        if (earlier != null) {
            report("duplicate key " + key + " replaces line " + earlier + "; remove one");
        }
    }

    private void report(String message) {
        problems.add(new FormatProblem(file, number, message));
    }
}
