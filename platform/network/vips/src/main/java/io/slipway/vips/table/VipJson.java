package io.slipway.vips.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.client.Vips;
import io.slipway.endpoints.Endpoint;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonPart;
import io.slipway.runtime.collections.PersistentMap;
import java.util.regex.Pattern;

/** Tables as JSON: for nodes, for their files and for the command line. */
public final class VipJson {
    /** What is read here becomes a part of rules for the kernel. */
    private static final Pattern ADDRESS = Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}");

    private static final Pattern PROTOCOL = Pattern.compile("tcp|udp|" + Vip.ANY);

    private VipJson() {}

    /** What turns one table into another; from {@link VipTable#EMPTY}, a whole table. */
    public static ObjectNode changes(VipTable from, VipTable to) {
        ObjectNode json = Json.object();
        ArrayNode vips = json.putArray("vips");
        from.vips().changesTo(to.vips(), (key, before, after) -> {
            if (after == null) {
                json.withArrayProperty("removed").add(key);
            } else {
                vips.add(JsonCodec.PLAIN.tree(response(after)));
            }
        });
        return json.set("problems", Json.array(to.problems(), problem -> JsonCodec.PLAIN.tree(response(problem))));
    }

    /** Applies {@link #changes}. */
    public static VipTable apply(VipTable from, JsonPart changes) {
        PersistentMap<String, Vip> vips = from.vips();
        for (String key : changes.list("removed", JsonPart::text)) {
            vips = vips.without(key);
        }
        for (Vip vip : changes.list("vips", VipJson::vip)) {
            vips = vips.with(vip.key(), vip);
        }
        return new VipTable(
                vips,
                changes.list(
                        "problems",
                        problem -> new VipTable.Problem(
                                problem.get("owner").text(),
                                problem.get("label").text(),
                                problem.get("reason").text())));
    }

    /** A whole table, as the API shows it. */
    public static Vips.Table response(VipTable table) {
        return new Vips.Table(
                table.vips().values().stream().map(VipJson::response).toList(),
                table.problems().stream().map(VipJson::response).toList());
    }

    private static Vips.Problem response(VipTable.Problem problem) {
        return new Vips.Problem(problem.owner(), problem.label(), problem.reason());
    }

    private static Vips.Vip response(Vip vip) {
        return new Vips.Vip(
                vip.place(),
                vip.name(),
                vip.address(),
                vip.protocol(),
                vip.port(),
                vip.owner(),
                vip.backends().stream()
                        .map(one -> new Vips.Backend(
                                one.task(), one.ip(), one.port(), one.state().name(), one.weight(), one.gate()))
                        .toList());
    }

    private static Vip vip(JsonPart json) {
        return new Vip(
                json.get("name").text(),
                text(json.get("address"), ADDRESS),
                text(json.get("protocol"), PROTOCOL),
                json.get("port").wholeInt(),
                json.get("owner").text(),
                json.list(
                        "backends",
                        backend -> new Backend(
                                backend.get("task").text(),
                                text(backend.get("ip"), ADDRESS),
                                backend.get("port").wholeInt(),
                                backend.get("state").choice(Backend.State.class),
                                weight(backend),
                                backend.get("gate", JsonPart::wholeInt, 0))));
    }

    /** Files of earlier versions have none. */
    private static int weight(JsonPart backend) {
        int weight = backend.get("weight", JsonPart::wholeInt, Endpoint.WEIGHT);
        if (weight < 1 || weight > Endpoint.WEIGHT_MAX) {
            throw backend.get("weight").wrong("expected 1 to " + Endpoint.WEIGHT_MAX);
        }
        return weight;
    }

    private static String text(JsonPart json, Pattern form) {
        if (!form.matcher(json.text()).matches()) {
            throw json.wrong("expected the form " + form);
        }
        return json.text();
    }

    /** As dcos-net lists them: only with the backends that get connections. */
    public static JsonNode asDcosNet(VipTable table) {
        return Json.array(
                table.vips().values(),
                vip -> Json.object()
                        .put("vip", vip.place())
                        .put("protocol", vip.protocol())
                        .set(
                                "backend",
                                Json.array(
                                        vip.serving(),
                                        backend -> Json.object()
                                                .put("ip", backend.ip())
                                                .put("port", backend.port()))));
    }
}
