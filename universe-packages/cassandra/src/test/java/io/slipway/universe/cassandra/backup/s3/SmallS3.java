package io.slipway.universe.cassandra.backup.s3;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** An S3 server in memory with one bucket, which checks keys and checksums as one with Object Lock does. */
final class SmallS3 implements AutoCloseable {
    private static final int KEYS_PER_PAGE = 2;

    final Map<String, byte[]> files = new ConcurrentSkipListMap<>();
    final Map<String, Map<Integer, byte[]>> uploads = new ConcurrentSkipListMap<>();
    final List<String> tokens = new CopyOnWriteArrayList<>();

    /** The status for all requests of a method. */
    final Map<String, Integer> refusals = new ConcurrentSkipListMap<>();

    private final String bucket;
    private final String accessKey;
    private final HttpServer server;

    SmallS3(String bucket, String accessKey) throws IOException {
        this.bucket = bucket;
        this.accessKey = accessKey;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.start();
    }

    String endpoint() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void handle(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        String authorization = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
        String checksum = exchange.getRequestHeaders().getFirst("x-amz-content-sha256");
        String path = exchange.getRequestURI().getPath();
        tokens.add(String.valueOf(exchange.getRequestHeaders().getFirst("x-amz-security-token")));
        Integer refusal = refusals.get(exchange.getRequestMethod());
        if (refusal != null) {
            send(exchange, refusal, error("Refused"));
        } else if (!authorization.startsWith("AWS4-HMAC-SHA256 Credential=" + accessKey + "/")) {
            send(exchange, 403, error("AccessDenied"));
        } else if (!path.startsWith("/" + bucket)) {
            send(exchange, 404, error("NoSuchBucket"));
        } else if (body.length > 0 && !sha256(body).equals(checksum)) {
            send(exchange, 400, error("XAmzContentSHA256Mismatch"));
        } else if (exchange.getRequestMethod().equals("PUT")
                && !Base64.getEncoder()
                        .encodeToString(digest("MD5", body))
                        .equals(exchange.getRequestHeaders().getFirst("Content-MD5"))) {
            send(exchange, 400, error("InvalidDigest"));
        } else {
            String key = path.substring(Math.min(path.length(), bucket.length() + 2));
            answer(exchange, key, query(exchange.getRequestURI().getRawQuery()), body);
        }
    }

    private void answer(HttpExchange exchange, String key, Map<String, String> query, byte[] body) throws IOException {
        switch (exchange.getRequestMethod()) {
            case "GET" -> {
                byte[] file = files.get(key);
                if (key.isEmpty()) {
                    send(exchange, 200, list(query));
                } else {
                    send(exchange, file == null ? 404 : 200, file == null ? error("NoSuchKey") : file);
                }
            }
            case "PUT" -> {
                exchange.getResponseHeaders().set("ETag", '"' + sha256(body) + '"');
                if (query.containsKey("partNumber")) {
                    upload(query).put(Integer.parseInt(query.get("partNumber")), body);
                } else {
                    files.put(key, body);
                }
                send(exchange, 200, new byte[0]);
            }
            case "POST" -> send(exchange, 200, upload(key, query));
            case "DELETE" -> {
                files.remove(key);
                uploads.remove(query.getOrDefault("uploadId", ""));
                send(exchange, 204, new byte[0]);
            }
            default -> send(exchange, 405, error("MethodNotAllowed"));
        }
    }

    private Map<Integer, byte[]> upload(Map<String, String> query) {
        return Objects.requireNonNull(uploads.get(query.getOrDefault("uploadId", "")), "no such upload");
    }

    private byte[] upload(String key, Map<String, String> query) {
        if (query.containsKey("uploads")) {
            String id = "upload-" + uploads.size();
            uploads.put(id, new TreeMap<>());
            return xml(
                    "<InitiateMultipartUploadResult><UploadId>" + id + "</UploadId></InitiateMultipartUploadResult>");
        }
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        upload(query).values().forEach(all::writeBytes);
        uploads.remove(query.getOrDefault("uploadId", ""));
        files.put(key, all.toByteArray());
        return xml("<CompleteMultipartUploadResult><Key>" + key + "</Key></CompleteMultipartUploadResult>");
    }

    private byte[] list(Map<String, String> query) {
        List<String> keys = files.keySet().stream()
                .filter(key -> key.startsWith(query.getOrDefault("prefix", "")))
                .filter(key -> key.compareTo(query.getOrDefault("continuation-token", "")) > 0)
                .toList();
        StringBuilder xml = new StringBuilder("<ListBucketResult>");
        List<String> page = keys.subList(0, Math.min(KEYS_PER_PAGE, keys.size()));
        for (String key : page) {
            xml.append("<Contents><Key>").append(key).append("</Key><Size>");
            xml.append(files.getOrDefault(key, new byte[0]).length).append("</Size></Contents>");
        }
        boolean more = page.size() < keys.size();
        xml.append("<IsTruncated>").append(more).append("</IsTruncated>");
        if (more) {
            xml.append("<NextContinuationToken>").append(page.get(page.size() - 1));
            xml.append("</NextContinuationToken>");
        }
        return xml(xml.append("</ListBucketResult>").toString());
    }

    private static Map<String, String> query(String text) {
        Map<String, String> values = new TreeMap<>();
        for (String pair : text == null ? new String[0] : text.split("&")) {
            String[] parts = pair.split("=", 2);
            values.put(parts[0], parts.length == 1 ? "" : URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
        }
        return values;
    }

    private static byte[] error(String code) {
        return xml("<Error><Code>" + code + "</Code><Message>" + code + "</Message></Error>");
    }

    private static byte[] xml(String text) {
        return ("<?xml version=\"1.0\" encoding=\"UTF-8\"?>" + text).getBytes(StandardCharsets.UTF_8);
    }

    private static String sha256(byte[] bytes) {
        return HexFormat.of().formatHex(digest("SHA-256", bytes));
    }

    private static byte[] digest(String algorithm, byte[] bytes) {
        try {
            return MessageDigest.getInstance(algorithm).digest(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
