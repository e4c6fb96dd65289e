package io.slipway.pipeline.timeseries.watch;

import io.slipway.pipeline.timeseries.cassandra.WatchTables;
import io.slipway.pipeline.timeseries.core.StoreException;
import io.slipway.pipeline.timeseries.installations.ClusterPipelines;
import io.slipway.pipeline.timeseries.kafka.OpenLetters;
import io.slipway.pipeline.timeseries.kafka.TopicAddress;
import io.slipway.pipeline.timeseries.kafka.TopicReader;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.runtime.loop.Daemons;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks regularly at the lag and the dead letters of a pipeline, also while it has no sink. Thread-safe. */
public final class TopicWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TopicWatch.class);
    private static final long INTERVAL_SECONDS = 10;

    private final TopicAddress address;
    private final String kafkaApp;
    private final ClusterPipelines cluster;
    private final String service;
    private final Duration maxLag;
    private final boolean warnsOfLetters;
    private final InstantSource clock;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(Daemons.named("watch"));
    private volatile WatchRules.Verdict verdict = new WatchRules.Verdict(List.of(), Map.of());

    // Only for the timer's thread.
    private String group;
    private @Nullable TopicReader kafka;

    /** @param name the id of the installation; empty outside a package */
    public TopicWatch(Settings settings, String name, Map<String, String> environment, InstantSource clock) {
        address = TopicAddress.from(settings, settings.text("KAFKA_BOOTSTRAP_SERVERS", ""));
        kafkaApp = settings.text("KAFKA_APP", "");
        group = settings.text("KAFKA_GROUP", "");
        maxLag = Duration.ofSeconds(settings.number("MAX_LAG_SECONDS", 300, 0, Integer.MAX_VALUE));
        warnsOfLetters = settings.choice(
                "WARN_OF_DEAD_LETTERS",
                true,
                text -> Optional.ofNullable(Map.of("true", true, "false", false).get(text)),
                "true, false");
        cluster = new ClusterPipelines(environment);
        service = name.isEmpty() ? "/timeseries" : name;
        this.clock = clock;
    }

    /** Whether the settings name a Kafka. Outside a cluster, they do not have to. */
    public boolean isPossible() {
        return !kafkaApp.isEmpty() || !address.servers().isEmpty();
    }

    /** Starts to watch, if that is possible. */
    public TopicWatch start(WatchTables tables, Supplier<String> defaultGroup) {
        if (isPossible()) {
            var rules = new WatchRules(address.topic(), service, maxLag, warnsOfLetters, clock.instant());
            var unused = timer.scheduleWithFixedDelay(
                    () -> {
                        look(rules, tables, defaultGroup);
                        publish(tables);
                    },
                    0,
                    INTERVAL_SECONDS,
                    TimeUnit.SECONDS);
        }
        return this;
    }

    /** What is wrong, in sentences without the last full stop. */
    public List<String> warnings() {
        return verdict.warnings();
    }

    /** The fields of the status. */
    public Map<String, Long> counters() {
        return verdict.counters();
    }

    private void look(WatchRules rules, WatchTables tables, Supplier<String> defaultGroup) {
        try {
            group = group.isEmpty() ? defaultGroup.get() : group;
            if (kafka == null) {
                kafka = new TopicReader(kafkaApp.isEmpty() ? address : address.at(cluster.brokers(kafkaApp)));
            }
            var letters = new OpenLetters(kafka, tables);
            verdict = rules.seen(
                    kafka.unread(group), kafka.readers(group), letters.count(), letters.expired(), clock.instant());
        } catch (RuntimeException e) {
            LOG.info("cannot measure the lag, retrying: {}", e.getMessage());
            verdict = rules.failed(String.valueOf(e.getMessage()), clock.instant());
            disconnect(); // the brokers may have moved
        }
    }

    private void publish(WatchTables tables) {
        try {
            tables.warn(
                    address.topic(),
                    group,
                    warnings().stream().map(one -> one + ".").toList());
        } catch (StoreException e) {
            // The page reads from the same store, so it shows this problem itself.
            LOG.debug("cannot store the warnings: {}", e.getMessage());
        }
    }

    private void disconnect() {
        TopicReader last = kafka;
        kafka = null;
        if (last != null) {
            last.close();
        }
    }

    @Override
    public void close() {
        timer.execute(this::disconnect);
        timer.shutdown();
    }
}
