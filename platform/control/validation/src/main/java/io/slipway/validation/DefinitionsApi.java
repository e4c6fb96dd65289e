package io.slipway.validation;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.client.ReleasePlan;
import io.slipway.definitions.comparison.ChangeSummary;
import io.slipway.definitions.comparison.Difference;
import io.slipway.definitions.comparison.FileDiff;
import io.slipway.http.HttpError;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.ParsedBody;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.http.paths.Tree;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * {@code /slipway/v1/definitions}: the reader and the comparison that the commands use. The answers depend only on the
 * requests, so they show nothing that the caller does not have. Thread-safe.
 */
public final class DefinitionsApi {
    private static final String PATH = "/slipway/v1/definitions";
    private static final long LINES_MAX = 20_000;

    private static final Routes<DefinitionsApi> ROUTES = Routes.of(
            Route.of(
                            "readDefinition",
                            "POST",
                            PATH + "/read",
                            Need.VIEW,
                            "Returns the long form and the findings of a file.")
                    .follower(Follower.HERE)
                    .shows(Shows.NO_DEFINITIONS)
                    .reads(FileReading.DefinitionFile.class)
                    .returns(200, FileReading.Reading.class)
                    .by((api, request, path) ->
                            answer(request, FileReading.DefinitionFile.class, file -> new FileReading(file).read())),
            Route.of(
                            "compareDefinitions",
                            "POST",
                            PATH + "/compare",
                            Need.VIEW,
                            "Returns the differences between definitions.")
                    .follower(Follower.HERE)
                    .shows(Shows.NO_DEFINITIONS)
                    .reads(DefinitionPairs.class)
                    .returns(200, Comparisons.class)
                    .by((api, request, path) -> answer(
                            request,
                            DefinitionPairs.class,
                            pairs -> new Comparisons(pairs.changes.stream()
                                    .map(DefinitionsApi::compare)
                                    .toList()))));

    /** What it serves. */
    public static final Component COMPONENT = Component.of("definitions", PATH).serves(ROUTES);

    private record DefinitionPairs(List<DefinitionPair> changes) {}

    /** A change in the plan of a release, or any two definitions. */
    private record DefinitionPair(
            Optional<String> id,
            Optional<String> action,
            List<String> reasons,
            @Tree("object") Optional<JsonNode> before,
            @Tree("object") Optional<JsonNode> after) {}

    private record Comparisons(List<Comparison> changes) {}

    /**
     * @param summary the line of {@code slipway deploy}
     * @param files the changed lines of config files
     */
    private record Comparison(String summary, List<ValueDifference> differences, List<String> files) {}

    private record ValueDifference(
            String path,
            @Tree("any") Optional<JsonNode> before,
            @Tree("any") Optional<JsonNode> after) {}

    private DefinitionsApi() {}

    /** Its handler. */
    public static HttpHandler handler() {
        return ROUTES.router(new DefinitionsApi()).onFailure(JsonException.class, HttpError::invalidBody);
    }

    private static <T> CompletableFuture<HttpResponse> answer(
            HttpRequest request, Class<T> type, Function<T, Record> work) {
        T body = JsonCodec.PLAIN.read(ParsedBody.take(request, JsonNode.class, Json::parse), type);
        return CompletableFuture.completedFuture(HttpResponse.json(200, JsonCodec.PLAIN.bytes(work.apply(body))));
    }

    private static Comparison compare(DefinitionPair pair) {
        ReleasePlan.AppChange change = new ReleasePlan.AppChange(
                pair.id.orElse(""),
                pair.action.orElse("none"),
                pair.reasons,
                Trees.value(pair.before),
                Trees.value(pair.after));
        FileDiff files = FileDiff.between(change.before(), change.after());
        return new Comparison(
                ChangeSummary.of(change),
                Difference.between(change.before(), change.after()).stream()
                        .map(one -> one.shown(true))
                        .map(one -> new ValueDifference(one.path(), Trees.tree(one.before()), Trees.tree(one.after())))
                        .toList(),
                files.size() > LINES_MAX
                        ? List.of("The files have more than " + LINES_MAX
                                + " lines; 'slipway deploy --dry-run' compares them.")
                        : files.lines(change.id()));
    }
}
