package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.tls.TlsContexts;
import io.slipway.runtime.pem.Pem;
import io.slipway.runtime.web.WebClient;
import io.slipway.testing.Await;
import io.slipway.testing.Commands;
import io.slipway.testing.Ports;
import io.slipway.testing.UserCache;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.List;

/** A real OpenID Connect provider on loopback, with the client {@code slipway} and the user {@code ann}. */
final class Glewlwyd implements AutoCloseable {
    static final String SECRET = "the-secret-of-slipway";
    static final String PASSWORD = "the password of ann";

    private static final Path USR = UserCache.installed("glewlwyd/usr");
    private static final String CONFIGURATION = """
            port=%1$d
            bind_address="127.0.0.1"
            external_url="%2$s"
            login_url="login.html"
            api_prefix="api"
            log_mode="console"
            log_level="DEBUG"
            cookie_secure=0
            session_key="GLEWLWYD"
            admin_scope="g_admin"
            profile_scope="g_profile"
            hash_algorithm="SHA512"
            user_module_path="%3$s/user"
            client_module_path="%3$s/client"
            user_auth_scheme_module_path="%3$s/scheme"
            plugin_module_path="%3$s/plugin"
            database={ type="sqlite3"; path="%4$s/db"; }
            static_files_path="%4$s/webapp/"
            static_files_mime_types=({ extension=".html"; mime_type="text/html"; },
                { extension=".css"; mime_type="text/css"; }, { extension=".js"; mime_type="text/javascript"; },
                { extension=".json"; mime_type="application/json"; })
            use_secure_connection=%5$b
            secure_connection_key_file="%4$s/tls.key"
            secure_connection_pem_file="%4$s/tls.pem"
            """;

    private final Path folder;
    private final String url;
    private final Process process;
    private final HttpClient admin;

    /** Its host is not that of the cluster, so that browsers treat it as another site. */
    Glewlwyd(Path folder, boolean tls) throws Exception {
        int port = Ports.free();
        this.folder = Files.createDirectories(folder);
        url = (tls ? "https://127.0.0.1:" : "http://localhost:") + port;
        Commands.run(
                "sh",
                "-c",
                "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=provider"
                        + " -addext subjectAltName=IP:127.0.0.1 -keyout \"$0/tls.key\" -out \"$0/tls.pem\"",
                folder.toString());
        String schema = Files.readString(USR.resolve("share/dbconfig-common/data/glewlwyd/install/sqlite3"))
                .replace("{\"picture\":", "{\"groups\":{\"multiple\":true,\"read\":true,\"write\":true},\"picture\":");
        Commands.run(
                List.of("sqlite3", folder + "/db"),
                "BEGIN;\n" + schema + "\nUPDATE g_scope SET gs_password_required=1, gs_password_max_age=0; COMMIT;");
        Commands.run("cp", "-rL", "/usr/share/glewlwyd/webapp", folder.toString());
        // Debian has a folder in the place of this file.
        Path misplaced = Files.move(folder.resolve("webapp/config.json"), folder.resolve("misplaced"));
        Files.move(misplaced.resolve("config.json"), folder.resolve("webapp/config.json"));
        Files.writeString(
                folder.resolve("conf"), CONFIGURATION.formatted(port, url, USR.resolve("lib/glewlwyd"), folder, tls));
        admin = newBrowser();
        process = new ProcessBuilder(USR + "/bin/glewlwyd", "--config-file=" + folder + "/conf")
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
    }

