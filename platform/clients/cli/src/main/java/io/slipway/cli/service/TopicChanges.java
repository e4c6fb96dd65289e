package io.slipway.cli.service;

import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.Kafka;
import io.slipway.client.StatefulService;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that change topics. Each starts a plan with one step and waits for it. */
final class TopicChanges {
    private TopicChanges() {}

    /** What they have in common. */
    abstract static class Change extends TopicCall {
        private final String plan;

        @Parameters(index = "0", paramLabel = "TOPIC", description = "Name of the topic.")
        private String topic = "";

        Change(Context context, String plan) {
            super(context);
            this.plan = plan;
        }

        /** Refuses what cannot succeed, and asks for confirmation if data will be lost. */
        void check(StatefulService service, String topic) {
            find(service, topic);
        }

        /** @throws io.slipway.client.ClientException if there is no such topic */
        static Kafka.Topic find(StatefulService service, String topic) {
            return service.report("topic", Map.of("topic", topic), Kafka.Topic.class);
        }

        /** Adds the values besides the name of the topic. */
        void add(Map<String, String> parameters) {}

        @Override
        final void run(StatefulService service) {
            Map<String, String> parameters = new LinkedHashMap<>();
            check(service, topic);
            add(parameters);
            change(service, plan, "topic", topic, parameters);
        }

        static void put(Map<String, String> parameters, String name, int number) {
            if (number > 0) {
                parameters.put(name, Integer.toString(number));
            }
        }
    }

    @Command(
            name = "create",
            customSynopsis = "slipway service SERVICE topic create [OPTIONS] TOPIC",
            description = "Creates a topic.",
            footer = {
                "%nExamples:",
                "  slipway service kafka topic create orders --partitions 6",
                "  slipway service kafka topic create log --config retention.ms=3600000"
            })
    static final class Create extends Change {
        @Option(names = "--partitions", paramLabel = "N", description = "Number of partitions. Default: the broker's.")
        private int partitions;

        @Option(
                names = "--replicas",
                paramLabel = "N",
                description = "Number of replicas of each partition. Default: the broker's.")
        private int replicas;

        @Option(names = "--config", paramLabel = "NAME=VALUE", description = "Setting of the topic. Can be repeated.")
        private List<String> config = List.of();

        Create(Context context) {
            super(context, "topic-create");
        }

        @Override
        void check(StatefulService service, String topic) {}

        @Override
        void add(Map<String, String> parameters) {
            put(parameters, "partitions", partitions);
            put(parameters, "replicas", replicas);
            parameters.put("config", String.join(",", config));
        }
    }

    @Command(
            name = "partitions",
            customSynopsis = "slipway service SERVICE topic partitions [OPTIONS] TOPIC N",
            description = "Raises the number of partitions of a topic. Records with a key may go to another partition"
                    + " afterwards.",
            footer = {"%nExamples:", "  slipway service kafka topic partitions orders 12"})
    static final class Partitions extends Change {
        @Parameters(index = "1", paramLabel = "N", description = "New number of partitions.")
        private int partitions;

        Partitions(Context context) {
            super(context, "topic-partitions");
        }

        @Override
        void add(Map<String, String> parameters) {
            parameters.put("partitions", Integer.toString(partitions));
        }
    }

    @Command(
            name = "replicas",
            customSynopsis = "slipway service SERVICE topic replicas [OPTIONS] TOPIC N",
            description = "Changes the number of replicas of each partition of a topic. The data is copied a few"
                    + " partitions at a time.",
            footer = {"%nExamples:", "  slipway service kafka topic replicas orders 3"})
    static final class Replicas extends Change {
        @Parameters(index = "1", paramLabel = "N", description = "New number of replicas.")
        private int replicas;

        Replicas(Context context) {
            super(context, "topic-replicas");
        }

        @Override
        void add(Map<String, String> parameters) {
            parameters.put("replicas", Integer.toString(replicas));
        }
    }

    @Command(
            name = "configure",
            customSynopsis = "slipway service SERVICE topic configure [OPTIONS] TOPIC NAME=VALUE...",
            description = "Changes settings of a topic. An empty value restores the default."
                    + " It asks before they delete records.",
            footer = {
                "%nExamples:",
                "  slipway service kafka topic configure orders retention.ms=3600000",
                "  slipway service kafka topic configure orders retention.ms="
            })
    static final class Configure extends Change {
        @Parameters(index = "1..*", arity = "1..*", paramLabel = "NAME=VALUE", description = "Setting of the topic.")
        private List<String> config = List.of();

        @Mixin
        private Consent consent = new Consent();

        private boolean deletes;

        Configure(Context context) {
            super(context, "configure");
        }

        @Override
        void check(StatefulService service, String topic) {
            find(service, topic);
            List<String> lost = guard().ofSettings(name(), Map.of("topic", topic, "config", String.join(",", config)));
            guard().lines("This deletes:", lost);
            deletes = !lost.isEmpty();
            if (deletes) {
                consent.require(context(), () -> "Change " + topic + " and delete that?", "nothing was changed");
            }
        }

        @Override
        void add(Map<String, String> parameters) {
            if (deletes) {
                parameters.put(DELETE_DATA, "true");
            }
            parameters.put("config", String.join(",", config));
        }
    }

    @Command(
            name = "delete",
            customSynopsis = "slipway service SERVICE topic delete [OPTIONS] TOPIC",
            description = "Deletes a topic with its records.",
            footer = {"%nExamples:", "  slipway service kafka topic delete orders"})
    static final class Delete extends Change {
        @Mixin
        private Consent consent = new Consent();

        Delete(Context context) {
            super(context, "topic-delete");
        }

        @Override
        void check(StatefulService service, String topic) {
            Kafka.Topic found = find(service, topic);
            guard().deletingFrom("/" + name().replaceFirst("^/", ""));
            consent.require(
                    context(),
                    () -> "Delete the topic " + topic + " with " + TopicList.size(found) + "?",
                    "nothing was deleted");
        }
    }
}
