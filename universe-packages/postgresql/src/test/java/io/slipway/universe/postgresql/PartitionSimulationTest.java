package io.slipway.universe.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.RandomSeeds;
import io.slipway.testing.SlowTest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Three nodes follow the rules of this package through partitions, crashes, new addresses, restores and a Patroni that
 * hangs. Models stand in for etcd, Patroni and the threads of a node. At no time do two nodes accept writes.
 */
class PartitionSimulationTest {
    private static final long TICK = Duration.ofMillis(250).toNanos();
    private static final int TICKS_A_ROUND = 4;
    private static final Duration LEASE = Duration.ofSeconds(20);
    private static final int SEEDS = 150;

    @Test
    @SlowTest
    void twoNodesAreNeverWritable() {
        int promotions = 0;
        long[] seeds = RandomSeeds.fixed(0, SEEDS / 2, SEEDS).toArray();
        for (long seed : seeds) {
            World world = new World((int) seed, true);
            assertThat(world.isSafe()).as("seed %d", seed).isTrue();
            promotions += world.timelines;
        }
        assertThat(promotions).as("the faults leave time for failovers").isGreaterThan(3 * seeds.length);
    }

    @Test
    void theSimulationNoticesAMissingWatchdog() {
        assertThat(IntStream.range(0, SEEDS).anyMatch(seed -> !new World(seed, false).isSafe()))
                .isTrue();
    }

    private static final class Store {
        final String id;
        final List<Etcd.Member> members = new ArrayList<>();
        final Map<String, String> keys = new HashMap<>();
        final Map<String, Long> leases = new HashMap<>();

        Store(String id) {
            this.id = id;
        }

        Etcd.Members members() {
            return new Etcd.Members(id, List.copyOf(members));
        }

        boolean lease(String key, String holder, long now) {
            if (!keys.getOrDefault(key, holder).equals(holder)) {
                return false;
            }
            keys.put(key, holder);
            leases.put(key, now + LEASE.toNanos());
            return true;
        }
    }

    private static final class World {
        final Random random;
        final boolean guarded;
        final List<Node> nodes = new ArrayList<>();
        final List<Store> stores = new ArrayList<>();
        long now;
        int timelines;

        World(int seed, boolean guarded) {
            this.random = new Random(seed);
            this.guarded = guarded;
            IntStream.range(0, 3).forEach(index -> nodes.add(new Node(this, index)));
        }

        boolean isSafe() {
            for (int tick = 0; tick < 2400; tick++) {
                now += TICK;
                stores.forEach(store ->
                        store.keys.keySet().removeIf(key -> store.leases.getOrDefault(key, Long.MAX_VALUE) <= now));
                if (random.nextInt(40) == 0) {
                    fault(nodes.get(random.nextInt(3)));
                }
                Collections.shuffle(nodes, random);
                for (Node node : nodes) {
                    node.tick(tick);
                    if (nodes.stream().filter(one -> one.writable).count() > 1) {
                        return false;
                    }
                }
            }
            return true;
        }

        void fault(Node node) {
            switch (random.nextInt(9)) {
                case 0, 1 -> node.side = 1 + random.nextInt(2);
                case 2 -> node.hangs = true;
                case 3 -> node.restart(false);
                case 4 -> nodes.stream().filter(one -> random.nextInt(3) == 0).forEach(one -> one.restart(true));
                case 5 -> node.restore();
                default -> nodes.forEach(one -> one.side = 0);
            }
        }

        History newHistory() {
            return History.first(Instant.ofEpochSecond(now / TICK), 15);
        }
    }

    private static final class Node {
        final World world;
        final int index;
        final String name;
        /** The timeline of each history of which it has data. */
        final Map<History, Integer> data = new HashMap<>();

        String url;
        Store store;
        Watchdog watchdog;
        History used;
        History running;
        int side;
        int voters;
        int silentRounds;
        long busyUntil;
        boolean startedAlone = true;
        boolean wasPrimary;
        boolean learners;
        boolean writable;
        boolean hangs;
        boolean stopping;

        Node(World world, int index) {
            this.world = world;
            this.index = index;
            this.name = NodeSettings.nameOf(index);
            this.url = name;
            this.watchdog = new Watchdog(() -> world.now);
        }

        void tick(int tick) {
            if (world.guarded && watchdog.expired().filter(this::isWritable).isPresent()) {
                stop();
            }
            if ((tick + 3 * index) % (TICKS_A_ROUND * PatroniConfig.LOOP_SECONDS) == 0 && running != null && !hangs) {
                patroni();
            }
            if ((tick + index) % TICKS_A_ROUND == 0) {
                membership();
            }
            if (world.random.nextInt(TICKS_A_ROUND) == 0 && world.now >= busyUntil) {
                role();
            }
        }

        boolean isWritable(History history) {
            return writable && history.equals(running);
        }

        Stream<Node> reachable() {
            return world.nodes.stream().filter(one -> one.side == side);
        }

        boolean votesIn(Store etcd) {
            return store == etcd
                    && etcd.members()
                            .at(url)
                            .filter(member -> !member.learner())
                            .isPresent();
        }

        boolean hasQuorum() {
            return store != null
                    && votesIn(store)
                    && reachable().filter(one -> one.votesIn(store)).count()
                            > store.members().voters() / 2;
        }

