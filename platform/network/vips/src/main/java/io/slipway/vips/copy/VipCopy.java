package io.slipway.vips.copy;

import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.json.Json;
import io.slipway.json.JsonPart;
import io.slipway.runtime.time.Pause;
import io.slipway.vips.table.VipJson;
import io.slipway.vips.table.VipTable;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's side: a thread that always has a request for the next changes under way. */
public final class VipCopy implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(VipCopy.class);
    private static final long PAUSE_MS = 250;
    private static final int PAUSES_MAX = 4;

    private final Supplier<List<Supplier<HttpTransport>>> masters;
    private final Consumer<VipTable> receiver;
    private final Thread thread = new Thread(this::follow, "vip-copy");
    private VipTable table = VipTable.EMPTY;
    private String version = "";

    private VipCopy(Supplier<List<Supplier<HttpTransport>>> masters, Consumer<VipTable> receiver) {
        this.masters = masters;
        this.receiver = receiver;
    }

    /** @param masters the likely leader first; their time limits must be above {@link VipChanges#WAIT} */
    public static VipCopy start(Supplier<List<Supplier<HttpTransport>>> masters, Consumer<VipTable> receiver) {
        VipCopy copy = new VipCopy(masters, receiver);
        copy.thread.setDaemon(true);
        copy.thread.start();
        return copy;
    }

    private void follow() {
        try {
            for (int failures = 0; !Thread.currentThread().isInterrupted(); ) {
                failures = askAny() ? 0 : Math.min(PAUSES_MAX, failures + 1);
                Pause.unlessInterrupted(Duration.ofMillis(failures * PAUSE_MS));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean askAny() throws InterruptedException {
        for (Supplier<HttpTransport> master : masters.get()) {
            try {
                HttpResponse.Full response = master.get()
                        .send(HttpRequest.get(VipChanges.PATH + "?since=" + version))
                        .get();
                if (response.status() == 200) {
                    take(JsonPart.root(Json.parse(response.body())));
                    return true;
                }
            } catch (ExecutionException | RuntimeException e) {
                LOG.debug("cannot get the virtual IPs from a master", e);
            }
        }
        return false;
    }

    private void take(JsonPart changes) {
        String next = changes.get("version").text();
        if (!next.equals(version)) {
            table = VipJson.apply(changes.get("reset").bool() ? VipTable.EMPTY : table, changes);
            version = next;
            receiver.accept(table);
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
