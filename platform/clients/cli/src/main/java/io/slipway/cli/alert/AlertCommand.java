package io.slipway.cli.alert;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "alert",
        description = {
            "Sends problems and their end to webhooks, Slack or an Alertmanager.",
            "Operators set up receivers. Developers can silence the problems of their paths."
        },
        mixinStandardHelpOptions = true,
        subcommands = {
            AlertAdd.class,
            AlertList.class,
            AlertUpdate.class,
            AlertTrial.class,
            AlertRemove.class,
            AlertSilence.class,
            AlertUnsilence.class
        })
public final class AlertCommand {}
