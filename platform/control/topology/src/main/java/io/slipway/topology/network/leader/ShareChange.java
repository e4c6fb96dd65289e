package io.slipway.topology.network.leader;

import io.slipway.client.Network;
import io.slipway.marathonapi.ApiError;
import io.slipway.topology.network.plan.NetworkPlan;
import io.slipway.topology.network.plan.Party;
import io.slipway.topology.network.plan.Share;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Checks and applies a request that shares a path, or ends that. */
record ShareChange(Network.ShareChange body) {
    private static final int PER_TEAM_MAX = 500;
    private static final int PORTS_MAX = 32;

    /**
     * Returns the state after it. Ports are added to or taken from those of an earlier share.
     *
     * @throws ApiError if it is refused
     */
    NetworkState applyTo(NetworkState state, String path, NetworkPlan plan) {
        int owner = plan.teamOf(path);
        if (owner == 0 && !body.with().stream().allMatch(Share.OUTSIDE::equals)) {
            throw ApiError.unprocessable(path + " belongs to no team, so all tasks reach it, and it can only be shared"
                    + " with OUTSIDE; 'slipway team list' shows the teams");
        } else if (body.with().isEmpty() || !path.matches("(/[a-z0-9][a-z0-9.-]{0,99}){1,20}")) {
            throw ApiError.unprocessable("expected a path such as /bank/db, and at least one team to share it with");
        } else if (!body.ports().stream().allMatch(ShareChange::isPort)) {
            throw ApiError.unprocessable("ports " + body.ports() + ": expected names, or numbers from 1 to 65535");
        }
        Map<String, Share> shares = new TreeMap<>(state.shares());
        for (String name : body.with()) {
            Share share = new Share(
                    path,
                    owner,
                    name,
                    plan.party(name)
                            .filter(party -> party.name().equals(name))
                            .map(Party::id)
                            .orElse(0),
                    body.ports(),
                    false);
            if (!AppWishes.isAlive(share, plan)) {
                throw ApiError.unprocessable("there is no team '" + name
                        + "'; expected a team, the top-level name of a package such as jenkins, ALL or OUTSIDE");
            }
            List<String> left = portsAfter(
                    share,
                    Optional.ofNullable(shares.get(share.key()))
                            .map(Share::ports)
                            .orElse(List.of()));
            if (!body.remove() || !left.isEmpty()) {
                shares.put(share.key(), new Share(path, owner, name, share.guest(), left, false));
            } else if (shares.remove(share.key()) == null) {
                refuseIfKept(share, shares.values());
            }
        }
        if (!body.remove()
                && shares.values().stream()
                                .filter(share -> share.owner() == owner)
                                .count()
                        > PER_TEAM_MAX) {
            throw ApiError.unprocessable((owner == 0 ? "the paths outside teams" : "the team " + plan.guestName(owner))
                    + " can have " + PER_TEAM_MAX + " shares; share a group in place of its apps");
        }
        return state.withShares(shares.values().stream());
    }

    private List<String> portsAfter(Share share, List<String> before) {
        if (body.remove() && !before.containsAll(body.ports())) {
            throw new ApiError(
                    409,
                    "no share of " + share.path() + " with " + share.with() + " lists the ports " + body.ports()
                            + "; 'slipway network status' shows the shares");
        }
        List<String> after = body.ports().isEmpty()
                ? body.ports()
                : Stream.concat(before.stream(), body.ports().stream())
                        .distinct()
                        .filter(port -> !body.remove() || !body.ports().contains(port))
                        .toList();
        if (after.size() > PORTS_MAX) {
            throw ApiError.unprocessable("a share can list " + PORTS_MAX + " ports; share all of them");
        }
        return after;
    }

    /** Returns a warning for each share of all ports that this one limits. */
    List<String> narrowed(String path, Collection<Share> before) {
        return before.stream()
                .filter(share -> !body.ports().isEmpty() && share.ports().isEmpty() && !share.byLabel())
                .filter(share -> share.path().equals(path) && body.with().contains(share.with()))
                .map(share -> share.with() + " had all ports of " + path + ", and now has only these")
                .toList();
    }

    private static boolean isPort(String word) {
        return word.matches("[0-9]+")
                ? word.matches("[1-9][0-9]{0,4}") && Integer.parseInt(word) <= Character.MAX_VALUE
                : word.matches("[a-z0-9-]{1,63}");
    }

    private static void refuseIfKept(Share ended, Collection<Share> rest) {
        for (Share other : rest) {
            if ((other.guest() == 0 || other.guest() == ended.guest())
                    && (ended.path() + "/").startsWith(other.path() + "/")) {
                throw new ApiError(
                        409,
                        other.path() + " is shared with " + other.with()
                                + (other.byLabel()
                                        ? " by its definition; change its field shareWith"
                                        : "; end that share"));
            }
        }
    }
}
