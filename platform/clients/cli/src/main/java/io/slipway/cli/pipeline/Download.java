package io.slipway.cli.pipeline;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.terminal.Progress;
import io.slipway.cli.terminal.Terminal;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpTransport;
import io.slipway.http.Query;
import io.slipway.runtime.text.Format;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;

/** Writes a response of any size to a stream. The transport calls it on one thread. */
final class Download implements HttpTransport.StreamListener {
    private static final long STEP_BYTES = 4 * 1024 * 1024;

    private final OutputStream out;
    private final Progress progress;
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private final ByteArrayOutputStream error = new ByteArrayOutputStream();
    private int status;
    private long bytes;

    private Download(OutputStream out, Progress progress) {
        this.out = out;
        this.progress = progress;
    }

    /**
     * Writes the response to {@code out}, which the caller closes.
     *
     * @throws CommandException if the response is an error or not complete
     */
    static void to(
            OutputStream out, Terminal terminal, QueryService service, String path, Map<String, String> parameters) {
        Map<String, List<String>> query = parameters.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, one -> List.of(one.getValue())));
        var request = new HttpRequest(
                "GET", service.prefix() + path, new Query(query), Headers.NONE, new byte[0], "loopback");
        try (Progress progress = terminal.progress()) {
            var download = new Download(out, progress);
            HttpTransport.StreamHandle stream = service.transport().stream(request, download);
            try (stream) {
                download.end.get();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof CommandException known
                    ? known
                    : new CommandException("the export from " + service.url() + " is not complete: "
                            + (e.getCause() == null ? e : e.getCause().getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandException("the export was interrupted.");
        }
    }

    @Override
    public void onHeaders(int code, Headers headers) {
        status = code;
    }

    @Override
    public void onBytes(byte[] piece) {
        if (status != 200) {
            error.writeBytes(piece);
            return;
        }
        try {
            out.write(piece);
        } catch (IOException e) {
            end.completeExceptionally(e);
            return;
        }
        if (bytes / STEP_BYTES != (bytes + piece.length) / STEP_BYTES) {
            progress.show("exporting: " + Format.number((bytes + piece.length) / 1024 / 1024) + " MiB");
        }
        bytes += piece.length;
    }

    @Override
    public void onEnd(String failure) {
        if (!failure.isEmpty()) {
            end.completeExceptionally(new IOException(failure));
        } else if (status != 200) {
            end.completeExceptionally(QueryService.failure(status, error.toByteArray()));
        } else {
            end.complete(null);
        }
    }
}
