package io.slipway.agent.backup;

import io.slipway.agent.container.Container;
import io.slipway.agent.container.Exec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * A running task that has a volume. Its commands come from its own labels, so that a later definition cannot run one
 * beside the secrets of an earlier one.
 *
 * @param name of the task, which in a pod is that of its container
 */
public record VolumeUser(String name, Map<String, String> labels, Container container) {
    private static final int OUTPUT_KEPT = 8192;
    private static final int OUTPUT_SHOWN = 300;
    private static final Duration USUAL_LIMIT = Duration.ofHours(1);

    /** A command around a backup, or after its restore. */
    enum Hook {
        BEFORE,
        AFTER,
        RESTORE
    }

    /** Returns the command; empty if it has none. */
    String command(Hook hook) {
        return command(name, labels, hook);
    }

    private static String command(String name, Map<String, String> labels, Hook hook) {
        return labels.getOrDefault("SLIPWAY_BACKUP_CONTAINER", name).equals(name)
                ? labels.getOrDefault("SLIPWAY_BACKUP_" + hook, "").strip()
                : "";
    }

    /** Returns whether a task with this name and these labels can run the command that loads a dump. */
    public static boolean restores(String name, Map<String, String> labels) {
        return !command(name, labels, Hook.RESTORE).isEmpty();
    }

    /** Returns the paths to which these labels limit backups. */
    public static List<String> saved(Map<String, String> labels) {
        return Stream.of(labels.getOrDefault("SLIPWAY_BACKUP_ONLY", "").split(","))
                .map(path ->
                        Path.of(path.strip().replace('\0', ' ')).normalize().toString())
                .toList();
    }

    /** Loads a dump. Blocks, and fails unless the command ends with 0. */
    public void restore() throws IOException {
        String seconds = labels.getOrDefault("SLIPWAY_BACKUP_TIMEOUT", "");
        run(Hook.RESTORE, seconds.matches("[1-9]\\d{0,4}") ? Duration.ofSeconds(Long.parseLong(seconds)) : USUAL_LIMIT);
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
        Exec exec = new Exec(HookCommand.of(hook, command(hook)), null, null, (bytes, sizes) -> {}, (error, bytes) -> {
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
