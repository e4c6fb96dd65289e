package io.slipway.cli.service;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.ClientException;
import io.slipway.client.StatefulService;
import io.slipway.client.Volumes.Volume;
import io.slipway.deploy.watch.Apps;
import io.slipway.runtime.codes.ErrorCode;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Replaces a node. */
@Command(
        name = "replace",
        customSynopsis = "slipway service SERVICE replace [OPTIONS] POD",
        description = "Deletes the data of a node and restarts it with an empty volume, possibly on another agent."
                + " Services such as Kafka then copy its data from the other nodes.",
        footer = {"%nExamples:", "  slipway service kafka replace kafka-1 --wait"})
final class ServiceReplace extends NodeCall {
    private static final String PLAN = "replace";

    @Parameters(paramLabel = "NODE", description = "Name of the node, such as kafka-1.")
    private String pod = "";

    @Option(names = "--only-copy", description = "With --yes: also delete data that no other node has.")
    private boolean onlyCopy;

    @Mixin
    private Consent consent = new Consent();

    @Mixin
    private PlanWait wait = new PlanWait();

    ServiceReplace(Context context) {
        super(context);
    }

    @Override
    void run(StatefulService service) {
        List<Volume> volumes = guard().volumes(Apps.absolute(name())).stream()
                .filter(one -> one.instance()
                        .filter(index -> pod.matches("(.*-)?" + index))
                        .isPresent())
                .toList();
        guard().deleting(volumes);
        boolean alone = guard().onlyCopies(volumes);
        consent.require(
                context(),
                () -> "Delete all data of " + pod
                        + (alone ? ", also what no other node has?" : "? Only copies on other nodes remain."),
                "nothing was deleted");
        boolean accepted = onlyCopy || (alone && !consent.isGiven());
        try {
            service.start(PLAN, Map.of("pod", pod));
        } catch (ClientException e) {
            if (!e.is(ErrorCode.DELETES_DATA)) {
                throw e;
            } else if (!accepted) {
                throw new CommandException(e.getMessage() + ", or add --only-copy.");
            }
            service.start(PLAN, Map.of("pod", pod, DELETE_DATA, "true"));
        }
        print(PLAN, wait.finish(context(), service, name(), PLAN));
    }
}
