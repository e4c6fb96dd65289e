package io.slipway.agent.logs.forward;

import io.slipway.agent.logs.StreamReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * A syslog server: messages of RFC 5424, over TCP with their lengths (RFC 6587), TLS (RFC 5425) or UDP (RFC 5426).
 *
 * <p>Syslog has no acknowledgements, and a write to a connection that has just broken succeeds. So each batch has a
 * connection of its own, and has arrived when the server has read it to its end and closed it.
 */
final class SyslogReceiver implements Receiver {
    /** Longer lines become several messages, because servers cut them; rsyslog does at 8,096 bytes. */
    private static final int TEXT_BYTES_MAX = 7000;

    private static final int NAME_MAX = 48;
    private static final String USER_INFO = "<14>";
    private static final String USER_ERROR = "<11>";

    /** With the enterprise number for examples, RFC 5612: Slipway has none of its own. */
    private static final String DATA_ID = "slipway@32473";

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private final URI address;
    private final ForwardSettings settings;
    private final String node;
    private @Nullable SSLContext trust;

    SyslogReceiver(URI address, ForwardSettings settings, String node) {
        this.address = address;
        this.settings = settings;
        this.node = node;
    }

    @Override
    public Optional<Rejection> send(List<Entry> entries) throws IOException {
        List<byte[]> messages = new ArrayList<>();
        entries.forEach(entry -> addMessages(entry, messages));
        InetSocketAddress server = new InetSocketAddress(address.getHost(), address.getPort());
        if (address.getScheme().equals("udp")) {
            try (DatagramSocket socket = new DatagramSocket()) {
                socket.connect(server);
                for (byte[] message : messages) {
                    socket.send(new DatagramPacket(message, message.length));
                }
            }
        } else {
            stream(server, messages);
        }
        return Optional.empty();
    }

    private void stream(InetSocketAddress server, List<byte[]> messages) throws IOException {
        ByteArrayOutputStream frames = new ByteArrayOutputStream();
        for (byte[] message : messages) {
            frames.writeBytes((message.length + " ").getBytes(StandardCharsets.US_ASCII));
            frames.writeBytes(message);
        }
        CompletableFuture<Boolean> late =
                new CompletableFuture<Boolean>().completeOnTimeout(true, TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        try (Socket plain = new Socket()) {
            CompletableFuture<?> unused = late.thenRun(() -> abort(plain)); // writing has no time limit of its own
            plain.connect(server);
            Socket socket = address.getScheme().equals("tls") ? secure(plain) : plain;
            frames.writeTo(socket.getOutputStream());
            socket.shutdownOutput();
            if (socket.getInputStream().read() >= 0) {
                throw new IOException("it answers, which a syslog server does not; check the port, and tcp or tls");
            }
        } catch (IOException e) {
            trust = null;
            throw late.isDone()
                    ? new IOException("it has not read the lines within " + TIMEOUT.toSeconds() + " s", e)
                    : e;
        } finally {
            late.complete(false);
        }
    }

    private static void abort(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Socket secure(Socket plain) throws IOException {
        trust = trust == null ? settings.trust() : trust;
        SSLSocket socket =
                (SSLSocket) trust.getSocketFactory().createSocket(plain, address.getHost(), address.getPort(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        return socket;
    }

    private void addMessages(Entry entry, List<byte[]> messages) {
        String service = entry.service();
        byte[] head = ((entry.stream().equals("stderr") ? USER_ERROR : USER_INFO) + "1 " + TIME.format(entry.time())
                        + " " + node + " "
                        + name(service) + " - " + entry.stream() + " [" + DATA_ID + " service=\"" + value(service)
                        + "\" task=\""
                        + value(entry.output().task()) + "\"] ")
                .getBytes(StandardCharsets.UTF_8);
        byte[] text = entry.text().getBytes(StandardCharsets.UTF_8);
        int from = 0;
        do {
            int to = text.length - from <= TEXT_BYTES_MAX
                    ? text.length
                    : StreamReader.characterStart(text, from + TEXT_BYTES_MAX);
            messages.add(ByteBuffer.allocate(head.length + to - from)
                    .put(head)
                    .put(text, from, to - from)
                    .array());
            from = to;
        } while (from < text.length);
    }

    /** Without slashes, because servers name files after it. */
    private static String name(String service) {
        StringBuilder name = new StringBuilder();
        service.chars()
                .skip(service.startsWith("/") ? 1 : 0)
                .limit(NAME_MAX)
                .forEach(c -> name.append(c <= ' ' || c > '~' || c == '/' ? '_' : (char) c));
        return name.isEmpty() ? "-" : name.toString();
    }

    private static String value(String text) {
        return text.replace("\\", "\\\\").replace("\"", "\\\"").replace("]", "\\]");
    }
}
