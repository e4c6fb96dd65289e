package io.slipway.replication.raft;

import io.slipway.replication.FormatLevel;
import io.slipway.replication.LogException;
import io.slipway.replication.NotLeadingException;
import io.slipway.runtime.config.Problems;
import io.slipway.runtime.loop.Blocking;
import io.slipway.runtime.version.Build;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists the members and changes them at run time. A change is one log entry, written by the leader. Changes run one
 * after the other and survive restarts. A new member first catches up; until then it has no vote.
 *
 * <p>Thread-safe; changes run on their own thread, for at most two minutes each.
 */
final class Membership {
    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);
    private static final long CHANGE_TIMEOUT_MS = 120_000;

    private static final long INTRODUCTION_TIMEOUT_MS = 5_000;

    private final RaftLogConfig config;
    private final RaftLogConfig.Member own;
    private final RatisMember self;
    private final CommitPipeline pipeline;
    private final Executor changes;
    private final MemberBuilds builds;
    private final Supplier<MemberIdentity> identity;

    /** @param identity returns this member's identity */
    Membership(
            RaftLogConfig config,
            RatisMember self,
            CommitPipeline pipeline,
            Executor changes,
            Supplier<MemberIdentity> identity) {
        this.config = config;
        this.own = config.own();
        this.identity = identity;
        this.self = self;
        this.pipeline = pipeline;
        this.changes = changes;
        this.builds = new MemberBuilds(config, identity);
    }

    /** Whether this member takes part. */
    boolean hasBegun() {
        return self.hasBegun();
    }

    /** The id of the leader, as far as this member knows. */
    Optional<String> leader() {
        if (!self.hasBegun()) {
            return Optional.empty();
        }
        return Optional.ofNullable(self.division().getInfo().getLeaderId()).map(RaftPeerId::toString);
    }

    /** See {@link RatisMember#startElection}. */
    boolean startElection(String gone) throws IOException {
        return self.startElection(gone);
    }

    CompletableFuture<Map<String, Build>> builds() {
        return builds.of(list());
    }

    Map<String, URI> otherDoors() {
        Map<String, URI> doors = new TreeMap<>();
        list().forEach(status -> builds.door(status.member())
                .ifPresent(url -> doors.put(status.member().id(), url)));
        return doors;
    }

    List<MemberStatus> list() {
        if (!self.hasBegun()) {
            return config.members().stream()
                    .map(member -> new MemberStatus(
                            member,
                            MemberStatus.Role.CANDIDATE,
                            0,
                            -1,
                            -1,
                            member.id().equals(own.id()) ? 0 : -1))
                    .toList();
        }
        DivisionInfo info = self.division().getInfo();
        String leader = leader().orElse("");
        long last = self.lastIndex();
        long term = info.getCurrentTerm();
        Map<String, Followers.Follower> followers = Followers.of(self.division()).stream()
                .collect(Collectors.toMap(follower -> follower.id().toString(), Function.identity()));
        List<MemberStatus> all = new ArrayList<>();
        for (RaftPeer peer : peers()) {
            String id = peer.getId().toString();
            Followers.Follower follower = followers.get(id);
            if (id.equals(own.id())) {
                all.add(new MemberStatus(
                        member(peer), role(info.getCurrentRole()), term, last, info.isLeader() ? 0 : -1, 0));
            } else if (follower == null) {
                MemberStatus.Role role = id.equals(leader) ? MemberStatus.Role.LEADER : MemberStatus.Role.FOLLOWER;
                all.add(new MemberStatus(member(peer), role, term, -1, -1, -1));
            } else {
                long has = follower.matchIndex();
                all.add(new MemberStatus(
                        member(peer),
                        MemberStatus.Role.FOLLOWER,
                        term,
                        has,
                        has < 0 ? -1 : Math.max(0, last - has),
                        follower.silentMs()));
            }
        }
        return List.copyOf(all);
    }

    /** Who leads, or what to do so that a member can lead, as a message. */
    String leaderStatus() {
        if (!self.hasBegun()) {
            return "no member leads here: member '" + own.id() + "' at " + own.address() + " waits until it is added";
        }
        DivisionInfo info = self.division().getInfo();
        List<RaftLogConfig.Member> all = peers().stream().map(this::member).toList();
        String leader = leader().orElse("");
        return all.stream()
                .filter(member -> member.id().equals(leader))
                .findFirst()
                .map(member ->
                        "member '" + leader + "' at " + member.address() + " leads in term " + info.getCurrentTerm())
                .orElseGet(() ->
                        "no member leads, so nothing can be written: a majority, " + RatisMember.majority(all.size())
                                + " of the " + all.size() + " members ("
                                + all.stream()
                                        .map(member -> "'" + member.id() + "' at " + member.address())
                                        .collect(Collectors.joining(", "))
                                + "), must run and"
                                + " have contact with each other. Start those that do not run, or check the network"
                                + " between them; the first election takes a few seconds");
    }

    private static MemberStatus.Role role(RaftPeerRole role) {
        return switch (role) {
            case LEADER -> MemberStatus.Role.LEADER;
            case CANDIDATE -> MemberStatus.Role.CANDIDATE;
            default -> MemberStatus.Role.FOLLOWER;
        };
    }

    private Collection<RaftPeer> peers() {
        return self.division().getRaftConf().getCurrentPeers();
    }

    /** A log that was started with a single member does not have the address of that member; the member itself does. */
    private RaftLogConfig.Member member(RaftPeer peer) {
        String id = peer.getId().toString();
        return id.equals(own.id()) ? own : RaftLogConfig.Member.at(id, peer.getAddress());
    }

    /** See {@link RatisMember#majorityContactMs}. */
    long majorityContactMs() {
        return self.majorityContactMs();
    }

    CompletableFuture<Void> add(RaftLogConfig.Member added) {
        String what = "add member '" + added.id() + "'";
        return change(what, adding(what, added));
    }

    private UnaryOperator<List<RaftLogConfig.Member>> adding(String what, RaftLogConfig.Member added) {
        return before -> {
            Problems problems = new Problems();
            RaftLogConfig.check(problems, added, true);
            before.forEach(member -> {
                problems.check(
                        !member.id().equals(added.id()),
                        "member '" + added.id() + "' is already a member, at " + member.address());
                problems.check(
                        !member.address().equals(added.address()),
                        "address " + added.address() + " belongs to member '" + member.id() + "'");
                problems.check(
                        member.port() > 0,
                        "member '" + member.id() + "' has no port, so no member can join it: restart it with a port");
            });
            problems.throwIfAny();
            introduce(what, added, IdentityService.Client::admit);
            List<RaftLogConfig.Member> after = new ArrayList<>(before);
            after.add(added);
            return after;
        };
    }

    CompletableFuture<Void> remove(String removed) {
        return change("remove member '" + removed + "'", before -> {
            Problems problems = new Problems();
            problems.check(
                    before.stream().anyMatch(member -> member.id().equals(removed)),
                    "'" + removed + "' is not among the members " + ids(before));
            problems.check(before.size() > 1, "'" + removed + "' is the only member: stop it instead");
            problems.throwIfAny();
            List<RaftLogConfig.Member> after = new ArrayList<>(before);
            after.removeIf(member -> member.id().equals(removed));
            return after;
        });
    }

    /**
     * Works in two steps, so that a majority of the old members is also one of the new: it first adds the new member. A
     * member that replaces itself has lost its disk and is removed first: it has forgotten how it voted, and must not
     * vote before it has caught up. If an earlier attempt was interrupted, the next one does the rest.
     */
    CompletableFuture<Void> replace(String removed, RaftLogConfig.Member added) {
        if (removed.equals(added.id())) {
            return replaceByItself(added);
        }
        String what = "replace member '" + removed + "' by '" + added.id() + "'";
        return change(what, before -> {
                    boolean came = before.contains(added);
                    Problems problems = new Problems();
                    problems.check(
                            came || ids(before).contains(removed),
                            "'" + removed + "' is not among the members " + ids(before));
                    problems.check(
                            before.size() > 1 || came,
                            "'" + removed + "' is the only member: add '" + added.id() + "', then remove '" + removed
                                    + "'");
                    problems.throwIfAny();
                    if (removed.equals(own.id())) {
                        throw handedOver(what); // the next leader does both steps
                    }
                    return came ? before : adding(what, added).apply(before);
                })
                .thenCompose(_ -> isMember(removed) ? remove(removed) : CompletableFuture.completedFuture(null));
    }

    private CompletableFuture<Void> replaceByItself(RaftLogConfig.Member added) {
        String removed = added.id();
        String what = "replace member '" + removed + "' by itself";
        return change(what, before -> {
                    Problems problems = new Problems();
                    RaftLogConfig.check(problems, added, true);
                    problems.throwIfAny();
                    introduce(what, added, IdentityService.Client::who);
                    return before;
                })
                .thenCompose(_ -> isMember(removed) ? remove(removed) : CompletableFuture.completedFuture(null))
                .thenCompose(_ -> add(added));
    }

    /** Whether this is a member; not if an earlier attempt was interrupted. */
    private boolean isMember(String id) {
        return peers().stream().anyMatch(peer -> peer.getId().toString().equals(id));
    }

    CompletableFuture<Void> raiseLevel() {
        return change("raise the format level", members -> {
            if (pipeline.formatLevel() < FormatLevel.LATEST) {
                Problems problems = new Problems();
                members.stream()
                        .filter(member -> !member.id().equals(own.id()))
                        .forEach(member -> checkLevel(problems, member, FormatLevel.LATEST));
                problems.throwIfAny();
                pipeline.raiseLevel().join();
            }
            return members;
        });
    }

    /** @throws LogException if another member answers that it runs a version that is too old */
    void refuseOld() {
        List<CompletableFuture<Optional<String>>> answers = peers().stream()
                .map(this::member)
                .filter(member -> !member.id().equals(own.id()))
                .map(member -> CompletableFuture.supplyAsync(() -> tooOld(member), Blocking.THREADS))
                .toList();
        List<String> old = answers.stream().flatMap(one -> one.join().stream()).toList();
        if (!old.isEmpty()) {
            throw new LogException(String.join("; ", old) + ". The log keeps its format level", null);
        }
    }

    private Optional<String> tooOld(RaftLogConfig.Member member) {
        try (IdentityService.Client line = new IdentityService.Client(member, config.tls())) {
            return line.who(identity.get(), INTRODUCTION_TIMEOUT_MS).tooOld(member);
        } catch (IOException e) {
            LOG.info("master '{}' at {} does not tell its version: {}", member.id(), member.address(), e.getMessage());
            return Optional.empty();
        }
    }

    CompletableFuture<Void> encrypt() {
        return change("encrypt the log", members -> {
            new KeyChange(config, pipeline, members, identity.get()).run();
            return members;
        });
    }

    CompletableFuture<EncryptionStatus> encryption() {
        return CompletableFuture.supplyAsync(
                () -> new KeyChange(
                                config,
                                pipeline,
                                peers().stream().map(this::member).toList(),
                                identity.get())
                        .status(),
                Blocking.THREADS);
    }

    private void checkLevel(Problems problems, RaftLogConfig.Member member, int needed) {
        String who = "master '" + member.id() + "' at " + member.address();
        try (IdentityService.Client line = new IdentityService.Client(member, config.tls())) {
            int reads = line.who(identity.get(), INTRODUCTION_TIMEOUT_MS).latestLevel();
            problems.check(
                    reads >= needed,
                    who + " reads up to format level " + reads + ", expected " + needed + ": upgrade it");
        } catch (IOException e) {
            problems.check(false, who + " does not answer (" + e.getMessage() + "): start it, or remove it");
        }
    }

    private interface Ask {
        MemberIdentity of(IdentityService.Client line, MemberIdentity asker, long timeoutMs) throws IOException;
    }

    /** Checks that the member runs and can be added, so that nothing is changed for an unreachable one. */
    private void introduce(String what, RaftLogConfig.Member added, Ask ask) {
        String who = "cannot " + what + ": at " + added.address() + " ";
        MemberIdentity found;
        try (IdentityService.Client line = new IdentityService.Client(added, config.tls())) {
            found = ask.of(line, identity.get(), INTRODUCTION_TIMEOUT_MS);
        } catch (IOException e) {
            throw new LogException(
                    "cannot " + what + ": " + added.address() + " does not answer: " + e.getMessage()
                            + ". Nothing was changed. Check that it runs, that the other"
                            + " members can reach its address, and that it was started with --join; then try again",
                    e);
        }
        if (!found.cluster().equals(config.cluster()) || !found.member().equals(added.id())) {
            throw new LogException(
                    who + "is member '" + found.member() + "' of cluster '" + found.cluster() + "', expected '"
                            + added.id() + "' of '" + config.cluster() + "'. Nothing was changed; correct the address,"
                            + " or the configuration of that member",
                    null);
        }
        found.tooOld(added).ifPresent(why -> {
            throw new LogException("cannot " + what + ": " + why + ". Nothing was changed", null);
        });
        if (found.latestLevel() < pipeline.formatLevel()) {
            throw new LogException(
                    who + "runs a version that reads up to format level " + found.latestLevel()
                            + ", but the log has level " + pipeline.formatLevel()
                            + ". Nothing was changed; upgrade it, then try again",
                    null);
        }
        List<String> missing = new StoredKeys(config).missingIn(found.keys().available());
        if (!missing.isEmpty()) {
            throw new LogException(
                    who + "lacks the key " + String.join(" and ", missing) + " of the log. Nothing was changed; give it"
                            + " the same log-key-file as the other masters, then try again",
                    null);
        }
        if (found.stage() == MemberIdentity.Stage.FOUNDING) {
            throw new LogException(
                    who + "is a founder of a new log with " + found.founders()
                            + ". Nothing was changed; restart it with --join, then try again",
                    null);
        }
    }

    private static List<String> ids(List<RaftLogConfig.Member> members) {
        return members.stream().map(RaftLogConfig.Member::id).toList();
    }

    private CompletableFuture<Void> change(String what, UnaryOperator<List<RaftLogConfig.Member>> how) {
        return CompletableFuture.runAsync(
                () -> {
                    if (!self.division().getInfo().isLeader()) {
                        throw new NotLeadingException("cannot " + what + " here: member '" + leader().orElse("unknown")
                                + "' leads; send the request there");
                    }
                    List<RaftLogConfig.Member> before =
                            peers().stream().map(this::member).toList();
                    List<RaftLogConfig.Member> after = how.apply(before);
                    if (after.equals(before)) {
                        return;
                    }
                    if (!ids(after).contains(own.id())) {
                        throw handedOver(what);
                    }
                    try {
                        self.setMembers(after.stream().map(RatisMember::peer).toList(), CHANGE_TIMEOUT_MS);
                    } catch (IOException e) {
                        throw new LogException(
                                "cannot " + what + ": " + e.getMessage()
                                        + ". Check that it runs, that the other members can reach its address,"
                                        + " and that it was started with --join; then try again",
                                e);
                    }
                },
                changes);
    }

    /**
     * Hands over leadership, because {@code what} is impossible on the leader itself. The client has to repeat the
     * request there.
     */
    private NotLeadingException handedOver(String what) {
        String successor = Followers.successor(self.division())
                .orElseThrow(() -> new LogException("cannot " + what + ": no other member can lead", null))
                .id()
                .toString();
        transferNow(successor);
        return new NotLeadingException("cannot " + what + " on the leader itself: leadership was transferred to"
                + " member '" + successor + "'; send the request there");
    }

    CompletableFuture<Void> transfer(String successor) {
        return CompletableFuture.runAsync(() -> transferNow(successor), changes);
    }

    /** Runs on the writer's thread, because Ratis refuses entries meanwhile. */
    private void transferNow(String successor) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        pipeline.runOnWriter(() -> {
            try {
                self.transfer(RaftPeerId.valueOf(successor));
                done.complete(null);
            } catch (IOException | RuntimeException e) {
                done.completeExceptionally(new LogException(
                        e.getMessage() + ". This member, or one that is elected now, leads; check that '" + successor
                                + "' runs and is not behind",
                        e));
            }
        });
        done.join();
    }
}
