package io.slipway.scheduler.launch;

import io.slipway.marathonapi.ConfigFile;
import io.slipway.mesosapi.TaskFile;
import io.slipway.mesosapi.TaskFile.Kind;
import io.slipway.mesosapi.TaskFile.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;

/** Converts config files to the files of tasks. They name secrets by their paths; the agent fills them in. Pure. */
final class TaskFiles {

    private TaskFiles() {}

    /** @param secrets the sources of secrets by name */
    static List<TaskFile> of(List<ConfigFile> files, Map<String, String> secrets) {
        return files.stream()
                .map(file -> new TaskFile(file.path(), parts(file, secrets), file.permissions(), file.owner()))
                .toList();
    }

    private static List<Part> parts(ConfigFile file, Map<String, String> secrets) {
        return switch (file.source()) {
            case CONTENT -> List.of(new Part(Kind.TEXT, file.value()));
            case BASE64 -> List.of(new Part(Kind.BASE64, file.value()));
            case SECRET -> List.of(secret(file.value(), secrets));
            case TEMPLATE -> split(file.value(), secrets);
        };
    }

    private static List<Part> split(String template, Map<String, String> secrets) {
        List<Part> parts = new ArrayList<>();
        Matcher found = ConfigFile.PLACEHOLDER.matcher(template);
        int from = 0;
        while (found.find()) {
            parts.add(new Part(Kind.TEXT, template.substring(from, found.start())));
            String name = found.group(2);
            parts.add(found.group(1).equals("secret") ? secret(name, secrets) : new Part(Kind.VARIABLE, name));
            from = found.end();
        }
        parts.add(new Part(Kind.TEXT, template.substring(from)));
        return parts;
    }

    private static Part secret(String name, Map<String, String> secrets) {
        return new Part(Kind.SECRET, Objects.requireNonNull(secrets.get(name), name));
    }
}
