package org.quorate.cli.transfer;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.client.CommandClient;
import org.quorate.launcher.StartException;
import org.quorate.provisioning.home.TreeItem;

/** Makes the changes by a node that runs, so that all of its cluster have them. */
record RunningNode(Path home) {
    void put(List<TreeItem> items) throws StartException {
        for (var item : items) {
            if (item.path().chars().anyMatch(Character::isISOControl)) {
                throw StartException.usage("'" + item.path().replaceAll("\\p{Cntrl}", "?")
                        + "': has a control character in its name; stop the node to import it");
            }
        }
        int done = 0;
        for (var item : items) {
            var path = escaped(item.path());
            var refusal = run(item.isDirectory() ? "tree:mkdir " + path : "tree:put " + path, item.content());
            if (refusal.isEmpty()) {
                refusal = run("tree:touch " + path + " " + Integer.toUnsignedString(item.mtimeSeconds()), null);
            }
            if (!refusal.isEmpty()) {
                throw StartException.environment(item.path() + ": " + refusal + "; " + done + " of " + items.size()
                        + " were imported; run the import again to continue");
            }
            done++;
        }
    }

    private String run(String command, byte @Nullable [] input) throws StartException {
        var errors = new ByteArrayOutputStream();
        int code = CommandClient.run(
                home,
                command,
                new ByteArrayInputStream(input == null ? new byte[0] : input),
                OutputStream.nullOutputStream(),
                errors);
        return code == 0 ? "" : errors.toString(StandardCharsets.UTF_8).strip();
    }

    /** The shell looks for quotes even inside of quotes: a backslash before all that can mean something. */
    private static String escaped(String path) {
        return path.replaceAll("[ -~&&[^A-Za-z0-9/._-]]", "\\\\$0");
    }
}
