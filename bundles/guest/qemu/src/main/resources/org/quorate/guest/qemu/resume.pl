#!/usr/bin/perl
# Usage: resume.pl NODE-MONITOR OTHER-MONITOR MARKER
#
# Resumes a VM in place of the node. Waits until standard input closes or 30 s have passed, and then resumes the VM if MARKER exists and
# the VM is paused. Needs only perl-base.
use strict;
use warnings;
use IO::Select;
use IO::Socket::UNIX;

my ($own, $other, $marker) = @ARGV;
local @SIG{qw(HUP INT PIPE)} = ('IGNORE') x 3;
local $SIG{ALRM} = sub { die "timeout\n" };

# Returns the reply to a command, and ignores events and the replies to an earlier client.
sub execute {
    my ($monitor, $command) = @_;
    syswrite $monitor, qq({"execute":"$command","id":"guard-$command"}\n);
    while (my $line = <$monitor>) {
        return $line if $line =~ /"guard-$command"/;
    }
    die "closed\n";
}

sub resume {
    my ($path) = @_;
    my $monitor = IO::Socket::UNIX->new(Peer => $path) or return 1; # QEMU has exited.
    execute($monitor, 'qmp_capabilities');
    execute($monitor, 'cont') if execute($monitor, 'query-status') =~ /"status": *"paused"/ && -e $marker;
    return 1;
}

syswrite STDOUT, "\n";

# On the monitor of a dead node, these commands follow its last one. A stalled node still occupies that monitor.
my $path = IO::Select->new(\*STDIN)->can_read(30) ? $own : $other;
while (-e $marker) {
    my $resumed = eval { alarm 10; resume($path) };
    alarm 0;
    if ($resumed) {
        unlink $marker;
        last;
    }
    $path = $other;
    sleep 1;
}
