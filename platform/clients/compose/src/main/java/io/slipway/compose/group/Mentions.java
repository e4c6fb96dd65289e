package io.slipway.compose.group;

import io.slipway.compose.file.Project;
import io.slipway.compose.file.Quantities;
import io.slipway.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ports at which services call each other, as far as their settings, files and sources tell. Compose needs no
 * declaration of them, but between agents only declared ports work.
 */
final class Mentions {
    private static final int FILES_MAX = 300;
    private static final Pattern SKIPPED =
            Pattern.compile("\\.(?!env).*|node_modules|vendor|venv|target|build|dist|tests?|logs?|data|.*\\.(md|log"
                    + "|lock)|.*compose.*\\.ya?ml");
    private static final Pattern HOST_VARIABLE = Pattern.compile("(?i)(host(name)?|server|addr(ess)?)$");

    private final Map<String, Set<Integer>> ports = new HashMap<>();
    private final Pattern address;

    Mentions(List<Service> services) {
        String names = services.stream()
                .flatMap(service -> service.names().stream())
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        address = Pattern.compile(
                "(?i)(?:(https?|wss?)://|(?<![\\w.-]))(" + names + ")(?::([1-9][0-9]{1,4}))?(?![\\w.:@-])");
        Set<String> sources = new HashSet<>();
        for (Service service : services) {
            Yaml environment = service.get("environment");
            environment.fields().forEach((name, value) -> {
                search(value.text());
                search(value.text() + ":"
                        + environment
                                .get(HOST_VARIABLE.matcher(name).replaceFirst("PORT"))
                                .text());
            });
            Stream.of("command", "entrypoint")
                    .forEach(field -> service.get(field).texts().forEach(this::search));
            sources.add(service.get("build", "context").text());
            service.get("volumes").items().stream()
                    .filter(mount -> Quantities.flag(mount.get(Project.OWN_PATH)))
                    .map(mount -> mount.get("source").text())
                    .forEach(sources::add);
        }
        if (services.size() > 1) {
            sources.stream()
                    .filter(source -> source.startsWith("/"))
                    .map(Path::of)
                    .forEach(this::searchFiles);
        }
    }

    private void searchFiles(Path top) {
        Predicate<Path> skipped = path -> !Files.isReadable(path)
                || Files.isSymbolicLink(path)
                || path.getNameCount() > top.getNameCount() + 10
                || String.valueOf(path.getFileName()).contains("Dockerfile")
                || SKIPPED.matcher(String.valueOf(path.getFileName())).matches();
        if (Files.isReadable(top)) {
            LocalFiles.below(top, skipped, FILES_MAX).forEach(file -> search(LocalFiles.skim(file)));
        }
    }

    /** Adds the addresses in a text. */
    void search(String text) {
        address.matcher(text)
                .results()
                .filter(found -> found.group(1) != null || found.group(3) != null)
                .forEach(found -> {
                    int port = found.group(3) != null
                            ? Integer.parseInt(found.group(3))
                            : found.group(1).matches("(?i)https|wss") ? 443 : 80;
                    if (port <= Character.MAX_VALUE) {
                        ports.computeIfAbsent(found.group(2).toLowerCase(Locale.ROOT), any -> new HashSet<>())
                                .add(port);
                    }
                });
    }

    List<String> of(Service service) {
        return service.names().stream()
                .flatMap(name -> ports.getOrDefault(name, Set.of()).stream())
                .map(String::valueOf)
                .toList();
    }
}