        void stop() {
            running = null;
            writable = false;
            hangs = false;
            stopping = false;
        }

        void restart(boolean moved) {
            stop();
            watchdog = new Watchdog(() -> world.now);
            startedAlone = voters <= 1;
            busyUntil = world.now + world.random.nextInt(120) * TICK;
            if (moved) {
                url = name + ":" + world.now;
                store = null;
            }
        }

        void restore() {
            if (hasQuorum() && used != null) {
                History next = world.newHistory();
                data.put(next, 0);
                store.keys.put(History.KEY, next.text());
            }
        }

        Founding.Report report() {
            String rank = data.containsKey(used) ? used.id() + (1000 + data.get(used)) + wasPrimary : "";
            return new Founding.Report(index, store == null ? "" : store.id, voters, rank);
        }

        void membership() {
            if (hasQuorum()) {
                voters = store.members().voters();
                learners = store.members.size() > voters;
                return;
            }
            Optional<Node> peer = reachable()
                    .filter(one -> one.hasQuorum() && Founding.isComplete(one.store.keys.keySet()))
                    .findFirst();
            if (peer.isPresent()) {
                join(peer.get().store, peer.get().watchdog.isArmed());
            } else if (Founding.obstacle(index, 3, reachable().map(Node::report).toList(), false, "db")
                    .isEmpty()) {
                store = new Store("etcd" + world.stores.size());
                world.stores.add(store);
                store.members.add(new Etcd.Member(url, name, url, false));
                voters = 1;
            }
        }

        void join(Store etcd, boolean guarded) {
            switch (MembershipRules.towards(etcd.members(), url, report().cluster(), guarded)) {
                case WAIT -> {}
                case PROMOTE ->
                    etcd.members.replaceAll(
                            one -> one.peerUrl().equals(url) ? new Etcd.Member(url, name, url, false) : one);
                case JOIN -> {
                    store = null;
                    etcd.members.removeAll(etcd.members()
                            .inTheWayOf(
                                    name,
                                    url,
                                    world.nodes.stream().map(one -> one.url).toList()));
                    if (etcd.members.stream().noneMatch(Etcd.Member::learner)) {
                        etcd.members.add(new Etcd.Member(url, name, url, true));
                        store = etcd;
                        voters = etcd.members().voters() + 1;
                    }
                }
            }
        }

        void role() {
            if (stopping) {
                stop();
            }
            if (!hasQuorum()) {
                return;
            }
            if (!store.keys.containsKey(History.KEY)) {
                stop();
                used = data.containsKey(used) ? used : world.newHistory();
                data.putIfAbsent(used, 0);
                store.keys.put(History.KEY, used.text());
            }
            ClusterState state = ClusterState.of(store.keys).orElseThrow();
            boolean alone = voters == 1 && !learners;
            watchdog.observe(new RoleRules.Reading(state, world.now), name, alone, LEASE, this::isWritable);
            if (!alone && state.leader().equals(name)) {
                watchdog.renew(
                        state.history(),
                        world.now,
                        Duration.ofNanos(store.leases.get(state.history().key("leader")) - world.now));
            }
            silentRounds = hangs ? silentRounds + 1 : 0;
            if (!RoleRules.keepsPatroni(state, Optional.ofNullable(running), silentRounds)) {
                replacePatroni(state);
            }
        }

        void replacePatroni(ClusterState state) {
            if (hangs) {
                stopping = true;
                busyUntil = world.now + LEASE.toNanos();
                return;
            }
            if (running != null) {
                store.keys.remove(running.key("leader"), name);
            }
            stop();
            RoleRules.Start start = RoleRules.start(
                    state,
                    name,
                    data.containsKey(state.history()),
                    startedAlone && voters == 1,
                    world.random.nextBoolean());
            if (start == RoleRules.Start.WAIT) {
                for (String id : state.earlier().keySet()) {
                    if (store.lease(History.key(id, "leader"), ClusterState.NOBODY, world.now)) {
                        store.keys.put(History.key(id, "config"), "{\"pause\":true}");
                    }
                }
                return;
            }
            running = state.history();
            used = running;
            store.keys.putIfAbsent(running.key("config"), "{}");
            if (start == RoleRules.Start.PRIMARY && store.lease(running.key("leader"), name, world.now)) {
                promote();
            }
        }

        /** A Patroni without etcd takes a while to give up, and the watchdog must not depend on that. */
        void patroni() {
            if (!hasQuorum()) {
                writable &= world.random.nextInt(4) > 0;
            } else if (data.containsKey(running)
                    && "{}".equals(store.keys.get(running.key("config")))
                    && store.lease(running.key("leader"), name, world.now)) {
                promote();
            } else {
                writable = false;
                reachable().filter(one -> one.isWritable(running)).forEach(primary -> {
                    data.put(running, primary.data.get(running));
                    wasPrimary = false;
                });
            }
        }

        /** The worst time for a fault is before the node has seen its own lease. */
        void promote() {
            if (!writable) {
                writable = true;
                wasPrimary = true;
                data.put(running, ++world.timelines);
                store.keys.put(running.key("status"), "{}");
                if (world.random.nextInt(8) == 0) {
                    hangs = true;
                    side = 1;
                }
            }
        }
    }
}
