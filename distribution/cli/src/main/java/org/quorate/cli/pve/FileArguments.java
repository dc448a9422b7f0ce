package org.quorate.cli.pve;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.launcher.StartException;

/** Resolves the file names in a guest command, because the node has another working directory. */
public final class FileArguments {
    private static final int MAX_KEY_BYTES = 32 << 10;
    private static final Pattern PUBLIC_KEY = Pattern.compile("(ssh|ecdsa|sk)-\\S+\\s+AAAA");
    private static final Pattern OPTION = Pattern.compile("(?s)--?([a-z][\\w-]*)(?:=(.*))?");

    private FileArguments() {}

    /** Returns the arguments with absolute paths of images and archives, and with the content of SSH key files. */
    public static List<String> resolve(List<String> words, List<String> arguments, Path directory)
            throws StartException {
        if (!Set.of("qm", "vm", "pct", "ct", "guest").contains(words.getFirst())) {
            return arguments;
        }
        boolean takesFile = Set.of("importdisk", "import", "restore").contains(words.getLast());
        var resolved = new ArrayList<String>();
        var pending = "";
        for (var given : arguments) {
            // The manual of Proxmox VE abbreviates this option.
            var argument = given.replaceFirst("^--?sshkey(?==|$)", "--sshkeys");
            var option = OPTION.matcher(argument);
            if (option.matches()) {
                var value = option.group(2);
                pending = value == null ? option.group(1) : "";
                resolved.add(
                        value == null
                                ? argument
                                : argument.substring(0, option.start(2)) + value(option.group(1), value, directory));
            } else {
                boolean file = takesFile
                        && !argument.matches("[0-9]+")
                        && !pending.equals("storage")
                        && Files.isRegularFile(directory.resolve(argument));
                takesFile &= !file;
                resolved.add(
                        file
                                ? directory.resolve(argument).normalize().toString()
                                : value(pending, argument, directory));
                pending = "";
            }
        }
        return resolved;
    }

    private static String value(String option, String text, Path directory) throws StartException {
        if (text.matches("(?s)(ssh|ecdsa|sk)-\\S+( |%20)AAAA.*")) {
            return text;
        }
        return switch (option) {
            case "dumpdir" -> directory.resolve(text).normalize().toString();
            case "ssh-public-keys" -> keys(option, directory.resolve(text));
            case "sshkeys" ->
                URLEncoder.encode(keys(option, directory.resolve(text)), UTF_8).replace("+", "%20");
            default -> text;
        };
    }

    private static String keys(String option, Path file) throws StartException {
        try (var in = Files.newInputStream(file)) {
            var bytes = in.readNBytes(MAX_KEY_BYTES + 1);
            var text = new String(bytes, UTF_8).replace("\uFEFF", "").replace("\r\n", "\n");
            if (bytes.length > MAX_KEY_BYTES || !PUBLIC_KEY.matcher(text).find() || text.contains("PRIVATE KEY")) {
                throw StartException.usage(
                        "--" + option + ": " + file + " must hold public keys, in at most 32 KiB; name the .pub file");
            }
            return text;
        } catch (IOException _) {
            throw StartException.usage(
                    "--" + option + ": cannot read " + file + "; name a file with public keys, one per line");
        }
    }
}
