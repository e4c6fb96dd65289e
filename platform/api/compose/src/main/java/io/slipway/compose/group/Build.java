package io.slipway.compose.group;

import io.slipway.compose.file.Notes;
import io.slipway.compose.file.Project;
import io.slipway.compose.file.Quantities;
import io.slipway.yaml.Place;
import io.slipway.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * How the image of a service is built.
 *
 * @param repository such as {@code shop/api}
 * @param tags the names that the file gives the image
 * @param arguments of {@code docker build}, with the context last
 * @param input the standard input of that command
 * @param environment the variables that its secrets come from
 * @param ports those that its Dockerfile tells
 */
public record Build(
        Place place,
        String repository,
        List<String> tags,
        List<String> arguments,
        String input,
        Map<String, String> environment,
        List<String> ports) {
    private static final Pattern INSTRUCTION = Pattern.compile("(?im)^\\h*(FROM|EXPOSE)\\h+(?:--\\S+\\h+)*(.*)");

    static Build of(Service service, Project project, Notes notes) {
        Yaml build = service.get("build");
        notes.others(
                build,
                "context dockerfile dockerfile_inline args labels additional_contexts ssh target network shm_size"
                        + " cache_from cache_to extra_hosts platforms no_cache pull secrets tags",
                "isolation provenance sbom ulimits");
        List<String> arguments = options(build);
        if (service.has("platform") && !build.has("platforms")) {
            arguments.add("--platform=" + service.get("platform").text());
        }
        Map<String, String> environment = new HashMap<>();
        for (Yaml grant : build.get("secrets").items()) {
            notes.others(grant, "source target", "uid gid mode");
            Yaml secret = project.declared("secrets", grant.get("source"));
            String variable = secret.get("environment").text();
            arguments.add("--secret=id="
                    + grant.get("target").text(grant.get("source").text())
                    + (variable.isEmpty() ? ",src=" + secret.get("file").text() : ",env=" + variable));
            Optional.ofNullable(project.variables().get(variable)).ifPresent(value -> environment.put(variable, value));
        }
        String context = build.get("context").text();
        String input = build.get("dockerfile_inline").text();
        String file = input.isEmpty() ? build.get("dockerfile").text("Dockerfile") : "-";
        String instructions = input;
        if (input.isEmpty() && context.startsWith("/")) {
            Path usual = Path.of(context).resolve(file);
            Path lower = Path.of(context, "dockerfile");
            Path found = !build.has("dockerfile") && !Files.exists(usual) && Files.exists(lower) ? lower : usual;
            file = found.toString();
            instructions = LocalFiles.skim(found);
        }
        arguments.addAll(List.of("--file=" + file, context));
        List<String> tags = new ArrayList<>(build.get("tags").texts());
        if (service.has("image")) {
            tags.add(0, service.get("image").text());
        }
        return new Build(
                build.place(), service.id().substring(1), tags, arguments, input, environment, exposed(instructions));
    }

    /** The platforms that the file asks for, separated by commas. */
    public Optional<String> platforms() {
        return arguments.stream()
                .filter(one -> one.startsWith("--platform="))
                .map(one -> one.split("=", 2)[1])
                .findFirst();
    }

    private static List<String> options(Yaml build) {
        List<String> options = new ArrayList<>();
        build.fields().forEach((name, value) -> {
            String option = "--" + name.replace('_', '-') + "=";
            switch (name) {
                case "target", "network", "shm_size" -> options.add(option + value.text());
                case "no_cache", "pull" -> options.add(option + Quantities.flag(value));
                case "cache_from", "cache_to" -> value.texts().forEach(one -> options.add(option + one));
                case "platforms" -> options.add("--platform=" + String.join(",", value.texts()));
                case "extra_hosts" -> value.texts().forEach(one -> options.add("--add-host=" + one.replace('=', ':')));
                case "args" -> addPairs(options, "--build-arg=", value);
                case "labels" -> addPairs(options, "--label=", value);
                case "ssh" -> addPairs(options, option, value);
                case "additional_contexts" -> addPairs(options, "--build-context=", value);
                default -> {}
            }
        });
        return options;
    }

    private static void addPairs(List<String> options, String option, Yaml pairs) {
        pairs.fields()
                .forEach((name, value) -> options.add(option + name + (value.isNull() ? "" : "=" + value.text())));
    }

    private static List<String> exposed(String dockerfile) {
        return INSTRUCTION
                .matcher(dockerfile)
                .results()
                .flatMap(line -> {
                    List<String> words = List.of(line.group(2).split("\\s+", -1));
                    return line.group(1).equalsIgnoreCase("FROM")
                            ? ImageFacts.byName(words.get(0)).ports().stream()
                            : words.stream().filter(word -> word.matches("[1-9][0-9]*(/tcp|/udp)?"));
                })
                .toList();
    }
}
