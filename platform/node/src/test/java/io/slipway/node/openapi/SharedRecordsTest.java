package io.slipway.node.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.client.json.Json;
import io.slipway.client.json.JsonRecord;
import io.slipway.http.paths.Body;
import io.slipway.json.JsonCodec;
import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.PreviousRelease;
import io.slipway.testing.Responses;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Servers write the client's records with databind, and the client reads them with its own mapper. */
class SharedRecordsTest {
    static Stream<Class<?>> responses() {
        return OpenApi.routes().stream()
                .flatMap(route -> route.answers().values().stream())
                .<Class<?>>map(Body::type)
                .filter(type -> type != null && type.getPackageName().equals("io.slipway.client"))
                .distinct();
    }

    @ParameterizedTest
    @MethodSource("responses")
    void bothSidesHaveTheSameJson(Class<? extends Record> type) throws ReflectiveOperationException {
        Record empty = Json.parse(Responses.complete("{}", type)).as(type);

        for (Object sent : List.of(empty, filled(type, Set.of()))) {
            Json written = Json.parse(JsonCodec.PLAIN.bytes(sent));
            assertThat(written.as(type)).isEqualTo(sent);
            if (sent instanceof JsonRecord printed) {
                assertThat(printed.json()).hasToString(written.toString());
            }
        }
    }

    /** Returns a value in which nothing is empty, except for a list of the records around it. */
    private static Object filled(Type type, Set<Type> outer) throws ReflectiveOperationException {
        if (type instanceof ParameterizedType generic) {
            Type item = generic.getActualTypeArguments()[generic.getActualTypeArguments().length - 1];
            if (outer.contains(item)) {
                return List.of();
            }
            Object inner = filled(item, outer);
            return generic.getRawType() == Optional.class
                    ? Optional.of(inner)
                    : generic.getRawType() == List.class ? List.of(inner) : Map.of("key", inner);
        }
        Class<?> plain = (Class<?>) type;
        if (plain.isRecord()) {
            List<Object> values = new ArrayList<>();
            for (RecordComponent component : plain.getRecordComponents()) {
                values.add(filled(
                        component.getGenericType(),
                        Stream.concat(outer.stream(), Stream.of(type)).collect(Collectors.toSet())));
            }
            Class<?>[] types = Stream.of(plain.getRecordComponents())
                    .map(RecordComponent::getType)
                    .toArray(Class<?>[]::new);
            return plain.getConstructor(types).newInstance(values.toArray());
        }
        return switch (plain.getSimpleName().toLowerCase(Locale.ROOT)) {
            case "string" -> "text";
            case "boolean" -> true;
            case "int", "integer" -> 7;
            case "long" -> 1L << 40;
            case "double" -> 0.25;
            case "number" -> new BigDecimal("1.5");
            case "instant" -> Instant.parse("2027-01-02T03:04:05.678Z");
            case "json" -> Json.parse("{\"a\":[1,2.0,null,\"b\",true]}");
            default -> plain.getEnumConstants()[1];
        };
    }

    /** Commands and the installer also talk to masters that are not upgraded yet. Lists and maps may be missing. */
    @Test
    @Needs(Need.HISTORY)
    void requiresNoFieldThatTheLastReleaseLacks() throws IOException {
        String released = Commands.run(
                "git", "-C", Checkout.root().toString(), "show", PreviousRelease.LAST.commit() + ":" + OpenApi.FILE);
        JsonNode before = io.slipway.json.Json.parse(released.getBytes(StandardCharsets.UTF_8))
                .at("/components/schemas");
        Schemas schemas = new Schemas();
        responses().forEach(type -> schemas.of(new Body(type, ""), false));
        List<String> added = new ArrayList<>();

        schemas.all()
                .forEach((name, schema) -> schema.path("required").forEach(field -> {
                    JsonNode now = schema.path("properties").path(field.asText());
                    if (before.has(name)
                            && !before.get(name).path("properties").has(field.asText())
                            && !now.has("items")
                            && !now.has("additionalProperties")) {
                        added.add(name + "." + field.asText());
                    }
                }));

        assertThat(schemas.all().keySet()).filteredOn(before::has).hasSizeGreaterThan(100);
        assertThat(added).as("make these Optional or OmitEmpty").isEmpty();
    }
}
