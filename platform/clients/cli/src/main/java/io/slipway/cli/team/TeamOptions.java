package io.slipway.cli.team;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.quota.Amounts;
import io.slipway.cli.quota.QuotaOptions;
import io.slipway.client.TeamChange;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code team create} and {@code team update}. */
final class TeamOptions {
    @Option(names = "--description", paramLabel = "TEXT", description = "What the team does, or how to reach it.")
    private @Nullable String description;

    @Option(
            names = "--developer",
            paramLabel = "USER",
            split = ",",
            description = "User who may change the team's workloads and use its secrets.")
    private List<String> developers = new ArrayList<>();

    @Option(
            names = "--viewer",
            paramLabel = "USER",
            split = ",",
            description = "User who may read the team's logs and files.")
    private List<String> viewers = new ArrayList<>();

    @Option(
            names = "--developer-group",
            paramLabel = "GROUP",
            description = "Group of the identity provider whose users are developers.")
    private List<String> developerGroups = new ArrayList<>();

    @Option(
            names = "--viewer-group",
            paramLabel = "GROUP",
            description = "Group of the identity provider whose users are viewers.")
    private List<String> viewerGroups = new ArrayList<>();

    @Mixin
    private QuotaOptions quota = new QuotaOptions();

    @Mixin
    private NameOptions names = new NameOptions();

    @Option(
            names = "--force",
            description =
                    "Continue even if the quota cannot be met now, or the team's policy refuses what runs at its path.")
    private boolean force;

    boolean force() {
        return force;
    }

    /** The change that adds the members and names. */
    TeamChange adding() {
        TeamChange change = description == null ? TeamChange.NONE : TeamChange.NONE.withDescription(description);
        change = each(change, developers, (all, user) -> all.withMember(user, "developer"));
        change = each(change, viewers, (all, user) -> all.withMember(user, "viewer"));
        change = each(change, developerGroups, (all, group) -> all.withGroup(group, "developer"));
        change = each(change, viewerGroups, (all, group) -> all.withGroup(group, "viewer"));
        change = each(change, names.all(), (all, name) -> all.withName(name, List.of()));
        Map<String, BigDecimal> limits = Amounts.merged(Map.of(), quota.limits());
        change = each(
                change,
                quota.limits().keySet(),
                (all, name) ->
                        limits.containsKey(name) ? all.withLimit(name, limits.get(name)) : all.withoutLimit(name));
        Map<String, BigDecimal> kept = Amounts.merged(Map.of(), quota.guarantees());
        return each(
                change,
                quota.guarantees().keySet(),
                (all, name) ->
                        kept.containsKey(name) ? all.withGuarantee(name, kept.get(name)) : all.withoutGuarantee(name));
    }

    /** The change that removes them. */
    TeamChange removing() {
        if (description != null || !quota.isEmpty()) {
            throw CommandException.usage(
                    "--remove is for members, groups and names; remove a limit with 'none', as in --cpus none.");
        }
        TeamChange change = each(TeamChange.NONE, developers, TeamChange::withoutMember);
        change = each(change, viewers, TeamChange::withoutMember);
        change = each(change, developerGroups, TeamChange::withoutGroup);
        change = each(change, viewerGroups, TeamChange::withoutGroup);
        return each(change, names.all(), TeamChange::withoutName);
    }

    static TeamChange each(
            TeamChange first, Collection<String> values, BiFunction<TeamChange, String, TeamChange> step) {
        TeamChange change = first;
        for (String value : values) {
            change = step.apply(change, value);
        }
        return change;
    }
}