    /** Waits for its start, and creates client and user. */
    void serve(List<String> frontDoors) throws Exception {
        Await.despiteErrors(
                "Glewlwyd",
                Duration.ofSeconds(30),
                () -> get(admin, url + "/config").statusCode() == 200);
        send(admin, "POST", "/auth/", "{'username':'admin','password':'password'}");
        KeyPair keys = KeyPairGenerator.getInstance("RSA").generateKeyPair();
        send(admin, "POST", "/mod/plugin/", """
                {'module':'oidc','name':'oidc','parameters':{'iss':'%s','jwt-type':'rsa','jwt-key-size':'256',
                 'key':%s,'cert':%s,'access-token-duration':3600,'refresh-token-duration':86400,'code-duration':600,
                 'auth-type-code-enabled':true,'auth-type-refresh-enabled':true,'pkce-allowed':true,
                 'pkce-required':true,'allow-non-oidc':true,'allowed-scope':['openid'],'subject-type':'public',
                 'claims':[{'name':'groups','user-property':'groups','mandatory':true},
                           {'name':'preferred_username','user-property':'username','mandatory':true}]}}""".formatted(
                issuer(),
                Slipway.JSON
                        .valueToTree(Pem.block(Pem.KEY, keys.getPrivate().getEncoded()))
                        .toString(),
                Slipway.JSON
                        .valueToTree(Pem.block("PUBLIC KEY", keys.getPublic().getEncoded()))
                        .toString()));
        send(admin, "POST", "/client/", """
                {'client_id':'slipway','name':'Slipway','confidential':true,'client_secret':'%s','scope':[],
                 'redirect_uri':%s,'authorization_type':['code','refresh_token'],
                 'token_endpoint_auth_method':['client_secret_basic']}""".formatted(
                        SECRET,
                        frontDoors.stream()
                                .map(door -> "'" + door + "/login/sso/callback'")
                                .toList()));
        send(
                admin,
                "POST",
                "/user/",
                "{'username':'ann','password':'" + PASSWORD + "','scope':['openid','g_profile']}");
    }

    String issuer() {
        return url + "/api/oidc";
    }

    Path authority() {
        return folder.resolve("tls.pem");
    }

    void putAnnInto(String group) throws Exception {
        send(admin, "PUT", "/user/ann", "{'scope':['openid','g_profile'],'groups':['" + group + "']}");
    }

    /** A client with cookies, in which ann has logged in here and agreed to the client. */
    HttpClient browserOfAnn() throws Exception {
        HttpClient browser = newBrowser();
        send(browser, "POST", "/auth/", "{'username':'ann','password':'" + PASSWORD + "'}");
        send(browser, "PUT", "/auth/grant/slipway", "{'scope':'openid'}");
        return browser;
    }

    /** Starts a login at a cluster, and returns the address to which the provider sends the browser back. */
    static String authorize(HttpClient browser, String start) throws Exception {
        return follow(browser, follow(browser, start) + "&g_continue");
    }

    static String follow(HttpClient browser, String address) throws Exception {
        HttpResponse<String> answer = get(browser, address);
        return answer.headers().firstValue("Location").orElseThrow(() -> new AssertionError(answer + answer.body()));
    }

    static HttpResponse<String> get(HttpClient browser, String address) throws Exception {
        return browser.send(
                HttpRequest.newBuilder(URI.create(address))
                        .timeout(Duration.ofMinutes(2))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /** From now on connections are accepted, but never answered. */
    void hang() {
        Commands.run("kill", "-STOP", String.valueOf(process.pid()));
    }

    /** Java's cookie store writes cookies with Max-Age in a form that browsers do not use. */
    private HttpClient newBrowser() throws Exception {
        CookieManager cookies = new CookieManager(null, (address, cookie) -> {
            cookie.setVersion(0);
            return true;
        });
        return WebClient.plain()
                .cookieHandler(cookies)
                .sslContext(TlsContexts.trusting(Pem.certificates(Files.readString(authority()))))
                .build();
    }

    private void send(HttpClient client, String method, String path, String json) throws Exception {
        HttpResponse<String> answer = client.send(
                HttpRequest.newBuilder(URI.create(url + "/api" + path))
                        .header("Content-Type", "application/json")
                        .method(method, HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        assertThat(answer.statusCode())
                .as("%s %s%n%s", path, answer.body(), Files.readString(folder.resolve("log")))
                .isEqualTo(200);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
