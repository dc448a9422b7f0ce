package org.quorate.ha.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.quorate.ha.HaEditor;
import org.quorate.ha.HaFile;
import org.quorate.ha.HaRefusedException;
import org.quorate.ha.HaSection;
import org.quorate.ha.config.HaConfig;
import org.quorate.ha.config.HaEdit;
import org.quorate.ha.config.HaProblem;
import org.quorate.ha.config.HaTexts;
import org.quorate.ha.config.ResourcesFile;
import org.quorate.pve.formats.Digest;
import org.quorate.pve.formats.TextEncoding;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.FileEdit;
import org.quorate.tree.TreeException;

/** Edits the HA files under their common lock. */
final class ConfigEditor implements HaEditor {
    private final ClusterTree tree;
    private final HaFiles files;
    private final OptionCheck options;
    private final Supplier<Set<String>> nodes;

    ConfigEditor(ClusterTree tree, OptionCheck options, Supplier<Set<String>> nodes) {
        this.tree = tree;
        this.files = new HaFiles(tree);
        this.options = options;
        this.nodes = nodes;
    }

    private HaTexts texts() {
        return new HaTexts(
                files.resourcesText(), files.rules().text(), files.groups().text(), "", nodes.get());
    }

    @Override
    public List<HaSection> sections(HaFile file) {
        var content = files.read(file.path());
        var digest = Digest.of(content);
        var config = new HaConfig(texts().with(file, new String(content, UTF_8)));
        var problems = config.problems();
        return config.sections(file).stream()
                .map(section -> new HaSection(
                        section.type(),
                        section.name(),
                        withComment(file, section.properties(), TextEncoding::decode),
                        errors(problems, file, section.id()),
                        digest))
                .toList();
    }

    private static Map<String, String> errors(List<HaProblem> problems, HaFile file, String id) {
        return problems.stream()
                .filter(problem -> problem.file() == file && problem.section().equals(id))
                .collect(Collectors.groupingBy(
                        problem -> problem.key().isEmpty() ? "section" : problem.key(),
                        Collectors.mapping(HaProblem::message, Collectors.joining("; "))));
    }

    /** Converts the comment of a rule. Proxmox VE does not encode those in the other two files. */
    private static Map<String, String> withComment(
            HaFile file, Map<String, String> values, UnaryOperator<String> coding) {
        var converted = new LinkedHashMap<>(values);
        if (file == HaFile.RULES) {
            converted.computeIfPresent("comment", (_, text) -> coding.apply(text));
        }
        return converted;
    }

    @Override
    public void create(HaFile file, String id, Map<String, String> values)
            throws HaRefusedException, InterruptedException {
        var written = withComment(file, values, TextEncoding::encode);
        write(file, content -> checkOptions(file, id, content, new HaEdit(file, content, texts()).create(id, written)));
    }

    @Override
    public void update(HaFile file, String id, Map<String, String> values, Optional<String> digest)
            throws HaRefusedException, InterruptedException {
        var written = withComment(file, values, TextEncoding::encode);
        if (file == HaFile.RESOURCES && "ignored".equals(values.get("state"))) {
            GuestRelease.await(files, id);
        }
        write(file, content -> {
            if (digest.isPresent() && !digest.get().equalsIgnoreCase(Digest.of(content))) {
                throw new HaRefusedException("detected modified configuration: " + file.path()
                        + " has another digest; read it again and repeat the change");
            }
            return checkOptions(file, id, content, new HaEdit(file, content, texts()).update(id, written));
        });
    }

    private byte[] checkOptions(HaFile file, String id, byte[] content, byte[] next) throws HaRefusedException {
        var after = file == HaFile.RESOURCES
                ? ResourcesFile.parse(new String(next, UTF_8)).get(id)
                : null;
        if (after != null) {
            options.checkChange(ResourcesFile.parse(new String(content, UTF_8)).get(id), after);
        }
        return next;
    }

    @Override
    public void remove(HaFile file, String id) throws HaRefusedException, InterruptedException {
        if (file == HaFile.RESOURCES) {
            GuestRelease.await(files, id);
        }
        write(file, content -> new HaEdit(file, content, texts()).remove(id));
    }

    /** The rules change last, so that the service is never without them. A trial run keeps a refusal from leaving half of the change. */
    @Override
    public void purge(String service) throws HaRefusedException, InterruptedException {
        FileEdit<HaRefusedException> edit = content -> new HaEdit(HaFile.RULES, content, texts()).purge(service);
        edit.apply(files.read(HaFile.RULES.path()));
        remove(HaFile.RESOURCES, service);
        try {
            write(HaFile.RULES, edit);
        } catch (HaRefusedException e) {
            throw new HaRefusedException(service + " was removed, but rules may still name it: " + e.getMessage());
        }
    }

    private void write(HaFile file, FileEdit<HaRefusedException> edit) throws HaRefusedException, InterruptedException {
        files.requireQuorum();
        try {
            tree.update(file.path(), edit);
        } catch (TreeException e) {
            throw new HaRefusedException(file.path() + " cannot be changed: " + e.getMessage());
        }
    }
}
