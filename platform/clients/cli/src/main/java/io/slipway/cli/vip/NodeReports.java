package io.slipway.cli.vip;

import io.slipway.client.ClientException;
import io.slipway.client.Node;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Vips;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** What the data paths of all nodes report, added up. */
final class NodeReports {
    private static final int AT_ONCE = 16;

    private final Map<String, Vips.Report> reports = new TreeMap<>();
    private final Map<List<String>, Vips.Usage> sums = new HashMap<>();

    /** Asks the master and all agents. */
    static NodeReports of(SlipwayClient client) {
        NodeReports all = new NodeReports();
        try {
            all.add("master", client.vips().ofMaster());
        } catch (ClientException e) {
            if (e.status() == 403) { // the reports of nodes have the connections of all teams
                return all;
            }
            throw e;
        }
        ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
        try {
            client.nodes().list().stream()
                    .map(node -> CompletableFuture.runAsync(() -> all.ask(client, node), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        } finally {
            threads.shutdownNow();
        }
        return all;
    }

    private void ask(SlipwayClient client, Node node) {
        try {
            add(node.hostname(), client.vips().ofAgent(node.id()));
        } catch (ClientException e) {
            if (e.status() != 404) {
                add(
                        node.hostname(),
                        new Vips.Report(
                                "unknown", List.of("its connections are not counted: " + e.getMessage()), List.of()));
            }
        }
    }

    private synchronized void add(String node, Vips.Report report) {
        reports.put(node, report);
        report.connections()
                .forEach(usage -> sums.merge(List.of(usage.vip(), usage.backend()), usage, NodeReports::sum));
    }

    private static Vips.Usage sum(Vips.Usage one, Vips.Usage other) {
        return new Vips.Usage(
                one.vip(),
                one.backend(),
                one.open() < 0 || other.open() < 0 ? -1 : one.open() + other.open(),
                one.total() + other.total());
    }

    synchronized Map<String, Vips.Report> byNode() {
        return new TreeMap<>(reports);
    }

    synchronized Vips.Usage of(Vips.Vip vip, Vips.Backend backend) {
        return sums.getOrDefault(
                List.of(vip.key(), backend.place()),
                new Vips.Usage(vip.key(), backend.place(), reports.isEmpty() ? -1 : 0, 0));
    }
}
