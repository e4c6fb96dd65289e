package io.slipway.client;

import io.slipway.client.json.Json;
import io.slipway.http.HttpRequest;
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
        return login(new Auth.Credentials(Optional.of(uid), Optional.of(password), Optional.empty(), Optional.empty()));
    }

    private String login(Auth.Credentials credentials) {
        return api.send("POST", AUTH + "/login", credentials.json(), Auth.Session.class)
                .token();
    }

    /**
     * Logs in a service account and returns the token.
     *
     * @param token signed with the account's private key: RS256, with {@code uid} and an {@code exp} within ten minutes
     */
    public String loginByKey(String uid, String token) {
        return login(new Auth.Credentials(Optional.of(uid), Optional.empty(), Optional.of(token), Optional.empty()));
    }

    /** Whether users can log in by single sign-on. Needs no login. */
    public boolean hasSso() {
        return api.get(AUTH + "/providers").get("sso").isObject();
    }

    /**
     * Finishes a login that a browser has started at {@code /login/sso?challenge=}.
     *
     * @param verifier the secret whose SHA-256, in hexadecimal, was the challenge
     */
    public Auth.Session loginBySso(String code, String verifier) {
        return api.send(
                "POST",
                AUTH + "/sso",
                new Auth.SsoCode(Optional.of(code), Optional.of(verifier)).json(),
                Auth.Session.class);
    }

    /** The settings of single sign-on, without the client secret. Fails with 404 if there is none. */
    public Auth.Sso sso() {
        return api.get(SSO, Auth.Sso.class);
    }

    /** Sets up single sign-on, or changes the given fields. Returns the settings. */
    public Auth.Sso changeSso(Auth.SsoChange change) {
        return api.send("PATCH", SSO, change.json(), Auth.Sso.class);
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

    /**
     * The paths in which the user may create things. Empty without such a limit, and on a cluster without logins.
     */
    public List<String> ownPaths() {
        Auth.Account user;
        try {
            user = whoami();
        } catch (ClientException e) {
            if (e.status() == 403 || e.status() == 404) {
                return List.of();
            }
            throw e;
        }
        List<String> paths = user.allGrants().stream()
                .filter(grant -> !grant.role().orElse("").equals("viewer"))
                .map(grant -> grant.path().orElse("/"))
                .distinct()
                .toList();
        return paths.contains("/") ? List.of() : paths;
    }

    /** The user of this client's token, with the roles and the expiry time. */
    public Auth.Account whoami() {
        return api.get(AUTH + "/whoami", Auth.Account.class);
    }

    /** Changes the user's own password, which ends all logins of the user. */
    public void changeOwnPassword(String old, String newPassword) {
        api.send(
                "POST", AUTH + "/password", new Auth.PasswordChange(Optional.of(old), Optional.of(newPassword)).json());
    }

    public List<Auth.User> users() {
        return api.get(USERS, Auth.Users.class).array();
    }

    public void addPerson(String uid, String description, String password) {
        api.send(
                "PUT",
                user(uid),
                new Auth.UserChange(Optional.of(description), Optional.of(password), Optional.empty(), List.of())
                        .json());
    }

    /**
     * Creates a service account.
     *
     * @param publicKey RSA, PEM
     */
    public void addService(String uid, String description, String publicKey) {
        api.send(
                "PUT",
                user(uid),
                new Auth.UserChange(Optional.of(description), Optional.empty(), Optional.of(publicKey), List.of())
                        .json());
    }

    /** Changes the password of a user, which ends all logins of the user. */
    public void changePassword(String uid, String password) {
        api.send(
                "PATCH",
                user(uid),
                new Auth.UserChange(Optional.empty(), Optional.of(password), Optional.empty(), List.of()).json());
    }

    /** Deletes a user and revokes its tokens. */
    public void remove(String uid) {
        api.send("DELETE", user(uid), Json.MISSING);
    }

    public void grant(String uid, String role, String path) {
        api.send("PUT", user(uid) + "/grants", Auth.Grant.of(role, path).json());
    }

    public void revoke(String uid, String role, String path) {
        api.send(
                "DELETE", user(uid) + "/grants?role=" + Paths.value(role) + "&path=" + Paths.value(path), Json.MISSING);
    }

    /** Revokes all tokens of a user. */
    public void endTokens(String uid) {
        api.send("DELETE", user(uid) + "/tokens", Json.MISSING);
    }

    /** The user's own API tokens; with {@code all} those of all users. */
    public List<Auth.Token> tokens(boolean all) {
        return api.get(TOKENS + (all ? "?all=true" : ""), Auth.Tokens.class).array();
    }

    /**
     * Creates an API token. Only this response contains the token itself.
     *
     * @param expires such as {@code 30d}
     * @param uid the user; empty for the caller
     */
    public Auth.Token newToken(String name, String expires, Optional<String> uid) {
        return api.send(
                "POST",
                TOKENS,
                new Auth.NewToken(Optional.of(name), Optional.of(expires), uid).json(),
                Auth.Token.class);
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
                .map(filter -> "&" + filter.getKey() + "=" + Paths.value(filter.getValue()))
                .collect(Collectors.joining());
        return api.get("/system/v1/audit?last=" + last + query).get("audit").items();
    }

    /** The certificate of the cluster's authority (PEM); empty if the cluster has none. */
    public Optional<String> authority() {
        var answer = api.exchange(HttpRequest.get("/ca/dcos-ca.crt"));
        return answer.status() == 200 ? Optional.of(answer.text()) : Optional.empty();
    }

    /** The issuers that accounts trust, by name. For admins. */
    public Map<String, Auth.Trust> trusts() {
        return api.get(TRUSTS, Auth.Trusts.class).trusts();
    }

    /** Creates or replaces a trust. For admins. */
    public void trust(String name, Auth.Trust terms) {
        api.send("PUT", TRUSTS + "/" + Paths.segment(name), terms.json());
    }

    /** Removes a trust, which ends its tokens. */
    public void distrust(String name) {
        api.send("DELETE", TRUSTS + "/" + Paths.segment(name), Json.MISSING);
    }

    /**
     * Logs in with the ID token of a trusted issuer.
     *
     * @param preview the only path that the new token is for
     */
    public Auth.Exchanged exchange(String idToken, Optional<String> trust, Optional<String> preview) {
        return api.send(
                "POST",
                AUTH + "/exchange",
                new Auth.Exchange(Optional.of(idToken), trust, preview).json(),
                Auth.Exchanged.class);
    }

    /** The discovery document for the ID tokens of tasks. */
    public Auth.Discovery identity() {
        return api.get(IDENTITY + "/.well-known/openid-configuration", Auth.Discovery.class);
    }

    /** Changes the issuer of those tokens, their key, or both. For admins. */
    public Auth.Discovery changeIdentity(Optional<String> issuer, boolean rotate) {
        return api.send("PATCH", IDENTITY, new Auth.IssuerChange(issuer, rotate).json(), Auth.Discovery.class);
    }

    private static String user(String uid) {
        return USERS + "/" + Paths.segment(uid);
    }
}
