package io.slipway.deploy.apply.kinds;

import io.slipway.client.Team;
import io.slipway.client.TeamChange;
import io.slipway.client.json.Json;
import io.slipway.definitions.comparison.Difference;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import io.slipway.deploy.apply.source.Source;
import io.slipway.marathonapi.NetworkName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Teams with their quotas, names and members. */
final class TeamKind extends ObjectKind {
    private static final List<String> PEOPLE = List.of("members", "groups", "accounts");
    private static final String HOST = "host:";
    private static final String RECEIVERS = "receiverHosts";

    private final Function<String, Team> teams = cluster.reads.by(client.teams()::get);

    TeamKind(Cluster cluster) {
        super(ObjectType.TEAM, cluster);
    }

    @Override
    Map<String, Json> read() {
        Map<String, Json> all = new TreeMap<>();
        cluster.teams().forEach(name -> all.put(name, present(name)));
        return all;
    }

    private Optional<Team> details(String name) {
        return Optional.of(name).filter(cluster.teams()::contains).map(teams);
    }

    @Override
    public Json present(String name) {
        return details(name).map(TeamKind::form).orElse(Json.MISSING);
    }

    private static Json form(Team team) {
        Map<String, Json> members = new TreeMap<>();
        Map<String, Json> accounts = new TreeMap<>();
        for (Team.Member member : team.people().orElse(List.of())) {
            if (member.path().equals("/" + team.name())) {
                (member.name().startsWith("ci:") ? accounts : members)
                        .merge(member.name().replaceFirst("^ci:[^:]*:", ""), Json.of(member.role()), TeamKind::higher);
            }
        }
        Map<String, Json> groups = new TreeMap<>();
        team.groups().orElse(List.of()).forEach(group -> groups.put(group.name(), Json.of(group.role())));
        Map<String, Json> names = new TreeMap<>();
        team.names().stream()
                .filter(one -> one.reservedFor().equals(Optional.of(team.name())))
                .forEach(one -> names.put(one.name(), shares(Json.texts(one.sharedWith()))));
        return Json.object()
                .with("description", unlessEmpty(team.summary().description()))
                .with("members", Json.object(members))
                .with("groups", Json.object(groups))
                .with("accounts", Json.object(accounts))
                .with("limits", Json.numbers(team.summary().quota().limit()))
                .with("guarantees", Json.numbers(team.summary().quota().guarantee()))
                .with("names", Json.object(names))
                .with(RECEIVERS, sorted(team.receiverHosts().orElse(List.of())))
                .with("pool", team.pool().map(pool -> Json.of(pool.name())).orElse(Json.MISSING))
                .with("exclusive", team.pool().filter(Team.Pool::exclusive).isPresent())
                .with("countsDisk", team.countsDisk());
    }

    private static Json higher(Json one, Json other) {
        List<String> roles = List.of("viewer", "developer", "owner");
        return roles.indexOf(one.text("")) > roles.indexOf(other.text("")) ? one : other;
    }

    /** As text, because an empty list would count as no reservation. */
    private static Json shares(Json teams) {
        return Json.of(
                teams.items().isEmpty() ? "reserved" : "shared with " + String.join(" ", new TreeSet<>(teams.texts())));
    }

    private static Json teams(Json shares) {
        return Json.texts(Stream.of(shares.text("").split(" ")).skip(2).toList());
    }

    @Override
    Step plan(Declared object) {
        Step step = super.plan(object);
        boolean hidden = details(object.id())
                .filter(team -> team.ciAccounts().isEmpty() && team.members().isEmpty())
                .isPresent();
        return hidden
                        && cluster.hasLogins()
                        && PEOPLE.stream().anyMatch(field -> isSet(object.json().get(field)))
                ? Step.unknown(object, guess(object), "only members and operators see the members of a team")
                : step;
    }

    @Override
    Json wanted(Declared object, Json present) {
        Json file = Defaults.added(object.json(), "DeclaredTeam");
        Map<String, Json> names = new TreeMap<>();
        try {
            file.get("hosts")
                    .texts()
                    .forEach(host -> names.put(NetworkName.parse(HOST + host).toString(), shares(Json.MISSING)));
            file.get("names")
                    .fields()
                    .forEach((name, with) -> names.put(NetworkName.parse(name).toString(), shares(with)));
        } catch (IllegalArgumentException e) {
            throw object.wrong(String.valueOf(e.getMessage()));
        }
        Json team = only(file, "description", "limits", "guarantees", "pool", "exclusive", "countsDisk")
                .with("names", Json.object(names))
                .with(RECEIVERS, sorted(file.get(RECEIVERS).texts()));
        for (String field : PEOPLE) {
            Map<String, Json> roles =
                    new TreeMap<>(orPresent(object, present, field).fields());
            roles.replaceAll((name, role) -> Json.of(role.text("").toLowerCase(Locale.ROOT)));
            team = team.with(field, Json.object(roles));
        }
        return team;
    }

