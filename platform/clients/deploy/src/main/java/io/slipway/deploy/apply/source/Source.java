package io.slipway.deploy.apply.source;

import io.slipway.client.ReleasePlan;
import io.slipway.client.json.Json;
import io.slipway.definitions.file.References;
import io.slipway.definitions.translation.Member;
import io.slipway.runtime.codes.WarningCode;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All that a folder describes.
 *
 * @param head the field {@code folder}
 */
public record Source(Json head, List<Declared> objects, Map<String, String> variables) {

    /** Tells it from other folders with the same path. */
    public String name() {
        return head.get("name").text("");
    }

    /** All its objects are at or below it. */
    public String path() {
        return Member.resolved("/", head.get("path").text("/"));
    }

    /** Whether a path is another one, or lies below it. */
    public static boolean isWithin(String path, String other) {
        return other.equals("/") || (path + "/").startsWith(other + "/");
    }

    /** Whether a warning of the cluster is about the lack of something that the folder brings. */
    public boolean resolves(ReleasePlan.CodedWarning warning) {
        return warning.is(WarningCode.EDGE_MISSING)
                && of(ObjectType.PACKAGE)
                        .anyMatch(one -> one.json().get("package").text("").equals("edge"));
    }

    /** Finds those dependencies of an app or pod that the folder brings. */
    public Function<Json, Stream<String>> dependencies() {
        NavigableSet<String> ids = objects.stream()
                .filter(one -> one.is(ObjectType.APP, ObjectType.POD, ObjectType.PACKAGE, ObjectType.COMPOSE))
                .map(one -> one.id() + "/")
                .collect(Collectors.toCollection(TreeSet::new));
        List<Declared> withParts =
                Stream.concat(of(ObjectType.PACKAGE), of(ObjectType.COMPOSE)).toList();
        return app -> References.dependencies(app)
                .filter(id -> !ids.subSet(id + "/", id + "0").isEmpty()
                        || withParts.stream().anyMatch(one -> isWithin(id, one.id())));
    }

    /** Those of one type. */
    public Stream<Declared> of(ObjectType type) {
        return objects.stream().filter(one -> one.is(type));
    }
}
