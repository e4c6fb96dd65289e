package io.slipway.universe.edge.floating;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.NetworkTransport;
import io.slipway.runtime.health.AddressHolders;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import io.slipway.runtime.web.ServiceLogin;
import io.slipway.universe.edge.Programs;
import io.slipway.universe.edge.floating.Greeting.Phase;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the floating address at an instance that serves. Instances greet each other at their own ports, which needs no
 * master. One thread runs the rounds; any may call the other methods.
 */
public final class FloatingAddress {
    /** Where instances take greetings. */
    public static final String PATH = "/floating";

    private static final Logger LOG = LoggerFactory.getLogger(FloatingAddress.class);
    private static final Duration ANSWER = Duration.ofSeconds(1);
    private static final long ROUND_MS = 1000;
    private static final long ENTRY_MS = 200;

    /** Of the hosts that keepalived sends to. Former ones stay: one that was cut off may still have the address. */
    private static final int PEERS_MAX = 64;

    /** Longer than the leader takes to answer a report. */
    private static final Duration NAMED = Duration.ofSeconds(8);

    /** A host that has given up the address waits this long for another to have it. */
    private static final Duration TAKEOVER = Duration.ofSeconds(5);

    private final Link link;
    private final Keepalived keepalived;
    private final Election election;
    private final Setting setting;
    private final Optional<String> weakness;
    private final NetworkTransport transport = new NetworkTransport(URI.create("http://127.0.0.1"), ANSWER, ANSWER);

    /** The latest last. Guarded by itself. */
    private final Set<String> hosts = new LinkedHashSet<>();

    private final AddressHolders holders = new AddressHolders(TAKEOVER);

    /** By who has named them: holders that do not reach each other learn of that from a third. */
    private final Map<String, Named> named = new ConcurrentHashMap<>();

    private record Named(List<String> rivals, long nanos) {}

    private volatile List<URI> instances = List.of();
    private volatile Optional<String> refusal = Optional.empty();
    private volatile Optional<String> failure = Optional.empty();
    private volatile Optional<String> lastHolder = Optional.empty();
    private volatile long heldAt;
    private volatile boolean informed;
    private volatile boolean admitted;
    private volatile String passesTo = "";
    private boolean leased;
    private boolean left;
    private boolean finishing;

    /**
     * @param addresses IPv4 first
     * @param device empty for the one in whose network that is
     * @param password of the instances' ports
     * @param stopLimit how long open requests may take after a handover
     */
    public record Setting(List<String> addresses, String device, String password, Duration stopLimit) {}

    /** @throws IOException with the cause and the fix, if this host cannot have the address */
    public FloatingAddress(Setting setting, Path folder) throws IOException, InterruptedException {
        if (!System.getProperty("user.name").equals("root")) {
            throw new IOException("edge does not run as root here; its agent must, and so must its path be allowed to"
                    + " ('slipway policy allow PATH unconfined')");
        }
        for (List<String> program :
                List.of(List.of("keepalived", "keepalived"), List.of("ip", "iproute2"), List.of("nft", "nftables"))) {
            if (Programs.find(program.get(0)).isEmpty()) {
                throw new IOException(Programs.missing(program.get(0), program.get(1)));
            }
        }
        this.setting = setting;
        this.link = Link.find(setting.addresses(), setting.device());
        this.keepalived = new Keepalived(folder, link);
        this.election = new Election(link.addresses(), link.own().get(0));
        this.weakness = rehearse(link);
    }

    private static Optional<String> rehearse(Link link) throws InterruptedException {
        try {
            link.rehearse();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("open connections will break when the floating address moves to or from "
                    + link.own().get(0) + ", which needs Linux 4.17 with the module nft_dup_ipv4: " + e.getMessage());
        }
    }

    /** Why a handover would lose connections; the address still moves. */
    public Optional<String> weakness() {
        return weakness;
    }

    /** The ports of the other instances, also of those on this host and on unreachable ones. */
    public void takeInstances(List<URI> others) {
        instances = others;
        informed = true;
    }

