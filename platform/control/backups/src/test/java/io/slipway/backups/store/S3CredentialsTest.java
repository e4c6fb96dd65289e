package io.slipway.backups.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class S3CredentialsTest {
    /** The chain begins with system properties. The metadata service stays off for the rest of this JVM. */
    @Test
    void withoutAKeyItUsesTheCredentialChain() throws IOException {
        System.setProperty("aws.disableEc2Metadata", "true");
        Map<String, String> key =
                Map.of("aws.accessKeyId", "key-1", "aws.secretAccessKey", "s", "aws.sessionToken", "of-chain");
        key.forEach(System::setProperty);
        try {
            assertThat(sentWith("")).contains("Credential=key-1/", "of-chain");
        } finally {
            key.keySet().forEach(System::clearProperty);
        }
    }

    @Test
    void aGivenKeyCanBeTemporary() throws IOException {
        assertThat(sentWith("given:secret\r\nof-file\n")).contains("Credential=given/", "of-file");
    }

    private static String sentWith(String credentials) throws IOException {
        List<String> headers = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.getRequestHeaders().values().forEach(headers::addAll);
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        String endpoint = "http://127.0.0.1:" + server.getAddress().getPort();
        try (BackupStore store =
                BackupLocation.of("s3://backups", endpoint, "", credentials, "").open()) {
            store.delete("one");
        } finally {
            server.stop(0);
        }
        return headers.toString();
    }
}
