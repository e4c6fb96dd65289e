package io.slipway.cli.volume;

import io.slipway.cli.command.CommandException;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Volumes;
import io.slipway.client.Volumes.Volume;
import io.slipway.deploy.watch.Apps;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that name a volume. */
final class VolumeChoice {
    @Parameters(
            index = "0",
            paramLabel = "VOLUME",
            description = "Name or id of the volume, or id of an app or pod that has it.")
    private String name = "";

    @Option(names = "--instance", paramLabel = "N", description = "Index of the instance, if the app has several.")
    private @Nullable Long instance;

    @Option(
            names = "--path",
            paramLabel = "PATH",
            description = "Path of the volume, or its name in a pod, if the instance has several.")
    private @Nullable String path;

    @Option(names = "--node", paramLabel = "NODE", description = "Id or host of the node that has the volume.")
    private @Nullable String node;

    /** At least one. Orphans, and the volumes that an app only mounts, count if nothing else matches. */
    private List<Volume> all(SlipwayClient client, boolean usage) {
        boolean byId = name.contains("#");
        String app = Apps.absolute(byId ? "/" + name.split("#", 2)[0].replace('_', '/') : name);
        List<Volume> listed = client.volumes().list(byId ? app : Volumes.groupOf(app), usage).volumes().stream()
                .filter(one -> !byId || one.id().equals(name))
                .filter(one -> instance == null || one.instance().equals(Optional.of(instance)))
                .filter(one -> path == null || one.path().equals(path.replaceFirst("/$", "")))
                .filter(one -> node == null || node.equals(one.host()) || node.equals(one.agentId()))
                .toList();
        return Stream.<Predicate<Volume>>of(
                        one -> byId
                                ? one.isRecorded()
                                : one.names().contains(app)
                                        || (one.app().equals(app)
                                                && one.instance().isPresent()),
                        one -> one.users().contains(app) && !one.kind().equals("host"),
                        one -> one.app().equals(app) && one.names().isEmpty())
                .map(meant -> listed.stream().filter(meant).toList())
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElseThrow(() ->
                        new CommandException("no volume matches '" + name + "'; 'slipway volume list' lists them."));
    }

    Volume one(SlipwayClient client) {
        return only(all(client, false), volume -> volume);
    }

    Volume measured(SlipwayClient client) {
        return only(all(client, true), volume -> volume);
    }

    /** Any of the volumes that one instance mounts. */
    Volume ofInstance(SlipwayClient client) {
        return only(
                all(client, false),
                one -> one.names().isEmpty()
                        ? one.instance()
                        : Optional.of(one.instance().orElse(0L)));
    }

    private Volume only(List<Volume> found, Function<Volume, Object> identity) {
        if (found.stream().map(identity).distinct().count() > 1) {
            throw CommandException.usage(
                    found.size() + " volumes match '" + name + "'; choose by id, --instance, --path or --node:"
                            + found.stream()
                                    .map(one -> "\n  " + one.id() + " on " + one.host())
                                    .collect(Collectors.joining()));
        }
        return found.get(0);
    }
}
