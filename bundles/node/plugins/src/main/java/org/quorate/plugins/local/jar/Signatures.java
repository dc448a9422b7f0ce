package org.quorate.plugins.local.jar;

import java.io.IOException;
import java.security.CodeSigner;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.plugin.PluginException;

/** Completes the JDK's verification, which detects changed entries but accepts added and removed ones. */
final class Signatures {
    private static final Pattern SIGNATURE_FILE = Pattern.compile("(?i)META-INF/[^/]+\\.(SF|RSA|DSA|EC)");

    private Signatures() {}

    /** Returns the signers of the whole JAR, or none if it is unsigned. All entries must have been read. */
    static Set<CodeSigner> signers(JarFile jar) throws IOException, PluginException {
        var entries = Collections.list(jar.entries());
        long signatureFiles =
                entries.stream().filter(Signatures::isSignatureFile).count();
        if (signatureFiles == 0) {
            return Set.of();
        }
        var manifest = jar.getManifest();
        var all = manifest == null ? Set.<CodeSigner>of() : signers(jar.getJarEntry(JarFile.MANIFEST_NAME));
        if (manifest == null || signatureFiles != 2L * all.size()) {
            throw tampered("a signature is incomplete or uses a disabled algorithm");
        }
        var complete = new HashSet<>(all);
        for (var entry : entries) {
            if (!entry.isDirectory() && !isSignatureFile(entry)) {
                complete.retainAll(signers(entry));
                if (complete.isEmpty()) {
                    throw tampered(entry.getName() + " is not signed");
                }
            }
        }
        for (var section : manifest.getEntries().entrySet()) {
            if (hasDigest(section.getValue()) && jar.getEntry(section.getKey()) == null) {
                throw tampered(section.getKey() + " is missing");
            }
        }
        return complete;
    }

    static PluginException tampered(String evidence) {
        return new PluginException(
                "the JAR was modified after it was signed (" + evidence + "); get an intact copy from its vendor");
    }

    private static Set<CodeSigner> signers(@Nullable JarEntry entry) {
        var signers = entry == null ? null : entry.getCodeSigners();
        return signers == null ? Set.of() : Set.copyOf(List.of(signers));
    }

    private static boolean isSignatureFile(JarEntry entry) {
        return SIGNATURE_FILE.matcher(entry.getName()).matches();
    }

    private static boolean hasDigest(Attributes section) {
        return section.keySet().stream()
                .anyMatch(key -> key.toString().toLowerCase(Locale.ROOT).endsWith("-digest"));
    }
}
