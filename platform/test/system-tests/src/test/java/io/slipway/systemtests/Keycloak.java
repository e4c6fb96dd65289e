package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.web.WebClient;
import io.slipway.testing.Await;
import io.slipway.testing.Checkout;
import io.slipway.testing.Ports;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;

/** A real Keycloak on loopback, from Maven Central, with the realm in {@code keycloak-realm.json}. */
final class Keycloak implements AutoCloseable {
    private static final String VERSION = "26.4.0";
    private static final Pattern FORM = Pattern.compile("<form[^>]* action=\"([^\"]+)\"");

    private final int port = Ports.free();
    private final Path log;
    private final Process process;

    /** @param cluster the URL to which it sends browsers back */
    Keycloak(Path folder, String cluster) throws Exception {
        new TypedCommands(
                        folder,
                        Map.of(
                                "MVNW",
                                Checkout.path("mvnw").toString(),
                                "POM",
                                Checkout.path("pom.xml").toString(),
                                "TO",
                                folder.toString()))
                .run("""
                "$MVNW" -q -N -f "$POM" dependency:copy -DoutputDirectory="$TO" -Dartifact=org.keycloak:keycloak-quarkus-dist:%s:tar.gz
                tar -xzf "$TO"/keycloak-*.tar.gz -C "$TO"
                """.formatted(VERSION));
        Path home = folder.resolve("keycloak-" + VERSION);
        String realm =
                Files.readString(Checkout.path("platform/test/system-tests/src/test/resources/keycloak-realm.json"));
        Files.writeString(
                Files.createDirectories(home.resolve("data/import")).resolve("staff-realm.json"),
                realm.replace("CLUSTER", cluster));
        log = home.resolve("log");
        ProcessBuilder builder = new ProcessBuilder(
                home + "/bin/kc.sh", "start-dev", "--import-realm", "--http-host=127.0.0.1", "--http-port=" + port);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("JAVA_OPTS_APPEND", "-XX:TieredStopAtLevel=1");
        process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    }

    /** Waits for its start. */
    String issuer() {
        Await.value("Keycloak", Duration.ofMinutes(6), () -> {
            String said = Files.readString(log);
            assertThat(process.isAlive()).as(said).isTrue();
            return said.contains("Listening on") ? said : null;
        });
        return "http://127.0.0.1:" + port + "/realms/staff";
    }

    /** Logs in at a cluster through Keycloak's form. Returns who the user is there, or the page with the refusal. */
    static String logIn(String cluster, String user) throws Exception {
        // Browsers send secure cookies to loopback too, and write all cookies in the first form.
        HttpClient browser = WebClient.plain()
                .cookieHandler(new CookieManager(null, (address, cookie) -> {
                    cookie.setSecure(false);
                    cookie.setVersion(0);
                    return true;
                }))
                .build();
        String page = Glewlwyd.get(browser, Glewlwyd.follow(browser, cluster + "/login/sso"))
                .body();
        String action = FORM.matcher(page)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError(page))
                .group(1)
                .replace("&amp;", "&");
        HttpResponse<String> sent = browser.send(
                HttpRequest.newBuilder(URI.create(action))
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(HttpRequest.BodyPublishers.ofString("password=password&username=" + user))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        HttpResponse<String> back = Glewlwyd.get(
                browser, sent.headers().firstValue("Location").orElseThrow(() -> new AssertionError(sent.body())));
        return (back.statusCode() == 303 ? Glewlwyd.get(browser, cluster + "/acs/api/v1/auth/whoami") : back).body();
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
    }
}
