package io.slipway.systemtests;

import com.google.protobuf.Message;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** A client of one of Mesos' APIs that speaks only protobuf, with nothing of Slipway. */
final class ProtobufClient {
    private static final String TYPE = "application/x-protobuf";

    private final URI url;
    private final Map<String, String> headers = new ConcurrentHashMap<>();

    ProtobufClient(String url) {
        this.url = URI.create(url);
    }

    void setHeader(String name, String value) {
        headers.put(name, value);
    }

    private HttpURLConnection post(Message call) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection();
        connection.setRequestProperty("Content-Type", TYPE);
        connection.setRequestProperty("Accept", TYPE);
        headers.forEach(connection::setRequestProperty);
        connection.setDoOutput(true);
        try (OutputStream out = connection.getOutputStream()) {
            call.writeTo(out);
        }
        if (connection.getResponseCode() >= 300) {
            InputStream error = connection.getErrorStream();
            throw new IOException(connection.getResponseCode() + " "
                    + (error == null ? "" : new String(error.readAllBytes(), StandardCharsets.UTF_8)));
        }
        return connection;
    }

    /** Returns the body of the response. */
    byte[] call(Message call) throws IOException {
        try (InputStream in = post(call).getInputStream()) {
            return in.readAllBytes();
        }
    }

    /** Returns the stream of records. */
    InputStream subscribe(Message call) throws IOException {
        headers.remove("Mesos-Stream-Id");
        HttpURLConnection connection = post(call);
        Optional.ofNullable(connection.getHeaderField("Mesos-Stream-Id"))
                .ifPresent(id -> setHeader("Mesos-Stream-Id", id));
        return new BufferedInputStream(connection.getInputStream());
    }

    static byte[] record(InputStream stream) throws IOException {
        int length = 0;
        for (int digit = stream.read(); digit != '\n'; digit = stream.read()) {
            if (digit < 0) {
                throw new EOFException("the stream has ended");
            }
            length = 10 * length + digit - '0';
        }
        return stream.readNBytes(length);
    }
}
