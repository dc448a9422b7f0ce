package org.quorate.cli;

import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.launcher.Transports;

/** What {@code quorate help} prints, and the part of one command. */
public final class Help {
    /** Each command with its options. */
    public static final String ALL = """
            usage: quorate COMMAND [OPTIONS]

              demo   [--nodes N] [--transport %1$s] [--dir DIR] [--no-mount] [--no-rest] [--detach]
                     start nodes on this machine, three by default, and wait until they form a cluster
              demo   --stop [--dir DIR]
                     stop them
              node   --home DIR [--config FILE] [--name NAME] [--mount DIR] [--rest [ADDR:]PORT]
                     [--ssh [ADDR:]PORT] [--engine totem|corosync|local | --local]
                     run one node in the foreground; FILE is etc/corosync.conf in DIR unless given; where there is none, the
                     node is in no cluster until pvecm create or pvecm add makes it a member; with engine
                     corosync, the corosync daemon of this machine has the ring; local is a node without its cluster;
                     with --rest, usually 8006, it has the REST API, by which others join; with --ssh, its shell
                     for SSH clients of the cluster's users
              shell  --home DIR [[--json] -c COMMAND]
                     open the shell of a running node, or run one command in it
              pvecm  help [COMMAND] [--verbose]
                     this, or what is said of one command; verbose: and what its options mean
              pvecm  --home DIR [--json] create NAME [--link0 ADDR[,priority=N]] ... [--link7 ...] [--name NODE] [--nodeid N] [--votes N]
                     [--token-coefficient MS] [--link_mode passive|active|rr]
                     a cluster of one node, in a home that has none
              pvecm  --home DIR [--json] import FILE
                     the files of a cluster that has a cluster.conf of cman, in a home that has none
              pvecm  --home DIR [--json] token [--minutes N]
                     a token for one machine that is to join, and what to type there
              pvecm  --home DIR [--json] add HOST[:PORT] [--token TOKEN] [--fingerprint FP] [--name NODE] [--link0 ADDR] ... [--link7 ADDR]
                     [--nodeid N] [--votes N] [--use_ssh] [--force]
                     join the cluster of HOST with a node that is in none; without a token, with the password of root@pam,
                     or a token that root gets there by SSH
              pvecm  --home DIR [--json] status | nodes
                     cluster, votes and members, as Proxmox VE's pvecm; exit code 2 if there is no quorum
              pvecm  --home DIR [--json] expected N
                     let this part of the cluster expect N votes, until more are there or it is started again
              pvecm  --home DIR [--json] explain [--without NODE,...]
                     why a cluster is quorate or not, or would be without those nodes
              pvecm  --home DIR [--json] addnode NODE [--link0 ADDR] ... [--link7 ADDR] [--nodeid N] [--votes N] [--force]
                     [--new_node_ip ADDR] [--apiversion N]
                     let a machine in that gets its files by hand; one that joins by itself needs 'pvecm add' only
              pvecm  --home DIR [--json] delnode NODE
                     remove a node for good
              pvecm  --home DIR [--json] leave [--dry-run] [--keep-guests] [--force] [--name NODE]
                     remove this node from its cluster and make it standalone, keeping a backup; with --force
                     also if the cluster cannot be reached
              pvecm  --home DIR [--json] updatecerts [--force] [--silent] [--unmerge-known-hosts]
                     the certificate of the node, and the authority that signs it, if they are missing
              pvecm  --home DIR [--json] config plan FILE
                     what the cluster would do to go over to that corosync.conf
              pvecm  [--home DIR] [--json] netcheck [--long] [--multicast] [--count N] [NODE...]
                     measure the network between the members; without a home as 'quorate netcheck'
              pvecm  [--json] keygen FILE [-s BYTES] [-f]
                     a new key for a cluster
              pvecm  --home DIR [--json] sshkeys [--user-keys DIR] [--host-keys DIR]
                     give the public SSH keys of this machine and its user to the cluster
              pvecm  --home DIR mtunnel [--get_migration_ip] [--migration_network CIDR] [--run-command COMMAND]
                     what nodes ask each other before a guest moves
              pvecm  --home DIR qdevice setup ADDR [--network CIDR] [--force]
                     have the arbiter corosync-qnetd at ADDR break ties; it is asked by SSH, as root, to sign a certificate
              pvecm  --home DIR qdevice remove
                     do without it
              pvecm  apiver
                     the version of the calls by which nodes join
              corosync-cfgtool  --home DIR [--json] [-s [-b] [-i ADDR] | -n | -R | -L | -k NODEID | -a NODEID | -H [--force] | -h]
                     links of the node, and what is asked of nodes, as the program of corosync; -h says what each option is
              corosync-quorumtool  --home DIR [--json] [-s | -l | -m | -W q] [-a] [-H] [-i] [-p] [-o a|n|i] | -e VOTES
                     | -v VOTES [-n NODEID] | -f | -X TEXT | -C | -V | -h
                     votes and members, likewise
              corosync-cmapctl  --home DIR [--json] [-m MAP] [-b] [-q] [KEY...] | -g KEY... | -s KEY TYPE VALUE | -d KEY... | -D PREFIX...
                     | -t KEY | -T PREFIX | -p FILE | -C COUNTERS | -h
                     configuration and state as keys, likewise
              export (--home DIR | --db FILE) PATH
                     the tree of a node, or of a config.db, as a new folder PATH, or a config.db if PATH ends with .db
              import (--home DIR | --db FILE) PATH
                     put a folder, or the tree of a config.db, into the tree of a node or of a config.db
              netcheck --listen ADDR[:PORT] [--wait SECONDS]
                     show a code and wait until another machine measures the network to this one
              netcheck [--code CODE] ADDR[:PORT]... | --config FILE [--name NAME] [NODE...]
                     [--long] [--multicast] [--count N] [--interval MS] [--long-count N] [--long-interval MS]
                     [--wait SECONDS] [--json]
                     is the network fit for a cluster? With machines that listen, or with all of a corosync.conf that
                     are started with the same code; exit code 1 if not
              bench  [--only ring,files,start,failover,failure,recovery,stores] [--seconds T] [--sizes LIST] [--repeat N] [--nodes N]
                     [--dir DIR] [--json] [--settings FILE] [--token MS] [--transport %1$s [--crypto CIPHER/HASH]]
                     [--peer-scripts DIR [--in-namespaces | --on-loopback] [--loss LIST] [--store-jars DIR]]
                     measure a cluster of three nodes, or N, on this machine, beside corosync if DIR has scripts to run it
              simulate [--seeds N] [--minutes M | --seconds S] [--nodes K] [--fault CLASS,...] [--from SEED] [--threads T]
                     [--json], or --seed SEED [--trace]
                     whole nodes in simulated worlds with faults; exit code 3 if an invariant is violated
              simulate --ha [--seeds N] [--minutes M | --seconds S] [--layout NAME] [--fault CLASS,...] [--from SEED]
                     [--json], or --seed SEED [--trace]
                     the same for high availability and fencing
              help   this text
            """.formatted(Transports.TEXT);

