package io.slipway.universe.postgresql;

import io.slipway.client.json.Json;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** A client of one member of etcd, through its JSON gateway. Reads of keys only succeed with a quorum. */
record Etcd(Calls calls, String address) {
    /** While etcd changes its leader, it reports that leases never end. */
    private static final long ENDLESS_SECONDS = 86_400;

    /** @param name empty until it has started */
    record Member(String id, String name, String peerUrl, boolean learner) {}

    /** The members of one cluster. */
    record Members(String cluster, List<Member> all) {
        int voters() {
            return (int) all.stream().filter(member -> !member.learner).count();
        }

        /** The earlier seats of a node that joins, and abandoned learners, since etcd allows only one. */
        List<Member> inTheWayOf(String name, String peerUrl, List<String> otherNodes) {
            return all.stream()
                    .filter(one -> one.name.equals(name)
                            || one.peerUrl.equals(peerUrl)
                            || (one.learner && !otherNodes.contains(one.peerUrl)))
                    .toList();
        }

        Optional<Member> at(String peerUrl) {
            return all.stream().filter(member -> member.peerUrl.equals(peerUrl)).findFirst();
        }
    }

    Map<String, String> all() {
        return range(Json.object().with("key", encode("/")).with("range_end", encode("0")));
    }

    Optional<String> get(String key) {
        return Optional.ofNullable(range(Json.object().with("key", encode(key))).get(key));
    }

    private Map<String, String> range(Json request) {
        return call("kv/range", request).get("kvs").items().stream()
                .collect(Collectors.toMap(pair -> decode(pair.get("key")), pair -> decode(pair.get("value"))));
    }

    /** What is left of the lease of a key, rounded down; empty unless it has this value. */
    Optional<Duration> timeToLive(String key, String value) {
        return call("kv/range", Json.object().with("key", encode(key))).get("kvs").items().stream()
                .filter(pair -> decode(pair.get("value")).equals(value))
                .findFirst()
                .map(pair -> call("lease/timetolive", Json.object().with("ID", pair.get("lease"))))
                .map(lease -> Long.parseLong(lease.get("TTL").text("0")))
                .filter(seconds -> seconds < ENDLESS_SECONDS)
                .map(Duration::ofSeconds);
    }

    void put(String key, String value) {
        call("kv/put", pair(key, value));
    }

    /** Writes the value unless another node has changed the key. */
    boolean replace(String key, Optional<String> before, String value) {
        return putIf(List.of(unchanged(key, before)), pair(key, value));
    }

    /** Writes the value if all these keys have these values. */
    boolean putIf(Map<String, String> expected, String key, String value) {
        return putIf(
                expected.entrySet().stream()
                        .map(one -> unchanged(one.getKey(), Optional.of(one.getValue())))
                        .toList(),
                pair(key, value));
    }

    private boolean putIf(List<Json> conditions, Json pair) {
        Json put = Json.object().with("request_put", pair);
        return call(
                        "kv/txn",
                        Json.object().with("compare", Json.array(conditions)).with("success", Json.array(List.of(put))))
                .get("succeeded")
                .flag(false);
    }

    /** Like {@link #replace}, but the key disappears after this time. */
    boolean lease(String key, Optional<String> before, String value, int seconds) {
        Json id = call("lease/grant", Json.object().with("TTL", seconds)).get("ID");
        return putIf(List.of(unchanged(key, before)), pair(key, value).with("lease", id));
    }

    void delete(String key) {
        call("kv/deleterange", Json.object().with("key", encode(key)));
    }

    private static Json unchanged(String key, Optional<String> before) {
        return before.map(old -> pair(key, old).with("target", "VALUE"))
                .orElse(Json.object()
                        .with("key", encode(key))
                        .with("target", "CREATE")
                        .with("create_revision", 0));
    }

    /** Sets fields of the JSON object at a key. */
    void merge(String key, Json fields) {
        Optional<String> before = get(key);
        Map<String, Json> merged =
                new LinkedHashMap<>(Json.parse(before.orElse("{}")).fields());
        if (!merged.entrySet().containsAll(fields.fields().entrySet())) {
            merged.putAll(fields.fields());
            if (!replace(key, before, Json.object(merged).toString())) {
                throw new IllegalStateException("another node has changed " + key + " at the same time");
            }
        }
    }

    Members members() {
        return membersOf(call("cluster/member/list", Json.object()));
    }

    /** A learner does not count for the quorum, so one that never starts does no harm. */
    Members addLearner(String peerUrl) {
        return membersOf(call(
                "cluster/member/add",
                Json.object().with("peerURLs", Json.texts(List.of(peerUrl))).with("isLearner", true)));
    }

    void promote(Member member) {
        call("cluster/member/promote", Json.object().with("ID", member.id));
    }

    /** etcd refuses this if the rest would have no quorum. */
    void remove(Member member) {
        call("cluster/member/remove", Json.object().with("ID", member.id));
    }

    private static Members membersOf(Json answer) {
        return new Members(
                answer.at("header", "cluster_id").text(""),
                answer.get("members").items().stream()
                        .map(one -> new Member(
                                one.get("ID").text(""),
                                one.get("name").text(""),
                                String.join(",", one.get("peerURLs").texts()),
                                one.get("isLearner").flag(false)))
                        .toList());
    }

    private Json call(String path, Json request) {
        return Json.parse(calls.post("https://" + address + "/v3/" + path, request, Calls.TIMEOUT));
    }

    private static Json pair(String key, String value) {
        return Json.object().with("key", encode(key)).with("value", encode(value));
    }

    private static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String decode(Json value) {
        return new String(Base64.getDecoder().decode(value.text("")), StandardCharsets.UTF_8);
    }
}
