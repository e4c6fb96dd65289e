package io.slipway.compose.group;

import io.slipway.client.json.Json;
import io.slipway.compose.file.Notes;
import io.slipway.compose.file.Project;
import io.slipway.compose.file.Quantities;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.yaml.Place;
import io.slipway.yaml.Yaml;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A Compose application as the definition of a group for {@code slipway deploy}. */
public final class Translation {
    /** Marks the apps that come from a Compose file, with the name of their service. */
    public static final String SERVICE_LABEL = "SLIPWAY_COMPOSE_SERVICE";

    /** With a path, the label of a container whose agent mounts the config files there read-only. */
    public static final String READ_ONLY_LABEL = "read-only-copy:";

    private static final String FIELDS = String.join(
            " ",
            "image build platform pull_policy profiles depends_on attach",
            Service.EXTENSION,
            ContainerSettings.FIELDS,
            Scheduling.FIELDS,
            Copies.FIELDS,
            Mounts.FIELDS,
            Networking.FIELDS);

    private final Project project;
    private final Target target;
    private final Notes notes;
    private final Map<String, List<HostNames>> moreHosts;
    private final List<Service> services;

    private final Map<String, ImageFacts> built = new HashMap<>();
    private final Map<String, Place> places = new HashMap<>();
    private final List<Json> apps = new ArrayList<>();
    private final List<WantedVolume> wanted = new ArrayList<>();
    private final Set<String> replaced = new TreeSet<>();
    private final List<Service> portless = new ArrayList<>();
    private final List<Json> jobs = new ArrayList<>();
    private final List<PublishedPort> published = new ArrayList<>();

    private final List<UnpublishedPort> unpublished = new ArrayList<>();
    private final List<PublishedPort> routed = new ArrayList<>();
    private final Map<String, HostNames> hostNames = new HashMap<>();
    private @Nullable Mentions mentions;

    private Translation(Project project, Target target, Map<String, List<HostNames>> moreHosts, Notes notes) {
        this.moreHosts = moreHosts;
        this.project = project;
        this.target = target;
        this.notes = notes;
        this.services = Service.allOf(project, target, notes);
    }

    /**
     * Translates a project.
     *
     * @param notes gets all that will differ from the files
     * @throws io.slipway.runtime.text.TextException for what is wrong or cannot run, with its line
     */
    public static Translation of(Project project, Target target, Notes notes) {
        return of(project, target, Map.of(), notes);
    }

    /** The same with hosts that the file does not name, by the names of their services. */
    public static Translation of(Project project, Target target, Map<String, List<HostNames>> moreHosts, Notes notes) {
        Translation translation = new Translation(project, target, moreHosts, notes);
        translation.translate();
        return translation;
    }

    /** The names of the services that would be jobs of a release. */
    public static Set<String> jobs(Project project, Target target) {
        return OneShots.of(project, target, new Notes());
    }

    /** The group, with {@code releaseJobs} if there are any. */
    public Json group() {
        Json group = Json.object().with("id", target.group()).with("apps", Json.array(apps));
        return jobs.isEmpty() ? group : group.with("releaseJobs", Json.array(jobs));
    }

    /** The apps of earlier deployments whose services have left the file. Those of other profiles have not. */
    public List<String> orphans() {
        return target.present().stream()
                .filter(app -> !project.inactive()
                        .contains(app.at("labels", SERVICE_LABEL).text("")))
                .map(app -> app.get("id").text(""))
                .filter(id ->
                        services.stream().noneMatch(service -> service.id().equals(id)))
                .toList();
    }

    /**
     * Those of the {@link #orphans} that write to the mounts of new services, and have to stop before these start.
     */
    public Set<String> replaced() {
        return Collections.unmodifiableSet(replaced);
    }

    /** The mounts that get empty volumes, unless earlier data is found for them. */
    public List<WantedVolume> wanted() {
        return List.copyOf(wanted);
    }

    /** Where clients will reach the services. */
    public List<PublishedPort> published() {
        return Stream.concat(published.stream(), routed.stream()).toList();
    }

    /** The ports that are open at the services' nodes although the file does not publish them. */
    public List<UnpublishedPort> unpublished() {
        return List.copyOf(unpublished);
    }

    /** The line that a field of the group, such as {@code /apps(0)/mem} or {@code /shop/db:/mem}, comes from. */
    public Place place(String path) {
        return places.entrySet().stream()
                .filter(known -> (path + "/").startsWith(known.getKey() + "/") || path.startsWith(known.getKey() + "("))
                .max(Comparator.comparingInt(known -> known.getKey().length()))
                .map(Map.Entry::getValue)
                .orElse(project.model().place());
    }