    @Override
    void write(Step step) {
        String name = step.object().id();
        if (step.action() == Step.Action.CREATE) {
            client.teams().create(name, change(step), cluster.force());
        } else {
            client.teams().update(name, change(step), cluster.force());
        }
        // A new role in the team replaces those below its path, which an account of the folder may have.
        cluster.source
                .of(ObjectType.ACCOUNT)
                .filter(any -> step.changes("members"))
                .forEach(account -> AccountKind.each(account.json(), Json.MISSING, (role, path) -> {
                    if (Source.isWithin(path, "/" + name)) {
                        client.accounts().grant(account.id(), role, path);
                    }
                }));
    }

    /** It has only what changes, because owners may change only some parts. */
    private static TeamChange change(Step step) {
        Json before = step.before();
        Json after = step.after();
        Json change = Json.object()
                .with(
                        RECEIVERS,
                        lacking(
                                after.get(RECEIVERS).texts(),
                                before.get(RECEIVERS).texts()));
        Json remove = Json.object()
                .with(
                        RECEIVERS,
                        lacking(
                                before.get(RECEIVERS).texts(),
                                after.get(RECEIVERS).texts()))
                .with("shares", endedShares(step));
        for (String field : List.of("description", "pool", "exclusive", "countsDisk")) {
            if (step.changes(field) && (!field.equals("exclusive") || isSet(after.get("pool")))) {
                change = change.with(field, after.get(field).isMissing() ? Json.of("") : after.get(field));
            }
        }
        for (String field : List.of("members", "groups", "accounts", "names", "limits", "guarantees")) {
            Map<String, Json> set = new TreeMap<>(after.get(field).fields());
            set.entrySet()
                    .removeIf(one -> Difference.between(before.at(field, one.getKey()), one.getValue())
                            .isEmpty());
            change = change.with(field, set.isEmpty() ? Json.MISSING : sent(field, set));
            remove = remove.with(
                    field,
                    lacking(
                            before.get(field).fields().keySet(),
                            after.get(field).fields().keySet()));
        }
        return new TeamChange(change.with("remove", isSet(remove) ? remove : Json.MISSING));
    }

    private static Json sent(String field, Map<String, Json> set) {
        if (field.equals("limits") || field.equals("guarantees")) {
            return Json.object(set);
        }
        List<Json> items = new ArrayList<>();
        set.forEach((name, value) -> items.add(
                field.equals("names")
                        ? Json.object().with("name", name).with("sharedWith", teams(value))
                        : Json.object().with("name", name).with("role", value)));
        return Json.array(items);
    }

    private static Json endedShares(Step step) {
        List<Json> ended = new ArrayList<>();
        step.after().get("names").fields().forEach((name, shares) -> {
            Json teams = lacking(
                    teams(step.before().at("names", name)).texts(),
                    teams(shares).texts());
            if (!teams.isMissing()) {
                ended.add(Json.object().with("name", name).with("sharedWith", teams));
            }
        });
        return ended.isEmpty() ? Json.MISSING : Json.array(ended);
    }

    /** Those of {@code all} that {@code other} lacks; missing if there are none. */
    private static Json lacking(Collection<String> all, Collection<String> other) {
        List<String> rest = all.stream().filter(one -> !other.contains(one)).toList();
        return rest.isEmpty() ? Json.MISSING : Json.texts(rest);
    }

    @Override
    public List<String> mentions(Declared object) {
        return texts(object.json().get("names")).toList();
    }

    @Override
    public Map<String, Json> export() {
        Map<String, Json> all = new TreeMap<>();
        cluster.teams().stream()
                .filter(name -> Source.isWithin("/" + name, cluster.source.path()))
                .forEach(name -> all.put(name, present(name)));
        all.replaceAll((name, team) -> {
            Map<String, Json> names = new TreeMap<>();
            List<String> hosts = new ArrayList<>();
            team.get("names").fields().forEach((one, shares) -> {
                if (one.startsWith(HOST) && !isSet(teams(shares))) {
                    hosts.add(one.substring(HOST.length()));
                } else {
                    names.put(one, teams(shares));
                }
            });
            Json form = team.with("names", Json.object(names)).with("hosts", Json.texts(hosts));
            return only(form, form.fields().keySet().toArray(String[]::new));
        });
        return all;
    }

    @Override
    public void remove(String id, boolean wipe) {
        client.teams().removeAndReport(id, wipe).forEach(cluster.caller::note);
    }

    @Override
    public boolean isData() {
        return true;
    }

    @Override
    public void listData(String id) {
        cluster.guard().deleting(cluster.guard().volumes("/" + id));
        client.secrets()
                .list(id)
                .forEach(name -> cluster.caller.note("This deletes the secret " + id + "/" + name + "."));
    }
}
