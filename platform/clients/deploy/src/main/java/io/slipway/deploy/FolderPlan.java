package io.slipway.deploy;

import io.slipway.client.Capacity;
import io.slipway.client.json.Json;
import io.slipway.definitions.comparison.Difference;
import io.slipway.runtime.text.EscapedText;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What applying a folder does.
 *
 * @param entries the objects that change or could not be compared, in their order; then those that have left the files
 * @param unchanged the number of the other objects
 * @param forecast empty if nothing new would run, or the cluster cannot tell
 * @param previewLasts for a preview, the time after which it is removed
 */
public record FolderPlan(
        String name,
        String path,
        List<Entry> entries,
        int unchanged,
        Optional<Capacity.Forecast> forecast,
        Optional<Duration> previewLasts,
        List<String> warnings)
        implements Event.Result {
    /** What is done to an object. */
    public enum Action {
        /** It could not be compared, and is described as it was last applied. */
        NONE,
        /** It is as described, but not all tasks have that yet. */
        WAIT,
        CREATE,
        UPDATE,
        /** It has left the files, but stays, and remains on record. */
        KEEP,
        /** It has left the files and stays or is gone already, and leaves the records. */
        FORGET,
        REMOVE;

        private boolean isOfLeftover() {
            return compareTo(KEEP) >= 0;
        }
    }

    /**
     * One object.
     *
     * @param kind such as {@code app} or {@code secret}
     * @param file relative to the folder
     * @param compared false if it could not be read, so that the action follows from the last apply
     * @param restarts the apps and pods whose tasks are replaced
     * @param notes what the differences do not tell
     */
    public record Entry(
            String kind,
            String id,
            String file,
            Action action,
            boolean compared,
            List<Difference> differences,
            List<String> restarts,
            List<String> notes) {
        private Stream<String> lines() {
            String key = kind + " " + id;
            if (action.isOfLeftover()) {
                return action == Action.REMOVE
                        ? Stream.of("- " + key)
                        : notes.stream().map(why -> "  " + key + " has left the files: " + why);
            }
            String mark = action == Action.CREATE ? "+ " : action == Action.UPDATE ? "~ " : "  ";
            String effect = restarts.isEmpty()
                    ? ""
                    : restarts.equals(List.of(id)) ? ", restarts" : ", restarts " + String.join(", ", restarts);
            return Stream.concat(
                    Stream.of(mark + key + " (" + file + ")" + (action == Action.WAIT ? ", not rolled out yet" : "")
                            + effect),
                    Stream.concat(differences.stream().map(one -> one.inWords(action == Action.CREATE)), notes.stream())
                            .map(line -> "    " + line));
        }

        private Json json() {
            Json row = Json.object()
                    .with("kind", kind)
                    .with("id", id)
                    .with("file", file)
                    .with("action", action.name().toLowerCase(Locale.ROOT));
            return (action.isOfLeftover()
                            ? row
                            : row.with("compared", compared)
                                    .with(
                                            "differences",
                                            Json.array(differences.stream()
                                                    .map(Difference::json)
                                                    .toList()))
                                    .with("restarts", Json.texts(restarts)))
                    .with("notes", Json.texts(notes));
        }
    }

    /** Whether applying it does anything. */
    public boolean differs() {
        return Stream.of(Action.WAIT, Action.CREATE, Action.UPDATE, Action.REMOVE)
                .anyMatch(action -> count(action) > 0);
    }

    /** False only if the cluster says that its instances would not find room. */
    public boolean fits() {
        return forecast.map(Capacity.Forecast::fits).orElse(true);
    }

    /** The number of objects with this action. */
    public long count(Action action) {
        return entries.stream().filter(entry -> entry.action == action).count();
    }

    /** Such as {@code 2 to create, 0 to change, 0 to remove, 7 unchanged}. */
    public String summary(boolean done) {
        return count(Action.CREATE) + (done ? " created, " : " to create, ")
                + count(Action.UPDATE) + (done ? " changed, " : " to change, ")
                + count(Action.REMOVE) + (done ? " removed, " : " to remove, ")
                + unchanged + " unchanged"
                + (count(Action.WAIT) == 0 ? "" : ", " + count(Action.WAIT) + (done ? " rolled out" : " to roll out"))
                + (count(Action.NONE) == 0 ? "" : ", " + count(Action.NONE) + " not compared");
    }

    @Override
    public String text() {
        Stream<String> crowded = forecast.stream()
                .flatMap(all -> all.workloads().stream())
                .filter(fit -> !fit.fits() || !fit.preempts().isEmpty())
                .flatMap(fit -> fit.lines().stream());
        return Stream.concat(entries.stream().flatMap(Entry::lines), crowded)
                .map(EscapedText::line)
                .collect(Collectors.joining("\n"));
    }

    @Override
    public Json json() {
        return Json.object()
                .with("folder", Json.object().with("name", name).with("path", path))
                .with("differs", differs())
                .with("fits", fits())
                .with("objects", Json.array(entries.stream().map(Entry::json).toList()))
                .with("unchanged", unchanged)
                .with("placement", forecast.map(Capacity.Forecast::json).orElse(Json.NULL))
                .with("warnings", Json.texts(warnings));
    }
}
