package io.slipway.agent.task;

import io.slipway.agent.container.ContainerSpec;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Puts secrets into the variables and arguments of a container, such as a password into a URL. The placeholder
 * <code>{{secret.NAME}}</code> stands for the value of the secret variable {@code NAME}. Pure.
 */
final class FilledSecrets {
    /** The label with which a task asks for this. */
    static final String LABEL = "SLIPWAY_FILL_SECRETS";

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{secret\\.(\\w+)}}");

    private FilledSecrets() {}

    /**
     * The variables with a placeholder become secret too. A process is left alone: its command is written to disk.
     */
    static ContainerSpec in(ContainerSpec spec, Map<String, String> labels) {
        if (spec.image() == null || !"true".equals(labels.get(LABEL))) {
            return spec;
        }
        Map<String, String> environment = new LinkedHashMap<>(spec.environment());
        Set<String> secrets = new HashSet<>(spec.secrets());
        spec.environment().forEach((name, value) -> {
            if (PLACEHOLDER.matcher(value).find() && secrets.add(name)) {
                environment.put(name, fill(value, spec));
            }
        });
        return new ContainerSpec(
                spec.id(),
                spec.records(),
                spec.sandbox(),
                spec.folders(),
                spec.command().stream().map(word -> fill(word, spec)).toList(),
                environment,
                spec.user(),
                spec.limits(),
                secrets,
                spec.image(),
                spec.terminal(),
                spec.confinement(),
                spec.builds());
    }

    private static String fill(String text, ContainerSpec spec) {
        return PLACEHOLDER
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        spec.secrets().contains(found.group(1))
                                ? spec.environment().getOrDefault(found.group(1), found.group())
                                : found.group()));
    }
}
