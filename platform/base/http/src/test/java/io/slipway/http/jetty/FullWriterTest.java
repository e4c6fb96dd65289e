package io.slipway.http.jetty;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Large responses to slow clients. */
class FullWriterTest {
    /** More than fits into the sockets' buffers. */
    private static final int LONG = 12_000_000;

    private final Server server = new Server();
    private final ServerConnector connector = new ServerConnector(server);
    private final FullWriter writer = new FullWriter(LONG + 1);

    private static byte[] body(int seed) {
        byte[] body = new byte[LONG];
        new Random(seed).nextBytes(body);
        return body;
    }

    @BeforeEach
    void start() throws Exception {
        connector.setHost("127.0.0.1");
        server.addConnector(connector);
        server.setHandler(new Handler.Abstract() {
            @Override
            public boolean handle(Request request, Response response, Callback callback) {
                byte[] body =
                        body(Integer.parseInt(request.getHttpURI().getPath().substring(1)));
                response.getHeaders().put(HttpHeader.CONTENT_LENGTH, body.length);
                writer.write(request, response, body, callback);
                return true;
            }
        });
        server.start();
    }

    @AfterEach
    void stop() throws Exception {
        server.stop();
    }

    @Test
    void usesDiskWhenMemoryIsFull() throws IOException {
        List<Socket> readers = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            Socket reader = new Socket();
            reader.setReceiveBufferSize(4096);
            reader.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), connector.getLocalPort()));
            reader.setSoTimeout(20_000);
            reader.getOutputStream()
                    .write(("GET /" + i + " HTTP/1.1\r\nHost: localhost\r\n\r\n").getBytes(StandardCharsets.UTF_8));
            head(reader.getInputStream()); // it is being written, and waits for the client
            readers.add(reader);
        }
        for (int i = 3; i >= 0; i--) {
            try (Socket reader = readers.get(i)) {
                assertThat(reader.getInputStream().readNBytes(LONG)).isEqualTo(body(i));
            }
        }
    }

    private static void head(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            assertThat(next).as("the end after %s", head).isNotNegative();
            head.append((char) next);
        }
        assertThat(head).startsWith("HTTP/1.1 200").contains("Content-Length: " + LONG);
    }
}
