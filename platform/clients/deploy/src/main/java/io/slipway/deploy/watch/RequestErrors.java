package io.slipway.deploy.watch;

import io.slipway.client.ClientException;
import io.slipway.client.json.Json;
import io.slipway.definitions.file.Definition;
import io.slipway.runtime.codes.ErrorCode;
import io.slipway.runtime.pem.Expiry;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The messages for failed requests, with what to do next. */
public final class RequestErrors {
    private static final Pattern LOCAL =
            Pattern.compile("https?://(127[.][0-9.]+|localhost|\\[::1])([:/].*)?", Pattern.CASE_INSENSITIVE);

    private RequestErrors() {}

    /** Several lines if there are details. */
    public static String of(ClientException failure, String url) {
        return switch (failure.code()) {
            case UNREACHABLE ->
                expired(failure, url)
                        .or(() -> untrusted(failure, url))
                        .orElseGet(() -> "cannot reach a cluster at " + url + " (" + failure.getMessage() + ").\n"
                                + (isLocal(url)
                                        ? "Start one on this machine with 'slipway up', or select another"
                                        : "Check that its masters are running and reachable from here,"
                                                + " or select another cluster")
                                + " with --url or SLIPWAY_URL.");
            case TIMED_OUT ->
                failure.getMessage() + ".\nThe cluster at " + url
                        + " may be busy, and may still complete the request. Check with 'slipway status'.";
            case MALFORMED -> failure.getMessage() + ".\nIs " + url + " the address of a cluster?";
            case REFUSED -> refused(failure, url);
        };
    }

    /** Whether one of the URLs is on this machine. */
    private static boolean isLocal(String urls) {
        return Stream.of(urls.split(",", -1))
                .anyMatch(url -> LOCAL.matcher(url.strip()).matches());
    }

    /** For a server whose certificate has expired. */
    public static Optional<String> expired(ClientException failure, String url) {
        return Expiry.in(failure)
                .map(date -> "the certificate of " + url + " expired on " + date
                        + ".\nRun 'slipway install deploy' to renew it;"
                        + " if it is your own, replace the file of tls-certificate"
                        + " first. Without the installer, replace node.pem in the master's tls-folder.");
    }

    /** For a server whose certificate is not from a known authority. */
    private static Optional<String> untrusted(ClientException failure, String url) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof javax.net.ssl.SSLException) {
                return Optional.of("the certificate of " + url + " is not trusted (" + cause.getMessage()
                        + ").\nIf this is your cluster, 'slipway cluster add NAME " + url
                        + "' shows its certificate authority and saves it.");
            }
        }
        return Optional.empty();
    }

    /** The APIs continue with advice for clients that call them directly. */
    private static String firstSentence(ClientException failure) {
        return String.valueOf(failure.getMessage()).split("[.] ", 2)[0];
    }

    private static String lock(Json deployment) {
        String id = deployment.get("id").text("");
        return "\nShow it with 'slipway deployment show " + id + "', cancel it with 'slipway deployment cancel " + id
                + "'";
    }

    private static String refused(ClientException failure, String url) {
        if (failure.status() == 401) {
            return firstSentence(failure) + ".\nLog in with 'slipway auth login --url " + url
                    + "'; programs set SLIPWAY_TOKEN.";
        }
        List<Json> locks = failure.body().get("deployments").items();
        // The package manager passes the scheduler's answer on, and cannot force a change.
        List<Json> packageLocks =
                failure.body().at("data", "marathonError", "deployments").items();
        boolean locked = !locks.isEmpty() || !packageLocks.isEmpty();
        StringBuilder text = new StringBuilder(
                locked ? firstSentence(failure).replaceFirst("[.]$", "") + "." : Definition.heading(failure));
        for (ClientException.Detail detail : failure.details()) {
            for (String error : detail.errors()) {
                text.append("\n  ")
                        .append(detail.path().matches("/?") ? "" : detail.path() + ": ")
                        .append(error);
            }
        }
        locks.forEach(deployment -> text.append(lock(deployment)).append(", or use --force."));
        packageLocks.forEach(deployment -> text.append(lock(deployment)).append("."));
        if (failure.status() == 403 && !failure.is(ErrorCode.POLICY_REFUSED)) {
            text.append("\n'slipway auth whoami' shows your permissions; an admin grants more with 'slipway auth user")
                    .append(" grant UID ROLE [PATH]'.");
        }
        return text.toString();
    }
}
