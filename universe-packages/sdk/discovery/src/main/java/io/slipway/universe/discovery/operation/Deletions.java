package io.slipway.universe.discovery.operation;

import io.slipway.client.ServiceReports;
import io.slipway.client.json.Json;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The report by which a node says what a change would delete, so that the masters can ask the user first. */
public final class Deletions {
    /** Its name among the operations. */
    public static final String REPORT = "show-deletions";

    private Deletions() {}

    /** The options of the package, the parameters of the plan {@code configure}, or {@code wipe}. */
    public static Map<String, String> values(Map<String, String> query) {
        Map<String, String> values = new TreeMap<>();
        Json.parse(Base64.getUrlDecoder().decode(query.getOrDefault("values", "")))
                .fields()
                .forEach((name, value) -> values.put(name, value.text("")));
        return values;
    }

    /** Each text names an amount of data, such as {@code 12 records of the topic orders}. */
    public static String report(List<String> deletes, List<String> keeps) {
        return new ServiceReports.Deletions(Optional.of(deletes), keeps).json().toString();
    }
}