    /** Lines of a command begin with its name; what follows is further in. */
    private static final String COMMAND = "  ";

    private static final String MORE = "         ";

    private static final Pattern OPTION = Pattern.compile("(?<![\\w-])--?[a-zA-Z][a-z0-9_-]*");

    private Help() {}

    /** Whether there is a part of that command. */
    public static boolean has(String command) {
        return ALL.lines().anyMatch(line -> isOf(command, line));
    }

    /** The lines of one command. */
    public static String of(String command) {
        return "usage: quorate COMMAND [OPTIONS]\n\n" + lines(line -> isOf(command, line));
    }

    /** Those of one word after the command, as {@code status} of {@code pvecm}; empty if there are none. */
    public static String of(String command, String word) {
        var stands = Pattern.compile(" " + Pattern.quote(word) + "( |$)").asPredicate();
        return lines(line -> isOf(command, line) && stands.test(line));
    }

    /** The options that a part names. */
    public static Set<String> options(String part) {
        return OPTION.matcher(part).results().map(MatchResult::group).collect(Collectors.toSet());
    }

    private static String lines(Predicate<String> first) {
        var text = new StringBuilder();
        boolean own = false;
        for (var line : ALL.lines().toList()) {
            own = first.test(line) || own && line.startsWith(MORE);
            if (own) {
                text.append(line).append('\n');
            }
        }
        return text.toString();
    }

    private static boolean isOf(String command, String line) {
        return line.startsWith(COMMAND + command + " ");
    }
}
