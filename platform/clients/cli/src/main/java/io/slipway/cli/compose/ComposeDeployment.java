package io.slipway.cli.compose;

import io.slipway.cli.app.Definition;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Vips;
import io.slipway.compose.file.Notes;
import io.slipway.compose.file.Project;
import io.slipway.compose.group.Build;
import io.slipway.compose.group.ImageFacts;
import io.slipway.compose.group.PublishedPort;
import io.slipway.compose.group.Translation;
import io.slipway.runtime.text.SourceText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What a Compose application needs before and after the release of its group. Used once. */
public final class ComposeDeployment {
    private static final Pattern REFUSED = Pattern.compile("the policy of (\\S+) refuses (.*?)\\. An admin");
    private static final Pattern WISH = Pattern.compile("(?:^|; )(\\S+), which (wants [^;]*)");

    private final Context context;
    private final SlipwayClient client;
    private final ClusterFacts facts;
    private final Translation translation;

    /**
     * What the user has asked for.
     *
     * @param variables those of the command line
     * @param registry for built images, instead of the package's
     */
    public record Request(
            List<SourceText> files,
            Map<String, String> variables,
            ComposeOptions options,
            Optional<String> registry,
            boolean dryRun) {}

    /** Repeats a request while no master answers. */
    public interface Patience {
        <T> T retry(Supplier<T> request);
    }

    /** Translates the files. Unless it is a dry run, it builds the images and stores the secrets. */
    public ComposeDeployment(Context context, SlipwayClient client, Request request, Patience patience) {
        this.context = context;
        this.client = client;
        Notes notes = new Notes();
        Project project = request.options.read(context, request.files, request.variables, notes);
        facts = patience.retry(() -> ClusterFacts.of(client, project, request.options));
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
        requireFreePorts(new ClusterTarget(facts, unbuilt, ImageFacts::byName, (path, value) -> path)
                .translate(project, new Notes()));

        LocalEngine engine = new LocalEngine(context);
        ProjectSecrets secrets = new ProjectSecrets(client);
        Function<String, ImageFacts> known =
                request.dryRun ? name -> engine.inspect(name).orElse(ImageFacts.byName(name)) : engine::pulled;
        translation = new ClusterTarget(
                        facts,
                        request.dryRun ? unbuilt : build -> engine.build(build, registry),
                        facts.local() ? known : ImageFacts::byName,
                        (path, value) -> patience.retry(() -> secrets.pathOf(path, value)))
                .translate(project, notes);
        request.options.report(context, notes);
        if (!request.dryRun) {
            secrets.store(path -> context.terminal().note("stored the secret " + path));
        } else if (project.services().values().stream().anyMatch(service -> service.has("build"))) {
            context.terminal().note("A dry run builds nothing, so it does not show which images would change.");
        }
    }

    private ImageFacts unbuilt(Build build, Optional<String> registry) {
        if (registry.isEmpty() && !facts.local()) {
            throw build.place()
                    .wrong("the agents need a registry for built images; run 'slipway package"
                            + " install registry', or name one with --registry");
        }
        return new ImageFacts(
                facts.present().stream()
                        .filter(app -> app.id().equals("/" + build.repository()))
                        .flatMap(app -> app.json().at("container", "docker", "image").text().stream())
                        .findFirst()
                        .orElse(registry.orElse("localhost") + "/" + build.repository()),
                build.ports(),
                List.of());
    }

    private void requireFreePorts(Translation planned) {
        if (!facts.local() || planned.published().isEmpty()) {
            return;
        }
        List<Vips.Vip> vips = client.vips().table().vips();
        for (PublishedPort port : planned.published()) {
            Optional<String> owner = vips.stream()
                    .filter(vip -> vip.key().equals(port.address() + "/" + port.protocol()))
                    .map(Vips.Vip::owner)
                    .findFirst();
            boolean taken = owner.map(id -> !id.matches(Pattern.quote(facts.group()) + "/[^/]+"))
                    .orElseGet(() -> port.protocol().equals("tcp")
                            && ClusterTarget.obstacleAt(port.port()).orElse("").contains("in use"));
            if (taken) {
                throw CommandException.usage(port.place() + ": " + port.address() + " is in use by "
                        + owner.orElse("another program") + "; stop that, or publish another port.");
            }
        }
    }

    /** Whether the cluster has none of its services yet. */
    public boolean isFirst() {
        return facts.present().isEmpty();
    }

    /** The group, with the lines of the Compose files. */
    public Definition definition() {
        return new Definition(
                translation.group(), path -> translation.place(path).toString());
    }

    /** Adds the lines of the files to the refusal of a policy. */
    public RuntimeException explained(ClientException refusal) {
        String message = String.valueOf(refusal.getMessage());
        String lines = REFUSED.matcher(message)
                .results()
                .flatMap(app -> WISH.matcher(app.group(2))
                        .results()
                        .map(wish -> "\n  "
                                + translation.place(app.group(1) + ":/"
                                        + wish.group(1)
                                                .replace('.', '/')
                                                .replace('[', '(')
                                                .replace(']', ')'))
                                + ": " + wish.group(2)))
                .collect(Collectors.joining());
        return lines.isEmpty() ? refusal : new CommandException(message + lines);
    }

    /** Names or removes the apps whose services are gone. Their data stays. */
    public void handleOrphans(boolean remove) {
        List<String> wanted = translation.group().get("apps").items().stream()
                .map(app -> app.get("id").text(""))
                .toList();
        facts.present().stream().map(App::id).filter(id -> !wanted.contains(id)).forEach(id -> {
            if (remove) {
                client.apps().remove(id, false, false);
            }
            context.terminal()
                    .note(
                            remove
                                    ? "removing " + id + ", which is no longer in the file"
                                    : "slipway: warning: " + id
                                            + " is not among the services; a deployment with"
                                            + " --remove-orphans removes it.");
        });
    }

    /** Says where the application answers. */
    public void reportPorts(Consumer<String> out) {
        translation
                .published()
                .forEach(port -> out.accept("Port " + port.containerPort() + "/" + port.protocol() + " of " + port.app()
                        + " is at " + port.address() + "."));
    }
}
