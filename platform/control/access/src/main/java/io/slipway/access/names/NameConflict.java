package io.slipway.access.names;

import io.slipway.access.teams.TeamsView;
import io.slipway.marathonapi.NameUse;
import io.slipway.marathonapi.NetworkName;
import io.slipway.marathonapi.PathId;

/**
 * A workload asks for a name that belongs to another path.
 *
 * @param owner a top-level path, or with {@link Title#USE} the app or pod that has the name
 */
public record NameConflict(PathId workload, NameUse use, PathId owner, Title title) {
    /** Why the name is the owner's. */
    public enum Title {
        /** An admin has reserved it for a team. */
        RESERVATION,
        /** It is made of the owner's path. */
        PATH,
        /** The owner has it already. */
        USE,
        /** It is a wildcard that nobody has reserved. The owner is the root. */
        WILDCARD
    }

    /** Whether owner and workload have different top-level paths. */
    boolean isBetweenTeams() {
        return !TeamsView.topLevel(workload).equals(TeamsView.topLevel(owner));
    }

    /** Of another team's workloads it only names the top-level path, because they may be hidden. */
    public String inWords() {
        String whose = isBetweenTeams() ? "/" + TeamsView.topLevel(owner) : owner.toString();
        String written = use.text().equals(use.name().value()) ? "" : " " + use.text();
        // Most files say 'hosts' or 'ports' in place of edge's labels.
        return use.name().inWords() + " of " + workload
                + (use.field().contains("HAPROXY_") ? " " : " (" + use.field() + written + ") ")
                + switch (title) {
                    case RESERVATION ->
                        (use.name().isWildcard() ? "has hosts that are" : "is") + " reserved for " + whose;
                    case PATH -> "is named after " + whose;
                    case USE -> "is taken by " + whose;
                    case WILDCARD -> "is a wildcard that is not reserved for /" + TeamsView.topLevel(workload);
                };
    }

    /** What the developer or an admin can do. */
    public String fix(TeamsView teams) {
        NetworkName name = use.name();
        if (name.kind() == NetworkName.Kind.PORT) {
            return use.field().contains("HAPROXY_")
                    ? "Publish another port, or give it a host name instead"
                    : "Set " + use.field() + " to another port, or to 0 for none";
        }
        if (!isBetweenTeams()) {
            return "Choose another name";
        }
        String option =
                " --" + name.kind().word() + " " + (name.isWildcard() ? "'" + name.value() + "'" : name.value());
        String own = TeamsView.topLevel(workload);
        String create = "slipway team create " + own;
        return "Choose another name, or ask an admin for: "
                + teams.of(owner)
                        .map(team -> (teams.of(workload).isEmpty() ? create + " && " : "") + "slipway team share "
                                + team.name() + " --with " + own)
                        .orElse(teams.of(workload).isEmpty() ? create : "slipway team update " + own)
                + option;
    }
}
