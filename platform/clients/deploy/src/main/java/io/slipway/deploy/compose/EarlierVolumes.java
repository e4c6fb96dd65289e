package io.slipway.deploy.compose;

import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Volumes;
import io.slipway.client.Volumes.Volume;
import io.slipway.compose.cluster.ClusterFacts;
import io.slipway.compose.group.Translation;
import io.slipway.compose.group.WantedVolume;
import io.slipway.definitions.DeployException;
import io.slipway.deploy.Caller;
import io.slipway.deploy.watch.TransferWatch;
import io.slipway.runtime.process.Subprocess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Looks for the data of the volumes that a deployment would create empty. It takes over what is clearly theirs, and
 * refuses where a person has to decide. Used for one deployment.
 */
final class EarlierVolumes {
    private final Caller caller;
    private final SlipwayClient client;
    private final ClusterFacts facts;
    private final Map<String, Takeover> takeovers = new TreeMap<>();

    /**
     * How a volume gets its data.
     *
     * @param what completes "takes over"
     */
    private record Takeover(String what, Runnable action) {}

    EarlierVolumes(Caller caller, SlipwayClient client, ClusterFacts facts) {
        this.caller = caller;
        this.client = client;
        this.facts = facts;
    }

    /** Changes nothing. Returns the full names that {@link #takeOver} will create. */
    Set<String> find(Translation planned) {
        List<WantedVolume> all = planned.wanted();
        all.forEach(wanted -> recorded(wanted)
                .ifPresent(volume -> takeovers.put(
                        wanted.name(),
                        new Takeover(
                                volume.engine()
                                        .map(name -> "the engine's volume " + name)
                                        .orElse(volume.id()),
                                () -> client.volumes().rename(volume, wanted.name())))));
        for (WantedVolume wanted : all) {
            if (!takeovers.containsKey(wanted.name())) {
                refuseLeftBehind(wanted, planned);
                ofEngine(wanted)
                        .or(() -> wanted.folder()
                                .map(folder -> new Takeover("the files of " + folder, () -> fill(wanted, folder))))
                        .ifPresent(found -> takeovers.put(wanted.name(), found));
            }
        }
        return Set.copyOf(takeovers.keySet());
    }

    void takeOver(boolean dryRun) {
        takeovers.forEach((name, takeover) -> {
            caller.note("volume " + name + (dryRun ? " would take over " : " takes over ") + takeover.what);
            if (!dryRun) {
                takeover.action.run();
            }
        });
    }

    /** What the same mount has had, without a name. */
    private Optional<Volume> recorded(WantedVolume wanted) {
        List<Volume> found = Stream.concat(
                        facts.volumes().own(wanted.app(), wanted.path()).stream(),
                        facts.volumes().known().stream()
                                .filter(one -> one.isRecorded()
                                        && one.engine()
                                                .filter(wanted.engines()::contains)
                                                .isPresent()))
                .filter(one -> one.names().isEmpty())
                .toList();
        if (found.size() > 1
                && !(facts.local()
                        && found.stream().map(Volume::engine).distinct().count() == 1)) {
            throw undecided(
                    wanted, "several volumes may have its data", found.stream().map(one -> rename(one, wanted)));
        }
        return found.stream().findFirst();
    }

    private static String rename(Volume volume, WantedVolume wanted) {
        return (volume.isRecorded()
                        ? "slipway volume name '" + volume.id() + "' " + wanted.name()
                        : "slipway volume export '" + volume.id() + "' data.tar.gz && slipway volume create "
                                + wanted.name() + " --from data.tar.gz")
                + "    # on " + volume.host();
    }

    void refuseLeftBehind(Translation translation) {
        translation.wanted().stream()
                .filter(wanted -> !takeovers.containsKey(wanted.name()))
                .forEach(wanted -> refuseLeftBehind(wanted, translation));
    }

