package io.slipway.agent.http;

import io.slipway.agent.fetch.JavaFetcher;
import io.slipway.agent.jdk.JdkRange;
import io.slipway.agent.jdk.Jdks;
import io.slipway.agent.jdk.MachineJdks;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.json.Json;
import io.slipway.runtime.jdk.JavaAdvice;
import io.slipway.runtime.jdk.JavaBuild;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * {@code /java?versions=11-17}: whether the agent has one of these versions or can fetch one. The response has a
 * {@code problem}, which is empty if so. The parameter {@code bundled} lists the archives that the masters have.
 */
public record JavaApi(MachineJdks machine, Optional<JavaFetcher> fetcher, Executor blocking) {
    /** Adds its route. */
    public void register(Router router) {
        router.on("GET", "/java", (request, path) -> CompletableFuture.supplyAsync(() -> answer(request), blocking));
    }

    private HttpResponse answer(HttpRequest request) {
        JdkRange range;
        try {
            range = JdkRange.parse(request.query().first("versions").orElse(""));
        } catch (IllegalArgumentException e) {
            return HttpResponse.message(400, "parameter versions: " + e.getMessage());
        }
        List<String> bundled =
                List.of(request.query().first("bundled").orElse("").split(","));
        return HttpResponse.json(200, Json.bytes(Json.object().put("problem", problem(range, bundled))));
    }

    private String problem(JdkRange range, List<String> bundled) {
        machine.refresh();
        Jdks jdks = machine.usable();
        if (jdks.all().stream().anyMatch(jdk -> range.contains(jdk.major()))) {
            return "";
        }
        String has = "has " + jdks.describe() + ", and ";
        List<Integer> majors = jdks.toFetch(range.toString());
        if (majors.isEmpty()) {
            return has + "only fetches the versions " + JavaBuild.MAJORS + ". On its machine, "
                    + JavaAdvice.forThisMachine().install(List.of(range.from())) + ", and restart the agent";
        }
        return fetcher.isEmpty()
                ? has + "its java-source is none. " + Jdks.remedy(majors)
                : fetcher.get().problem(majors, bundled).map(why -> has + why).orElse("");
    }
}
