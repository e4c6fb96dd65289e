package io.slipway.cli.service;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.Connector;
import io.slipway.client.Connectors;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.Poller;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The commands that change connectors. */
final class ConnectorChanges {
    private ConnectorChanges() {}

    /** Changes one, and waits until it has the wanted state or has failed. */
    abstract static class Change extends ConnectorCall {
        private static final Duration LIMIT = Duration.ofMinutes(2);

        /** A status must last this long: Connect shows the old one at first, and tasks fail just after their start. */
        private static final Duration SETTLED = Duration.ofSeconds(3);

        /** The same for a connector that has no tasks, or still shows its earlier failure. */
        private static final Duration DOUBTFUL = Duration.ofSeconds(20);

        /** The same for one that retries: it may recover by itself, and its last error counts for 30 s. */
        private static final Duration STILL_RETRYING = Duration.ofSeconds(60);

        private final String wanted;

        @Parameters(index = "0", paramLabel = "CONNECTOR", description = "Name of the connector.")
        private String connector = "";

        private Connector seen = new Connector(Json.MISSING);
        private long sinceNanos;
        private boolean failedBefore;

        Change(Context context, String wanted) {
            super(context);
            this.wanted = wanted;
        }

        abstract void apply(Connectors connectors, String name);

        @Override
        final void call(Connectors connectors) {
            seen = status(connectors, connector);
            failedBefore = seen.hasFailed();
            apply(connectors, connector);
            sinceNanos = context().clock().nanoTime();
            new Poller(context())
                    .until(
                            "the connector " + connector,
                            LIMIT,
                            () -> poll(connectors),
                            () -> "It is " + seen.state() + ", its tasks " + seen.tasks() + "; see 'slipway app log "
                                    + name() + "'.");
            if (seen.hasFailed()) {
                throw new CommandException(failure(seen));
            } else if (json()) {
                terminal().json(seen.json());
            } else {
                show(List.of(seen));
            }
        }

        private Poller.Status poll(Connectors connectors) {
            Connector now = status(connectors, connector);
            if (!now.state().equals(seen.state()) || !now.tasks().equals(seen.tasks())) {
                sinceNanos = context().clock().nanoTime();
            }
            seen = now;
            boolean reached =
                    now.state().matches(wanted) && now.tasks().stream().allMatch(now.state()::equals);
            Duration needed = (now.hasFailed() ? failedBefore : now.tasks().isEmpty()) ? DOUBTFUL : SETTLED;
            if (now.state().equals("RETRYING")) {
                needed = STILL_RETRYING;
            }
            return new Poller.Status(
                    (reached || now.hasFailed()) && context().clock().nanoTime() - sinceNanos >= needed.toNanos(),
                    "waiting for the connector " + connector);
        }
    }

    @Command(
            name = "create",
            customSynopsis = "slipway service SERVICE connector create [OPTIONS] CONNECTOR",
            description = "Creates a connector, and waits until it runs.",
            footer = {"%nExamples:", "  slipway service kafka-connect connector create orders -f orders.json"})
    static final class Create extends Change {
        @Mixin
        private ConnectorSettings settings = new ConnectorSettings();

        Create(Context context) {
            super(context, "RUNNING");
        }

        @Override
        void apply(Connectors connectors, String name) {
            connectors.create(name, settings.over(Map.of(), context()));
        }
    }

    @Command(
            name = "update",
            customSynopsis = "slipway service SERVICE connector update [OPTIONS] CONNECTOR",
            description = "Changes the settings of a connector. A file replaces all of them.",
            footer = {
                "%nExamples:",
                "  slipway service kafka-connect connector update orders --config tasks.max=2",
                "  slipway service kafka-connect connector update orders -f orders.json"
            })
    static final class Update extends Change {
        @Mixin
        private ConnectorSettings settings = new ConnectorSettings();

        Update(Context context) {
            super(context, "RUNNING|PAUSED|STOPPED");
        }

