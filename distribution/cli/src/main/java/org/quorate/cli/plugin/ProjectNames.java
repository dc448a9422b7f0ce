package org.quorate.cli.plugin;

import java.util.Arrays;
import java.util.stream.Collectors;
import javax.lang.model.SourceVersion;
import org.jspecify.annotations.Nullable;
import org.quorate.launcher.StartException;

/** The names in a new project. After validation by {@link #of}, they need no escaping in Java, XML or a path. */
record ProjectNames(String group, String name, String javaPackage) {
    private static final int MAX_NAME_LENGTH = 32;

    /** Validates the names. Without a package, derives one from the group and the name. */
    static ProjectNames of(String group, String name, @Nullable String javaPackage) throws StartException {
        if (!group.matches("[\\w-]+(\\.[\\w-]+)*")) {
            throw StartException.usage(
                    "--group '" + group + "' is not a Maven group id; use a name such as com.example");
        }
        if (name.length() > MAX_NAME_LENGTH || !name.matches("[a-z][a-z0-9]*(-[a-z0-9]+)*")) {
            throw StartException.usage("'" + name + "' is not a valid plugin name; give --name with at most "
                    + MAX_NAME_LENGTH + " lowercase letters, digits and inner hyphens, starting with a letter");
        }
        var chosen = javaPackage == null ? (group + "." + name).replace("-", "") : javaPackage;
        if (!chosen.matches("[\\w.]+") || !SourceVersion.isName(chosen)) {
            throw StartException.usage(
                    "'" + chosen + "' is not a Java package name; give --package with a name such as com.example.pdu");
        }
        if ((chosen + ".").startsWith("org.quorate.") || (chosen + ".").startsWith("java.")) {
            throw StartException.usage("the package " + chosen + " is reserved; give another --group or --package");
        }
        return new ProjectNames(group, name, chosen);
    }

    /** Returns the name without hyphens, for places that allow only letters and digits. */
    String word() {
        return name.replace("-", "");
    }

    /** Returns the prefix of the class names: {@code AcmePdu} for {@code acme-pdu}. */
    String classPrefix() {
        return Arrays.stream(name.split("-"))
                .map(part -> Character.toUpperCase(part.charAt(0)) + part.substring(1))
                .collect(Collectors.joining());
    }
}
