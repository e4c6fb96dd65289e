package io.slipway.compose.template;

import io.slipway.client.json.Json;
import io.slipway.compose.cluster.ClusterFacts;
import io.slipway.compose.cluster.ClusterTarget;
import io.slipway.compose.file.Interpolation;
import io.slipway.compose.file.Notes;
import io.slipway.compose.file.Project;
import io.slipway.compose.file.Quantities;
import io.slipway.compose.group.HostNames;
import io.slipway.compose.group.Ids;
import io.slipway.compose.group.ImageFacts;
import io.slipway.compose.group.Target;
import io.slipway.compose.group.Translation;
import io.slipway.yaml.Yaml;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes an ordinary Compose project of a template and the user's choices, and translates that. */
public final class TemplateTranslation {
    /** The size of a volume for which neither the template nor the user names one. */
    public static final int VOLUME_MIB = 2048;

    /** The memory limit of a service that needs one under a policy. */
    public static final int CONFINED_MIB = 1024;

    /** The variable with a name that no other installation has. */
    static final String INSTALLATION = "COOLIFY_RESOURCE_UUID";

    private static final Pattern MENTION = Pattern.compile("\\$\\{?(\\w+)");

    private final Template template;
    private final Choices choices;
    private final ClusterFacts facts;
    private final List<Address> addresses;
    private final Map<String, String> values = new HashMap<>();
    private final Map<String, String> secrets = new TreeMap<>();
    private final Notes notes = new Notes();

    /**
     * The result.
     *
     * @param urls where its services are reached
     * @param generated the paths of the secrets that it needs to be generated
     * @param warnings what will differ from the template
     */
    public record Result(Json group, List<String> urls, List<String> generated, List<String> warnings) {}

    private TemplateTranslation(Template template, Choices choices, ClusterFacts facts) {
        this.template = template;
        this.choices = choices;
        this.facts = facts;
        this.addresses = Address.of(template);
    }

    /**
     * Translates a template. For an assumed cluster, hosts and required values that are missing get examples.
     *
     * @throws io.slipway.runtime.text.TextException for what is wrong or cannot run, with its line
     */
    public static Result of(Template template, Choices choices, ClusterFacts facts) {
        return new TemplateTranslation(template, choices, facts).translate();
    }

    private Project read() {
        Yaml document = template.document();
        document.get("services").fields().keySet().forEach(name -> values.put(Variable.forService(name), name));
        values.put(INSTALLATION, Ids.of(facts.group()));
        List<Variable> variables = Variable.of(template);
        variables.forEach(this::set);
        // Defaults can use other variables, so those come last.
        variables.stream()
                .filter(one -> one.needsValue()
                        && values.getOrDefault(one.name(), "").isEmpty()
                        && !choices.env().containsKey(one.name()))
                .sorted(Comparator.comparing(one -> one.usual().contains("$")))
                .forEach(one -> values.put(one.name(), new Interpolation(values, notes).fill(one.usual(), one.at())));
        return Project.read(document, Path.of("/package", facts.group()), values, notes);
    }

    private void set(Variable variable) {
        String name = variable.name();
        String secret = choices.secrets().getOrDefault(name, "").replaceFirst("^/", "");
        if (!secret.isEmpty() || variable.isGenerated()) {
            secrets.put(name, secret.isEmpty() ? facts.group().substring(1) + "/" + name : secret);
            values.put(name, SecretReferences.placeholder(name));
        } else if (Address.isOne(name)) {
            values.put(name, valueOfAddress(name));
        } else if (variable.mustBeSet() && choices.env().getOrDefault(name, "").isEmpty()) {
            if (!facts.isAssumed()) {
                throw variable.at()
                        .wrong(name + " needs a value; add --set "
                                + (variable.isPassword()
                                        ? "secrets." + name + "=PATH with a secret"
                                        : "env." + name + "=VALUE"));
            }
            values.put(name, "1024");
        } else if (choices.env().containsKey(name) || variable.needsValue()) {
            values.putIfAbsent(name, choices.env().getOrDefault(name, ""));
        }
        if (secret.isEmpty()
                && variable.isOption()
                && variable.isPassword()
                && variable.usual().matches("[^$]+")) {
            notes.add(
                    variable.at(),
                    name + " has the template's fixed value; the option secrets." + name + " sets another");
        }
    }

