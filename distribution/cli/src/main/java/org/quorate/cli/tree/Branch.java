package org.quorate.cli.tree;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cli.pve.GuestTerminal;
import org.quorate.cli.pve.PveProgram;

/**
 * The commands that begin with the same words.
 *
 * @param words the noun, and any further words
 */
public record Branch(List<String> words, List<Catalog.Entry> entries) {
    /** Returns the commands of a noun; none if the catalog lacks it. */
    public static Branch of(Catalog catalog, String noun) {
        var entries = new ArrayList<>(catalog.entries(noun));
        var terminals = GuestTerminal.commands(noun);
        entries.removeIf(entry -> !terminals.isEmpty() && entry.name().startsWith(noun + " attach"));
        terminals.forEach(syntax -> entries.add(new Catalog.Entry(syntax, "", "")));
        return new Branch(List.of(noun), entries);
    }

    /** Returns the words as the user types them, with the program. */
    public String name() {
        return (isInProgram() ? "" : "quorate ") + String.join(" ", words);
    }

    /** Returns whether the noun is a program of its own, such as {@code qm}. */
    boolean isInProgram() {
        return PveProgram.NAMES.contains(words.getFirst());
    }

    /** Returns whether help omits the branch, because it only has other spellings of commands that are listed alongside. */
    public boolean isAlias() {
        var listed = words.size() == 1 ? "" : words.getFirst() + " ";
        return !isInProgram()
                && entries.stream()
                        .allMatch(entry ->
                                !entry.aliasOf().isEmpty() && entry.aliasOf().startsWith(listed));
    }

    /** Returns the command with exactly these words. Only a Gogo command has several variants. */
    public List<Catalog.Entry> variants() {
        return entries.stream()
                .filter(entry -> entry.syntax().words().equals(words))
                .toList();
    }

    /** Returns the words that can follow, sorted. */
    public List<String> verbs() {
        return entries.stream()
                .flatMap(entry ->
                        entry.syntax().words().stream().skip(words.size()).limit(1))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the commands that continue with a word. */
    public Branch child(String verb) {
        var longer = Stream.concat(words.stream(), Stream.of(verb)).toList();
        return new Branch(
                longer,
                entries.stream()
                        .filter(entry ->
                                Collections.indexOfSubList(entry.syntax().words(), longer) == 0)
                        .toList());
    }

    /** Follows the arguments for as long as they are words of a command. */
    Branch descend(List<String> arguments) {
        return !arguments.isEmpty() && verbs().contains(arguments.getFirst())
                ? child(arguments.getFirst()).descend(arguments.subList(1, arguments.size()))
                : this;
    }

    /** Returns one line for a list of commands. */
    public String summary() {
        var variants = variants();
        if (!variants.isEmpty()) {
            return sentence(variants.getLast().syntax().summary());
        }
        return Subjects.summary(String.join(" ", words))
                .orElseGet(() -> verbs().stream()
                        .filter(verb -> !child(verb).isAlias())
                        .collect(Collectors.joining(", ", "Commands: ", ".")));
    }

    /** Ends the description of a Gogo method with a period. */
    static String sentence(String text) {
        return text.isEmpty() || text.endsWith(".") ? text : text + ".";
    }
}
