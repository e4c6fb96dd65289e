package io.slipway.node.names;

import io.slipway.dns.http.MesosDnsApi;
import io.slipway.dns.http.ResolveApi;
import io.slipway.dns.server.DnsConfig;
import io.slipway.dns.server.DnsServer;
import io.slipway.dns.source.Names;
import io.slipway.dns.source.VipNames;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.node.process.ProcessContext;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/** The DNS server of a master or an agent. */
public final class NodeDns {
    private static final String CONFIG = "/mesos_dns/v1/config";
    private static final String RESOLVE = "/mesos_dns" + ResolveApi.PATH;

    private NodeDns() {}

    /** Starts it, unless it is switched off. The node runs on without it. */
    public static Optional<DnsServer> start(
            ProcessContext process, Optional<DnsConfig> config, Names names, VipNames vips) {
        try {
            return config.isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            process.closers().add("DNS", DnsServer.start(config.get(), names, vips, process.clock())));
        } catch (IOException e) {
            LoggerFactory.getLogger(NodeDns.class).warn("running without DNS: {}", e.toString());
            return Optional.empty();
        }
    }

    /** An agent's API with the pages that say where its server listens, and what it answers. */
    public static HttpHandler inFrontOf(HttpHandler agent, Supplier<Optional<DnsServer>> server) {
        return request -> switch (request.path()) {
            case CONFIG ->
                CompletableFuture.completedStage(HttpResponse.json(200, Json.bytes(MesosDnsApi.config(server.get()))));
            case RESOLVE -> new ResolveApi(server.get()).handle(request);
            default -> agent.handle(request);
        };
    }
}
