package io.slipway.client;

import io.slipway.client.json.Json;
import io.slipway.http.HttpRequest;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Users, service accounts, logins and tokens: {@code /acs/api/v1}. Thread-safe. */
public final class Accounts {
    private static final String AUTH = "/acs/api/v1/auth";
    private static final String USERS = "/acs/api/v1/users";
    private static final String TRUSTS = "/acs/api/v1/trusts";
    private static final String IDENTITY = "/acs/identity";
    private static final String SSO = "/acs/api/v1/sso";
    private static final String TOKENS = "/acs/api/v1/tokens";

    private final ApiClient api;

    Accounts(ApiClient api) {
        this.api = api;
    }

    /** Logs in a user and returns the token. */
    public String login(String uid, String password) {
        Json body = Json.object().with("uid", uid).with("password", password);
        return api.send("POST", AUTH + "/login", body).get("token").text("");
    }

    /**
     * Logs in a service account and returns the token.
     *
     * @param token signed with the account's private key: RS256, with {@code uid} and an {@code exp} within ten minutes
     */
    public String loginByKey(String uid, String token) {
        Json body = Json.object().with("uid", uid).with("token", token);
        return api.send("POST", AUTH + "/login", body).get("token").text("");
    }

    /** Whether users can log in by single sign-on. Needs no login. */
    public boolean hasSso() {
        return api.get(AUTH + "/providers").get("sso").isObject();
    }

    /**
     * Finishes a login that a browser has started at {@code /login/sso?challenge=}, and returns {@code uid} and
     * {@code token}.
     *
     * @param verifier the secret whose SHA-256, in hexadecimal, was the challenge
     */
    public Json loginBySso(String code, String verifier) {
        return api.send("POST", AUTH + "/sso", Json.object().with("code", code).with("verifier", verifier));
    }

    /** The settings of single sign-on, without the client secret. Fails with 404 if there is none. */
    public Json sso() {
        return api.get(SSO);
    }

    /** Sets up single sign-on, or changes the given fields. Returns the settings. */
    public Json changeSso(Json change) {
        return api.send("PATCH", SSO, change);
    }

    /** Turns single sign-on off, and removes its users with their tokens. */
    public void removeSso() {
        api.send("DELETE", SSO, Json.MISSING);
    }

    /** Whether logins are possible: the cluster has a signing key once a master has led for the first time. */
    public boolean ready() {
        return !api.get(AUTH + "/jwks").get("keys").items().isEmpty();
    }

    /** Revokes this client's own token. */
    public void logout() {
        api.send("POST", AUTH + "/logout", Json.MISSING);
    }

    /** The user of this client's token, with the roles and the expiry time. */
    public Json whoami() {
        return api.get(AUTH + "/whoami");
    }

    /** Changes the user's own password, which ends all logins of the user. */
    public void changeOwnPassword(String old, String newPassword) {
        api.send("POST", AUTH + "/password", Json.object().with("old", old).with("new", newPassword));
    }

    public List<Json> users() {
        return api.get(USERS).get("array").items();
    }

    public void addPerson(String uid, String description, String password) {
        api.send(
                "PUT", user(uid), Json.object().with("description", description).with("password", password));
    }

    /**
     * Creates a service account.
     *
     * @param publicKey RSA, PEM
     */
    public void addService(String uid, String description, String publicKey) {
        api.send(
                "PUT", user(uid), Json.object().with("description", description).with("public_key", publicKey));
    }

    /** Changes the password of a user, which ends all logins of the user. */
    public void changePassword(String uid, String password) {
        api.send("PATCH", user(uid), Json.object().with("password", password));
    }

    /** Deletes a user and revokes its tokens. */
    public void remove(String uid) {
        api.send("DELETE", user(uid), Json.MISSING);
    }

    public void grant(String uid, String role, String path) {
        api.send("PUT", user(uid) + "/grants", Json.object().with("role", role).with("path", path));
    }

    public void revoke(String uid, String role, String path) {
        api.send("DELETE", user(uid) + "/grants?role=" + encoded(role) + "&path=" + encoded(path), Json.MISSING);
    }

    /** Revokes all tokens of a user. */
    public void endTokens(String uid) {
        api.send("DELETE", user(uid) + "/tokens", Json.MISSING);
    }

    /** The user's own API tokens; with {@code all} those of all users. */
    public List<Json> tokens(boolean all) {
        return api.get(TOKENS + (all ? "?all=true" : "")).get("array").items();
    }

    /**
     * Creates an API token. Only this response contains the token itself.
     *
     * @param expires such as {@code 30d}
     * @param uid the user; empty for the caller
     */
    public Json newToken(String name, String expires, Optional<String> uid) {
        Json body = Json.object().with("name", name).with("expires", expires);
        return api.send("POST", TOKENS, uid.isPresent() ? body.with("uid", uid.get()) : body);
    }

    /** Revokes a token. */
    public void endToken(String id) {
        api.send("DELETE", TOKENS + "/" + Paths.segment(id), Json.MISSING);
    }

    /** The last lines of the audit log, at most 1000, oldest first. Owners get those of their teams. */
    public List<Json> audit(int last) {
        return audit(last, Map.of());
    }

    /** @param filters by {@code who}, {@code team}, {@code outcome}, {@code since} and {@code until} */
    public List<Json> audit(int last, Map<String, String> filters) {
        String query = filters.entrySet().stream()
                .map(filter ->
                        "&" + filter.getKey() + "=" + URLEncoder.encode(filter.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining());
        return api.get("/system/v1/audit?last=" + last + query).get("audit").items();
    }

    /** The certificate of the cluster's authority (PEM); empty if the cluster has none. */
    public Optional<String> authority() {
        var answer = api.exchange(HttpRequest.get("/ca/dcos-ca.crt"));
        return answer.status() == 200 ? Optional.of(answer.text()) : Optional.empty();
    }

    /** The issuers that accounts trust, by name. For admins. */
    public Map<String, Json> trusts() {
        return api.get(TRUSTS).get("trusts").fields();
    }

    /** Creates or replaces a trust: {@code account}, {@code issuer}, {@code claims} and more. For admins. */
    public void trust(String name, Json terms) {
        api.send("PUT", TRUSTS + "/" + Paths.segment(name), terms);
    }

    /** Removes a trust, which ends its tokens. */
    public void distrust(String name) {
        api.send("DELETE", TRUSTS + "/" + Paths.segment(name), Json.MISSING);
    }

    /**
     * Logs in with the ID token of a trusted issuer. The answer has {@code token}, {@code uid} and {@code expires}.
     *
     * @param preview the only path that the new token is for
     */
    public Json exchange(String idToken, Optional<String> trust, Optional<String> preview) {
        Json body = Json.object()
                .with("token", idToken)
                .with("trust", trust.map(Json::of).orElse(Json.MISSING))
                .with("preview", preview.map(Json::of).orElse(Json.MISSING));
        return api.send("POST", AUTH + "/exchange", body);
    }

    /** The discovery document for the ID tokens of tasks. */
    public Json identity() {
        return api.get(IDENTITY + "/.well-known/openid-configuration");
    }

    /** Changes the issuer of those tokens, their key, or both. For admins. */
    public Json changeIdentity(Optional<String> issuer, boolean rotate) {
        Json body = Json.object().with("issuer", issuer.map(Json::of).orElse(Json.MISSING));
        return api.send("PATCH", IDENTITY, body.with("rotate", rotate));
    }

    private static String user(String uid) {
        return USERS + "/" + Paths.segment(uid);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
