package io.slipway.output;

import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.Peer;
import io.slipway.http.ResponseReader;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.runtime.loop.Failures;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The log of any master, through any master, also without a leader. Thread-safe.
 *
 * @param self the id of this master
 * @param others reaches another master by its id
 */
public record MasterLogsApi(String self, HttpHandler ownFiles, Function<String, Optional<HttpTransport>> others)
        implements HttpHandler {
    private static final String PREFIX = "/system/v1/master-logs";
    private static final String READ = "/files/read";
    private static final Pattern OF_MASTER = Pattern.compile(PREFIX + "/([^/]+)" + READ);

    /** What it serves. */
    public static final Component COMPONENT = Component.of("master logs", PREFIX)
            .serves("GET", PREFIX + "/*" + READ, Need.OPERATE, "the log of any master")
            .serves("GET", PREFIX, Need.NODE, "the log of this master, for the other masters")
            .followers("", PREFIX + "(/.*)?", Follower.HERE);

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        Matcher named = OF_MASTER.matcher(request.path());
        if (request.path().equals(PREFIX)) {
            return request.peer().filter(peer -> peer.role() == Peer.Role.AGENT).isPresent()
                    ? refuse(403, "agents may not read the log of a master")
                    : ownFiles.handle(request.withPath(READ));
        }
        if (!named.matches() || !request.method().equals("GET")) {
            return refuse(404, "expected GET " + PREFIX + "/ID" + READ + "?path=" + MasterLog.PATH);
        }
        String id = named.group(1);
        if (id.equals(self)) {
            return ownFiles.handle(request.withPath(READ));
        }
        String instead = "; 'journalctl -u slipway-master' on its host shows its log";
        return others.apply(id)
                .<CompletionStage<HttpResponse>>map(master -> ResponseReader.forward(
                                master, HttpRequest.get(PREFIX + request.query().written()))
                        .exceptionally(failure -> HttpResponse.message(
                                502,
                                "master '" + id + "' cannot be reached: "
                                        + Failures.cause(failure).getMessage() + instead)))
                .orElseGet(() -> refuse(502, "the address of master '" + id + "' is not known" + instead));
    }

    private static CompletionStage<HttpResponse> refuse(int status, String why) {
        return CompletableFuture.completedStage(HttpResponse.message(status, why));
    }
}
