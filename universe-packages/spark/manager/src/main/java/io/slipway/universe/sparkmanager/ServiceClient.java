package io.slipway.universe.sparkmanager;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.spark.SparkConf;
import org.jspecify.annotations.Nullable;

/** Sends requests to the Spark service. If a master does not respond, the next one is used. Thread-safe. */
final class ServiceClient {
    /** False for a driver that uses the service's own port, which must not learn the driver's login at the cluster. */
    static final String SEND_LOGIN = "spark.slipway.sendLogin";

    /** Longer than the service waits for news. */
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(5))
            .build();
    private final List<URI> addresses;
    private final Map<String, String> headers;
    private volatile int current;

    /** @param headers sent with each request */
    ServiceClient(List<URI> addresses, Map<String, String> headers) {
        this.addresses = addresses;
        this.headers = headers;
    }

    /** The client for the configuration and the variables of a driver. */
    static ServiceClient of(SparkConf conf, String master) {
        String direct = conf.get("spark.slipway.service", "");
        String token = System.getenv().getOrDefault("SLIPWAY_SPARK_TOKEN", "");
        String login = System.getenv().getOrDefault("SLIPWAY_TOKEN", "");
        Map<String, String> headers = new HashMap<>();
        if (!token.isEmpty()) {
            headers.put("X-Slipway-Spark-Token", token);
        }
        if (!login.isEmpty()
                && conf.getBoolean(
                        SEND_LOGIN, conf.get("spark.slipway.submission", "").isEmpty())) {
            headers.put("Authorization", "token=" + login);
        }
        return new ServiceClient(direct.isEmpty() ? ServiceAddresses.of(master) : List.of(URI.create(direct)), headers);
    }

    /**
     * Returns the JSON of the response.
     *
     * @param body null for none
     * @throws IOException if no master responds
     * @throws ServiceException if the request is refused
     */
    JsonNode send(String method, String path, @Nullable JsonNode body) throws IOException, InterruptedException {
        int index = current;
        URI address = addresses.get(index % addresses.size());
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address + path))
                .timeout(TIMEOUT)
                .method(
                        method,
                        body == null
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body)));
        headers.forEach(request::header);
        HttpResponse<byte[]> response;
        try {
            response = http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        } catch (IOException e) {
            current = index + 1;
            throw new IOException("the Spark service at " + address + " does not respond: " + e, e);
        }
        JsonNode json = parsed(response.body());
        if (response.statusCode() >= 400) {
            boolean fromService = json.has("message") && response.statusCode() < 502;
            String message = json.path("message").asText("status " + response.statusCode());
            if (!fromService || response.statusCode() == 503) {
                current = index + 1;
                throw new IOException("the Spark service at " + address + " is not available: " + message
                        + ". 'slipway package install spark' installs it");
            }
            throw new ServiceException(response.statusCode(), message);
        }
        return json;
    }

    private static JsonNode parsed(byte[] body) throws IOException {
        try {
            return body.length == 0 ? MissingNode.getInstance() : JSON.readTree(body);
        } catch (JsonProcessingException e) {
            return MissingNode.getInstance();
        }
    }
}
