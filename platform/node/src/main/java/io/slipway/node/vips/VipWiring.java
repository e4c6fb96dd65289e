package io.slipway.node.vips;

import io.slipway.dns.names.Answer;
import io.slipway.dns.source.Found;
import io.slipway.dns.source.Names;
import io.slipway.dns.source.VipNames;
import io.slipway.endpoints.ProxyKind;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpTransport;
import io.slipway.node.process.Home;
import io.slipway.node.process.ProcessContext;
import io.slipway.node.settings.VipSettings;
import io.slipway.routing.TrafficReporter;
import io.slipway.vips.NodeVips;
import io.slipway.vips.VipsApi;
import io.slipway.vips.copy.VipCopy;
import io.slipway.vips.nft.Programs;
import io.slipway.vips.table.Vip;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** What masters and agents have in common: a data path, a copy of the table, and names. */
public final class VipWiring {
    private VipWiring() {}

    /** @param port the node's own, which tells its rules from those of another node on this machine */
    public static NodeVips start(
            ProcessContext process,
            Home home,
            String host,
            int port,
            VipSettings settings,
            Supplier<List<Supplier<HttpTransport>>> masters) {
        NodeVips.Config config = new NodeVips.Config(settings.mode(), home.resolve("vips.json"), "slipway_" + port);
        NodeVips vips = process.closers().add("virtual IPs", NodeVips.start(config, Programs.SYSTEM, process.clock()));
        process.closers().add("the copy of virtual IPs", VipCopy.start(masters, vips::offer));
        TrafficReporter.Source source = new TrafficReporter.Source(
                process.ids().hex(8),
                host,
                ProxyKind.VIP,
                vips::isUsed,
                tasks -> vips.traffic(tasks).join());
        process.closers().add("reports on virtual IPs", TrafficReporter.start(source, masters));
        return vips;
    }

    /** The names for a node's DNS server. */
    public static VipNames names(NodeVips vips) {
        return new VipNames(names(vips, vips::localAddress), names(vips, Vip::address));
    }

    private static Names names(NodeVips vips, Function<Vip, String> address) {
        return name -> vips.applied()
                .map(table -> CompletableFuture.completedFuture(table.named(name)
                        .map(vip -> new Found(true, List.of(new Answer.Address(address.apply(vip))), Map.of()))
                        .orElseGet(() -> new Found(table.hasNamesBelow(name), List.of(), Map.of()))))
                .orElseGet(() ->
                        CompletableFuture.failedFuture(new IOException("no leader has sent the virtual IPs yet")));
    }

    /** An agent's API with the report on its data path. */
    public static HttpHandler inFrontOf(HttpHandler agent, NodeVips vips) {
        return request -> request.path().equals(VipsApi.NODE) ? VipsApi.report(vips) : agent.handle(request);
    }
}
