package org.quorate.operations.terminal;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Colors the names of states. */
record Colors(boolean enabled) {
    private static final Pattern STATE_FIELD = Pattern.compile(
            "(?i)(.*[ _-])?(state|status|health|severity|priority|phase|power|quorate|online|writable|voting|result|outcome)|nodes");
    private static final Pattern WORD = Pattern.compile("(?i)(not |in )?[a-z_]+");
    private static final String GREEN = "32";
    private static final String YELLOW = "33";
    private static final String RED = "31";
    private static final Map<String, String> BY_STATE = Map.of(
                    GREEN,
                    "active,available,connected,counted,enabled,healthy,in use,ok,on,online,operational,passed,quorate,running,started,synced,"
                            + "updated,uptodate,yes",
                    YELLOW,
                    "blocked,commit,degraded,disabled,freeze,gather,inactive,installed,maintenance,migrate,off,paused,pending,recovery,relocate,"
                            + "resolved,stale,starting,stopped,stopping,suspended,syncing,unavailable,unknown,warning",
                    RED,
                    "alert,crit,critical,deadlocked,disconnected,down,emerg,err,error,expired,failed,fence,fenced,missing,no,not quorate,offline,"
                            + "refused")
            .entrySet()
            .stream()
            .flatMap(color -> Stream.of(color.getValue().split(",", -1)).map(state -> Map.entry(state, color.getKey())))
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

    String bold(String text) {
        return paint("1", text);
    }

    /** Colors a value if its field has states. A longer text, such as the error of a task, is left alone. */
    String value(String field, String value) {
        return STATE_FIELD.matcher(field).matches()
                        && (field.equalsIgnoreCase("nodes") || value.matches("[\\w ]{1,12}(,.*)?"))
                ? states(value)
                : value;
    }

    /** Colors every state in a text. */
    String states(String text) {
        return WORD.matcher(text)
                .replaceAll(word ->
                        paint(BY_STATE.getOrDefault(word.group().toLowerCase(Locale.ROOT), ""), word.group()));
    }

    private String paint(String code, String text) {
        return enabled && !code.isEmpty() && !text.isEmpty() ? "\033[" + code + "m" + text + "\033[0m" : text;
    }
}