    private String host(String name) {
        return choices.hosts().getOrDefault(name, Ids.of(name) + ".example.com");
    }

    private String valueOfAddress(String variable) {
        String name = Address.nameIn(variable);
        String path = addresses.stream()
                .filter(one -> one.name().equals(name))
                .map(Address::path)
                .min(Comparator.naturalOrder())
                .orElse("");
        String url = Address.origin(host(name), facts.edge()) + path;
        return variable.startsWith("SERVICE_URL_") ? url : url.replaceFirst(".*?://", "");
    }

    private Result translate() {
        Project read = read();
        SecretReferences references = new SecretReferences(secrets);
        Target target = new ClusterTarget(
                facts,
                build -> new ImageFacts(build.repository(), List.of()),
                ImageFacts::byName,
                (path, value) -> references
                        .pathOf(value)
                        .orElseThrow(() -> read.model()
                                .wrong("the secret " + path
                                        + " would be part of the package; take it from a variable")));
        Set<String> steps = Translation.jobs(read, target);
        Yaml model = new TemplateMounts(
                        with(
                                read,
                                read.model()
                                        .change(
                                                "services",
                                                all -> all.mapFields(
                                                        (name, service) -> service(name, service, steps)))),
                        template,
                        choices.volumes())
                .model();
        Translation translation = Translation.of(with(read, model), target, hostsAtEdge(), notes);
        List<Json> apps = translation.group().get("apps").items().stream()
                .map(app -> references.in(
                        app,
                        model.get(
                                "services",
                                app.at("labels", Translation.SERVICE_LABEL).text(""))))
                .toList();
        List<String> urls = Stream.concat(
                        addresses.stream()
                                .filter(one -> !one.service().isEmpty())
                                .map(one -> Address.origin(host(one.name()), facts.edge()) + one.path()),
                        translation.published().stream()
                                .filter(port -> addresses.stream().noneMatch(one -> one.port() == port.containerPort()))
                                .map(port -> port.address() + "/" + port.protocol()))
                .distinct()
                .toList();
        List<String> generated = apps.stream()
                .flatMap(app -> app.get("secrets").fields().entrySet().stream())
                .filter(one -> GeneratedSecret.of(one.getKey()).isPresent())
                .map(one -> one.getValue().get("source").text(""))
                .distinct()
                .sorted()
                .toList();
        return new Result(translation.group().with("apps", Json.array(apps)), urls, generated, notes.summary());
    }

    private static Project with(Project project, Yaml model) {
        return new Project(project.name(), project.folder(), model, project.variables(), project.inactive());
    }

    private Map<String, List<HostNames>> hostsAtEdge() {
        Map<String, List<HostNames>> all = new HashMap<>();
        addresses.stream()
                .filter(one -> !one.service().isEmpty()
                        && Address.loopbackPort(host(one.name())).isEmpty())
                .collect(Collectors.groupingBy(
                        one -> one.service() + " " + one.port(), LinkedHashMap::new, Collectors.toList()))
                .values()
                .forEach(same -> {
                    Address first = same.getFirst();
                    if (facts.edge().isEmpty()) {
                        // No error, because a folder that also has edge is planned before that is installed.
                        notes.add(
                                first.at(), host(first.name()) + " only answers after 'slipway package install edge'");
                    }
                    if (same.stream().anyMatch(one -> !one.path().equals(first.path()))) {
                        throw first.at()
                                .wrong("port " + first.port() + " has several paths; edge serves one for a port");
                    }
                    all.computeIfAbsent(first.service(), _ -> new ArrayList<>())
                            .add(new HostNames(
                                    same.stream()
                                            .map(one -> host(one.name()))
                                            .distinct()
                                            .toList(),
                                    first.port(),
                                    first.path(),
                                    false,
                                    first.at()));
                });
        return all;
    }

