package io.slipway.installer.patch;

import io.slipway.client.json.Json;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.state.StateFolder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** How far a patch is, saved in the installer's state at each change. Used by one thread. */
final class PatchJournal {
    private static final String FILE = "patch";

    private final StateFolder state;
    private final String order;
    private final Set<String> done = new TreeSet<>();
    private final Map<String, Turn> begun = new TreeMap<>();

    /** The last thing that is complete on a host. The names are stored. */
    enum Stage {
        BEGUN,
        DRAINED,
        PATCHED
    }

    /**
     * A host that was taken out of use.
     *
     * @param attempt names one run of the command there
     * @param activates whether its agent got tasks before, and so gets them afterwards
     * @param serving how many instances of its apps and pods served in the cluster before, by id
     * @param services the apps whose nodes there have to catch up afterwards
     */
    record Turn(Stage stage, String attempt, boolean activates, Map<String, Integer> serving, List<String> services) {
        Turn at(Stage next) {
            return new Turn(next, attempt, activates, serving, services);
        }

        /** The command has to run again. */
        Turn again(String next) {
            return new Turn(stage == Stage.PATCHED ? Stage.DRAINED : stage, next, activates, serving, services);
        }

        private Json json() {
            Map<String, Json> counts = new TreeMap<>();
            serving.forEach((id, count) -> counts.put(id, Json.of(count)));
            return Json.object()
                    .with("stage", stage.name())
                    .with("attempt", attempt)
                    .with("activates", activates)
                    .with("serving", Json.object(counts))
                    .with("services", Json.texts(services));
        }

        private static Turn of(Json json) {
            Map<String, Integer> counts = new TreeMap<>();
            json.get("serving").fields().forEach((id, count) -> counts.put(id, (int) count.number(0)));
            return new Turn(
                    Stage.valueOf(json.get("stage").text("")),
                    json.get("attempt").text(""),
                    json.get("activates").flag(false),
                    counts,
                    json.get("services").texts());
        }
    }

    /** Continues the same order. Another one starts anew, but still knows the hosts that are out of use. */
    PatchJournal(StateFolder state, String order, boolean restart, Supplier<String> attempts) {
        this.state = state;
        this.order = order;
        Json saved = state.read(FILE).map(Json::parse).orElse(Json.object());
        boolean continues = !restart && saved.get("order").text("").equals(order);
        if (continues) {
            done.addAll(saved.get("done").texts());
        }
        saved.get("begun")
                .fields()
                .forEach((host, turn) -> begun.put(
                        host, continues ? Turn.of(turn) : Turn.of(turn).again(attempts.get())));
    }

    boolean isDone(HostSpec host) {
        return done.contains(host.address());
    }

    Optional<Turn> turn(HostSpec host) {
        return Optional.ofNullable(begun.get(host.address()));
    }

    void put(HostSpec host, Turn turn) {
        begun.put(host.address(), turn);
        save();
    }

    /** The host is in use again, without the patch. */
    void cancel(HostSpec host) {
        begun.remove(host.address());
        save();
    }

    void complete(HostSpec host) {
        done.add(host.address());
        cancel(host);
    }

    /** These hosts are patched, so that the same order is a new patch for them next time. */
    void finish(List<HostSpec> hosts) {
        hosts.forEach(host -> done.remove(host.address()));
        save();
    }

    private void save() {
        Map<String, Json> turns = new TreeMap<>();
        begun.forEach((host, turn) -> turns.put(host, turn.json()));
        state.write(
                FILE,
                Json.object()
                        .with("order", order)
                        .with("done", Json.texts(List.copyOf(done)))
                        .with("begun", Json.object(turns))
                        .pretty());
    }
}
