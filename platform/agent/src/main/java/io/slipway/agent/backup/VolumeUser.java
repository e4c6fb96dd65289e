package io.slipway.agent.backup;

import io.slipway.agent.container.Container;
import io.slipway.agent.container.Exec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A running task that has a volume. Its commands come from its own labels, so that a later definition cannot run one
 * beside the secrets of an earlier one.
 *
 * @param name of the task, which in a pod is that of its container
 */
public record VolumeUser(String name, Map<String, String> labels, Container container) {
    private static final int OUTPUT_KEPT = 8192;
    private static final int OUTPUT_SHOWN = 300;

    /** A command around a backup. */
    enum Hook {
        BEFORE,
        AFTER
    }

    /** Returns the command; empty if it has none. */
    String command(Hook hook) {
        return labels.getOrDefault("SLIPWAY_BACKUP_CONTAINER", name).equals(name)
                ? labels.getOrDefault("SLIPWAY_BACKUP_" + hook, "").strip()
                : "";
    }

    /** Returns one task for each pair of commands. */
    static List<VolumeUser> withCommands(List<VolumeUser> all) {
        Set<List<String>> seen = new HashSet<>(Set.of(List.of("", "")));
        return all.stream()
                .filter(one -> seen.add(List.of(one.command(Hook.BEFORE), one.command(Hook.AFTER))))
                .toList();
    }

    /** Blocks, and fails unless the command ends with 0. */
    void run(Hook hook, Duration limit) throws IOException {
        if (command(hook).isEmpty()) {
            return;
        }
        String what = "the command backup." + hook.name().toLowerCase(Locale.ROOT);
        AtomicReference<String> errors = new AtomicReference<>("");
        Exec exec =
                new Exec(List.of("/bin/sh", "-c", command(hook)), null, null, (bytes, sizes) -> {}, (error, bytes) -> {
                    if (error) {
                        errors.updateAndGet(text -> end(text + new String(bytes, StandardCharsets.UTF_8), OUTPUT_KEPT));
                    }
                });
        int code = TimeLimit.of(
                limit,
                what + " took more than " + limit.toSeconds() + " s; raise backup.timeout",
                () -> container.exec(exec));
        if (code != 0) {
            String text = String.valueOf(errors.get());
            for (String secret : container.secrets().values()) {
                text = secret.isBlank() ? text : text.replace(secret.strip(), "***");
            }
            text = end(text.strip().replaceAll("\\p{Cntrl}+", " "), OUTPUT_SHOWN);
            throw new IOException(what + " has ended with " + code + (text.isEmpty() ? "" : ": " + text));
        }
    }

    private static String end(String text, int length) {
        return text.substring(Math.max(0, text.length() - length));
    }
}
