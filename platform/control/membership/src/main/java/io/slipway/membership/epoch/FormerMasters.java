package io.slipway.membership.epoch;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpTransport;
import io.slipway.runtime.health.Problem;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Tells the masters of earlier epochs of the present one, and reports those that answer. Thread-safe. */
final class FormerMasters {
    private final Function<URI, HttpTransport> network;
    private final Set<String> asked = ConcurrentHashMap.newKeySet();
    private final Set<String> answering = ConcurrentHashMap.newKeySet();

    FormerMasters(Function<URI, HttpTransport> network) {
        this.network = network;
    }

    void tell(EpochRecord own) {
        HttpRequest notice = HttpRequest.get("/ping")
                .withHeaders(Headers.of(Epoch.HEADER, own.epoch().text()));
        for (String door : own.former()) {
            if (asked.add(door)) {
                var unused = network.apply(URI.create(door)).send(notice).whenComplete((answer, failure) -> {
                    if (failure == null
                            && answer.headers()
                                    .all(Fence.HEADER)
                                    .contains(own.epoch().lineage())) {
                        answering.add(door);
                    } else {
                        answering.remove(door);
                    }
                    asked.remove(door);
                });
            }
        }
    }

    List<Problem> problems(EpochRecord own) {
        return own.former().stream()
                .filter(answering::contains)
                .map(URI::create)
                .map(door -> Problem.warning(
                        "former-master",
                        door.getAuthority(),
                        "a master from before the restore runs at " + door + "; it is fenced, and refuses all requests",
                        "ssh " + door.getHost() + " sudo systemctl disable --now slipway-master"))
                .toList();
    }
}
