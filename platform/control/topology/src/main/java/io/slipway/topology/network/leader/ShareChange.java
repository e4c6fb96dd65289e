package io.slipway.topology.network.leader;

import io.slipway.marathonapi.ApiError;
import io.slipway.topology.network.plan.NetworkPlan;
import io.slipway.topology.network.plan.Party;
import io.slipway.topology.network.plan.Share;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Shares a path, or ends that.
 *
 * @param with names of teams, {@code ALL} or {@code OUTSIDE}
 * @param ports names or numbers; none for all
 */
record ShareChange(List<String> with, List<String> ports, boolean remove) {
    private static final int PER_TEAM_MAX = 500;
    private static final int PORTS_MAX = 32;

    /**
     * Returns the state after it. A share replaces an earlier one of that path with that name.
     *
     * @throws ApiError if it is refused
     */
    NetworkState applyTo(NetworkState state, String path, NetworkPlan plan) {
        Party owner = plan.party(path)
                .filter(Party::team)
                .orElseThrow(() -> ApiError.unprocessable(
                        path + " belongs to no team, so it is open to all; 'slipway team list' shows the teams"));
        if (with.isEmpty() || !path.matches("(/[a-z0-9][a-z0-9.-]{0,99}){1,20}")) {
            throw ApiError.unprocessable("expected a path such as /bank/db, and at least one team to share it with");
        } else if (ports.size() > PORTS_MAX
                || !ports.stream().allMatch(ShareChange::isPort)
                || (remove && !ports.isEmpty())) {
            throw ApiError.unprocessable("ports " + ports + ": expected up to " + PORTS_MAX
                    + " names or numbers from 1 to 65535, and none to end a share");
        }
        Map<String, Share> shares = new TreeMap<>(state.shares());
        for (String name : with) {
            Share share = new Share(
                    path,
                    owner.id(),
                    name,
                    plan.party(name)
                            .filter(party -> party.name().equals(name))
                            .map(Party::id)
                            .orElse(0),
                    ports,
                    false);
            if (!AppWishes.isAlive(share, plan)) {
                throw ApiError.unprocessable("there is no team '" + name
                        + "'; expected a team, the top-level name of a package such as jenkins, ALL or OUTSIDE");
            } else if (!remove) {
                shares.put(share.key(), share);
            } else if (shares.remove(share.key()) == null) {
                refuseIfKept(share, shares.values());
            }
        }
        if (!remove
                && shares.values().stream()
                                .filter(share -> share.owner() == owner.id())
                                .count()
                        > PER_TEAM_MAX) {
            throw ApiError.unprocessable("the team " + owner.name() + " can have " + PER_TEAM_MAX
                    + " shares; share a group in place of its apps");
        }
        return state.withShares(shares.values().stream());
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