    /** The files of the project are only searched if a service needs it. */
    private Mentions mentions() {
        if (mentions != null) {
            return mentions;
        }
        mentions = notes.attempt(() -> new Mentions(services), () -> new Mentions(List.of()));
        for (Yaml config : project.model().get("configs").fields().values()) {
            mentions.search(
                    config.has("file")
                            ? LocalFiles.skim(Path.of(config.get("file").text()))
                            : config.get("content").text());
        }
        return mentions;
    }

    private void translate() {
        notes.attempt(this::networks);
        hostNames.putAll(HostNames.of(services, target, notes));
        services.stream()
                .filter(service -> service.has("build"))
                .forEach(service -> built.put(
                        service.id(), notes.attempt(() -> build(service), () -> ImageFacts.byName(service.name()))));
        List<Draft> drafts = services.stream()
                .map(service -> notes.attempt(() -> draft(service), () -> new Draft(service)))
                .toList();
        if (!portless.isEmpty()) {
            notes.add(
                    portless.get(0).yaml(),
                    portless.stream()
                                    .map(Service::name)
                                    .collect(Collectors.joining("', '", "no port of '", "' is known"))
                            + ", so others cannot reach " + (portless.size() == 1 ? "it" : "them")
                            + "; if they do, add 'expose'");
        }
        if (target.isLocal() && !target.isConfined()) {
            Scheduling.fitOnLaptop(drafts, target, project.model().get("services"), notes);
        }
        for (int i = 0; i < services.size(); i++) {
            Service service = services.get(i);
            Draft draft = drafts.get(i);
            new EarlierData(target.present())
                    .replacedBy(service, draft, orphans())
                    .forEach(replaced::add);
            wanted.addAll(draft.wanted());
            unpublished.addAll(draft.unpublished());
            List<Json> list = service.isJob() ? jobs : apps;
            String prefix = (service.isJob() ? "/releaseJobs(" : "/apps(") + list.size() + ")";
            draft.places().forEach((path, place) -> places.put(prefix + path, place));
            draft.places().forEach((path, place) -> places.put(service.id() + ":" + path, place));
            list.add(draft.json());
        }
    }

    private ImageFacts build(Service service) {
        Build build = Build.of(service, project, notes);
        ImageFacts image = target.image(build);

        build.tags().forEach(tag -> built.put(withoutLatest(tag), image));
        built.put(project.name() + "-" + service.name(), image);
        return image;
    }

    private void networks() {
        Yaml networks = project.model().get("networks");
        for (Yaml network : networks.fields().values()) {
            Yaml rest = network.get("driver").text().matches("bridge|overlay") ? network.without("driver") : network;
            if (Quantities.flag(network.get("internal"))) {
                notes.fail(network.get("internal")
                        .wrong("'internal' is not supported: every service reaches the outside; remove it"));
            }
            notes.others(
                    rest.without("internal"),
                    Mounts.isExternal(network) ? "name attachable" : "name attachable external",
                    "external driver_opts ipam labels enable_ipv4 enable_ipv6");
        }
        services.stream()
                .flatMap(service -> service.get("networks").fields().values().stream())
                .flatMap(network -> Stream.of(network.get("ipv4_address"), network.get("ipv6_address")))
                .filter(Yaml::isScalar)
                .forEach(this::refuseUseOf);
        List<Set<String>> joined = services.stream()
                .filter(service -> !service.get("network_mode").text().matches("host|none"))
                .map(service -> service.get("networks").fields().keySet())
                .map(names -> names.isEmpty() ? Set.of("default") : names)
                .toList();
        if (joined.stream().anyMatch(one -> joined.stream().anyMatch(other -> Collections.disjoint(one, other)))) {
            throw networks.wrong("networks do not keep services apart here: each one reaches all others. If they may,"
                    + " give all of them one network in common");
        }
    }

    /** A fixed address is only harmless while nobody calls it. */
    private void refuseUseOf(Yaml address) {
        Pattern use = Pattern.compile("(?<![0-9.])" + Pattern.quote(address.text()) + "(?![0-9a-f])");
        for (Service service : services) {
            Yaml _ = service.yaml().without("networks").mapScalars(value -> {
                if (use.matcher(value.text()).find()) {
                    notes.fail(value.wrong("no service gets the fixed address " + address.text() + "; use its name"));
                }
                return value;
            });
        }
    }

