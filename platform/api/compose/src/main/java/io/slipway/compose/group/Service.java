package io.slipway.compose.group;

import io.slipway.compose.file.Notes;
import io.slipway.compose.file.Project;
import io.slipway.compose.file.Quantities;
import io.slipway.yaml.Yaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A service with what the rest of the project says about it.
 *
 * @param id that of its app or job
 * @param isJob whether it runs once in each release
 * @param names those by which other services reach it
 * @param needs the names of the services that it waits for
 */
record Service(String name, String id, Yaml yaml, boolean isJob, Set<String> names, Set<String> needs) {
    static final String EXTENSION = Notes.EXTENSION;
    static final String HEALTHY = "service_healthy";
    static final String COMPLETED = "service_completed_successfully";

    /** All services, each after those that it needs. */
    static List<Service> allOf(Project project, Target target, Notes notes) {
        Set<String> jobs = notes.attempt(() -> OneShots.of(project, target, notes), Set::of);
        Map<String, Service> waiting = new LinkedHashMap<>();
        project.services().forEach((name, yaml) -> {
            String id = id(target, name, yaml);
            Service other = waiting.put(
                    id,
                    new Service(
                            name,
                            id,
                            yaml,
                            jobs.contains(name),
                            notes.attempt(() -> names(project, name, yaml), () -> Set.of(name)),
                            notes.attempt(() -> needs(project, yaml, notes), Set::of)));
            if (other != null || !name.matches("[\\w.-]+") || id.endsWith("/")) {
                notes.fail(yaml.wrong(
                        other == null
                                ? "'" + name + "' is not a name for a service; use letters, digits and -"
                                : "'" + name + "' and '" + other.name + "' would both be " + id + "; rename one"));
            }
        });
        Map<String, Service> ordered = new LinkedHashMap<>();
        while (!waiting.isEmpty()) {
            Service next = waiting.values().stream()
                    .filter(one -> ordered.keySet().containsAll(one.needs))
                    .findFirst()
                    .orElse(null);
            if (next == null) {
                String names = waiting.values().stream().map(Service::name).collect(Collectors.joining(", "));
                notes.fail(waiting.values()
                        .iterator()
                        .next()
                        .get("depends_on")
                        .wrong("the dependencies of " + names + " form a circle; remove one"));
                waiting.values().forEach(one -> ordered.put(one.name, one));
                break;
            }
            ordered.put(next.name, next);
            waiting.remove(next.id);
        }
        return List.copyOf(ordered.values());
    }

    static String id(Target target, String name, Yaml yaml) {
        return target.group() + "/" + Ids.ofApp(yaml.get(EXTENSION, "id").text(name));
    }

    /** Whether another service waits for this condition of it. */
    static boolean isAwaited(Project project, String name, String condition) {
        return project.services().values().stream()
                .anyMatch(other ->
                        other.get("depends_on", name, "condition").text().equals(condition));
    }

    /** Its entry point and command, to search them for hints. */
    static String commandLine(Yaml service) {
        return Stream.of("entrypoint", "command")
                .flatMap(field -> service.get(field).texts().stream())
                .collect(Collectors.joining(" "));
    }

    private static Set<String> names(Project project, String name, Yaml yaml) {
        List<String> names = new ArrayList<>(List.of(
                name,
                yaml.get("container_name").text(name),
                yaml.get("hostname").text(name)));
        yaml.get("networks")
                .fields()
                .values()
                .forEach(network -> names.addAll(network.get("aliases").texts()));
        project.services().values().stream()
                .flatMap(other -> other.get("links").texts().stream())
                .filter(link -> link.startsWith(name + ":"))
                .forEach(link -> names.add(link.substring(name.length() + 1)));
        return names.stream()
                .map(one -> one.toLowerCase(Locale.ROOT))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static Set<String> needs(Project project, Yaml yaml, Notes notes) {
        Map<String, Yaml> needs = new TreeMap<>();
        yaml.get("links").items().forEach(link -> needs.put(link.text().split(":", 2)[0], link));
        yaml.get("depends_on").fields().forEach((name, how) -> {
            Yaml condition = how.get("condition");
            if (!List.of("service_started", HEALTHY, COMPLETED).contains(condition.text())) {
                notes.fail(condition.wrong(
                        "'" + condition.text() + "' is not service_started, " + HEALTHY + " or " + COMPLETED));
            }
            if (project.services().containsKey(name) || !how.has("required") || Quantities.flag(how.get("required"))) {
                needs.put(name, how);
            }
        });
        needs.forEach((name, at) -> {
            if (!project.services().containsKey(name)) {
                notes.fail(at.wrong("there is no service '" + name + "'; add it, or choose its --profile"
                        + Notes.nearest(name, project.services().keySet())));
            }
        });
        needs.keySet().retainAll(project.services().keySet());
        return needs.keySet();
    }

    Yaml get(String... path) {
        return yaml.get(path);
    }

    boolean has(String field) {
        return yaml.has(field);
    }

    /** Null if the file gives no number. */
    Yaml replicas() {
        return has("scale") ? get("scale") : get("deploy", "replicas");
    }

    boolean isSingle() {
        return !isJob && Quantities.count(replicas(), 1) <= 1;
    }
}