    /** Whether it has got the instances. It cannot tell their use of the address from a stranger's before. */
    public boolean isInformed() {
        return informed;
    }

    /** Whether it takes part, or will as soon as its predecessor has left. */
    public boolean isAdmitted() {
        return admitted;
    }

    /** Why it does not take part as it should. */
    public Optional<String> problem() {
        return refusal.or(() -> failure).or(election::problem);
    }

    /** IPv4 first. */
    public List<String> addresses() {
        return link.addresses();
    }

    /** The host that has the address, as far as this instance knows. A holder greets all others in each round. */
    public Optional<String> holder() {
        return keepalived.holds()
                ? Optional.of(link.own().get(0))
                : lastHolder.filter(any -> Clock.system().nanoTime() - heldAt < TAKEOVER.toNanos());
    }

    /** Whether this host has the address. */
    public boolean holds() {
        return keepalived.holds();
    }

    /** Takes the hosts that another instance or the leader knows to have the address together. */
    public void takeRivals(String witness, List<String> rivals) {
        named.put(witness, new Named(rivals, Clock.system().nanoTime()));
    }

    /** The hosts that have the address, if there are several. */
    public List<String> rivals() {
        named.values().removeIf(one -> Clock.system().nanoTime() - one.nanos() > NAMED.toNanos());
        return Stream.concat(heardRivals().stream(), named.values().stream().flatMap(one -> one.rivals().stream()))
                .distinct()
                .sorted()
                .toList();
    }

    private List<String> heardRivals() {
        return holders.rivals(link.addresses().get(0), Clock.system().nanoTime());
    }

    /** Runs one round, and returns the milliseconds until the next. */
    public synchronized long round(boolean serves) throws InterruptedException {
        try {
            if (left) {
                return ROUND_MS;
            } else if (keepalived.hasFailed()) {
                keepalived.stop();
                throw new IOException("keepalived has ended; the task's stderr says why");
            } else if (keepalived.runs()) {
                failure = Optional.empty();
                takePart(serves);
            } else if (serves && informed) {
                enter();
            }
        } catch (IOException e) {
            failure = Optional.of("the floating address " + link.addresses().get(0) + " fails: " + e.getMessage());
            return ROUND_MS;
        }
        return keepalived.runs() || refusal.isPresent() ? ROUND_MS : ENTRY_MS;
    }

    private void enter() throws IOException, InterruptedException {
        List<Greeting> others = greetAll();
        try {
            Election.Entry entry = election.entry(!keepalived.claim(), others);
            refusal = refusal(entry.probed());
            admitted = refusal.isEmpty() && entry.admitted();
            if (refusal.isEmpty() && entry.joins()) {
                keepalived.run(peers());
            }
        } finally {
            if (!keepalived.runs()) {
                keepalived.unclaim();
            }
        }
    }

    private Optional<String> refusal(List<String> probed) throws IOException, InterruptedException {
        for (String address : probed) {
            Optional<String> user = link.user(address);
            if (user.isPresent()) {
                return Optional.of("the floating address " + address + " is refused: " + user.get()
                        + " has it, and no instance of this edge does; free it, or choose another");
            }
        }
        return Optional.empty();
    }

    private void takePart(boolean serves) throws IOException, InterruptedException {
        boolean holds = keepalived.holds();
        if (holds) {
            link.lease();
            leased = true;
        }
        if (leased && !keepalived.holds()) { // the lease may have added it again
            link.release();
            leased = false;
        }
        if (election.yields(holds, serves, holds || !serves ? greetAll() : List.of())) {
            LOG.warn("giving up the floating address: {}", serves ? problem().orElse("") : "HAProxy does not answer");
            keepalived.stop();
        } else {
            keepalived.run(peers());
        }
    }

