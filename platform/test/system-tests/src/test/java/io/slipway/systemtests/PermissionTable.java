package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Sends every method of every row of the documented permission table to a real front door, as each kind of user. The
 * requests name things that do not exist, or have no valid body, so those that are let in change nothing.
 */
final class PermissionTable {
    private static final String PAGE = "docs/reference/permissions.md";
    private static final String PASSWORD = "a password for the table";
    private static final List<String> READING = List.of("GET", "HEAD");

    /** Each may do all that those before it may. Viewer and developer have their role for {@code /}. */
    private enum User {
        ANONYMOUS,
        MEMBER,
        VIEWER,
        DEVELOPER,
        OPERATOR,
        ADMIN;

        String uid() {
            return "table-" + name().toLowerCase(Locale.ROOT);
        }
    }

    private record Call(String method, String path, User weakestAllowed) {}

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Map<User, String> tokens = new EnumMap<>(User.class);
    private final Slipway admin;

    private PermissionTable(Slipway admin) {
        this.admin = admin;
    }

    /** @param admin a cluster with logins, logged in as an admin */
    static void check(Slipway admin) throws IOException, InterruptedException {
        List<Call> calls = documented();
        assertThat(calls).hasSizeGreaterThan(250).contains(new Call("HEAD", "/", User.ANONYMOUS));
        String service = "{\"cmd\":\"true\",\"instances\":0,\"portDefinitions\":[{}],\"labels\":{\"DCOS_SERVICE_NAME\":"
                + "\"table\",\"DCOS_SERVICE_PORT_INDEX\":\"0\",\"DCOS_SERVICE_SCHEME\":\"http\"}}";
        assertThat(admin.send("PUT", "/v2/apps/table", service).statusCode()).isEqualTo(201);
        PermissionTable table = new PermissionTable(admin);
        List<String> wrong = new ArrayList<>();
        for (User user : User.values()) {
            table.create(user);
        }
        for (User user : User.values()) {
            for (Call call : calls) {
                table.send(call, user, wrong);
            }
        }
        assertThat(wrong).isEmpty();
    }

    private static List<Call> documented() throws IOException {
        String page = Files.readString(Checkout.path(PAGE));
        List<Call> calls = new ArrayList<>();
        for (String row : page.substring(page.indexOf("| methods | path |"))
                .lines()
                .skip(2)
                .takeWhile(line -> line.startsWith("|"))
                .toList()) {
            String[] cells = (" " + row).split(" \\| ");
            String path = example(cells[2].replace("`", ""));
            // These lists also need the permission of the API that they read.
            String who = path.matches(".*/overview/(users|audit)") ? "admin" : cells[3];
            for (String method : cells[1].replace("all", "GET, POST, PUT, PATCH, DELETE")
                    .replace("GET", "GET, HEAD")
                    .split(", ")) {
                boolean hasEarlierRow = calls.stream()
                        .anyMatch(call ->
                                call.method().equals(method) && call.path().equals(path));
                if (!hasEarlierRow) {
                    calls.add(new Call(method, path, weakestAllowed(who, method)));
                }
            }
        }
        calls.add(new Call("GET", "/without/a/row", User.ADMIN));
        return calls;
    }

    private static String example(String pattern) {
        return switch (pattern) {
            case "/service/**" -> "/service/table/";
            case "/agent/{agent}/exec/**" -> "/agent/x/exec/x?task=x.instance-1._app.1";
            default -> pattern.replaceAll("\\*\\*|\\{\\w+}", "x").replaceAll("\\\\\\|[^/]+", "");
        };
    }

    private static User weakestAllowed(String who, String method) {
        return switch (who.split(";")[0]) {
            case "everybody, without login" -> User.ANONYMOUS;
            case "everybody who is logged in" -> User.MEMBER;
            case "any role", "viewer or developer of the app's path", "viewer or developer of all affected paths" ->
                User.VIEWER;
            case "viewer of the app's path to read, developer of it for the rest" ->
                READING.contains(method) ? User.VIEWER : User.DEVELOPER;
            case "developer of all affected paths",
                    "developer of the secret's path",
                    "developer of the app's path",
                    "tasks of apps in /edge" -> User.DEVELOPER;
            // An unreadable call of Mesos counts as a change, and operators may do what nodes may.
            case "operator, admin", "any role to read", "masters and agents of this cluster" -> User.OPERATOR;
            case "owner of the team" -> who.contains("operator") ? User.OPERATOR : User.ADMIN;
            case "admin" -> User.ADMIN;
            default -> throw new AssertionError(PAGE + " names a permission that this test does not know: " + who);
        };
    }

    private void create(User user) {
        String path = "/acs/api/v1/users/" + user.uid();
        if (user != User.ANONYMOUS) {
            assertThat(admin.send("PUT", path, "{\"password\":\"" + PASSWORD + "\"}")
                            .statusCode())
                    .isEqualTo(201);
        }
        if (user.compareTo(User.MEMBER) > 0) {
            String grant = "{\"role\":\"" + user.name().toLowerCase(Locale.ROOT) + "\",\"path\":\"/\"}";
            assertThat(admin.send("PUT", path + "/grants", grant).statusCode()).isLessThan(300);
        }
    }

    /** The login form answers a wrong password with 401, which would look like a refusal by the table. */
    private static String body(Call call) {
        if (READING.contains(call.method())) {
            return "";
        }
        return call.path().equals("/login")
                ? "uid=" + User.MEMBER.uid() + "&password=" + PASSWORD.replace(' ', '+')
                : "{";
    }

    private void send(Call call, User user, List<String> wrong) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(admin.url() + call.path()))
                .timeout(Duration.ofSeconds(60))
                .header("Origin", admin.url()) // the login form wants it
                .header("Content-Type", "application/json")
                .method(call.method(), HttpRequest.BodyPublishers.ofString(body(call)));
        if (user != User.ANONYMOUS) {
            request.header(
                    "Authorization",
                    "token="
                            + tokens.computeIfAbsent(
                                    user, any -> Slipway.at(admin.url()).logIn(user.uid(), PASSWORD)));
        }
        HttpResponse<InputStream> answer = http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
        try (InputStream body = answer.body()) { // it may be a stream without an end
            int status = answer.statusCode();
            boolean refused = status == 401 || status == 403;
            boolean allowed = user.compareTo(call.weakestAllowed()) >= 0;
            if (allowed ? refused || status == 500 : status != (user == User.ANONYMOUS ? 401 : 403)) {
                String reason = status >= 400 ? new String(body.readNBytes(200), StandardCharsets.UTF_8) : "";
                wrong.add(call + " as " + user + ": " + status + " " + reason);
            }
        }
        if (call.path().endsWith("/logout")) {
            tokens.remove(user);
        }
    }
}
