package io.slipway.cli.volume;

import io.slipway.cli.command.CommandException;
import io.slipway.client.Backups.DataVolume;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Volumes;
import io.slipway.deploy.watch.Apps;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that name a volume in {@code slipway backup volume status}. */
final class DataChoice {
    @Parameters(arity = "0..1", paramLabel = "VOLUME", description = "Name or id of the volume, or its app or pod.")
    private String name = "";

    @Option(names = "--instance", paramLabel = "N", description = "Index of the instance, if the app has several.")
    private @Nullable Long instance;

    @Option(
            names = "--path",
            paramLabel = "PATH",
            description = "Path of the volume, or its name in a pod, if the instance has several.")
    private @Nullable String path;

    /** Returns the argument as the path of a group; the root without one. */
    String group() {
        return Apps.absolute(name.isEmpty() ? "/" : name);
    }

    /** Returns whether the options allow this volume. */
    boolean allows(DataVolume volume) {
        return (instance == null || volume.instance().equals(Optional.of(instance)))
                && (path == null || volume.path().equals(path));
    }

    DataVolume one(SlipwayClient client) {
        if (name.isEmpty()) {
            throw CommandException.usage("name a VOLUME; 'slipway backup volume status' lists them.");
        }
        List<DataVolume> all = client.backups().data("/").volumes().stream()
                .filter(this::allows)
                .toList();
        if (name.contains("#") || !matching(name, all).isEmpty()) {
            return named(name, all);
        }
        List<String> mounted = client.volumes().list(Volumes.groupOf(group()), false).volumes().stream()
                .filter(one -> one.users().contains(group()))
                .flatMap(one -> one.names().stream().limit(1))
                .toList();
        if (mounted.size() > 1) {
            throw CommandException.usage(
                    group() + " mounts several volumes; name one of " + String.join(", ", mounted) + ".");
        }
        return named(mounted.isEmpty() ? name : mounted.get(0), all);
    }

    private static List<DataVolume> matching(String name, List<DataVolume> all) {
        return all.stream()
                .filter(one -> one.state().matches("present|lost|removed"))
                .filter(one ->
                        List.of(one.id(), one.origin(), one.name(), one.app()).contains(name)
                                || List.of(one.name(), one.app()).contains("/" + name))
                .toList();
    }

    /** A name means a removed volume only if no other one has it. */
    static DataVolume named(String name, List<DataVolume> all) {
        List<DataVolume> matching = matching(name, all);
        List<DataVolume> existing =
                matching.stream().filter(one -> !one.id().isEmpty()).toList();
        List<DataVolume> found = existing.isEmpty() ? matching : existing;
        if (found.isEmpty()) {
            throw new CommandException("no volume matches '" + name + "'; 'slipway backup volume status' lists them.");
        }
        if (found.size() > 1) {
            throw CommandException.usage(found.size() + " volumes match '" + name + "'; choose one by its id:"
                    + found.stream()
                            .map(one -> "\n  " + one.origin() + " (" + one.state() + ")")
                            .collect(Collectors.joining()));
        }
        return found.get(0);
    }
}
