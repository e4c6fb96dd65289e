package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.marathonapi.catalogue.Catalogue;
import io.slipway.marathonapi.catalogue.Shape;
import io.slipway.runtime.codes.Warning;
import io.slipway.runtime.codes.WarningCode;
import io.slipway.runtime.text.JsonSource;
import io.slipway.runtime.text.TextException;
import io.slipway.runtime.text.TextReader;
import io.slipway.runtime.text.WrittenId;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the bodies of requests that create or change apps and groups. Refuses values of the wrong type, and collects
 * unknown fields in {@link #unknown}. Not thread-safe: create one for each request.
 */
public final class AppRequests {
    /** The additions for which no value stands for none. */
    private static final List<String> REMOVED_BY_NULL = Catalogue.names(
            "App",
            field -> field.isAdded()
                    && field.usual().isEmpty()
                    && (field.shape() instanceof Shape.Plain || field.shape() instanceof Shape.Choice));

    private final List<UnknownField> unknown = new ArrayList<>();
    private final List<Warning> remarks = new ArrayList<>();
    private final Map<String, String> places = new HashMap<>();
    private final Set<String> expected = new HashSet<>();
    private final @Nullable Additions additions;

    /** Where the list of definitions is in the body. */
    private String list = "";

    /** For definitions that replace nothing. */
    public AppRequests() {
        this.additions = null;
    }

    /** For definitions that may replace existing ones. */
    public AppRequests(Additions additions) {
        this.additions = additions;
    }

    /** What the body of a request contains. */
    public enum Kind {
        /** The whole app; {@code version} is ignored. */
        WHOLE,
        /** Some fields; {@code version} restores an earlier version and must be the only field. */
        PARTIAL
    }

    /** @throws ApiError 400 if {@code body} is not JSON */
    public static JsonNode parse(byte[] body) {
        if (new String(body, StandardCharsets.UTF_8).isBlank()) {
            throw invalidJson("No content to map due to end-of-input");
        }
        try {
            return Json.parse(body);
        } catch (JsonException e) {
            throw invalidJson(fault(body).orElse(String.valueOf(e.getMessage())));
        }
    }

    /**
     * The body of a request.
     *
     * @param remarks about duplicate fields, which are accepted as in Marathon
     */
    public record Parsed(JsonNode json, List<String> remarks) {
        /** Only a body with a mistake is read again, to find its line. Throws as {@link AppRequests#parse} does. */
        public static Parsed of(byte[] body) {
            return Json.parseExact(body)
                    .map(json -> new Parsed(json, List.of()))
                    .orElseGet(() -> new Parsed(parse(body), duplicates(body)));
        }

        private static List<String> duplicates(byte[] body) {
            try {
                return check(body).stream()
                        .map(duplicate -> duplicate.inWords())
                        .toList();
            } catch (TextException e) {
                return List.of(e.inWords());
            }
        }
    }

    /** Returns its JSON, and adds its remarks to {@link #remarks}. */
    public JsonNode read(Parsed body) {
        body.remarks().forEach(text -> remarks.add(Warning.ineffective("", "/", text)));
        return body.json();
    }

    private static List<JsonSource.Duplicate> check(byte[] body) {
        return JsonSource.check(new TextReader(Integer.MAX_VALUE - 1).read("the body", body));
    }

    /** A readable description of a syntax error; empty if only the JSON parser finds one. */
    private static Optional<String> fault(byte[] body) {
        try {
            check(body);
            return Optional.empty();
        } catch (TextException e) {
            return Optional.of(e.inWords());
        }
    }

    private static ApiError invalidJson(String details) {
        return new ApiError(
                400,
                "Invalid JSON",
                AppJson.object().put("message", "Invalid JSON").put("details", details));
    }

    /** Warnings about fields that were duplicate, kept or ignored. */
    public List<Warning> remarks() {
        return List.copyOf(remarks);
    }

    /** The path of each app, pod and group in what was read, by id. */
    public Map<String, String> places() {
        return Map.copyOf(places);
    }

    /** The dependencies, secrets and images that the sender of a release provides itself. */
    public Set<String> expected() {
        return Set.copyOf(expected);
    }

    /** The unknown fields in everything read so far. */
    public List<UnknownField> unknown() {
        return List.copyOf(unknown);
    }

    /**
     * Reads an app.
     *
     * @param id the id in the path of the request, or null; it overrides the one in the body
     * @throws ValidationFailure if values have the wrong type or contradict each other
     */
    public AppUpdate app(JsonNode json, @Nullable PathId id, Kind kind) {
        return app(json, id, PathId.ROOT, kind, "");
    }

    /** Reads an array of apps, each with its id. */
    public List<AppUpdate> apps(JsonNode json, Kind kind) {
        if (!json.isArray()) {
            Findings findings = new Findings();
            ExpectedType.LIST.notMet("", json, findings);
            findings.check();
        }
        Map<PathId, AppUpdate> updates = new LinkedHashMap<>();
        for (int i = 0; i < json.size(); i++) {
            AppUpdate update = app(json.get(i), null, PathId.ROOT, kind, "(" + i + ")");
            if (updates.put(update.id(), update) != null) {
                throw ValidationFailure.notValid("/", "app " + update.id() + " is listed more than once");
            }
        }
        return List.copyOf(updates.values());
    }

    /** Reads a request for a release: {@code apps} with whole definitions of apps and pods, beside the policy. */
    public ReleaseRequest release(JsonNode json) {
        return release(json, pod -> {});
    }

    /** @param podRules further rules for each pod, which throw a {@link ValidationFailure} */
    public ReleaseRequest release(JsonNode json, Consumer<PodDefinition> podRules) {
        Findings findings = new Findings();
        JsonFields fields = new JsonFields(json, "", findings);
        JsonNode apps = fields.get("apps");
        if (apps == null) {
            fields.missing("apps");
        } else if (!apps.isArray()) {
            ExpectedType.LIST.notMet("/apps", apps, findings);
        }
        ReleasePolicy policy = ReleasePolicy.read(fields);
        List<ReleaseJob> jobs = ReleaseJob.readAll(nodes(fields, "jobs"), this);
        list = "/apps";
        expected.addAll(fields.texts("expected"));
        fields.done();
        findings.check();
        unknown.addAll(findings.unknown());
        if (json.path("apps").isEmpty()) {
            throw ValidationFailure.notValid("/apps", "must not be empty");
        }
        try {
            return release(json.path("apps"), policy, podRules)
                    .withJobs(jobs)
                    .withRollbackOpen(!json.hasNonNull("autoRollback"));
        } catch (ValidationFailure e) {
            throw e.below("/apps");
        }
    }

    private ReleaseRequest release(JsonNode all, ReleasePolicy policy, Consumer<PodDefinition> podRules) {
        List<AppUpdate> apps = new ArrayList<>();
        List<PodDefinition> pods = new ArrayList<>();
        Map<PathId, Instant> versions = new HashMap<>();
        for (int i = 0; i < all.size(); i++) {
            JsonNode json = all.get(i);
            if (json.path("containers").isArray()) {
                pods.add(pod(json, "(" + i + ")", podRules));
                continue;
            }
            AppUpdate app = app(json, null, PathId.ROOT, Kind.WHOLE, "(" + i + ")");
            apps.add(app);
            Instant version = new JsonFields(json, "", new Findings()).time("version");
            if (version != null) {
                versions.put(app.id(), version);
            }
        }
        ReleaseRequest request = new ReleaseRequest(apps, pods, policy, versions);
        Set<PathId> seen = new HashSet<>();
        for (PathId id : request.ids()) {
            if (!seen.add(id)) {
                throw ValidationFailure.notValid("/", "app " + id + " is listed more than once");
            }
        }
        return request;
    }

    private PodDefinition pod(JsonNode json, String path, Consumer<PodDefinition> rules) {
        if (additions != null) {
            kept(additions.keepInPod(PathId.absolute(json.path("id").asText()), json));
        }
        try {
            PodSpecs.Parsed parsed = PodSpecs.read(json, null);
            rules.accept(parsed.pod());
            note(parsed, json, path);
            return parsed.pod();
        } catch (ValidationFailure e) {
            throw e.below(path);
        }
    }

    private AppUpdate app(JsonNode json, @Nullable PathId id, PathId base, Kind kind, String path) {
        Findings findings = new Findings();
        if (!(json instanceof ObjectNode object)) {
            ExpectedType.OBJECT.notMet(path, json, findings);
            findings.check();
            throw new IllegalStateException("checked above");
        }
        Findings legacy = new Findings();
        ObjectNode canonical = LegacyFields.translate(object, legacy);
        findings.addBelow(path, legacy);
        JsonFields fields = new JsonFields("App", canonical, path, findings);
        String given = fields.text("id");
        if (id == null && !fields.has("id")) {
            fields.missing("id");
        }
        PathId app = id != null ? id : PathId.parse(given == null ? "" : given).resolve(base);
        place(app, json, path);
        AppBuilder unused = AppReader.read(fields, app);
        fields.done();
        findings.check();
        unknown.addAll(findings.unknown());
        ObjectNode known = fields.knownFields();
        known.remove("id");
        known.remove(AppReader.SHOWN_ONLY);
        List<ValidationFailure.Violation> broken = new ArrayList<>(findings.broken());
        if (kind == Kind.WHOLE) {
            known.remove(List.of("version", "versionInfo"));
        } else if (known.has("version") && known.size() > 1) {
            broken.add(new ValidationFailure.Violation(
                    "/", "The 'version' field may only be combined with the 'id' field."));
        } else {
            known.remove("versionInfo");
        }
        if (!broken.isEmpty()) {
            throw ValidationFailure.notValid(broken);
        }
        if (kind == Kind.PARTIAL && !known.has("version")) {
            REMOVED_BY_NULL.stream().filter(name -> json.path(name).isNull()).forEach(known::putNull);
        }
        if (additions != null) {
            kept(additions.keepInApp(app, json, known, kind));
        }
        if (kind == Kind.WHOLE) {
            LegacyFields.dropHostMappings(known)
                    .ifPresent(remark ->
                            remarks.add(Warning.ineffective(app, "/container/portMappings", app + ": " + remark)));
        }
        AppUpdate update = new AppUpdate(app, known);
        boolean oneOfSeveral = path.startsWith("("); // later errors cannot name the position in the list
        if (kind == Kind.WHOLE && (oneOfSeveral || known.has("container") || known.has("networks"))) {
            checkAlone(update, path, findings.unknown());
        }
        return update;
    }

    /**
     * Checks the rules of the definition itself now. The caller then refuses features that this cluster does not
     * support, such as images. In the other order, mistakes in such definitions would not be reported.
     */
    private static void checkAlone(AppUpdate update, String path, List<UnknownField> unknown) {
        try {
            AppDefinition unused = AppSpecs.apply(update, null, false);
        } catch (ValidationFailure e) {
            Findings findings = new Findings();
            findings.addBelow(path, Findings.of(e.violations()));
            unknown.stream()
                    .filter(field -> field.nearest() != null)
                    .forEach(field -> findings.broken(field.path(), "did you mean '" + field.nearest() + "'?"));
            throw ValidationFailure.notValid(findings.broken());
        }
    }

    /**
     * Reads a group with everything in it. Relative ids start at the enclosing group.
     *
     * @param id the id in the path of the request, or null
     */
    public GroupUpdate group(JsonNode json, @Nullable PathId id) {
        return group(json, id, PathId.ROOT, "");
    }

    private GroupUpdate group(JsonNode json, @Nullable PathId id, PathId base, String path) {
        Findings findings = new Findings();
        JsonFields fields = new JsonFields("Group", json, path, findings);
        fields.ignore(List.of("pods"));
        String given = fields.text("id");
        if (id == null && !fields.has("id")) {
            fields.missing("id");
        }
        PathId group =
                id != null ? id : PathId.parse(given == null ? "" : given).resolve(base);
        if (!json.path("pods").isEmpty() && !json.has("version")) { // one that was read has its pods already
            remarks.add(Warning.ineffective(
                    group,
                    "/pods",
                    "the pods of " + group + " are ignored, as in Marathon; use 'slipway deploy -f' for this file"));
        }
        place(group, json, path);
        List<JsonNode> apps = nodes(fields, "apps");
        List<JsonNode> groups = nodes(fields, "groups");
        TreeSet<PathId> dependencies = new TreeSet<>();
        fields.texts("dependencies")
                .forEach(text -> dependencies.add(PathId.parse(text).resolve(group)));
        boolean hasDependencies = fields.has("dependencies");
        Double scaleBy = fields.number("scaleBy");
        if (scaleBy != null && (scaleBy < 0 || scaleBy.isNaN())) {
            fields.wrong("scaleBy", "is less than 0");
        }
        GroupUpdate frame =
                new GroupUpdate(group, null, null, null, scaleBy, fields.time("version"), fields.flag("enforceRole"));
        fields.done();
        findings.check();
        unknown.addAll(findings.unknown());
        return new GroupUpdate(
                group,
                fields.has("apps") ? children(apps, group, path) : null,
                fields.has("groups") ? childGroups(groups, group, path) : null,
                hasDependencies ? dependencies : null,
                scaleBy,
                frame.version(),
                frame.enforceRole());
    }

    private List<AppUpdate> children(List<JsonNode> apps, PathId group, String path) {
        List<AppUpdate> updates = new ArrayList<>();
        for (int i = 0; i < apps.size(); i++) {
            updates.add(app(apps.get(i), null, group, Kind.WHOLE, path + "/apps(" + i + ")"));
        }
        return updates;
    }

    private List<GroupUpdate> childGroups(List<JsonNode> groups, PathId group, String path) {
        List<GroupUpdate> updates = new ArrayList<>();
        for (int i = 0; i < groups.size(); i++) {
            updates.add(group(groups.get(i), null, group, path + "/groups(" + i + ")"));
        }
        return updates;
    }

    /** Notes the place and the unknown fields of a pod that was read from {@code json}. */
    public void note(PodSpecs.Parsed pod, JsonNode json, String path) {
        unknown.addAll(pod.unknown());
        place(pod.pod().id(), json, path);
    }

    /** Notes where an app, a pod or a group is, and whether its id is written with a gap. */
    private void place(PathId id, JsonNode json, String path) {
        places.put(id.toString(), list + path);
        JsonNode written = json.path("id");
        if (written.isTextual() && !written.asText().isEmpty()) {
            WrittenId.emptyPart(written.asText())
                    .ifPresent(why -> remarks.add(Warning.ineffective("", list + path + "/id", why)));
        }
    }

    private void kept(List<String> warnings) {
        remarks.addAll(Warning.all(WarningCode.OTHER, warnings));
    }

    private static List<JsonNode> nodes(JsonFields fields, String name) {
        return fields.list(name, (node, at) -> node);
    }
}