    /** A service that has left the file may be this one under another name. */
    private void refuseLeftBehind(WantedVolume wanted, Translation planned) {
        List<String> services = planned.group().get("apps").items().stream()
                .map(app -> app.get("id").text(""))
                .toList();
        Pattern ofMount =
                Pattern.compile("[^#]*#(" + Pattern.quote(wanted.path().replace('/', '~')) + "#0|"
                        + Pattern.quote(wanted.name().replaceFirst(".*/", "")) + "#named)-\\w+");
        List<Volume> found = facts.volumes().known().stream()
                .filter(one -> one.names().isEmpty()
                        && ofMount.matcher(one.id()).matches()
                        && (one.app().equals(facts.group())
                                || Volumes.groupOf(one.app()).equals(facts.group())))
                .filter(one -> one.app().equals(wanted.app())
                        || planned.orphans().contains(one.app())
                        || (one.state().matches("orphan|lost") && !services.contains(one.app())))
                .toList();
        if (!found.isEmpty()) {
            throw undecided(
                    wanted,
                    "an earlier service has left data at " + wanted.path(),
                    found.stream().map(one -> rename(one, wanted)));
        }
    }

    private Optional<Takeover> ofEngine(WantedVolume wanted) {
        for (String name : wanted.engines()) {
            Volumes.EngineVolumes search = client.volumes().findInEngines(facts.group(), name);
            search.warnings()
                    .forEach(why -> caller.warn("cannot look for the volume " + name + " everywhere: " + why + "."));
            List<Volumes.EngineVolume> found = search.volumes().stream()
                    .filter(one -> one.volume().isEmpty())
                    .toList();
            if (found.size() > 1) {
                throw undecided(
                        wanted,
                        "several nodes have a volume " + name,
                        found.stream()
                                .map(one -> "slipway volume create " + wanted.name() + " --from-engine " + name
                                        + " --node " + one.host()));
            }
            if (!found.isEmpty() && !found.get(0).containers().isEmpty()) {
                throw undecided(
                        wanted,
                        "the container " + found.get(0).containers().get(0)
                                + " still uses its data in the engine's volume " + name,
                        Stream.of("docker compose down"));
            }
            if (!found.isEmpty()) {
                return Optional.of(new Takeover(
                        "the data of the engine's volume " + name + " on "
                                + found.get(0).host(),
                        () -> copy(wanted, name)));
            }
        }
        return Optional.empty();
    }

    private void copy(WantedVolume wanted, String engine) {
        try (TransferWatch watch = new TransferWatch(
                caller, client.volumes().create(wanted.name(), Optional.empty(), Optional.of(engine), false))) {
            watch.finish();
        } catch (ClientException e) {
            throw e.status() != 403
                    ? e
                    : undecided(
                            wanted,
                            "only an operator can take over the engine's volume " + engine,
                            Stream.of("slipway volume create " + wanted.name() + " --from-engine " + engine));
        }
    }

    /** The archive is complete before any of it is sent. */
    private void fill(WantedVolume wanted, Path folder) {
        try {
            Path archive = Files.createTempFile("slipway-volume", ".tar.gz");
            try {
                pack(folder, archive);
                try (InputStream in = Files.newInputStream(archive);
                        TransferWatch watch = new TransferWatch(
                                caller,
                                client.volumes().create(wanted.name(), Optional.empty(), Optional.empty(), true))) {
                    watch.upload(in);
                    watch.finish();
                }
            } finally {
                Files.delete(archive);
            }
        } catch (IOException e) {
            throw undecided(
                    wanted,
                    folder + " cannot be packed: " + e.getMessage(),
                    Stream.of("sudo tar -czf data.tar.gz -C '" + folder + "' . && slipway volume create "
                            + wanted.name() + " --from data.tar.gz"));
        }
    }

    private static void pack(Path folder, Path archive) throws IOException {
        // Without the variable, macOS adds a file for the attributes of each file.
        Subprocess.Result tar = Subprocess.of("tar", "-czf", archive.toString(), "-C", folder.toString(), ".")
                .environment(variables -> variables.put("COPYFILE_DISABLE", "1"))
                .run();
        if (!tar.ok()) {
            throw new IOException(tar.errors().lines().findFirst().orElse("tar has failed"));
        }
    }

    private static DeployException undecided(WantedVolume wanted, String why, Stream<String> commands) {
        return DeployException.invalid(
                wanted.place() + ": " + wanted.name() + " would be empty, but " + why + ". To keep the data, first run:"
                        + commands.map(command -> "\n  " + command).collect(Collectors.joining())
                        + "\nTo start without it:\n  slipway volume create " + wanted.name());
    }
}
