package io.slipway.deploy.compose;

import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Vips;
import io.slipway.compose.cluster.ClusterFacts;
import io.slipway.compose.cluster.ClusterTarget;
import io.slipway.compose.file.Notes;
import io.slipway.compose.file.Project;
import io.slipway.compose.group.Build;
import io.slipway.compose.group.ImageFacts;
import io.slipway.compose.group.PlainPasswords;
import io.slipway.compose.group.PublishedPort;
import io.slipway.compose.group.Translation;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.file.Definition;
import io.slipway.deploy.Caller;
import io.slipway.deploy.Event;
import io.slipway.deploy.watch.Rollout;
import io.slipway.runtime.text.SourceText;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What a Compose application needs before and after the release of its group. Used once. */
public final class ComposeDeployment {

    private final Caller caller;
    private final SlipwayClient client;
    private final ClusterFacts facts;
    private final Translation translation;
    private final Request request;
    private final ProjectFolder folder;
    private final Set<Build> builds = new LinkedHashSet<>();
    private final Set<String> pending = new TreeSet<>();

    /**
     * What the user has asked for.
     *
     * @param variables those of the command line
     * @param registry for built images, instead of the package's
     */
    public record Request(
            List<SourceText> files,
            Map<String, String> variables,
            ComposeFiles options,
            Optional<String> registry,
            boolean removeOrphans,
            boolean dryRun) {}

    /** Repeats a request while no master answers. */
    public interface Patience {
        <T> T retry(Supplier<T> request);
    }

    /** Translates the files. Unless it is a dry run, it builds the images and stores the secrets. */
    public ComposeDeployment(Caller caller, SlipwayClient client, Request request, Patience patience) {
        this.caller = caller;
        this.client = client;
        this.request = request;
        Notes notes = new Notes();
        Project project = request.options.read(caller, request.files, request.variables, notes);
        facts = patience.retry(() -> request.options.facts(client, project));
        folder = new ProjectFolder(project, facts.present());
        if (!request.options.namesGroup()) {
            folder.requireOwn(facts.group());
        }
        if (!facts.local()
                && project.services().size() > 1
                && !patience.retry(() -> ClusterFacts.ifOffered(client::servesDns, true))) {
            notes.add(
                    project.model().get("services"),
                    "they cannot reach each other by name until the cluster has 'dns: true' in its cluster.yaml");
        }
        Optional<String> registry = request.registry.or(facts::registry);
        Function<Build, ImageFacts> unbuilt = build -> unbuilt(build, registry);
        // Errors should not have to wait for the builds.
        Translation planned = ComposeFiles.translate(
                project, new ClusterTarget(facts, unbuilt, ImageFacts::byName, (path, value) -> path), new Notes());
        requireFreePorts(planned, patience);
        requireFreeJobPaths(planned);
        refuseOrphans(planned);
        EarlierVolumes earlier = new EarlierVolumes(caller, client, facts);
        Set<String> coming = patience.retry(() -> earlier.find(planned));

        LocalEngine engine = new LocalEngine(caller);
        ProjectSecrets secrets = new ProjectSecrets(client);
        Function<String, ImageFacts> known =
                request.dryRun ? name -> engine.inspect(name).orElse(ImageFacts.byName(name)) : engine::pulled;
        translation = ComposeFiles.translate(
                project,
                new ClusterTarget(
                        facts,
                        request.dryRun ? unbuilt : new ClusterBuilds(caller, client, facts, registry)::build,
                        facts.local() ? known : ImageFacts::byName,
                        (path, value) -> patience.retry(() -> secrets.pathOf(path, value)),
                        facts.volumes().with(request.dryRun ? Set.of() : coming),
                        facts.local() || request.dryRun
                                ? image -> image
                                : new NodeImages(caller, client, facts.nodes())::inspect),
                notes);
        request.options.report(caller, notes);
        warnOfPasswords(patience);
        earlier.refuseLeftBehind(translation); // the images may have volumes that the file does not name
        earlier.takeOver(request.dryRun);
        if (request.dryRun) {
            pending.addAll(secrets.missing());
            builds.forEach(build -> pending.add(unbuiltName(build, registry)));
        }
        if (!request.dryRun) {
            secrets.store(path -> caller.note("stored the secret " + path));
        } else if (project.services().values().stream().anyMatch(service -> service.has("build"))) {
            caller.note("A dry run builds nothing, so it does not show which images would change.");
        }
    }

