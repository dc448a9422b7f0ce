package org.quorate.pve.edit;

import java.nio.charset.StandardCharsets;
import java.util.function.UnaryOperator;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.Section;
import org.quorate.pve.formats.SectionFile;
import org.quorate.pve.formats.SectionSyntax;
import org.quorate.pve.view.ClusterView;
import org.quorate.spi.operation.OperationException;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.FileEdit;
import org.quorate.tree.TreeException;

/** Reads and updates files of the cluster file system, and reports failures as {@link OperationException}. Thread safe. */
public final class ConfigFiles {

    private final ClusterTree tree;

    /** Computes the next content of a section file. It may run more than once, and may throw {@link OperationException}. */
    @FunctionalInterface
    public interface SectionEdit {
        /** Returns the edited file. */
        SectionFile apply(SectionFile current) throws FormatException;
    }

    /** Creates the helper. */
    public ConfigFiles(ClusterTree tree) {
        this.tree = tree;
    }

    /** Returns the current parsed configuration. */
    public ClusterView view() {
        return ClusterView.of(tree);
    }

    /** Returns the content of a file; empty if it does not exist. */
    public byte[] read(String file) {
        try {
            return tree.contentOrEmpty(file);
        } catch (TreeException e) {
            throw OperationException.conflict(e.getMessage());
        }
    }

    /** Parses a section file, which has no sections if it does not exist. */
    public SectionFile sections(String file, SectionSyntax syntax) {
        return SectionFile.parse(file, syntax, read(file));
    }

    /**
     * Checks the digest and edits a file under its lock. Blocks until the write is acknowledged.
     *
     * @throws OperationException with status 400 for a {@link FormatException}; with 409 if the digest differs or the write fails
     */
    public void update(String file, DigestParameter digest, FileEdit<FormatException> edit)
            throws InterruptedException {
        try {
            tree.update(file, content -> {
                digest.check(file, content);
                return edit.apply(content);
            });
        } catch (FormatException e) {
            throw new OperationException(OperationException.Kind.INVALID, file + ": " + e.getMessage());
        } catch (TreeException e) {
            throw OperationException.conflict(e.getMessage());
        }
    }

    /** Edits a section file as {@link #update} does. */
    public void updateSections(String file, SectionSyntax syntax, DigestParameter digest, SectionEdit edit)
            throws InterruptedException {
        update(
                file,
                digest,
                content -> edit.apply(SectionFile.parse(file, syntax, content)).bytes());
    }

    /** Writes a password file, or removes it if the text is empty. {@code refusal} turns the reason of a failure into its message. */
    public void storeSecret(String file, String text, UnaryOperator<String> refusal) throws InterruptedException {
        try {
            if (!text.isEmpty()) {
                tree.update(file, _ -> text.getBytes(StandardCharsets.UTF_8));
            } else if (tree.has(file)) {
                ClusterTree.await(tree.delete(file));
            }
        } catch (TreeException e) {
            throw OperationException.conflict(refusal.apply(String.valueOf(e.getMessage())));
        }
    }

    /**
     * Returns the section with a name, of any type.
     *
     * @param kind what the section describes, such as {@code storage}
     * @throws OperationException with status 404 if there is none
     */
    public static Section require(SectionFile file, String kind, String name) {
        return file.sections().stream()
                .filter(section -> section.name().equals(name))
                .findFirst()
                .orElseThrow(() -> OperationException.notFound(kind + " '" + name + "'"));
    }
}