        @Override
        void apply(Connectors connectors, String name) {
            connectors.update(name, settings.over(connectors.settings(name), context()));
        }
    }

    @Command(
            name = "restart",
            customSynopsis = "slipway service SERVICE connector restart [OPTIONS] CONNECTOR",
            description = "Restarts a connector and its tasks, with the present values of their secrets.",
            footer = {"%nExamples:", "  slipway service kafka-connect connector restart orders"})
    static final class Restart extends Change {
        Restart(Context context) {
            super(context, "RUNNING|PAUSED|STOPPED");
        }

        @Override
        void apply(Connectors connectors, String name) {
            connectors.restart(name);
        }
    }

    @Command(
            name = "pause",
            customSynopsis = "slipway service SERVICE connector pause [OPTIONS] CONNECTOR",
            description = "Lets a connector copy nothing until it is resumed.",
            footer = {"%nExamples:", "  slipway service kafka-connect connector pause orders"})
    static final class Pause extends Change {
        Pause(Context context) {
            super(context, "PAUSED");
        }

        @Override
        void apply(Connectors connectors, String name) {
            connectors.pause(name);
        }
    }

    @Command(
            name = "resume",
            customSynopsis = "slipway service SERVICE connector resume [OPTIONS] CONNECTOR",
            description = "Lets a paused connector continue.",
            footer = {"%nExamples:", "  slipway service kafka-connect connector resume orders"})
    static final class Resume extends Change {
        Resume(Context context) {
            super(context, "RUNNING");
        }

        @Override
        void apply(Connectors connectors, String name) {
            connectors.resume(name);
        }
    }

    @Command(
            name = "reset",
            customSynopsis = "slipway service SERVICE connector reset [OPTIONS] CONNECTOR",
            description = "Deletes the offsets of a connector, so that it copies everything again."
                    + " Debezium takes a new snapshot.",
            footer = {"%nExamples:", "  slipway service kafka-connect connector reset orders"})
    static final class Reset extends Change {
        @Mixin
        private Consent consent = new Consent();

        Reset(Context context) {
            super(context, "RUNNING");
        }

        @Override
        void apply(Connectors connectors, String name) {
            context()
                    .warn("a new snapshot has no record of rows that were deleted since the connector last read,"
                            + " so its consumers keep those.");
            consent.require(
                    context(), () -> "Let the connector " + name + " copy everything again?", "nothing was changed");
            connectors.stop(name);
            // A task stores its offsets once more when it ends.
            new Poller(context())
                    .until(
                            "the connector " + name,
                            Change.LIMIT,
                            () -> {
                                Connector now = status(connectors, name);
                                return new Poller.Status(
                                        now.state().equals("STOPPED")
                                                && now.tasks().isEmpty(),
                                        "stopping the connector " + name);
                            },
                            () -> "It still has its offsets; repeat the command.");
            connectors.deleteOffsets(name);
            connectors.resume(name);
        }
    }

    @Command(
            name = "delete",
            customSynopsis = "slipway service SERVICE connector delete [OPTIONS] CONNECTOR",
            description = "Deletes a connector. Its topics and offsets stay.",
            footer = {"%nExamples:", "  slipway service kafka-connect connector delete orders"})
    static final class Delete extends ConnectorCall {
        @Parameters(index = "0", paramLabel = "CONNECTOR", description = "Name of the connector.")
        private String connector = "";

        @Mixin
        private Consent consent = new Consent();

        Delete(Context context) {
            super(context);
        }

        @Override
        void call(Connectors connectors) {
            String kind = connectors.settings(connector).getOrDefault("connector.class", "");
            consent.require(
                    context(), () -> "Delete the connector " + connector + " (" + kind + ")?", "nothing was deleted");
            connectors.remove(connector);
            if (json()) {
                terminal().json(Json.object().with("deleted", connector));
            } else {
                terminal().line(name() + ": deleted the connector " + connector + ".");
            }
        }
    }
}
