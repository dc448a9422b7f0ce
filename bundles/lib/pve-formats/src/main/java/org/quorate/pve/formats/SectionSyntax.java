package org.quorate.pve.formats;

import java.util.regex.Pattern;

/** The rules in which the section files differ. */
public enum SectionSyntax {
    /** {@code storage.cfg}, {@code sdn/zones.cfg} and similar files. The name identifies a section, and an empty line ends it. */
    STANDARD("[a-z][a-z0-9_-]*", "[^\\s/]+", "[A-Za-z0-9_-]+"),

    /** {@code domains.cfg}: like {@link #STANDARD}, with lowercase keys and names that fit into a user id. */
    REALMS("[a-z]+", "[A-Za-z0-9._-]+", "[a-z0-9_-]+"),

    /** {@code ha/*.cfg}. {@code TYPE:NAME} identifies a section, and only the next header ends it, as in release 0.1.0. */
    HA("[a-z][a-z0-9-]*", "[A-Za-z0-9][A-Za-z0-9_.-]*", "[A-Za-z][A-Za-z0-9_-]*");

    private final Pattern type;
    private final Pattern name;
    private final Pattern key;

    SectionSyntax(String type, String name, String key) {
        this.type = Pattern.compile(type);
        this.name = Pattern.compile(name);
        this.key = Pattern.compile(key);
    }

    boolean isHeader(String sectionType, String sectionName) {
        return type.matcher(sectionType).matches() && name.matcher(sectionName).matches();
    }

    boolean isKey(String text) {
        return key.matcher(text).matches();
    }

    String identity(String sectionType, String sectionName) {
        return this == HA ? sectionType + ":" + sectionName : sectionName;
    }

    boolean endsAtEmptyLine() {
        return this != HA;
    }
}
