package io.slipway.pipeline.timeseries.ingest.kafka.watch;

import io.slipway.pipeline.timeseries.ingest.kafka.OpenLetters;
import io.slipway.pipeline.timeseries.ingest.kafka.TopicAddress;
import io.slipway.pipeline.timeseries.ingest.kafka.TopicReader;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.pipeline.timeseries.storage.cassandra.WatchTables;
import io.slipway.pipeline.timeseries.storage.installations.Brokers;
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

    /**
     * What to watch.
     *
     * @param group empty for that of the keyspace
     * @param service the id of the installation
     */
    public record Plan(TopicAddress address, String group, String service, Duration maxLag, boolean warnsOfLetters) {
        /** @param name the id of the installation; empty outside a package */
        public static Plan from(Settings settings, String name) {
            return new Plan(
                    TopicAddress.from(settings, ""),
                    settings.text("KAFKA_GROUP", ""),
                    name.isEmpty() ? "/timeseries" : name,
                    Duration.ofSeconds(settings.number("MAX_LAG_SECONDS", 300, 0, Integer.MAX_VALUE)),
                    settings.choice(
                            "WARN_OF_DEAD_LETTERS",
                            true,
                            text -> Optional.ofNullable(
                                    Map.of("true", true, "false", false).get(text)),
                            "true, false"));
        }
    }

    private final Plan plan;
    private final Brokers brokers;
    private final InstantSource clock;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(Daemons.named("watch"));
    private volatile WatchRules.Verdict verdict = WatchRules.Verdict.NONE;

    // Only for the timer's thread.
    private String group;
    private @Nullable TopicReader kafka;

    public TopicWatch(Plan plan, Brokers brokers, InstantSource clock) {
        this.plan = plan;
        this.brokers = brokers;
        this.clock = clock;
        group = plan.group;
    }

    /** Starts to watch, if the settings name a Kafka. */
    public TopicWatch start(WatchTables tables, Supplier<String> defaultGroup) {
        if (brokers.areNamed()) {
            var rules = new WatchRules(
                    plan.address.topic(), plan.service, plan.maxLag, plan.warnsOfLetters, clock.instant());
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
                Optional<String> servers = brokers.find();
                if (servers.isEmpty()) {
                    verdict = rules.absent(clock.instant());
                    return;
                }
                kafka = new TopicReader(plan.address.at(servers.get()));
            }
            var letters = new OpenLetters(kafka, tables);
            verdict = rules.seen(
                    kafka.unread(group), kafka.readers(group), letters.count(), letters.expired(), clock.instant());
        } catch (RuntimeException e) {
            LOG.info("cannot measure the lag, retrying: {}", e.getMessage());
            String hint = plan.address.client().isEmpty() && !brokers.app().isEmpty()
                    ? ". If Kafka has a login, 'slipway package update timeseries --app-id " + plan.service
                            + "' passes its password"
                    : "";
            verdict = rules.failed(e.getMessage() + hint, clock.instant());
            disconnect(); // the brokers may have moved
        }
    }

    private void publish(WatchTables tables) {
        try {
            tables.warn(
                    plan.address.topic(),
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
