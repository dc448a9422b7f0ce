package org.quorate.firewall.operations;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.quorate.spi.operation.Name;
import org.quorate.spi.rest.Field;

/** The parameters that describe a rule. An empty value removes a field. */
public record RuleFields(
        @Field(value = "direction, or group", pattern = "in|out|forward|group", rule = "in, out or group")
        Optional<String> type,

        @Field(
                value = "ACCEPT, DROP, REJECT, or the name of a security group",
                pattern = "[A-Za-z][A-Za-z0-9_-]*",
                rule = "ACCEPT, DROP, REJECT or the name of a security group")
        Optional<String> action,

        @Field(value = "name of a macro", pattern = WORD, rule = WORD_RULE)
        Optional<String> macro,

        @Field(value = "network interface", pattern = WORD, rule = WORD_RULE)
        Optional<String> iface,

        @Field(value = "source addresses, aliases and IP sets", pattern = WORD, rule = WORD_RULE, longest = 4096)
        Optional<String> source,

        @Field(value = "destination addresses, aliases and IP sets", pattern = WORD, rule = WORD_RULE, longest = 4096)
        Optional<String> dest,

        @Field(value = "IP protocol", pattern = WORD, rule = WORD_RULE)
        Optional<String> proto,

        @Field(value = "source ports", pattern = WORD, rule = WORD_RULE, longest = 4096)
        Optional<String> sport,

        @Field(value = "destination ports", pattern = WORD, rule = WORD_RULE, longest = 4096)
        Optional<String> dport,

        @Name("icmp-type") @Field(value = "ICMP type", pattern = WORD, rule = WORD_RULE)
        Optional<String> icmpType,

        @Field(value = "log level", pattern = WORD, rule = WORD_RULE)
        Optional<String> log,

        @Field(value = "comment", pattern = "[^\\x00-\\x1f]*", rule = "one line of text", longest = 1024)
        Optional<String> comment,

        @Field("1 enables the rule, and 0 disables it") Optional<Integer> enable) {
    /** Excludes everything that could end a word or a line in the file. */
    private static final String WORD = "[A-Za-z0-9_.:/,+-]*";

    private static final String WORD_RULE = "letters, digits and _ . : / , + - without spaces";

    /** Returns the values that were given, by parameter name. */
    Map<String, String> values() {
        var values = new HashMap<String, String>();
        put(values, "type", type);
        put(values, "action", action);
        put(values, "macro", macro);
        put(values, "iface", iface);
        put(values, "source", source);
        put(values, "dest", dest);
        put(values, "proto", proto);
        put(values, "sport", sport);
        put(values, "dport", dport);
        put(values, "icmp-type", icmpType);
        put(values, "log", log);
        put(values, "comment", comment);
        put(values, "enable", enable.map(number -> number == 0 ? "0" : "1"));
        return values;
    }

    private static void put(Map<String, String> values, String name, Optional<String> value) {
        value.ifPresent(text -> values.put(name, text.strip()));
    }
}
