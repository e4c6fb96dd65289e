package io.slipway.topology.names;

import io.slipway.dns.http.MesosDnsApi;
import io.slipway.dns.http.ResolveApi;
import io.slipway.dns.server.DnsConfig;
import io.slipway.dns.server.DnsServer;
import io.slipway.dns.server.HostResolver;
import io.slipway.dns.source.Names;
import io.slipway.dns.source.VipNames;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.Trouble;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.LoggerFactory;

/** The DNS server of a master or an agent. The node runs on if it cannot start. Thread-safe. */
public final class NodeDns implements AutoCloseable {
    private static final String CONFIG = "/mesos_dns/v1/config";
    private static final String RESOLVE = "/mesos_dns" + ResolveApi.PATH;
    private static final UnitHealth.Unit UNIT =
            new UnitHealth.Unit("slipway-dns", "Slipway DNS", "Answers for the names of tasks and nodes");

    private final Trouble lookups = new Trouble(Duration.ofMinutes(1));
    private final Clock clock;
    private final Optional<DnsServer> server;
    private final UnitHealth atStart;
    private final List<String> addresses;

    /**
     * Starts the server.
     *
     * @param config empty if it is switched off */
    public NodeDns(Optional<DnsConfig> config, Names names, VipNames vips, Clock clock) {
        this.clock = clock;
        Optional<DnsServer> started = Optional.empty();
        UnitHealth state = UNIT.well("switched off");
        if (config.isPresent()) {
            try {
                started = Optional.of(DnsServer.start(config.get(), watched(names), vips, clock));
                state = UNIT.well("listens at " + started.get().place());
            } catch (IOException e) {
                LoggerFactory.getLogger(NodeDns.class).warn("running without DNS: {}", e.toString());
                state = UNIT.unwell(
                        "cannot listen at " + String.join(" or ", config.get().addresses()) + ": " + e.getMessage()
                                + "; correct that and restart the node, or set dns = false");
            }
        }
        this.server = started;
        this.atStart = state;
        this.addresses = config.map(DnsConfig::addresses).orElse(List.of());
    }

    private Names watched(Names names) {
        return name -> names.find(name)
                .whenComplete((found, failure) -> lookups.attempted(
                        failure == null
                                ? ""
                                : "cannot look up " + name + ": "
                                        + Objects.requireNonNullElse(failure.getCause(), failure)
                                                .getMessage()
                                        + "; check that a master leads and that this node reaches it",
                        clock.nanoTime()));
    }

    /** The server; empty if it does not run. */
    public Optional<DnsServer> server() {
        return server;
    }

    /** A server at another port than the configured one is healthy: that is normal without root. */
    public UnitHealth health() {
        String failure = lookups.lasting(clock.nanoTime());
        if (!failure.isEmpty()) {
            return UNIT.unwell(failure);
        }
        return server.flatMap(running -> new HostResolver(Path.of("/etc")).fault(addresses))
                .map(why -> Problem.critical("resolver-replaced", Problem.THIS_NODE, why, "slipway install deploy"))
                .map(problem -> UNIT.reporting(List.of(problem), ""))
                .orElse(atStart);
    }

    /** An agent's API with the pages that say where its server listens, and what it answers. */
    public HttpHandler inFrontOf(HttpHandler agent) {
        return request -> switch (request.path()) {
            case CONFIG ->
                CompletableFuture.completedStage(HttpResponse.json(200, Json.bytes(MesosDnsApi.config(server))));
            case RESOLVE -> new ResolveApi(server).handle(request);
            default -> agent.handle(request);
        };
    }

    @Override
    public void close() {
        server.ifPresent(DnsServer::close);
    }
}
