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
            names = "--owner",
            paramLabel = "USER",
            split = ",",
            description = "Developer who also manages the team's members, CI accounts and receivers.")
    private List<String> owners = new ArrayList<>();

    @Option(
            names = "--owner-group",
            paramLabel = "GROUP",
            description = "Group of the identity provider whose users are owners.")
    private List<String> ownerGroups = new ArrayList<>();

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

    @Option(
            names = "--account",
            paramLabel = "NAME",
            split = ",",
            description = "CI account of the team, with the id ci:TEAM:NAME. It is a developer, or with"
                    + " NAME=viewer a viewer.")
    private List<String> accounts = new ArrayList<>();

    @Option(
            names = "--receiver-host",
            paramLabel = "HOST",
            split = ",",
            description = "Host to which owners may send alerts, such as '*.example.com' or 10.0.0.9:9093.")
    private List<String> receiverHosts = new ArrayList<>();

    @Option(
            names = "--pool",
            paramLabel = "POOL",
            description = "Start the team's work only on nodes with this value of the attribute pool; or none.")
    private @Nullable String pool;

    @Option(names = "--exclusive", negatable = true, description = "Keep the pool for the teams that are bound to it.")
    private @Nullable Boolean exclusive;

    @Option(
            names = "--count-disk",
            negatable = true,
            description = "Count what volumes really hold against --disk. New teams have this on.")
    private @Nullable Boolean countDisk;

    @Mixin
    private QuotaOptions quota = new QuotaOptions();

    @Mixin
    private NameOptions names = new NameOptions();

    @Option(
            names = "--force",
            description = "Continue even if the quota cannot be met now, the pool has no nodes,"
                    + " or the team's policy refuses what runs at its path.")
    private boolean force;

    boolean force() {
        return force;
    }

    /** The change that adds the members and names. */
    TeamChange adding() {
        TeamChange change = description == null ? TeamChange.NONE : TeamChange.NONE.withDescription(description);
        change = pool == null ? change : pool.equals("none") ? change.withoutPool() : change.withPool(pool);
        change = exclusive == null ? change : change.withExclusivePool(exclusive);
        change = countDisk == null ? change : change.withCountedDisk(countDisk);
        change = each(change, receiverHosts, TeamChange::withReceiverHost);
        change = each(change, accounts, (all, account) -> {
            String[] parts = account.split("=", 2);
            return all.withAccount(parts[0], parts.length == 1 ? "developer" : parts[1]);
        });
        change = each(change, owners, (all, user) -> all.withMember(user, "owner"));
        change = each(change, ownerGroups, (all, group) -> all.withGroup(group, "owner"));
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
        if (pool != null || exclusive != null || countDisk != null) {
            throw CommandException.usage("leave out --remove, and use --pool none, --no-exclusive or --no-count-disk.");
        }
        TeamChange change = each(TeamChange.NONE, developers, TeamChange::withoutMember);
        change = each(change, owners, TeamChange::withoutMember);
        change = each(change, ownerGroups, TeamChange::withoutGroup);
        change = each(change, accounts, TeamChange::withoutAccount);
        change = each(change, receiverHosts, TeamChange::withoutReceiverHost);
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
