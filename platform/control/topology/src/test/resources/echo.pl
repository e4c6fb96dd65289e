# serve PORT...        answers each line and datagram with the client's address
# ask PROTOCOL:IP:PORT...  tries all at once with 5,000 bytes, and prints each with its answer, or with "no"
# hold IP:PORT         keeps one connection, and uses it for each line of its input
use strict;
use IO::Socket::INET;
use IO::Select;
$| = 1;
$SIG{PIPE} = 'IGNORE';
my $verb = shift;

sub exchange {
    my ($socket, $answer) = @_;
    $socket && syswrite($socket, 'x' x 4999 . "\n") && IO::Select->new($socket)->can_read(5) && sysread($socket, $answer, 100);
    return $answer || 'no';
}

if ($verb eq 'serve') {
    my %listening = map { $_ => $_ } map { IO::Socket::INET->new(LocalPort => $_, Listen => 99, ReuseAddr => 1) or die $! } @ARGV;
    my $all = IO::Select->new(values %listening, map { IO::Socket::INET->new(LocalPort => $_, Proto => 'udp') or die $! } @ARGV);
    $all->add(\*STDIN);
    print "$$\n";
    while (1) {
        for my $socket ($all->can_read) {
            exit if $socket == \*STDIN;
            my $data = '';
            if ($listening{$socket}) {
                $all->add(scalar $socket->accept);
            } elsif ($socket->socktype == SOCK_DGRAM) {
                $socket->recv($data, 9000) && $socket->send($socket->peerhost);
            } elsif (!sysread($socket, $data, 9000)) {
                $all->remove($socket);
            } elsif ($data =~ /\n/) {
                syswrite($socket, $socket->peerhost);
            }
        }
    }
} elsif ($verb eq 'hold') {
    my $socket = IO::Socket::INET->new($ARGV[0]);
    print exchange($socket) . "\n" while <STDIN>;
} else {
    for my $target (@ARGV) {
        next if fork;
        my ($protocol, $place) = split /:/, $target, 2;
        print "$target " . exchange(scalar IO::Socket::INET->new(PeerAddr => $place, Proto => $protocol, Timeout => 5)) . "\n";
        exit;
    }
    1 while wait > 0;
}