    /**
     * Gives up the address.
     *
     * @param finishes whether HAProxy still runs, so that its connections are to go on
     */
    public synchronized void leave(boolean finishes) throws IOException, InterruptedException {
        left = true;
        try {
            if (finishes && keepalived.holds()) {
                link.acceptSilently(true);
                finishing = true;
                int told = greetAll(greeting(Phase.FINISHING)).size();
                LOG.info("handing over the floating address; {} instances know of it", told);
            }
        } finally {
            keepalived.stop();
        }
        if (finishing) {
            // Until then new connections still come here.
            boolean unused = Retry.every(Duration.ofMillis(ENTRY_MS))
                    .within(Clock.system(), TAKEOVER)
                    .await(() -> isTaken(greetAll()));
        }
    }

    private static boolean isTaken(List<Greeting> others) {
        return others.isEmpty() || others.stream().anyMatch(other -> other.phase() == Phase.HOLDING);
    }

    /** HAProxy has ended its last connection. */
    public synchronized void finish() throws IOException, InterruptedException {
        if (finishing) {
            List<Greeting> unused = greetAll(greeting(Phase.FINISHED));
            link.acceptSilently(false);
        }
    }

    /** Takes the greeting of another instance, and returns the response. */
    public String answer(String request) throws InterruptedException {
        Optional<Greeting> other =
                meet(request).filter(one -> !one.host().equals(link.own().get(0)));
        try {
            if (other.isPresent() && other.get().phase() == Phase.FINISHING && !keepalived.holds()) {
                passesTo = other.get().host();
                link.passOn(other.get(), setting.stopLimit().plus(TAKEOVER));
            } else if (other.isPresent()
                    && other.get().phase() == Phase.FINISHED
                    && passesTo.equals(other.get().host())) {
                link.passOn(other.get(), Duration.ZERO);
            }
        } catch (IOException e) {
            LOG.warn("the open connections of {} will break: {}", passesTo, e.getMessage());
        }
        return greeting().text();
    }

    private Greeting greeting() {
        return greeting(keepalived.holds() ? Phase.HOLDING : keepalived.runs() ? Phase.STANDBY : Phase.OUTSIDE);
    }

    private Greeting greeting(Phase phase) {
        return new Greeting(link.addresses(), link.own(), phase, keepalived.peers(), heardRivals());
    }

    private List<Greeting> greetAll() {
        return greetAll(greeting());
    }

    private List<Greeting> greetAll(Greeting own) {
        HttpRequest request = HttpRequest.json("POST", PATH, own.text())
                .withHeaders(Headers.of("Authorization", ServiceLogin.header(setting.password())));
        List<CompletableFuture<Optional<Greeting>>> answers = instances.stream()
                .map(instance -> transport
                        .to(instance)
                        .send(request)
                        .thenApply(response -> meet(new String(response.body(), StandardCharsets.UTF_8)))
                        .exceptionally(unreachable -> Optional.empty()))
                .toList();
        return answers.stream().flatMap(answer -> answer.join().stream()).toList();
    }

    /** Empty for an instance with another address, as during an update that changes it. */
    private Optional<Greeting> meet(String text) {
        Optional<Greeting> other = Greeting.read(text)
                .filter(one -> one.addresses().get(0).equals(link.addresses().get(0)));
        other.filter(one -> one.phase() == Phase.HOLDING).ifPresent(one -> {
            heldAt = Clock.system().nanoTime();
            lastHolder = Optional.of(one.host());
        });
        // A successor waits outside on the host of a holder.
        other.filter(one -> one.phase() != Phase.OUTSIDE).ifPresent(one -> {
            String held = one.phase() == Phase.HOLDING ? one.addresses().get(0) : "";
            holders.hear(one.host(), one.host(), held, Clock.system().nanoTime());
            takeRivals(one.host(), one.rivals());
        });
        other.map(Greeting::host)
                .filter(host -> !host.equals(link.own().get(0)))
                .ifPresent(host -> {
                    synchronized (hosts) {
                        hosts.remove(host);
                        hosts.add(host);
                        if (hosts.size() > Math.max(PEERS_MAX, instances.size())) {
                            hosts.remove(hosts.iterator().next());
                        }
                    }
                });
        return other;
    }

    private List<String> peers() {
        synchronized (hosts) {
            return hosts.stream().sorted().toList();
        }
    }
}
