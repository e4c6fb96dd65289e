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
 * declaration of them, but without the container network only declared ports work.
 */
final class Mentions {
    private static final int FILES_MAX = 300;
    private static final Pattern SKIPPED =
            Pattern.compile("\\.(?!env).*|node_modules|vendor|venv|target|build|dist|tests?|logs?|data|.*\\.(md|log"
                    + "|lock)|.*compose.*\\.ya?ml");
    private static final Pattern HOST_VARIABLE = Pattern.compile("(?i)(host(name)?|server|addr(ess)?)$");

    private static final Pattern OWN_VARIABLE = Pattern.compile("((APP|HTTP|GRPC|SERVER|LISTEN)_)?PORT");
    private static final Pattern OWN_PORT = Pattern.compile(
            "(?:--port[= ]|(?:localhost|127\\.0\\.0\\.1|0\\.0\\.0\\.0|[ =]):)([1-9][0-9]{1,4})(?![\\w.])");
    /** Other numbers below 80 are versions, as in postgres:16. A new port would restart the service. */
    private static final Set<Integer> LOW_PORTS = Set.of(21, 22, 25, 53);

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
            service.get("build", "args").fields().values().forEach(value -> search(value.text()));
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
                    if (isLikely(port)) {
                        ports.computeIfAbsent(found.group(2).toLowerCase(Locale.ROOT), any -> new HashSet<>())
                                .add(port);
                    }
                });
    }

    private static boolean isLikely(int port) {
        return LOW_PORTS.contains(port) || (port >= 80 && port <= Character.MAX_VALUE);
    }

    List<String> of(Service service) {
        return Stream.concat(
                        service.names().stream().flatMap(name -> ports.getOrDefault(name, Set.of()).stream()),
                        own(service))
                .map(String::valueOf)
                .toList();
    }

    /** Those that it is told to listen at, or is checked at. */
    private static Stream<Integer> own(Service service) {
        String commands = Service.commandLine(service.yaml()) + " "
                + String.join(" ", service.get("healthcheck", "test").texts());
        return Stream.concat(
                        OWN_PORT.matcher(commands).results().map(found -> found.group(1)),
                        service.get("environment").fields().entrySet().stream()
                                .filter(variable ->
                                        OWN_VARIABLE.matcher(variable.getKey()).matches())
                                .map(variable -> variable.getValue().text()))
                .filter(text -> text.matches("[0-9]{2,5}"))
                .map(Integer::valueOf)
                .filter(Mentions::isLikely);
    }
}
