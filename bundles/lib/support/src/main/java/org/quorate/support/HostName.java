package org.quorate.support;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces a host name on this machine. Names have no domain, and each method changes only what has the old name, so it can be repeated. */
public final class HostName {
    /** The table of addresses. */
    public static final Path HOSTS = Path.of("/etc/hosts");

    private static final List<Path> OWN_FILES = List.of(Path.of("/etc/mailname"), Path.of("/etc/hostname"));

    private HostName() {}

    /** Returns whether a home is that of the machine's Quorate service. Any other node, such as one of a demo, leaves the machine alone. */
    public static boolean isManagedBy(Path home) {
        var service = System.getenv("QUORATE_SYSTEM_HOME"); // set by the packages' bin/quorate
        return service != null && Path.of(service).normalize().equals(home.normalize());
    }

    /** Returns the kernel's host name, without its domain. */
    public static String current() throws IOException {
        return withDomain().split("\\.", 2)[0];
    }

    private static String withDomain() throws IOException {
        return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
    }

    /** Returns whether a file of host names has this one outside its comments. */
    public static boolean isIn(Path file, String name) throws IOException {
        return Files.exists(file) && isIn(Files.readString(file, ISO_8859_1), name);
    }

    private static boolean isIn(String text, String name) {
        return !replace(text, name, "").equals(text);
    }

    /** Replaces the name in {@link #HOSTS}, unless the administrator has already added the new one. */
    public static void replaceInHosts(String oldName, String newName) throws IOException {
        edit(HOSTS, text -> replacedInHosts(text, oldName, newName));
    }

    /** Returns the text that {@link #replaceInHosts} would write. */
    public static String replacedInHosts(String text, String oldName, String newName) {
        return isIn(text, newName) ? text : replace(text, oldName, newName);
    }

    /** Gives this machine the new name wherever it has the old one. The name resolves before the kernel gets it. */
    public static void adopt(String oldName, String newName) throws IOException, InterruptedException {
        replaceInHosts(oldName, newName);
        for (var file : OWN_FILES) {
            edit(file, text -> replace(text, oldName, newName));
        }
        if (current().equalsIgnoreCase(oldName)) {
            var _ = Systemd.run(List.of("hostname", replace(withDomain(), oldName, newName)));
        }
    }

    private static void edit(Path file, UnaryOperator<String> edit) throws IOException {
        var before = Files.exists(file) ? Files.readString(file, ISO_8859_1) : "";
        var after = edit.apply(before);
        if (!after.equals(before)) {
            DurableFiles.write(file.toRealPath(), after.getBytes(ISO_8859_1));
        }
    }

    /** Replaces the first label of each host name. The first word of a line with several is an address. */
    static String replace(String text, String oldName, String newName) {
        var label = Pattern.compile("(?i)(?<!\\S)" + Pattern.quote(oldName) + "(?![^\\s.])");
        return Pattern.compile("(?m)^(\\h*(?:[^\\s#]+\\h+(?=[^\\s#]))?)([^#\\r\\n]*)")
                .matcher(text)
                .replaceAll(line -> Matcher.quoteReplacement(
                        line.group(1) + label.matcher(line.group(2)).replaceAll(Matcher.quoteReplacement(newName))));
    }
}
