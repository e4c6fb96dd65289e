package io.slipway.cli.volume;

import io.slipway.cli.app.Apps;
import io.slipway.cli.command.CommandException;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Volumes.Volume;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that name a volume. */
final class VolumeChoice {
    @Parameters(index = "0", paramLabel = "VOLUME", description = "Id of the volume, or of its app or pod.")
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

    /** At least one. The id of an app means only the volumes of its instances, if it has any. */
    private List<Volume> all(SlipwayClient client, boolean usage) {
        boolean byId = name.contains("#");
        String app = Apps.absolute(byId ? name.split("#", 2)[0].replace('_', '/') : name);
        List<Volume> found = client.volumes().list(app, usage).volumes().stream()
                .filter(one -> byId ? one.id().equals(name) : one.app().equals(app))
                .filter(one -> instance == null || one.instance().equals(Optional.of(instance)))
                .filter(one -> path == null || one.path().equals(path.replaceFirst("/$", "")))
                .filter(one -> node == null || node.equals(one.host()) || node.equals(one.agentId()))
                .toList();
        if (found.isEmpty()) {
            throw new CommandException("no volume matches '" + name + "'; 'slipway volume list' lists them.");
        }
        List<Volume> own =
                found.stream().filter(one -> one.instance().isPresent()).toList();
        return own.isEmpty() ? found : own;
    }

    Volume one(SlipwayClient client) {
        return only(all(client, false), volume -> volume);
    }

    Volume measured(SlipwayClient client) {
        return only(all(client, true), volume -> volume);
    }

    /** Any volume of one instance. */
    Volume ofInstance(SlipwayClient client) {
        return only(all(client, false), Volume::instance);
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
