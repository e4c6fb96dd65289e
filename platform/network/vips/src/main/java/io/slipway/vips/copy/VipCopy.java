package io.slipway.vips.copy;

import io.slipway.http.FeedFollower;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpTransport;
import io.slipway.json.Json;
import io.slipway.json.JsonPart;
import io.slipway.vips.table.VipJson;
import io.slipway.vips.table.VipTable;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A node's side: it applies the changes to its table. */
public final class VipCopy implements FeedFollower.Copy {
    private final Consumer<VipTable> receiver;
    private VipTable table = VipTable.EMPTY;
    private String version = "";

    /** Without a thread: the caller fetches the pages. */
    public VipCopy(Consumer<VipTable> receiver) {
        this.receiver = receiver;
    }

    /** @param masters the likely leader first; their time limits must be above {@link VipChanges#WAIT} */
    public static FeedFollower start(Supplier<List<Supplier<HttpTransport>>> masters, Consumer<VipTable> receiver) {
        return new FeedFollower("vip-copy", masters, new VipCopy(receiver));
    }

    @Override
    public HttpRequest request() {
        return HttpRequest.get(VipChanges.PATH + "?since=" + version);
    }

    @Override
    public void accept(byte[] page) {
        JsonPart changes = JsonPart.root(Json.parse(page));
        String next = changes.get("version").text();
        if (!next.equals(version)) {
            table = VipJson.apply(changes.get("reset").bool() ? VipTable.EMPTY : table, changes);
            version = next;
            receiver.accept(table);
        }
    }
}
