package io.slipway.access.users;

import io.slipway.http.HttpError;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;

/** A request about users, tokens, keys or secrets that is refused, with the body that DC/OS has for that. */
public class AuthError extends HttpError {
    private final Code code;

    /** The kind of error. */
    public enum Code {
        /** The password, token or key is wrong. */
        ERR_INVALID_CREDENTIALS("Invalid Credentials"),
        /** There were too many failed attempts. */
        ERR_TOO_MANY_ATTEMPTS("Too Many Attempts"),
        /** The user does not exist. */
        ERR_UNKNOWN_USER_ID("Unknown User"),
        /** The user already exists. */
        ERR_USER_EXISTS("User Exists"),
        /** The token does not exist. */
        ERR_UNKNOWN_TOKEN("Unknown Token"),
        /** The request is not valid. */
        ERR_INVALID_DATA("Invalid Data"),
        /** Without this user nobody could administer the cluster. */
        ERR_LAST_ADMIN("Last Admin"),
        /** The caller does not have the permission. */
        ERR_FORBIDDEN("Forbidden"),
        /** This cluster has no login. */
        ERR_AUTH_OFF("Authentication Is Off"),
        /** No master leads, so the credentials cannot be checked. */
        ERR_NO_LEADER("No Leader"),
        /** The provider for single sign-on cannot be reached, or its response cannot be used. */
        ERR_PROVIDER("Provider Error"),
        /** The secret does not exist. */
        ERR_UNKNOWN_SECRET("Not Found"),
        /** The secret has no such version. */
        ERR_UNKNOWN_VERSION("Not Found"),
        /** The secret already exists. */
        ERR_SECRET_EXISTS("Refused"),
        /** Apps, pods or jobs need the secret. */
        ERR_SECRET_IN_USE("Refused"),
        /** The path does not exist. */
        ERR_NOT_FOUND("Not Found");

        private final String title;

        Code(String title) {
            this.title = title;
        }
    }

    /** @param message the problem and its solution */
    public AuthError(int status, Code code, String message) {
        super(status, message);
        this.code = code;
    }

    @Override
    public HttpResponse.Full answer() {
        HttpResponse.Full answer = HttpResponse.json(
                status(),
                Json.bytes(Json.object()
                        .put("title", code.title)
                        .put("description", getMessage())
                        .put("code", code.name())));
        return status() == 503 ? answer.withHeaders(answer.headers().with("Retry-After", "1")) : answer;
    }

    public Code code() {
        return code;
    }

    /**
     * This master cannot check the credentials, because no master leads.
     *
     * @param awaited the reason
     */
    public static AuthError noLeader(String awaited) {
        return new AuthError(
                503,
                Code.ERR_NO_LEADER,
                "no master leads yet, so this master cannot check users and tokens: " + awaited
                        + ". Try again in a moment");
    }

    /** This master cannot check the credentials, because it is reading its log. */
    public static AuthError readsLog() {
        return new AuthError(
                503, Code.ERR_NO_LEADER, "this master does not know all users and roles yet. Try again in a moment");
    }

    /** The request is not valid. */
    public static AuthError invalid(String message) {
        return new AuthError(400, Code.ERR_INVALID_DATA, message);
    }
}
