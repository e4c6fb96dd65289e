package io.slipway.membership.epoch;

import io.slipway.http.Headers;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The highest epoch of each lineage that an agent has served. The agent names them in every request, and a master of an
 * earlier epoch refuses it. Thread-safe.
 */
public final class KnownEpochs {
    private static final String FILE = "epochs";
    private static final int LINEAGES_MAX = 4;

    private final EpochFiles files;
    private volatile List<Epoch> known;
    private boolean saved = true;

    /** Reads what was saved. */
    public KnownEpochs(EpochFiles files) {
        this.files = files;
        this.known = files.read(FILE)
                .orElse("")
                .lines()
                .flatMap(line -> Epoch.parse(line).stream())
                .toList();
    }

    /** The headers of a request, with these epochs and no others. */
    public Headers addTo(Headers headers) {
        Headers named = headers.without(Epoch.HEADER::equalsIgnoreCase);
        for (Epoch epoch : known) {
            named = named.with(Epoch.HEADER, epoch.text());
        }
        return named;
    }

    /** Takes the epoch from the answer of a master that has registered the agent, unless it is an earlier one. */
    public synchronized void learn(Headers answer) {
        List<Epoch> before = known;
        Epoch told = answer.first(Epoch.HEADER).flatMap(Epoch::parse).orElse(null);
        if (told == null || (saved && before.contains(told)) || before.stream().anyMatch(one -> one.replaces(told))) {
            return;
        }
        known = Stream.concat(
                        Stream.of(told),
                        before.stream().filter(one -> !one.lineage().equals(told.lineage())))
                .limit(LINEAGES_MAX)
                .toList();
        saved = files.write(FILE, known.stream().map(Epoch::text).collect(Collectors.joining("\n")));
    }
}
