package io.slipway.topology;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.dns.names.Answer;
import io.slipway.dns.server.DnsConfig;
import io.slipway.dns.source.Found;
import io.slipway.dns.source.Names;
import io.slipway.dns.source.VipNames;
import io.slipway.endpoints.ProxyKind;
import io.slipway.http.HealthPage;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.json.Json;
import io.slipway.routing.TrafficReporter;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.lifecycle.Closers;
import io.slipway.runtime.text.ShortNames;
import io.slipway.runtime.time.Clock;
import io.slipway.topology.names.GroupLookup;
import io.slipway.topology.names.NodeDns;
import io.slipway.topology.names.TaskLabels;
import io.slipway.vips.NodeVips;
import io.slipway.vips.VipsApi;
import io.slipway.vips.copy.VipCopy;
import io.slipway.vips.nft.Programs;
import io.slipway.vips.table.Vip;
import io.slipway.vips.table.VipTable;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** What masters and agents have in common: a data path for virtual IPs, a copy of their table, and a DNS server. */
public final class NodeNetwork implements AutoCloseable {
    private final Closers closers = new Closers();
    private final NodeVips vips;
    private final NodeDns dns;
    private final GroupLookup groups;

    /**
     * The settings of a node.
     *
     * @param host its name in reports
     * @param dns empty if DNS is switched off
     */
    public record Config(String host, NodeVips.Config vips, Optional<DnsConfig> dns) {}

    /**
     * Starts all parts.
     *
     * @param ofClient chooses the short names for a client of the DNS server
     * @param masters the likely leader first */
    public NodeNetwork(
            Config config,
            Names names,
            BiFunction<GroupLookup, InetAddress, Names> ofClient,
            Supplier<List<Supplier<HttpTransport>>> masters,
            Ids ids,
            Clock clock) {
        vips = closers.add("virtual IPs", NodeVips.start(config.vips(), Programs.SYSTEM, clock));
        closers.add("the copy of virtual IPs", VipCopy.start(masters, vips::offer));
        TrafficReporter.Source source = new TrafficReporter.Source(
                ids.hex(8), config.host(), ProxyKind.VIP, vips::isUsed, tasks -> vips().traffic(tasks));
        closers.add("reports on virtual IPs", TrafficReporter.start(source, masters));
        Names remote = orTasks(names(vips, Vip::address), names);
        groups = new GroupLookup(() -> vips().applied().orElse(VipTable.EMPTY), remote);
        VipNames vipNames = new VipNames(
                orTasks(names(vips, vips::localAddress), names), remote, client -> ofClient.apply(groups(), client));
        dns = closers.add("DNS", new NodeDns(config.dns(), names, vipNames, clock));
    }

    /** Its data path. */
    public NodeVips vips() {
        return vips;
    }

    /** The short names as the tasks of a group see them. */
    public GroupLookup groups() {
        return groups;
    }

    /** Its DNS server. */
    public NodeDns dns() {
        return dns;
    }

    /**
     * A short name without a virtual IP leads to the agents of its app, as suits the host's network. The names
     * of tasks may be unknown for a while; a failure would end the client's search for any name without a dot.
     */
    private static Names orTasks(Names vips, Names tasks) {
        return name -> vips.find(name)
                .thenCompose(found -> found.answers().isEmpty() && name.endsWith(ShortNames.SUFFIX)
                        ? tasks.find(name.substring(0, name.lastIndexOf('.') + 1) + TaskLabels.MARATHON)
                                .thenApply(app -> app.answers().isEmpty() ? found : app)
                                .exceptionally(failure -> found)
                        : CompletableFuture.completedFuture(found));
    }

    private static Names names(NodeVips vips, Function<Vip, String> address) {
        return name -> vips.applied()
                .map(table -> CompletableFuture.completedFuture(table.named(name)
                        .map(vips::lookedUp)
                        .map(vip -> new Found(true, List.of(new Answer.Address(address.apply(vip))), Map.of()))
                        .orElseGet(() -> new Found(GroupLookup.hasNamesBelow(table, name), List.of(), Map.of()))))
                .orElseGet(() ->
                        CompletableFuture.failedFuture(new IOException("no leader has sent the virtual IPs yet")));
    }

    /** An agent's API with the pages and the health units of DNS and virtual IPs, and with further units. */
    public HttpHandler inFrontOf(HttpHandler agent, List<Supplier<UnitHealth>> further) {
        return dns.inFrontOf(request -> switch (request.path()) {
            case VipsApi.NODE -> VipsApi.report(vips);
            case "/system/health/v1" -> agent.handle(request).thenApply(page -> withUnits(page, further));
            default -> agent.handle(request);
        });
    }

    private HttpResponse withUnits(HttpResponse response, List<Supplier<UnitHealth>> further) {
        if (!(response instanceof HttpResponse.Full full) || full.status() != 200) {
            return response;
        }
        JsonNode page = Json.parse(full.body());
        List<UnitHealth> units = new ArrayList<>(List.of(dns.health(), vips.health()));
        further.forEach(unit -> units.add(unit.get()));
        Json.parse(HealthPage.json(units)).forEach(page.withArrayProperty("units")::add);
        return HttpResponse.json(200, Json.bytes(page));
    }

    @Override
    public void close() {
        closers.close();
    }
}