    private void refuseOrphans(Translation planned) {
        planned.replaced().stream()
                .filter(any -> !request.removeOrphans)
                .findFirst()
                .ifPresent(id -> {
                    throw DeployException.invalid(id
                            + " has left the file, but still writes to a mount of a new service;"
                            + " add --remove-orphans, which stops it first and keeps the data.");
                });
        if (request.options.strict()
                && !request.removeOrphans
                && !planned.orphans().isEmpty()) {
            throw DeployException.invalid("--strict allows no apps that have left the file: "
                    + String.join(", ", planned.orphans()) + "; add --remove-orphans.");
        }
    }

    private void warnOfPasswords(Patience patience) {
        PlainPasswords.in(translation.group())
                .filter(any -> patience.retry(() ->
                        ClusterFacts.ifOffered(() -> client.about().features().auth(), false)))
                .ifPresent(warning -> {
                    caller.warn(warning);
                    request.options.refuseIfStrict(true);
                });
    }

    /** The images that a deployment builds. */
    public List<Build> builds() {
        return List.copyOf(builds);
    }

    /** The secrets and images that a dry run names without storing or building them. */
    public Set<String> pending() {
        return Set.copyOf(pending);
    }

    /** The apps whose services are gone. */
    public List<String> orphans() {
        return List.copyOf(translation.orphans());
    }

    /** The same with their definitions. */
    public List<App> absent() {
        return facts.present().stream()
                .filter(app -> orphans().contains(app.id()))
                .toList();
    }

    private ImageFacts unbuilt(Build build, Optional<String> registry) {
        builds.add(build);
        if (registry.isEmpty() && !facts.local()) {
            throw build.place()
                    .wrong("the agents need a registry for built images; run 'slipway package"
                            + " install registry', or name one with --registry");
        }
        return new ImageFacts(unbuiltName(build, registry), build.ports());
    }

    private String unbuiltName(Build build, Optional<String> registry) {
        return facts.present().stream()
                .filter(app -> app.id().equals("/" + build.repository()))
                .flatMap(app -> app.json().at("container", "docker", "image").text().stream())
                .findFirst()
                .orElse(registry.orElse("localhost") + "/" + build.repository());
    }

    private void requireFreePorts(Translation planned, Patience patience) {
        if (planned.published().isEmpty()) {
            return;
        }
        Map<String, String> owners = patience.retry(facts.local() ? this::ownersAtLoopback : this::ownersInCluster);
        for (PublishedPort port : planned.published()) {
            if (facts.local() && port.isAtEdge()) {
                continue;
            }
            Optional<String> owner = Optional.ofNullable(
                    owners.get((facts.local() || port.isAtNode() ? port.address() : String.valueOf(port.port())) + "/"
                            + port.protocol()));
            boolean orphan = owner.filter(planned.orphans()::contains).isPresent();
            boolean taken = owner.map(id -> orphan ? !request.removeOrphans : !isInGroup(id))
                    .orElseGet(() -> facts.local()
                            && port.protocol().equals("tcp")
                            && ClusterTarget.obstacleAt(port.port()).orElse("").contains("in use"));
            if (taken) {
                throw DeployException.invalid(
                        port.place() + ": " + port.address() + " is in use by " + owner.orElse("another program")
                                + (orphan ? "; add --remove-orphans" : "; stop that") + ", or publish another port.");
            }
        }
    }

    private boolean isInGroup(String id) {
        return id.matches(Pattern.quote(facts.group()) + "/[^/]+");
    }

    private Map<String, String> ownersAtLoopback() {
        return client.vips().table().vips().stream()
                .collect(Collectors.toMap(Vips.Vip::key, Vips.Vip::owner, (one, other) -> one));
    }

