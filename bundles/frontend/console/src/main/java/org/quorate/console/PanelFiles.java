package org.quorate.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.quorate.panel.Panel;
import org.quorate.support.Sha256;

/**
 * The panel that a bundle declares in its manifest, and its files.
 *
 * @param base the URL path of the panel's directory. It contains a digest of the files, because a browser loads each module URL once.
 * @param files by their paths below {@code base}
 */
record PanelFiles(Panel panel, String base, Map<String, byte[]> files) {
    /** The start of the URL path of every panel's files. */
    static final String PREFIX = "/panels/";

    static final String MODULE = "Quorate-Panel";
    static final String TITLE = "Quorate-Panel-Title";
    static final String PRIVILEGE = "Quorate-Panel-Privilege";

    private static final int MAX_TITLE_CHARS = 40;
    private static final int DIGEST_BYTES = 12;
    private static final Pattern MODULE_PATH = Pattern.compile("(\\w[\\w./-]*)(/\\w[\\w.-]*\\.m?js)");
    private static final Pattern PRIVILEGE_ON_PATH = Pattern.compile("(?:(\\w+\\.[\\w.]+)(?: +(/[\\w./-]*))?)?");

    /**
     * Reads the panel of a bundle; empty if it declares none.
     *
     * @throws IOException if the declaration is invalid or the files cannot be read; the message names the remedy
     */
    static Optional<PanelFiles> of(Bundle bundle) throws IOException {
        if (Stream.of(MODULE, TITLE, PRIVILEGE)
                .allMatch(name -> header(bundle, name).isEmpty())) {
            return Optional.empty();
        }
        var module = MODULE_PATH.matcher(header(bundle, MODULE));
        if (!module.matches()) {
            throw new IOException(MODULE + " must name a .js or .mjs file in a directory, such as panel/main.js");
        }
        var title = header(bundle, TITLE);
        if (title.isEmpty() || title.length() > MAX_TITLE_CHARS) {
            throw new IOException(TITLE + " must have 1 to " + MAX_TITLE_CHARS + " characters");
        }
        var need = PRIVILEGE_ON_PATH.matcher(header(bundle, PRIVILEGE));
        if (!need.matches()) {
            throw new IOException(
                    PRIVILEGE + " must be a privilege and an optional ACL path, such as Sys.Audit /nodes");
        }
        var files = BundleFiles.read(bundle, "/" + module.group(1));
        if (!files.containsKey(module.group(2))) {
            throw new IOException(MODULE + " names " + module.group() + ", which is not in the JAR file");
        }
        var base = PREFIX + digest(files);
        var panel = new Panel(
                String.valueOf(bundle.getSymbolicName()),
                bundle.getVersion().toString(),
                title,
                base + module.group(2),
                Objects.requireNonNullElse(need.group(1), ""),
                Objects.requireNonNullElse(need.group(2), "/"));
        return Optional.of(new PanelFiles(panel, base, files));
    }

    /** Returns the content of the file with a URL path; empty if this panel has no such file. */
    Optional<byte[]> file(String path) {
        return path.startsWith(base) ? Optional.ofNullable(files.get(path.substring(base.length()))) : Optional.empty();
    }

    private static String header(Bundle bundle, String name) {
        return Objects.requireNonNullElse(bundle.getHeaders("").get(name), "").strip();
    }

    private static String digest(SortedMap<String, byte[]> files) {
        var digest = Sha256.create();
        files.forEach((name, content) -> {
            digest.update((name + "\0" + content.length + "\0").getBytes(UTF_8));
            digest.update(content);
        });
        return HexFormat.of().formatHex(digest.digest(), 0, DIGEST_BYTES);
    }
}
