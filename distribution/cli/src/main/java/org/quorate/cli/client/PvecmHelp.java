package org.quorate.cli.client;

import java.util.List;
import java.util.Set;
import org.quorate.cli.Help;
import org.quorate.launcher.Arguments;
import org.quorate.launcher.StartException;

/** {@code pvecm help [COMMAND] [--verbose]}, and {@code --help} anywhere. */
final class PvecmHelp {
    private static final String PVECM = "pvecm";
    private static final String HELP = "--help";
    private static final String VERBOSE = "--verbose";

    /** An option means the same in all commands that have it. */
    private static final String OPTIONS = """
            --apiversion N           version by which the machine joins, as 'pvecm apiver' there says it
            --count N                packets of the test at full rate
            --dry-run                run the checks and show what would be done; change nothing
            --fingerprint FP         of the certificate of HOST: SHA-256, 32 pairs of digits with colons
            --force                  proceed even if existing files or entries conflict; for leave, even if the cluster is unreachable
            --get_migration_ip       show the address of this machine for guests that move
            --home DIR               folder of the node; $QUORATE_HOME unless given
            --host-keys DIR          where the public keys of the machine are; /etc/ssh unless given
            --json                   the answer for programs
            --keep-guests            leave although the node owns guests, and keep their configurations
            --link0 ADDR             address of the node in the first network; --link1 to --link7 in others; of those
                                     that work the one with the highest priority carries
            --link_mode MODE         which links carry: passive, one at a time; active, all at once; rr, in turn
            --long                   for ten minutes, to see what ends only then
            --migration_network CIDR where guests move, as 10.0.0.0/24; that of datacenter.cfg unless given
            --minutes N              until the token ends; 60 unless given
            --multicast              measure multicast, too
            --name NODE              name of the node; that of the machine unless given
            --network CIDR           is taken, as Proxmox VE takes it, and changes nothing
            --new_node_ip ADDR       address of the machine if no link is given
            --nodeid N               number of the node; the lowest that is free unless given
            --run-command COMMAND    wait for one connection and make it the input of a command; all that follows is the command's
            --silent                 say nothing but errors
            --token TOKEN            what 'pvecm token' on a member has shown
            --token-coefficient MS   by how much each node beyond the second makes the token timeout longer; 125 unless given
            --unmerge-known-hosts    replace the link /etc/ssh/ssh_known_hosts by what it leads to
            --use_ssh                have HOST asked by SSH, as root
            --user-keys DIR          where the public keys of the user are; ~/.ssh unless given
            --verbose                what the options mean, too
            --votes N                votes of the node; 1 unless given
            --without NODE,...       as if these had failed; names or numbers
            -f                       replace a file that is there
            -s BYTES                 length of the key; 256 unless given
            """;

    private PvecmHelp() {}

    static int run(List<String> words) throws StartException {
        var arguments = Arguments.parse("pvecm help", words, Set.of("--home"), Set.of(VERBOSE, Outcome.JSON));
        var rest = arguments.rest();
        return of(rest.size() > 1 ? rest.get(1) : "help", words);
    }

    /** Whether a command is asked what it does, instead of to do it. */
    static boolean isWanted(List<String> words) {
        return words.stream().takeWhile(word -> !word.equals("--")).anyMatch(HELP::equals);
    }

    /** Answers the exit code: to name no command is an error. */
    static int of(String command, List<String> words) throws StartException {
        System.out.print(text(command, words.contains(VERBOSE)));
        return command.isEmpty() && !isWanted(words) ? StartException.ENVIRONMENT : 0;
    }

    /** Of one command; of all if it is help itself, or none. */
    static String text(String command, boolean verbose) throws StartException {
        boolean all = command.isEmpty() || command.equals("help");
        var text = all ? Help.of(PVECM) : Help.of(PVECM, command);
        if (text.isEmpty()) {
            throw unknown(command);
        }
        return verbose ? text + "\n" + meanings(text) : text;
    }

    static StartException unknown(String command) {
        return StartException.usage("pvecm: unknown command " + command + "; 'pvecm help' lists those that there are");
    }

    /** Of the options in a text, with the lines that belong to each. */
    private static String meanings(String text) {
        var named = Help.options(text);
        var meanings = new StringBuilder();
        boolean own = false;
        for (var line : OPTIONS.lines().toList()) {
            own = line.startsWith("-") ? named.contains(line.split(" ")[0]) : own;
            if (own) {
                meanings.append("  ").append(line).append('\n');
            }
        }
        return meanings.toString();
    }
}
