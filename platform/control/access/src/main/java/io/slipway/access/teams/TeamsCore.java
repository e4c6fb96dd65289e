package io.slipway.access.teams;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.slipway.access.permissions.Role;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonForms;
import io.slipway.json.StoredCodec;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.NetworkName;
import io.slipway.marathonapi.PathId;
import io.slipway.replication.Core;
import io.slipway.replication.Decision;
import io.slipway.runtime.collections.PersistentMap;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The state of teams and of their Unix users. Changed on its event loop only; any thread can call {@link #view}. */
final class TeamsCore implements Core<TeamRecord> {
    static final JsonCodec JSON = new JsonCodec(
            JsonForms.text(PathId.class, PathId::parse),
            JsonForms.text(NetworkName.class, NetworkName::parse),
            JsonForms.as(
                    Role.class,
                    String.class,
                    Role::word,
                    word -> Role.of(word)
                            .orElseThrow(() -> new IllegalArgumentException(
                                    "role '" + word + "': expected owner, developer or viewer"))));

    private static final StoredCodec CODEC = new StoredCodec(JSON, "the teams", "version")
            .with("put", TeamRecord.Put.class)
            .with("user", TeamRecord.UserAssigned.class)
            .with("removed", TeamRecord.Removed.class)
            .with("", Snapshot.class);

    private record Snapshot(
            Map<String, Team> teams,
            Map<String, UnixUser> users,
            List<String> removed,
            int nextUid,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Instant> removals) {}

    private final Set<String> removed = new TreeSet<>();
    private volatile TeamsView view = TeamsView.EMPTY;
    private int nextUid = UnixUser.FIRST_UID;

    TeamsView view() {
        return view;
    }

    /** @throws ApiError if all numbers are used up */
    Decision<TeamRecord, Void, UnixUser> assignUser(String name) {
        UnixUser present = view.users().get(name);
        if (present != null) {
            return Decision.reply(present);
        }
        if (nextUid > UnixUser.LAST_UID) {
            throw new ApiError(
                    409,
                    "/" + name + " cannot get a Unix user: all numbers up to " + UnixUser.LAST_UID
                            + " have been used; use the path of an existing team");
        }
        UnixUser user = UnixUser.of(name, nextUid, removed.contains(name));
        return new Decision<>(List.of(new TeamRecord.UserAssigned(name, user)), List.of(), user);
    }

    Decision<TeamRecord, Void, Team> put(Team team) {
        List<TeamRecord> records = new ArrayList<>(assignUser(team.name()).records());
        if (!team.equals(view.teams().get(team.name()))) {
            records.add(new TeamRecord.Put(team));
        }
        return new Decision<>(records, List.of(), team);
    }

    /** Also ends what other teams share with it. */
    Decision<TeamRecord, Void, String> remove(String name, Instant at) {
        List<TeamRecord> records = new ArrayList<>();
        for (Team other : view.all()) {
            List<Team.Reserved> names = other.names().stream()
                    .map(one -> one.without(List.of(name)))
                    .toList();
            records.addAll(put(other.with(other.groups(), names)).records());
        }
        if (view.users().containsKey(TeamsView.previewsOf(name))) {
            records.add(new TeamRecord.Removed(TeamsView.previewsOf(name), Optional.empty()));
        }
        records.add(new TeamRecord.Removed(name, Optional.of(at)));
        return new Decision<>(records, List.of(), name);
    }

    @Override
    public void apply(TeamRecord record) {
        TeamsView old = view;
        switch (record) {
            case TeamRecord.Put put ->
                view = new TeamsView(old.teams().with(put.team().name(), put.team()), old.users(), old.removals());
            case TeamRecord.UserAssigned assigned -> {
                nextUid = assigned.user().uid() + 1;
                view = new TeamsView(old.teams(), old.users().with(assigned.name(), assigned.user()), old.removals());
            }
            case TeamRecord.Removed gone -> {
                removed.add(gone.name());
                view = new TeamsView(
                        old.teams().without(gone.name()),
                        old.users().without(gone.name()),
                        gone.at()
                                .map(at -> old.removals().with(gone.name(), at))
                                .orElse(old.removals()));
            }
        }
    }

    @Override
    public byte[] encode(TeamRecord record) {
        return CODEC.encode(record);
    }

    @Override
    public TeamRecord decode(byte[] bytes) {
        return CODEC.decode(bytes, TeamRecord.class);
    }

    @Override
    public byte[] snapshot() {
        return CODEC.encode(new Snapshot(view.teams(), view.users(), List.copyOf(removed), nextUid, view.removals()));
    }

    @Override
    public void restore(byte[] bytes) {
        Snapshot snapshot = bytes.length == 0
                ? new Snapshot(Map.of(), Map.of(), List.of(), UnixUser.FIRST_UID, Map.of())
                : CODEC.decode(bytes, Snapshot.class);
        removed.clear();
        removed.addAll(snapshot.removed());
        nextUid = snapshot.nextUid();
        view = new TeamsView(
                PersistentMap.copyOf(snapshot.teams()),
                PersistentMap.copyOf(snapshot.users()),
                PersistentMap.copyOf(snapshot.removals()));
    }
}
