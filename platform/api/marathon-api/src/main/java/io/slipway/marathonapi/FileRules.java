package io.slipway.marathonapi;

import io.slipway.marathonapi.ValidationFailure.Violation;
import io.slipway.runtime.text.EscapedText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The rules for the config files of an app, or of one container of a pod.
 *
 * @param volumes the paths of its volumes
 * @param secrets the names of its secrets
 */
record FileRules(
        boolean hasImage,
        List<String> volumes,
        Set<String> secrets,
        Map<String, EnvValue> env,
        List<Violation> violations) {

    private static final Pattern OWNER = Pattern.compile("\\w[\\w.-]{0,31}(:\\w[\\w.-]{0,31})?");
    private static final Pattern OF_AGENT = Pattern.compile("(std(out|err)(\\..*)?|\\.secrets)(/.*)?");
    private static final int PATH_MAX = 1024;

    static void check(AppDefinition app, Layout layout, List<Violation> violations) {
        Container container = app.container();
        List<String> volumes = container == null
                ? List.of()
                : container.volumes().stream().map(Volume::containerPath).toList();
        new FileRules(!app.images().isEmpty(), volumes, app.secrets().keySet(), app.env(), violations)
                .all(layout.task() + "/files", app.files());
    }

    static void check(PodDefinition pod, PodContainer container, String at, List<Violation> violations) {
        List<String> volumes =
                container.mounts().stream().map(PodContainer.Mount::path).toList();
        Map<String, EnvValue> env = new HashMap<>(pod.environment());
        env.putAll(container.environment());
        new FileRules(container.image() != null, volumes, pod.secrets().keySet(), env, violations)
                .all(at + "/files", container.options().added().files());
    }

    private void add(String at, String message) {
        violations.add(new Violation(at, message));
    }

    private void all(String list, List<ConfigFile> files) {
        if (files.size() > ConfigFile.MAX_FILES) {
            add(
                    list,
                    "has " + files.size() + " files; the limit is " + ConfigFile.MAX_FILES
                            + ". Put them into the image, or fetch an archive");
            return;
        }
        long bytes = 0;
        for (int i = 0; i < files.size(); i++) {
            ConfigFile file = files.get(i);
            String at = list + "(" + i + ")/";
            pathProblem(file.path(), files.subList(0, i))
                    .ifPresent(problem -> add(at + "path", "'" + EscapedText.line(file.path()) + "' " + problem));
            access(at, file);
            references(at + file.source().field(), file);
            try {
                bytes += file.bytes().length;
            } catch (IllegalArgumentException e) {
                add(at + "base64", "is not base64; for text use content");
            }
        }
        if (bytes > ConfigFile.MAX_BYTES) {
            add(
                    list,
                    "have " + bytes + " bytes together; the limit is " + ConfigFile.MAX_BYTES
                            + ". Put large files into the image, or fetch them");
        }
    }

    private Optional<String> pathProblem(String path, List<ConfigFile> earlier) {
        boolean absolute = path.startsWith("/");
        if (path.length() > PATH_MAX
                || Stream.of(path.substring(absolute ? 1 : 0).split("/", -1))
                        .anyMatch(name -> name.matches("\\.{0,2}"))) {
            return Optional.of("is not the path of a file; expected one like conf/app.ini, without . and .. as parts");
        }
        if (absolute && !hasImage) {
            return Optional.of("needs an image; without one, use a path in the sandbox such as conf/app.ini");
        }
        if (OF_AGENT.matcher(path).matches()) {
            return Optional.of("is written by the agent; choose another name");
        }
        for (String volume : volumes) {
            // An engine mounts a file over the content of a volume. In the sandbox it would be written into it.
            if (isWithin(volume, path) || (!absolute && isWithin(path, volume))) {
                return Optional.of("collides with the volume '" + volume + "'; choose another path");
            }
        }
        return earlier.stream()
                .filter(other -> isWithin(other.path(), path) || isWithin(path, other.path()))
                .findFirst()
                .map(other -> "collides with the file '" + other.path() + "'; keep one of them");
    }

    private static boolean isWithin(String path, String folder) {
        return (path + "/").startsWith(folder.endsWith("/") ? folder : folder + "/");
    }

    private void access(String at, ConfigFile file) {
        if (file.mode() != null && !file.mode().matches("0?[0-7]{3}")) {
            add(at + "mode", "is '" + file.mode() + "'; expected octal digits from 0000 to 0777, such as 0644");
        }
        if (file.owner() != null && !OWNER.matcher(file.owner()).matches()) {
            add(at + "owner", "is '" + file.owner() + "'; expected user or user:group, such as nginx or 101:101");
        } else if (file.owner() != null && !file.path().startsWith("/")) {
            add(at + "owner", "needs an absolute path in an image: files in the sandbox belong to the task's user");
        }
    }

    private void references(String at, ConfigFile file) {
        file.secrets().stream()
                .filter(name -> !secrets.contains(name))
                .findFirst()
                .ifPresent(
                        name -> add(at, "references an undefined secret '" + name + "'; add it to the field secrets"));
        for (String name : file.placeholders("env")) {
            if (env.get(name) instanceof EnvValue.Secret secret) {
                add(at, "the variable " + name + " is a secret; write {{secret." + secret.name() + "}}");
            }
        }
    }
}