    /** A later claim of another app does not keep this group from being deployed again. */
    private Map<String, String> ownersInCluster() {
        Map<String, String> owners = new HashMap<>();
        for (App app : client.apps().withLabels(Translation.SERVICE_LABEL)) {
            PublishedPort.openedByEngine(app.json())
                    .forEach(port -> owners.merge(port, app.id(), (one, other) -> isInGroup(one) ? one : other));
            app.labels().forEach((label, port) -> {
                if (label.matches("HAPROXY_[0-9]+_PORT")) {
                    owners.merge(port + "/tcp", app.id(), (one, other) -> isInGroup(one) ? one : other);
                }
            });
        }
        return owners;
    }

    /** Whether the cluster has none of its services yet. */
    public boolean isFirst() {
        return facts.present().isEmpty();
    }

    /** The group, with the lines of the Compose files. */
    public Definition definition() {
        return new Definition(
                folder.labelled(translation.group()),
                path -> translation.place(path).toString(),
                path -> "");
    }

    /** Adds the lines of the files to the refusal of a policy. */
    public RuntimeException explained(ClientException refusal) {
        String message = String.valueOf(refusal.getMessage());
        String lines = refusal.refusedFields().stream()
                .map(one -> "\n  "
                        + translation.place(one.id() + ":/"
                                + one.field()
                                        .replace('.', '/')
                                        .replace('[', '(')
                                        .replace(']', ')'))
                        + ": wants " + one.wish())
                .collect(Collectors.joining());
        return lines.isEmpty() ? refusal : new DeployException(message + lines);
    }

    /** After a failed release, names the services that have ended without an error. */
    public void reportEnded() {
        for (String id : ids(translation, "apps")) {
            try {
                client.apps()
                        .find(id)
                        .filter(app -> app.lastFailure()
                                .filter(end -> end.state().equals("TASK_FINISHED")
                                        && end.version().equals(app.version()))
                                .isPresent())
                        .ifPresent(app -> caller.note(
                                id + " has ended without an error, and is restarted. If it is meant to run once,"
                                        + " give it 'restart: on-failure'."));
            } catch (ClientException e) {
                return; // the failure of the release is what the user has to see
            }
        }
    }

    private static List<String> ids(Translation translation, String list) {
        return translation.group().get(list).items().stream()
                .map(one -> one.get("id").text(""))
                .toList();
    }

    /** Whether {@link #removeReplaced} has anything to do. */
    public boolean replacesApps() {
        return !request.dryRun && !translation.replaced().isEmpty();
    }

    /**
     * Removes the apps whose mounts a service with a new name takes over, and waits until their tasks have ended.
     */
    public void removeReplaced() {
        for (String id : translation.replaced()) {
            caller.note("removing " + id + ", whose data a new service takes over");
            new Rollout(caller, client)
                    .awaitRemoval(client.apps().remove(id, false, false), List.of(id), Duration.ofMinutes(10));
        }
    }

    /** Names or removes the apps whose services are gone. Their data stays. */
    public void handleOrphans() {
        for (String id : translation.orphans()) {
            if (replacesApps() && translation.replaced().contains(id)) {
                continue;
            }
            if (!request.removeOrphans) {
                caller.warn(id + " is not among the services; a deployment with --remove-orphans removes it.");
                continue;
            }
            if (!request.dryRun) {
                client.apps().remove(id, false, false);
            }
            caller.note((request.dryRun ? "would remove " : "removing ") + id + ", which is no longer in the file");
        }
    }

    /** A job cannot have the path of an app. */
    private void requireFreeJobPaths(Translation planned) {
        for (App app : facts.present()) {
            if (ids(planned, "releaseJobs").contains(app.id())) {
                throw DeployException.invalid(app.id() + " is a job in the file, but still runs as an app; first run"
                        + " 'slipway app remove " + app.id() + " --force --wait'.");
            }
        }
    }

    /** Says where the application answers. */
    public void reportPorts() {
        new PortReport(caller, client, facts, translation).print(line -> caller.report(new Event.Address(line)));
    }
}
