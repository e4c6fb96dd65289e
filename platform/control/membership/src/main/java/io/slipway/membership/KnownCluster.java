package io.slipway.membership;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.membership.epoch.EpochFiles;
import io.slipway.membership.epoch.KnownEpochs;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@link ClusterIdentity} of the masters that first registered an agent, kept in a file. Thread-safe. */
public final class KnownCluster {
    private static final Logger LOG = LoggerFactory.getLogger(KnownCluster.class);
    private static final Pattern ID = Pattern.compile("[0-9a-f-]{36}");

    /** The answer to messages of a registered agent. By then the id is durable in the masters' log. */
    private static final int ACCEPTED = 202;

    private final Path file;
    private final KnownEpochs epochs;
    private volatile String id = "";
    private boolean saved;

    /** Reads the file. If it is missing or damaged, the agent accepts the next masters that register it. */
    public KnownCluster(Path file) {
        this.file = file;
        this.epochs = new KnownEpochs(new EpochFiles.Folder(file.resolveSibling("")));
        try {
            if (Files.exists(file)) {
                String text = Files.readString(file).strip();
                saved = ID.matcher(text).matches();
                id = saved ? text : "";
            }
        } catch (IOException e) {
            LOG.error("cannot read the id of this agent's cluster from {}", file, e);
        }
    }

    /** A transport on which masters of another cluster, or of an earlier epoch, answer 503. */
    public HttpTransport only(HttpTransport master) {
        return new HttpTransport() {
            @Override
            public CompletableFuture<HttpResponse.Full> send(HttpRequest request) {
                CompletableFuture<HttpResponse.Full> answer = master.send(named(request));
                return ClusterIdentity.isSession(request) ? answer.thenApply(KnownCluster.this::learn) : answer;
            }

            @Override
            public StreamHandle stream(HttpRequest request, StreamListener listener) {
                return master.stream(named(request), listener);
            }
        };
    }

    private HttpRequest named(HttpRequest request) {
        Headers others = epochs.addTo(request.headers()).without(ClusterIdentity.HEADER::equalsIgnoreCase);
        return request.withHeaders(id.isEmpty() ? others : others.with(ClusterIdentity.HEADER, id));
    }

    private synchronized HttpResponse.Full learn(HttpResponse.Full answer) {
        if (answer.status() == ACCEPTED) {
            epochs.learn(answer.headers());
        }
        String told = answer.headers().first(ClusterIdentity.HEADER).orElse("");
        if (!saved && answer.status() == ACCEPTED && ID.matcher(told).matches()) {
            id = told;
            try {
                WholeFile.replace(file, told + "\n");
                saved = true;
            } catch (IOException e) {
                LOG.warn("cannot save the id of this agent's cluster in {}: {}", file, e.toString());
            }
        }
        return answer;
    }
}
