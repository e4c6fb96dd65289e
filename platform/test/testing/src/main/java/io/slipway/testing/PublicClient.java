package io.slipway.testing;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;

/**
 * A client that knows one address. It sends 50 requests a second, each on a new connection and never twice. It also
 * keeps a slow download and a WebSocket open. It ends by itself after half an hour.
 */
public final class PublicClient implements AutoCloseable {
    /** The command of an app for it. It answers with the client's address, slowly at {@code /slow}. */
    public static final String SERVER = """
            exec perl -MIO::Socket::INET -e '$SIG{CHLD} = "IGNORE"; $SIG{TERM} = sub { exit };
            $s = IO::Socket::INET->new(LocalPort => $ENV{PORT0}, Listen => 512, ReuseAddr => 1) or die;
            while (1) { $c = $s->accept or next; if (fork) { close $c; next } close $s; $h = "";
              while ($h !~ /\\r\\n\\r\\n/) { sysread($c, $h, 4096, length $h) or exit }
              if ($h =~ /^upgrade:/mi) {
                print $c "HTTP/1.1 101 OK\\r\\nConnection: upgrade\\r\\nUpgrade: websocket\\r\\n";
                print $c "Sec-WebSocket-Accept: ICX+Yqv66kxgM0FcWaLWlFLwTAI=\\r\\n\\r\\n";
                while (sysread($c, $b, 99)) { print $c $b } exit }
              print $c "HTTP/1.0 200 OK\\r\\n\\r\\n";
              if ($h =~ m{^GET /slow}) { for (1 .. 6) { print $c "." x 50000; sleep 1 } }
              $h =~ /^x-forwarded-for: (\\S+)/mi; print $c "for $1 end"; exit }'
            """;

    private static final int PAUSE_MILLIS = 20;
    private static final int LIMIT_MILLIS = 10_000;
    private static final Duration PING = Duration.ofMillis(200);
    private static final Duration LIFE = Duration.ofMinutes(30);

    private final InetSocketAddress address;
    private final String host;
    private final Optional<SSLContext> tls;
    private final Instant end = Instant.now().plus(LIFE);
    private final ScheduledExecutorService clock = Executors.newScheduledThreadPool(3);
    private final ExecutorService senders = Executors.newCachedThreadPool();
    private final List<Failure> failures = new CopyOnWriteArrayList<>();
    private final AtomicInteger answered = new AtomicInteger();
    private final AtomicInteger webSockets = new AtomicInteger();

    /** A request that has failed, with the time at which it was sent. */
    public record Failure(Instant sent, String path, String cause) {}

    /** @param tls empty for plain HTTP at port 80 */
    public PublicClient(String address, String host, Optional<SSLContext> tls) {
        this.address = new InetSocketAddress(address, tls.isPresent() ? 443 : 80);
        this.host = host;
        this.tls = tls;
        repeat(() -> senders.execute(() -> send("/")));
        repeat(() -> send("/slow"));
        repeat(this::holdWebSocket);
    }

    private void repeat(Runnable work) {
        var unused = clock.scheduleWithFixedDelay(
                () -> Optional.of(work)
                        .filter(any -> Instant.now().isBefore(end))
                        .ifPresent(Runnable::run),
                0,
                PAUSE_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    private Socket open(String path, String fields) throws IOException {
        Socket socket = new Socket();
        try {
            socket.connect(address, LIMIT_MILLIS);
            socket.setSoTimeout(LIMIT_MILLIS);
            Socket used = tls.isEmpty()
                    ? socket
                    : tls.get().getSocketFactory().createSocket(socket, host, address.getPort(), true);
            used.getOutputStream()
                    .write(("GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\n" + fields + "\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            return used;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private void send(String path) {
        Instant sent = Instant.now();
        try (Socket socket = open(path, "Connection: close")) {
            String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            if (!response.matches("(?s)HTTP/1.. 200 .* end.*")) {
                throw new IOException(
                        response.lines().findFirst().orElse("no response") + ", " + response.length() + " bytes");
            }
            answered.incrementAndGet();
        } catch (IOException e) {
            failures.add(new Failure(sent, path, e.toString()));
        }
    }

    private void holdWebSocket() {
        String upgrade = "Connection: upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
                + "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==";
        try (Socket socket = open("/", upgrade)) {
            byte[] answer = new byte[4096];
            if (socket.getInputStream().read(answer) > 0
                    && new String(answer, StandardCharsets.US_ASCII).startsWith("HTTP/1.1 101")) {
                webSockets.incrementAndGet();
                do {
                    socket.getOutputStream().write(new byte[] {(byte) 0x89, (byte) 0x80, 0, 0, 0, 0}); // a ping
                    LockSupport.parkNanos(PING.toNanos());
                } while (socket.getInputStream().read(answer) > 0 && !clock.isShutdown());
            }
        } catch (IOException e) {
            LockSupport.parkNanos(PING.toNanos()); // as a browser's script does, it opens the next
        }
    }

    /** Waits until 100 more requests have been answered, and a WebSocket has been open. */
    public void awaitAnswers() {
        int wanted = answered.get() + 100;
        Await.until("100 more answers", () -> answered.get() >= wanted && webSockets.get() > 0);
    }

    /** Stops sending, waits for the open requests, and returns those that have failed. */
    public List<Failure> finish() throws InterruptedException {
        clock.shutdown();
        boolean idle = clock.awaitTermination(1, TimeUnit.MINUTES);
        senders.shutdown();
        if (!idle || !senders.awaitTermination(1, TimeUnit.MINUTES)) {
            throw new AssertionError("the last requests have not ended");
        }
        return List.copyOf(failures);
    }

    @Override
    public String toString() {
        Duration span = failures.stream()
                .filter(one -> one.path().equals("/"))
                .map(Failure::sent)
                .sorted()
                .collect(Collectors.collectingAndThen(
                        Collectors.toList(),
                        all -> all.isEmpty() ? Duration.ZERO : Duration.between(all.get(0), all.get(all.size() - 1))));
        return answered + " requests answered, " + failures.size() + " failed within " + span.toMillis() + " ms, "
                + webSockets + " WebSockets opened";
    }

    @Override
    public void close() {
        clock.shutdownNow();
        senders.shutdownNow();
    }
}
