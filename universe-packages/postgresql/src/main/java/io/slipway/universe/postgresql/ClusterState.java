package io.slipway.universe.postgresql;

import io.slipway.client.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What Patroni has stored in etcd, and what follows from it. Pure.
 *
 * @param leader the node with the lease of the primary; empty if none has it
 * @param synchronous the replicas that have all acknowledged commits
 * @param config Patroni's dynamic configuration
 * @param earlier the histories before a restore in which Patroni could still promote a node, with their leaders
 */
record ClusterState(
        History history,
        String leader,
        Map<String, Member> members,
        List<String> synchronous,
        Json config,
        Map<String, String> earlier) {
    /** The leader of an earlier history while it is being closed. */
    static final String NOBODY = "nobody";

    /** Positions are up to two seconds old, so this has to be more than a busy primary writes in that time. */
    static final long MAX_LAG_BYTES = 256L << 20;

    /**
     * @param position in the WAL, in bytes
     * @param patroni its version of Patroni
     */
    record Member(
            String name,
            String address,
            String state,
            long timeline,
            long position,
            boolean needsRestart,
            String patroni) {
        boolean raisesShortLease() {
            return !patroni.matches("|([12]|3[.][01])[.].*");
        }

        boolean runs() {
            return state.equals("running");
        }
    }

    /** Empty until the first node has created the data. */
    static Optional<ClusterState> of(Map<String, String> keys) {
        return Optional.ofNullable(keys.get(History.KEY)).map(History::parse).map(history -> {
            Map<String, Member> members = new TreeMap<>();
            String prefix = history.key("members/");
            keys.forEach((key, value) -> {
                if (key.startsWith(prefix)) {
                    String name = key.substring(prefix.length());
                    members.put(name, member(name, Json.parse(value)));
                }
            });
            Json sync = Json.parse(keys.getOrDefault(history.key("sync"), "{}"));
            return new ClusterState(
                    history,
                    keys.getOrDefault(history.key("leader"), ""),
                    members,
                    NodeSettings.names(sync.get("sync_standby").text("")),
                    Json.parse(keys.getOrDefault(history.key("config"), "{}")),
                    earlier(keys, history));
        });
    }

    private static Map<String, String> earlier(Map<String, String> keys, History present) {
        Map<String, String> open = new TreeMap<>();
        keys.forEach((key, value) -> {
            if (key.matches("/service/\\w+/config")
                    && !key.equals(present.key("config"))
                    && !Json.parse(value).get("pause").flag(false)) {
                String id = key.split("/", -1)[2];
                open.put(id, keys.getOrDefault(History.key(id, "leader"), ""));
            }
        });
        return open;
    }

    private static Member member(String name, Json json) {
        return new Member(
                name,
                json.get("conn_url").text("").replaceFirst(".*//([^/]*).*", "$1"),
                json.get("state").text(""),
                json.get("timeline").number(0),
                json.get("xlog_location").number(0),
                json.get("pending_restart").flag(false),
                json.get("version").text(""));
    }

    Optional<Member> primary() {
        return Optional.ofNullable(members.get(leader)).filter(Member::runs);
    }

    Member requirePrimary() {
        return primary().orElseThrow(() -> new IllegalStateException("there is no primary now"));
    }

    long lag(Member member) {
        return primary()
                .map(primary -> Math.max(0, primary.position - member.position))
                .orElse(0L);
    }

    /** The replicas that run and are not far behind. */
    List<String> replicas() {
        return members.values().stream()
                .filter(one -> !one.name.equals(leader) && one.runs() && lag(one) <= MAX_LAG_BYTES)
                .map(Member::name)
                .toList();
    }

    /** The primary serves reads while no replica does. */
    boolean servesReads(String name) {
        return replicas().isEmpty() ? name.equals(leader) : replicas().contains(name);
    }

    boolean isSynchronous() {
        return config.get("synchronous_mode").flag(false);
    }

    /** Whether commits wait for a replica even if there is none. */
    boolean isStrict() {
        return config.get("synchronous_mode_strict").flag(false);
    }

    /** The nodes that Patroni would promote. */
    List<String> successors() {
        return replicas().stream()
                .filter(name -> !isSynchronous() || synchronous.contains(name))
                .toList();
    }

    /** @param healthy whether the node hands over to a replica when it stops */
    Optional<String> whyIrreplaceable(String name, boolean healthy) {
        if (!requirePrimary().name.equals(name) || (healthy && !successors().isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(
                name + (healthy ? " is the primary, and no replica has all commits" : " is still the primary"));
    }

    /** @param othersPending whether a plan restarts other nodes later */
    Optional<String> whyNeeded(String name, int voters, boolean othersPending) {
        if (voters <= 1) {
            return Optional.empty();
        } else if (primary().isEmpty()) {
            return Optional.of("there is no primary now");
        } else if (name.equals(leader) && othersPending) {
            return Optional.of("it is the primary, which restarts last");
        } else if (replicas().size() < voters - 1
                && (name.equals(leader) || replicas().contains(name))) {
            return Optional.of("only " + replicas().size() + " of " + (voters - 1) + " replicas have caught up");
        }
        return name.equals(leader) && successors().isEmpty()
                ? Optional.of("no replica is synchronous yet")
                : Optional.empty();
    }
}
