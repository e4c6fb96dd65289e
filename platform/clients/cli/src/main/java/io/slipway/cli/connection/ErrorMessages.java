package io.slipway.cli.connection;

import io.slipway.backups.file.BackupException;
import io.slipway.cli.command.CommandErrors;
import io.slipway.cli.command.CommandException;
import io.slipway.client.ClientException;
import io.slipway.client.json.Json;
import io.slipway.runtime.pem.Expiry;
import io.slipway.runtime.text.Format;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Error messages for the user, with what to do next. */
public final class ErrorMessages {
    private static final Pattern LOCAL =
            Pattern.compile("https?://(127[.][0-9.]+|localhost|\\[::1])([:/].*)?", Pattern.CASE_INSENSITIVE);

    private ErrorMessages() {}

    /**
     * The message for a failed command; several lines if there are details.
     *
     * @param url gives the URL of the cluster; only called if a request to it failed
     */
    public static String of(Throwable failure, Supplier<String> url) {
        if (failure instanceof ClientException request) {
            return of(request, url.get());
        }
        return failure instanceof CommandException || failure instanceof BackupException
                ? String.valueOf(failure.getMessage())
                : CommandErrors.internal(failure);
    }

    private static String of(ClientException failure, String url) {
        return switch (failure.code()) {
            case UNREACHABLE ->
                expired(failure, url)
                        .or(() -> untrusted(failure, url))
                        .orElseGet(() -> "cannot reach a cluster at " + url + " (" + failure.getMessage() + ").\n"
                                + (isLocal(url)
                                        ? "Start one on this machine with 'slipway up', or select another"
                                        : "Check that its masters are running and reachable from here,"
                                                + " or select another cluster")
                                + " with --url or " + Context.URL_VARIABLE + ".");
            case TIMED_OUT ->
                failure.getMessage() + ".\nThe cluster at " + url
                        + " may be busy, and may still complete the request. Check with 'slipway status'.";
            case MALFORMED -> failure.getMessage() + ".\nIs " + url + " the address of a cluster?";
            case REFUSED -> refused(failure, url);
        };
    }

    /** What stands above the details of a refusal. Marathon's words for these say nothing about the user's input. */
    public static String heading(ClientException refusal) {
        String message = String.valueOf(refusal.getMessage());
        long errors = refusal.details().stream()
                .mapToLong(detail -> detail.errors().size())
                .sum();
        return errors > 0 && message.matches("Object is not valid|Invalid JSON")
                ? "the request has " + Format.count(errors, "error") + ":"
                : message;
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
            return firstSentence(failure) + ".\nLog in with 'slipway auth login --url " + url + "'; programs set "
                    + Context.TOKEN_VARIABLE + ".";
        }
        List<Json> locks = failure.body().get("deployments").items();
        // The package manager passes the scheduler's answer on, and cannot force a change.
        List<Json> packageLocks =
                failure.body().at("data", "marathonError", "deployments").items();
        boolean locked = !locks.isEmpty() || !packageLocks.isEmpty();
        StringBuilder text =
                new StringBuilder(locked ? firstSentence(failure).replaceFirst("[.]$", "") + "." : heading(failure));
        for (ClientException.Detail detail : failure.details()) {
            for (String error : detail.errors()) {
                text.append("\n  ")
                        .append(detail.path().matches("/?") ? "" : detail.path() + ": ")
                        .append(error);
            }
        }
        locks.forEach(deployment -> text.append(lock(deployment)).append(", or use --force."));
        packageLocks.forEach(deployment -> text.append(lock(deployment)).append("."));
        if (failure.status() == 403 && text.indexOf("slipway policy ") < 0) {
            text.append("\n'slipway auth whoami' shows your permissions; an admin grants more with 'slipway auth user")
                    .append(" grant UID ROLE [PATH]'.");
        }
        return text.toString();
    }
}
