package io.slipway.artifacts.image;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.ArtifactException.Code;
import io.slipway.artifacts.transfer.Cancellation;
import io.slipway.artifacts.web.Downloads;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.web.WebClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The repository of an image in its registry. Blocks; used by one thread.
 *
 * @see <a href="https://distribution.github.io/distribution/spec/api/">the registry API</a>
 */
final class Repository {
    static final JsonMapper JSON = new JsonMapper();
    private static final int BYTES_MAX = 16 << 20;
    private static final int TOKEN_SECONDS = 60;
    private static final Pattern PARAMETER = Pattern.compile("(\\w+)=\"([^\"]*)\"");
    private static final Pattern LOOPBACK = Pattern.compile("(localhost|127(\\.[0-9]+){3}|\\[::1])(:[0-9]+)?");
    private static final String MANIFESTS = String.join(
            ", ",
            "application/vnd.oci.image.index.v1+json",
            "application/vnd.oci.image.manifest.v1+json",
            "application/vnd.docker.distribution.manifest.list.v2+json",
            "application/vnd.docker.distribution.manifest.v2+json");

    private final ImageName image;
    private final @Nullable RegistryLogin login;
    private final Downloads downloads;
    private final Cancellation cancellation;
    private String scheme = "https";
    private String challenge = "";
    private String token = "";
    private long tokenEndNanos;

    Repository(ImageName image, @Nullable RegistryLogin login, Downloads downloads, Cancellation cancellation) {
        this.image = image;
        this.login = login;
        this.downloads = downloads;
        this.cancellation = cancellation;
    }

    @SuppressWarnings("ArrayRecordComponent")
    private record Answer(URI uri, int statusCode, HttpHeaders headers, byte[] body) {}

    /** @param version a tag or a digest, which is then checked */
    JsonNode manifest(String version) {
        Answer response = getManifest(version);
        // Only the registry itself may say where its login is sent, not a server that it redirects to.
        if (response.statusCode() == 401
                && challenge.isEmpty()
                && response.uri().getAuthority().equals(uri("").getAuthority())) {
            challenge = response.headers().firstValue("WWW-Authenticate").orElse("");
            response = getManifest(version);
        }
        JsonNode manifest = json(response);
        if (version.contains(":") && !version.equals("sha256:" + Sha256.of(response.body()))) {
            throw failure(Code.CHECKSUM_MISMATCH, "its manifest does not have the digest " + version);
        }
        return manifest;
    }

    /** Like engines, it only does without TLS for a registry on this machine. */
    private Answer getManifest(String version) {
        if (scheme.equals("https") && LOOPBACK.matcher(image.registry()).matches()) {
            try {
                return getManifest(uri("manifests/" + version), false);
            } catch (ArtifactException e) {
                if (e.code() != Code.UNREACHABLE) {
                    throw e;
                }
                scheme = "http";
            }
        }
        return getManifest(uri("manifests/" + version), true);
    }

    private Answer getManifest(URI uri, boolean retries) {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri).header("Accept", MANIFESTS);
        authorization().forEach(request::header);
        return send(request, retries);
    }

    URI uri(String path) {
        String host = image.registry().equals(ImageName.DOCKER_HUB) ? "registry-1.docker.io" : image.registry();
        return URI.create(scheme + "://" + host + "/v2/" + image.repository() + "/" + path);
    }

    /** The headers for a request that follows at once: tokens are only valid for minutes. */
    Map<String, String> authorization() {
        if (!challenge.toLowerCase(Locale.ROOT).startsWith("bearer")) {
            return login == null || challenge.isEmpty() ? Map.of() : Map.of("Authorization", login.basic());
        }
        if (token.isEmpty() || downloads.clock().nanoTime() - tokenEndNanos >= 0) {
            JsonNode answer = json(send(tokenRequest(), true));
            token = answer.path("token").asText(answer.path("access_token").asText());
            // Half of its life is left for the retries of a download.
            tokenEndNanos = downloads.clock().nanoTime()
                    + TimeUnit.SECONDS.toNanos(answer.path("expires_in").asInt(TOKEN_SECONDS)) / 2;
        }
        return Map.of("Authorization", "Bearer " + token);
    }

    private HttpRequest.Builder tokenRequest() {
        Map<String, String> parameters = new HashMap<>();
        for (Matcher found = PARAMETER.matcher(challenge); found.find(); ) {
            parameters.put(found.group(1), found.group(2));
        }
        String realm = parameters.getOrDefault("realm", "");
        if (!realm.matches("(https|" + scheme + ")://[\\w.:\\[\\]-]+[\\w./?=&%~:-]*")) {
            throw failure(Code.REFUSED, "the registry asks for a login at the unsafe address '" + realm + "'");
        }
        String query = "service=" + URLEncoder.encode(parameters.getOrDefault("service", ""), StandardCharsets.UTF_8)
                + "&scope=repository:" + image.repository() + ":pull";
        if (login != null && !login.identityToken().isEmpty()) {
            return HttpRequest.newBuilder(URI.create(realm))
                    .header("Content-Type", "application/x-www-form-urlencoded")
                    .POST(HttpRequest.BodyPublishers.ofString(
                            query + "&grant_type=refresh_token&client_id=slipway&refresh_token="
                                    + URLEncoder.encode(login.identityToken(), StandardCharsets.UTF_8)));
        }
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(realm + (realm.contains("?") ? "&" : "?") + query));
        return login == null ? request : request.header("Authorization", login.basic());
    }

    private Answer send(HttpRequest.Builder request, boolean retries) {
        try {
            HttpResponse<InputStream> response = downloads.ask(request.build(), retries, cancellation);
            try (InputStream body = response.body()) {
                return new Answer(
                        response.uri(), response.statusCode(), response.headers(), body.readNBytes(BYTES_MAX));
            }
        } catch (WebClient.RedirectException e) {
            throw failure(Code.REFUSED, "the registry answers with " + e.getMessage());
        } catch (IOException e) {
            cancellation.check();
            throw failure(Code.UNREACHABLE, image.registry() + " does not answer (" + e + ")");
        }
    }

    private JsonNode json(Answer response) {
        JsonNode json;
        try {
            json = JSON.readTree(response.body());
        } catch (IOException e) {
            json = JSON.missingNode();
        }
        int status = response.statusCode();
        if (status == 200 && json.isObject()) {
            return json;
        }
        String said = "the registry answers " + status + " "
                + json.at("/errors/0/message").asText("without a reason");
        if (status == 401 || status == 403) {
            throw failure(
                    Code.REFUSED,
                    said + "; check the name, and " + (login == null ? "give a login for " : "the login for ")
                            + image.registry());
        }
        throw failure(status == 404 ? Code.NOT_FOUND : Code.REFUSED, said);
    }

    ArtifactException failure(Code code, String why) {
        return new ArtifactException(code, "cannot download the image " + image + ": " + why);
    }
}
