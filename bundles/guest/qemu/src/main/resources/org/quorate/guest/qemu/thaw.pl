#!/usr/bin/perl
# Usage: thaw.pl SOCKET MARKER
#
# Thaws a guest in place of the node. Waits until standard input closes or 90 s have passed, and then asks the guest agent until it has
# thawed the file systems or MARKER is gone. Needs only perl-base.
use strict;
use warnings;
use IO::Select;
use IO::Socket::UNIX;

my ($path, $marker) = @ARGV;
local @SIG{qw(HUP INT PIPE)} = ('IGNORE') x 3;
local $SIG{ALRM} = sub { die "timeout\n" };

# Reads until the last 4 KiB match, and returns them.
sub expect {
    my ($agent, $pattern) = @_;
    my $text = '';
    while ($text !~ $pattern) {
        sysread $agent, my $more, 4096 or die "closed\n";
        $text = substr $text . $more, -4096;
    }
    return $text;
}

sub thaw {
    my $agent = IO::Socket::UNIX->new(Peer => $path) or return 0;
    my $token = 1e9 + int rand 1e9;
    syswrite $agent, qq(\xff{"execute":"guest-sync-delimited","arguments":{"id":$token}}\n);
    expect($agent, qr/$token.*\n/);
    return 0 if !-e $marker;
    syswrite $agent, qq({"execute":"guest-fsfreeze-thaw"}\n);
    return expect($agent, qr/\n/) =~ /"return"/;
}

syswrite STDOUT, "\n";
IO::Select->new(\*STDIN)->can_read(90);
while (-e $marker) {
    my $thawed = eval { alarm 10; thaw() };
    alarm 0;
    if ($thawed) {
        unlink $marker;
        last;
    }
    sleep 2;
}