    private Draft draft(Service service) {
        notes.others(service.yaml(), FIELDS, "develop annotations blkio_config cpu_count cpu_percent isolation");
        Draft draft = new Draft(service);
        draft.label(SERVICE_LABEL, service.name(), service.yaml());
        draft.label(AppDefinition.PORT_VARIABLES_LABEL, "false", service.yaml());
        ImageFacts image = notes.attempt(() -> image(service, draft), () -> ImageFacts.byName("unknown"));
        ContainerSettings settings = new ContainerSettings(service, draft, notes);
        notes.attempt(() -> settings.translate(image, Service.isAwaited(project, service.name(), Service.HEALTHY)));
        settings.nameServers(
                services.size() == 1 || service.get("network_mode").text().equals("host"));
        if (services.stream()
                .anyMatch(other -> (other.isJob() || OneShots.isSetUpStep(other))
                        && other.needs().contains(service.name()))) {
            settings.awaitDatabase(image);
        }
        notes.attempt(new Scheduling(service, draft, target, notes)::translate);
        Copies copies = new Copies(draft, target, notes);
        notes.attempt(() -> copies.addGrants(service, project));
        notes.attempt(() -> new Mounts(service, image, draft, copies, project, target, notes).translate(services));
        PortNeeds needs = PortNeeds.of(service, services, target);
        Optional<HostNames> names = Optional.ofNullable(hostNames.get(service.id()));
        Networking networking = new Networking(service, draft, target, notes, needs, published, names);
        networking.translate(() -> Stream.concat(image.ports().stream(), mentions().of(service).stream())
                .toList());
        Stream.concat(names.stream(), moreHosts.getOrDefault(service.name(), List.of()).stream())
                .forEach(one ->
                        routed.add(one.route(service, networking.indexOf(one.port(), one.from()), draft, target)));
        if (!target.isLocal()
                && !needs.allPorts()
                && notes.errors().isEmpty()
                && services.size() > 1
                && draft.get("container/portMappings").equals(Json.array(List.of()))) {
            portless.add(service);
        }

        order(service, draft);
        new Extension(service, draft, target, notes).apply(networking);
        return draft;
    }

    private ImageFacts image(Service service, Draft draft) {
        String name = service.get("image").text();
        ImageFacts image = built.get(service.has("build") ? service.id() : withoutLatest(name));
        draft.set("container/type", "DOCKER", service.yaml());
        if (image == null) {
            if (!name.matches("\\w[\\w./:@-]*(?<!:)")) {
                throw service.get("image")
                        .wrong(
                                name.isEmpty()
                                        ? "the service '" + service.name() + "' needs 'image' or 'build'"
                                        : "'" + name + "' is not the name of an image, such as nginx:1.27");
            }
            image = target.image(name);
            Yaml policy = service.get("pull_policy");
            if (policy.text().equals("always")) {
                draft.set("container/docker/forcePullImage", Json.of(true), policy);
            } else if (!policy.text().matches("|missing|if_not_present")) {
                notes.add(policy, "this pull_policy has no effect: the image is pulled if it is missing");
            }
            if (service.has("platform")) {
                notes.add(service.get("platform"), "'platform' has no effect: each node pulls the image for its own");
            }
        } else if (service.has("build") && !service.get("pull_policy").text().matches("|build|never")) {
            notes.add(service.get("pull_policy"), "this pull_policy has no effect: the image is always built");
        }
        draft.set("container/docker/image", image.name(), service.get("image"));
        return image;
    }

    private static String withoutLatest(String image) {
        return image.replaceFirst(":latest$", "");
    }

    /** An app does not name the jobs that it waits for: they name it. */
    private void order(Service service, Draft draft) {
        Yaml at = service.get("depends_on");
        at.fields()
                .values()
                .forEach(how -> notes.others(
                        Quantities.flag(how.get("restart")) ? how : how.without("restart"),
                        "condition required",
                        "restart"));
        services.stream()
                .filter(other -> service.needs().contains(other.name()) && (service.isJob() || !other.isJob()))
                .map(Service::id)
                .sorted()
                .forEach(id -> draft.add("dependencies", Json.of(id), at));
        if (service.isJob()) {
            draft.set(
                    "before",
                    Json.texts(services.stream()
                            .filter(other -> !other.isJob() && other.needs().contains(service.name()))
                            .map(Service::id)
                            .toList()),
                    service.yaml());
        }
    }
}
