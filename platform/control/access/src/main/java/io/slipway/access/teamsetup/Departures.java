package io.slipway.access.teamsetup;

import io.slipway.access.permissions.Role;
import io.slipway.access.teams.Team;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What is left to do after users or groups have lost roles in a team. */
record Departures(TeamParts parts, Team team, Instant now) {
    /** A token that was not used for so long is not worth a warning. */
    private static final Duration IN_USE = Duration.ofDays(35);

    /** Compares the team with an earlier state of it, and returns sentences. */
    List<String> since(Team old, List<Members.Membership> members) {
        List<Members.Membership> present = withGroups(team, parts.members().of(team));
        List<Members.Membership> lost = withGroups(old, members).stream()
                .filter(was -> present.stream().noneMatch(is -> includes(is, was)))
                .toList();
        List<Members.Membership> outside = lost.stream()
                .filter(was -> was.role() != Role.OWNER
                        || !present.contains(new Members.Membership(was.name(), Role.DEVELOPER, was.path())))
                .toList();
        List<String> sentences = new ArrayList<>();
        add(
                sentences,
                "these API tokens are in use, and have lost rights in " + team.path(),
                tokensInUse(outside),
                "Give their programs a CI account: slipway team update " + team.name() + " --account NAME");
        add(
                sentences,
                "those who have lost their role could read these secrets",
                outside.stream()
                        .filter(one -> one.role() != Role.VIEWER)
                        .flatMap(one ->
                                parts.secrets().within(one.path().toString().substring(1)).stream()),
                "Change them; 'slipway team show " + team.name() + "' lists all");
        if (lost.stream().anyMatch(one -> one.role() == Role.OWNER)) {
            add(
                    sentences,
                    "a former owner may still have these tokens of CI accounts",
                    new TeamAccounts(parts, team)
                            .all().stream()
                                    .flatMap(account -> account.tokens().stream()
                                            .filter(token -> token.expires().isAfter(now))
                                            .map(token -> token.id() + " of " + account.uid())),
                    "Create new ones, and then run: slipway auth token revoke ID");
        }
        return sentences;
    }

    /** The ids of users have no spaces, so no group is taken for one. */
    private static List<Members.Membership> withGroups(Team team, List<Members.Membership> users) {
        return Stream.concat(
                        users.stream(),
                        team.groups().stream()
                                .map(group ->
                                        new Members.Membership("group " + group.name(), group.role(), team.path())))
                .toList();
    }

    private static boolean includes(Members.Membership is, Members.Membership was) {
        return is.name().equals(was.name())
                && was.path().isWithin(is.path())
                && (is.role() == was.role() || is.role() == Role.OWNER || was.role() == Role.VIEWER);
    }

    private Stream<String> tokensInUse(List<Members.Membership> lost) {
        Set<String> users = lost.stream().map(Members.Membership::name).collect(Collectors.toSet());
        return parts.users().accounts().tokens().stream()
                .filter(token -> users.contains(token.uid()) && token.expires().isAfter(now))
                .flatMap(token -> token
                        .used()
                        .filter(now.minus(IN_USE)::isBefore)
                        .map(used -> "'" + token.name() + "' of " + token.uid() + " (last at " + used + ")")
                        .stream());
    }

    private static void add(List<String> sentences, String what, Stream<String> items, String advice) {
        List<String> all = items.distinct().toList();
        if (!all.isEmpty()) {
            sentences.add(what + ": " + TeamSetup.listed(all) + ". " + advice);
        }
    }
}
