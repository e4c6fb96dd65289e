package io.slipway.universe.controller;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonException;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.NetworkTransport;
import io.slipway.http.TaskTransport;
import io.slipway.runtime.id.Ids;
import java.net.URI;
import java.util.Map;
import java.util.Optional;

/**
 * The credentials of the administrator and the agent pool. They are stored as secrets of the cluster below the
 * controller's name. To change one, change the secret and restart the controller.
 *
 * @param password of the administrator
 * @param token of the administrator, for the agent pool
 */
record Credentials(String password, String token) {
    static final String PASSWORD = "admin-password";
    static final String TOKEN = "pool-token";

    /** The version prefix of Jenkins's API tokens with 32 hexadecimal digits. */
    private static final String TOKEN_VERSION = "11";

    private static final int BYTES = 16;

    /**
     * Reads the secrets and creates missing ones.
     *
     * @throws ControllerException if the secret store is unreachable or refuses
     */
    static Credentials of(Kind kind, String service, HttpTransport frontDoor, Ids ids) {
        Store store = new Store(frontDoor, service);
        String password = store.readOrCreate(PASSWORD, ids.hex(BYTES));
        // Hudson has no API tokens and uses the password instead.
        String token = kind == Kind.HUDSON ? password : TOKEN_VERSION + ids.hex(BYTES);
        return new Credentials(password, store.readOrCreate(TOKEN, token));
    }

    /** @throws ControllerException if Jenkins would refuse the token */
    void checkForJenkins(String service) {
        if (!token.matches(TOKEN_VERSION + "[0-9a-f]{32}")) {
            throw new ControllerException("the secret " + service + "/" + TOKEN
                    + " is not an API token of Jenkins: expected 11 and 32 hexadecimal digits in lower case,"
                    + " as from 'echo 11$(openssl rand -hex 16)'. Correct the secret; the next start reads it");
        }
    }

    /** Connects to the front door in the task's environment, with the token of its service account if there is one. */
    static HttpTransport frontDoor(Map<String, String> environment) {
        String url = environment.getOrDefault("SLIPWAY_URL", "");
        String task = environment.getOrDefault("SLIPWAY_TOKEN", "").strip();
        String account = environment.getOrDefault("SLIPWAY_ACCOUNT_TOKEN", "").strip();
        try {
            return TaskTransport.of(new NetworkTransport(URI.create(url)), task, account);
        } catch (IllegalArgumentException e) {
            throw new ControllerException("SLIPWAY_URL is '" + url + "': " + e.getMessage());
        }
    }

    /** Contains no secrets. */
    @Override
    public String toString() {
        return "credentials";
    }

    private record Store(HttpTransport frontDoor, String service) {
        String readOrCreate(String name, String fresh) {
            String path = "/secrets/v1/secret/default/" + service + "/" + name;
            Optional<String> known = read(path, name);
            if (known.isPresent()) {
                return known.get();
            }
            HttpResponse.Full answer = ask(
                    HttpRequest.json(
                            "PUT", path, Json.object().with("value", fresh).toString()),
                    name);
            if (answer.status() == 409) { // created by another process in the meantime
                return read(path, name).orElse(fresh);
            }
            if (answer.status() >= 300) {
                throw failure("store", name, answer);
            }
            return fresh;
        }

        private Optional<String> read(String path, String name) {
            HttpResponse.Full answer = ask(HttpRequest.get(path), name);
            if (answer.status() == 404) {
                return Optional.empty();
            }
            try {
                String value = answer.status() == 200
                        ? Json.parse(answer.body()).get("value").text("")
                        : "";
                if (!value.isBlank()) {
                    return Optional.of(value.strip());
                }
            } catch (JsonException e) {
                throw failure("read", name, answer);
            }
            throw failure("read", name, answer);
        }

        private HttpResponse.Full ask(HttpRequest request, String name) {
            return FrontDoor.ask(frontDoor, request, "the secret " + service + "/" + name);
        }

        private ControllerException failure(String what, String name, HttpResponse.Full answer) {
            return new ControllerException("cannot " + what + " the secret " + service + "/" + name
                    + ": the cluster returned status " + answer.status() + ". Create it yourself: slipway secret"
                    + " create " + service + "/" + name);
        }
    }
}
