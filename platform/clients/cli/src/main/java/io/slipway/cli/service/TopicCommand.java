package io.slipway.cli.service;

import picocli.CommandLine.Command;

/** The topics of a Kafka service. */
@Command(
        name = "topic",
        customSynopsis = "slipway service SERVICE topic COMMAND",
        description = "Shows, creates, changes, writes and reads the topics of a Kafka service.",
        mixinStandardHelpOptions = true,
        subcommands = {
            TopicList.class,
            TopicDescribe.class,
            TopicOffsets.class,
            TopicRecords.Produce.class,
            TopicRecords.Consume.class,
            TopicChanges.Create.class,
            TopicChanges.Partitions.class,
            TopicChanges.Replicas.class,
            TopicChanges.Configure.class,
            TopicChanges.Delete.class
        },
        footer = {
            "%nExamples:",
            "  slipway service kafka topic list",
            "  slipway service kafka topic create orders --partitions 6"
        })
final class TopicCommand extends PartCommand {}
