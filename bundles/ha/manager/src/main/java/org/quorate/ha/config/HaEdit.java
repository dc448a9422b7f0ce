package org.quorate.ha.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.quorate.ha.HaFile;
import org.quorate.ha.HaRefusedException;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.Section;
import org.quorate.pve.formats.SectionFile;
import org.quorate.pve.formats.SectionSyntax;

/** Computes the next content of one HA file. Problems in other sections do not prevent a change. */
public final class HaEdit {
    private final HaFile file;
    private final HaTexts texts;
    private final HaConfig before;
    private final SectionFile content;

    /** Prepares a change of a file with the given content. The texts supply the other files. */
    public HaEdit(HaFile file, byte[] content, HaTexts texts) {
        this.file = file;
        this.texts = texts;
        this.before = new HaConfig(texts.with(file, new String(content, UTF_8)));
        this.content = SectionFile.parse(file.path(), SectionSyntax.HA, content);
    }

    /** Adds a section. Rules of different types cannot share a name. */
    public byte[] create(String id, Map<String, String> values) throws HaRefusedException {
        requireHeaders();
        for (var section : before.sections(file)) {
            if (section.id().equals(id) || (file != HaFile.RESOURCES && id.endsWith(":" + section.name()))) {
                // Clients of Proxmox VE match the words in parentheses.
                throw new HaRefusedException(section.id() + " already exists (ID already defined)");
            }
        }
        return checked(id, values, with(content, id, values).bytes());
    }

    /** Changes the keys of a section; an empty value removes its key. */
    public byte[] update(String id, Map<String, String> values) throws HaRefusedException {
        require(id);
        return checked(id, values, with(content, id, values).bytes());
    }

    /** Removes a section. */
    public byte[] remove(String id) throws HaRefusedException {
        require(id);
        var members = before.sections(HaFile.RESOURCES).stream()
                .filter(service ->
                        id.equals(GroupsFile.TYPE + ":" + service.properties().getOrDefault(ResourcesFile.GROUP, "")))
                .map(Section::id)
                .toList();
        if (file == HaFile.GROUPS && !members.isEmpty()) {
            throw new HaRefusedException(
                    id + " is used by " + String.join(", ", members) + "; change their group first");
        }
        return content.without(id).bytes();
    }

    /** Removes a service from the rules. A rule with too few services is removed, because release 0.1.0 would refuse the file. */
    public byte[] purge(String service) throws HaRefusedException {
        var next = content;
        for (var rule : before.sections(file)) {
            var others = new ArrayList<>(rule.list(RulesFile.RESOURCES));
            if (others.removeIf(service::equals)) {
                requireHeaders();
                next = others.stream().distinct().count() < RulesFile.minimum(rule.type())
                        ? next.without(rule.id())
                        : with(next, rule.id(), Map.of(RulesFile.RESOURCES, String.join(",", others)));
            }
        }
        return next.bytes();
    }

    private void require(String id) throws HaRefusedException {
        requireHeaders();
        if (content.find(id).isEmpty()) {
            throw new HaRefusedException("there is no " + (file == HaFile.RESOURCES ? "service " : "") + id);
        }
    }

    /** After an invalid header, it is not known which section a line belongs to. */
    private void requireHeaders() throws HaRefusedException {
        var lost = before.lostHeader(file).orElse(null);
        if (lost != null) {
            throw new HaRefusedException(lost.place() + ": " + lost.cause() + "; correct this line first");
        }
    }

    private SectionFile with(SectionFile sections, String id, Map<String, String> values) throws HaRefusedException {
        try {
            return sections.with(id, values);
        } catch (FormatException e) {
            throw new HaRefusedException(file.path() + ": " + e.getMessage());
        }
    }

    /** Refuses content that has a new problem, or an error in the changed section. A new group changes how missing ones are described. */
    private byte[] checked(String id, Map<String, String> values, byte[] next) throws HaRefusedException {
        var known = before.problems().stream().map(HaEdit::identity).collect(Collectors.toSet());
        var after = new HaConfig(texts.with(file, new String(next, UTF_8)));
        // As in release 0.1.0, a service may have any option, and may be added whatever the rules say.
        boolean strict = file != HaFile.RESOURCES || changesGroup(id, values, after);
        var refusals = after.problems().stream()
                .filter(problem -> strict || problem.error() || ResourcesFile.isNumeric(problem.key()))
                .filter(problem -> file != HaFile.GROUPS || problem.file() != HaFile.RESOURCES)
                .filter(problem -> !known.contains(identity(problem))
                        || (problem.error()
                                && problem.file() == file
                                && problem.section().equals(id)))
                .toList();
        if (!refusals.isEmpty()) {
            // A conflict is found in each of its rules. No line is cited, because this content is never written.
            var own = refusals.stream()
                    .filter(problem ->
                            problem.file() == file && problem.section().equals(id))
                    .toList();
            throw new HaRefusedException((own.isEmpty() ? refusals : own)
                    .stream()
                            .map(HaProblem::cause)
                            .distinct()
                            .collect(Collectors.joining("; ", file.path() + " was not changed: ", "")));
        }
        return next;
    }

    /** Returns whether a change sets the group of a service, or puts it on hold with a misspelled key, while groups exist. */
    private boolean changesGroup(String id, Map<String, String> values, HaConfig after) {
        boolean held =
                after.rules().holds().containsKey(id) && !before.rules().holds().containsKey(id);
        return !before.sections(HaFile.GROUPS).isEmpty() && (held || values.containsKey(ResourcesFile.GROUP));
    }

    /** Identifies a problem even if its lines move or the suggestion in its message changes. */
    private static List<Object> identity(HaProblem problem) {
        return List.of(problem.file(), problem.cause().replaceAll("line [0-9]+|; did you mean .*", ""));
    }
}