    private Yaml service(String name, Yaml written, Set<String> steps) {
        Yaml service = withAddresses(name, withPorts(withVariables(written)))
                .without("exclude_from_hc")
                .change("networks", networks -> networks.with("default", networks.get("default")))
                .change(
                        "depends_on",
                        all -> all.mapFields((other, how) ->
                                steps.contains(other) ? how.with("condition", "service_started") : how));
        if (choices.memory().containsKey(name)
                || (facts.confined()
                        && !service.has("mem_limit")
                        && !service.get("deploy", "resources", "limits").has("memory"))) {
            service = service.change(
                            "deploy",
                            deploy -> deploy.change(
                                    "resources", all -> all.change("limits", limits -> limits.without("memory"))))
                    .with("mem_limit", choices.memory().getOrDefault(name, CONFINED_MIB) + "m");
        }
        if (steps.contains(name)) {
            return asStep(service);
        }
        return Quantities.flag(written.get("exclude_from_hc")) && !service.has("restart")
                ? service.with("restart", "on-failure")
                : service;
    }

    /**
     * A package has no releases, and so no jobs. A step is an app that may end instead. Its check never passes, so
     * the apps that depend on it start when it has ended with the exit code 0.
     */
    private static Yaml asStep(Yaml service) {
        Yaml check = service.withFields(Map.of())
                .with("test", service.withItems(List.of(service.withText("CMD-SHELL"), service.withText("exit 1"))))
                .with("interval", "60s")
                .with("start_interval", "60s")
                .with("start_period", "24h");
        return service.with("restart", "on-failure")
                .with("healthcheck", check)
                .with(Notes.EXTENSION, service.get(Notes.EXTENSION).with("job", "false"));
    }

    /** Coolify gives all variables to all services. Here a service gets those that its scripts name. */
    private Yaml withVariables(Yaml service) {
        Map<String, Yaml> environment =
                new LinkedHashMap<>(service.get("environment").fields());
        environment.replaceAll((name, value) -> Address.isOne(name) ? value.withText(valueOfAddress(name)) : value);
        Yaml _ = service.mapScalars(scalar -> {
            MENTION.matcher(scalar.text())
                    .results()
                    .map(found -> found.group(1))
                    .filter(name -> !values.getOrDefault(name, "").isEmpty())
                    .forEach(name -> environment.putIfAbsent(name, scalar.withText(values.getOrDefault(name, ""))));
            return scalar;
        });
        return service.with("environment", service.withFields(environment));
    }

    private Yaml withPorts(Yaml service) {
        List<Yaml> ports = new ArrayList<>();
        List<Yaml> exposed = new ArrayList<>(service.get("expose").items());
        for (Yaml port : service.get("ports").items()) {
            Integer chosen = choices.ports().get(port.get("published").text());
            if (chosen != null && chosen == 0) {
                exposed.add(port.withText(
                        port.get("target").text() + "/" + port.get("protocol").text()));
            } else if (choices.login().isPresent() && !facts.local() && port.has("published")) {
                throw port.wrong("this port would be open without the login; close it with the option ports."
                        + port.get("published").text() + "=0");
            } else {
                ports.add(chosen == null ? port : port.with("published", chosen.toString()));
            }
        }
        return service.with("ports", service.withItems(ports)).with("expose", service.withItems(exposed));
    }

    private Yaml withAddresses(String name, Yaml service) {
        List<Yaml> ports = new ArrayList<>(service.get("ports").items());
        Yaml extension = service.get(Notes.EXTENSION);
        for (Address address :
                addresses.stream().filter(one -> one.service().equals(name)).toList()) {
            String host = host(address.name());
            OptionalInt port = Address.loopbackPort(host);
            if (port.isPresent()
                    && !((facts.local() || facts.isAssumed()) && address.path().isEmpty())) {
                throw address.at()
                        .wrong("this needs edge and a host name, not " + host + "; "
                                + (facts.edge().isEmpty() ? "run 'slipway package install edge'" : "set another"));
            }
            port.ifPresent(outside -> ports.add(address.at()
                    .withFields(Map.of())
                    .with("target", String.valueOf(address.port()))
                    .with("published", String.valueOf(outside))
                    .with("protocol", "tcp")));
            extension = Address.hasTls(host) ? extension.with("tls", "true") : extension;
            if (choices.login().isPresent() && port.isPresent()) {
                throw address.at()
                        .wrong("only edge asks for a login, and " + host + " is not at edge; set another host");
            } else if (choices.login().isPresent()) {
                extension = extension.with(
                        "login",
                        extension
                                .withFields(Map.of())
                                .with("fromSecret", choices.login().get()));
            }
        }
        return service.with("ports", service.withItems(ports)).with(Notes.EXTENSION, extension);
    }
}
