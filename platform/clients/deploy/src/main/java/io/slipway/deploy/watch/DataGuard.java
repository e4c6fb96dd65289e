package io.slipway.deploy.watch;

import io.slipway.client.ClientException;
import io.slipway.client.Packages;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Volumes.Volume;
import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.text.Format;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Every command that deletes data passes here before it asks. It lists the volumes at stake with the age of their last
 * backups, also when the question is answered by an option. If the masters cannot list them, the operation ends.
 *
 * @param notes gets the lines for the user
 */
public record DataGuard(SlipwayClient client, Instant now, Consumer<String> notes) {
    /** The volumes within a path or mounted there. */
    public List<Volume> volumes(String path) {
        return client.volumes().list(path, true).volumes();
    }

    /**
     * Names those that use the app, pod or group with this id, before it is removed.
     *
     * @return whether a package there has data in other services, which a wipe of the path leaves
     */
    public boolean removing(String path, boolean wipe) {
        List<String> elsewhere = usersAndData(path, false).elsewhere();
        lines(
                "These packages have data in other services, which only 'slipway package uninstall --wipe' deletes:",
                wipe ? elsewhere : List.of());
        return !elsewhere.isEmpty();
    }

    /**
     * The same for a package, with what a wipe does in other services. Returns whether it deletes something there.
     */
    public boolean uninstalling(String id, boolean wipe) {
        Packages.RemovalPlan plan = usersAndData(id, wipe);
        lines("This deletes in other services:", plan.deletes());
        lines("These stay:", plan.keeps());
        return !plan.deletes().isEmpty();
    }

    private Packages.RemovalPlan usersAndData(String path, boolean wipe) {
        try {
            Packages.RemovalPlan plan = client.packages().planRemoval(path, wipe);
            lines("These use " + path + ", and fail without it:", plan.usedBy());
            return plan;
        } catch (ClientException e) {
            if (e.status() != 403 && e.status() != 404) {
                throw e;
            }
            // The masters of the last release delete nothing in other services.
            return new Packages.RemovalPlan(List.of(), List.of(), List.of(), List.of());
        }
    }

    /** What the plan {@code configure} of a service would delete with these parameters. */
    public List<String> ofSettings(String service, Map<String, String> parameters) {
        try {
            return client.service(service).deletions(parameters);
        } catch (ClientException e) {
            if (e.status() != 404) {
                throw e;
            }
            return List.of(); // the nodes of the last release
        }
    }

    /** Prints nothing without lines. */
    public void lines(String heading, List<String> lines) {
        if (!lines.isEmpty()) {
            notes.accept(heading);
            lines.forEach(line -> notes.accept("  " + EscapedText.line(line)));
        }
    }

    /** For {@code --wipe} of the app, pod or group with this id. Returns the volumes that stay. */
    public List<Volume> wiping(String path, List<String> members) {
        Map<Boolean, List<Volume>> all = volumes(path).stream()
                .filter(one -> !one.kind().equals("host"))
                .collect(Collectors.partitioningBy(one -> isWiped(one, path, members)));
        List<Volume> wiped = all.getOrDefault(true, List.of());
        Map<Boolean, List<Volume>> rest = all.getOrDefault(false, List.of()).stream()
                .collect(Collectors.partitioningBy(one -> wiped.stream()
                        .anyMatch(other -> one.agentId().equals(other.agentId())
                                && one.id().matches(Pattern.quote(other.id()) + "@\\d{8}T.*"))));
        deleting(Stream.concat(wiped.stream(), rest.getOrDefault(true, List.of()).stream())
                .toList());
        if (wiped.stream().anyMatch(one -> one.lastBackup().isEmpty())) {
            notes.accept("Of the volumes without a backup, this is the only copy that Slipway knows of.");
        }
        List<Volume> staying = rest.getOrDefault(false, List.of());
        list("These stay, until 'slipway volume remove' deletes them:", staying);
        return staying;
    }

    /** The rule of the scheduler. */
    private static boolean isWiped(Volume volume, String path, List<String> members) {
        return volume.names().isEmpty()
                ? volume.instance().isPresent() && members.contains(volume.app())
                : volume.users().stream().allMatch(user -> (user + "/").startsWith(path + "/"));
    }

    /** Lists volumes that are deleted whole. */
    public void deleting(List<Volume> volumes) {
        list(
                "This deletes the data of:",
                volumes.stream().filter(one -> !one.kind().equals("host")).toList());
    }

    /** Says of which volumes of instances no other instance has a copy, and returns whether there are any. */
    public boolean onlyCopies(List<Volume> volumes) {
        List<String> lines = volumes.stream()
                .filter(one -> one.instance().isPresent() && !one.kind().equals("host"))
                .flatMap(one -> whyOnlyCopy(one.app(), one.instance().orElseThrow()).stream()
                        .map(reason -> "Instance " + one.instance().orElseThrow() + " of " + one.app()
                                + " may have the only copy of its data: " + EscapedText.line(reason) + "."))
                .distinct()
                .toList();
        lines.forEach(notes);
        return !lines.isEmpty();
    }

    private List<String> whyOnlyCopy(String app, long instance) {
        try {
            return client.service(app).whyOnlyCopy(instance);
        } catch (ClientException e) {
            if (e.status() != 404) {
                throw e;
            }
            return List.of("Slipway knows of no other copy"); // a pod, or an app that was removed
        }
    }

    /** Lists the volumes of a service that a part of its data is deleted from. */
    public void deletingFrom(String service) {
        list(
                "The data is in:",
                volumes(service).stream()
                        .filter(one -> one.state().equals("in-use"))
                        .toList());
    }

    /** The volumes on record of the node with this id. */
    public List<Volume> onNode(String agentId) {
        return volumes("/").stream()
                .filter(one -> one.agentId().equals(agentId) && one.isRecorded())
                .toList();
    }

    /** Lists what the cluster loses with a node, and returns it. */
    public List<Volume> losingNode(String agentId) {
        List<Volume> lost = onNode(agentId);
        list("The cluster loses these with the node. Their users wait until each is restored or removed:", lost);
        onlyCopies(lost);
        return lost;
    }

    /** Prints nothing without volumes. */
    public void list(String heading, List<Volume> volumes) {
        if (!volumes.isEmpty()) {
            notes.accept(heading);
            volumes.forEach(one -> notes.accept("  "
                    + (one.kind().equals("host") ? one.path() + " of " + one.app() : one.title()) + " on " + one.host()
                    + one.usedBytes().map(used -> ", " + bytes(used)).orElse("") + ", " + backup(one, now)));
        }
    }

    /** The age of a volume's last good backup. */
    public static String backup(Volume volume, Instant now) {
        return "last backup: "
                + volume.lastBackup()
                        .map(time -> Format.duration(Duration.between(time, now)) + " ago")
                        .orElse("none");
    }

    /** A size for people. */
    public static String bytes(long bytes) {
        return bytes < 1 << 20 ? (bytes + 1023) / 1024 + " KiB" : Format.mebibytes(bytes / (double) (1 << 20));
    }
}
