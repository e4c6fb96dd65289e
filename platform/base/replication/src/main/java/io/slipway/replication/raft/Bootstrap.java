package io.slipway.replication.raft;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a founder with an empty folder may start the log with the others. A founder that lost its disk looks
 * the same as a new one, but it has forgotten how it voted. Its vote could elect a leader that lacks acknowledged
 * writes. So an empty founder first asks the others, and starts only
 *
 * <ol>
 *   <li>if another one started with exactly this folder: then the disk is the same, and this founder was only slow;
 *   <li>if all others are empty too: then nothing was ever acknowledged.
 * </ol>
 *
 * <p>If another founder has started without this folder, this one is refused. Owner: its own thread.
 */
final class Bootstrap implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(Bootstrap.class);
    private static final long ASK_TIMEOUT_MS = 3000;
    private static final long ASK_AGAIN_MS = 200;

    private final RaftLogConfig config;
    private final MemberIdentity own;
    private final Consumer<Verdict> decided;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Map<RaftLogConfig.Member, IdentityService.Client> others = new LinkedHashMap<>();
    private volatile String status = "asking the other founders";

    /** The next step. */
    sealed interface Verdict {}

    /**
     * Start.
     *
     * @param folders the id of the folder with which each founder starts, by member
     */
    record Begin(Map<String, String> folders) implements Verdict {}

    /** Ask again. */
    record Wait(String why) implements Verdict {}

    /** Never start with this folder. */
    record Refuse(String why) implements Verdict {}

    /** The response of another founder, or why there is none. */
    sealed interface Response {}

    /** It has answered. */
    record Answer(MemberIdentity identity) implements Response {}

    /** It has not answered. */
    record Silence(String why) implements Response {}

    /** @param decided called once, with {@link Begin} or {@link Refuse} */
    Bootstrap(RaftLogConfig config, MemberIdentity own, Consumer<Verdict> decided) {
        this.config = config;
        this.own = own;
        this.decided = decided;
        config.members().stream()
                .filter(member -> !member.id().equals(config.self()))
                .forEach(member -> others.put(member, new IdentityService.Client(member, config.tls())));
    }

    /** The founders in {@code config}, in a form that is equal for equal lists. */
    static String list(RaftLogConfig config) {
        return String.join(
                ",",
                config.members().stream()
                        .map(member -> member.id() + "@" + member.address())
                        .sorted()
                        .toList());
    }

    static Verdict judge(RaftLogConfig config, MemberIdentity own, Map<RaftLogConfig.Member, Response> others) {
        Map<String, String> folders = new TreeMap<>(Map.of(own.member(), own.folder()));
        Verdict verdict = new Begin(Map.of());
        for (Map.Entry<RaftLogConfig.Member, Response> other : others.entrySet()) {
            Verdict one = judge(config, own, other.getKey(), other.getValue());
            if (one instanceof Begin begin) {
                if (begin.folders.containsKey(own.member())) {
                    return begin;
                }
                folders.putAll(begin.folders);
            } else if (!(verdict instanceof Refuse)) {
                verdict = one;
            }
        }
        return verdict instanceof Begin ? new Begin(folders) : verdict;
    }

    private static Verdict judge(
            RaftLogConfig config, MemberIdentity own, RaftLogConfig.Member member, Response heard) {
        String who = "'" + member.id() + "' at " + member.address();
        if (heard instanceof Silence silence) {
            return new Wait(who + " does not answer: " + silence.why);
        }
        MemberIdentity other = ((Answer) heard).identity;
        if (!other.cluster().equals(own.cluster())) {
            return new Wait(who + " belongs to cluster '" + other.cluster() + "', this member to '" + own.cluster()
                    + "'; correct the address or the cluster name");
        }
        if (!other.member().equals(member.id())) {
            return new Wait(who + " is '" + other.member() + "'; correct the list of members");
        }
        Optional<String> old = other.tooOld(member);
        if (old.isPresent()) {
            return new Wait(old.get());
        }
        return switch (other.stage()) {
            case BEGUN ->
                own.folder().equals(other.folders().get(own.member()))
                        ? new Begin(other.folders())
                        : new Refuse(refusal(config, who));
            case JOINING -> new Wait(who + " was started with --join and waits until it is added to a cluster");
            case FOUNDING ->
                other.founders().equals(own.founders())
                        ? new Begin(Map.of(other.member(), other.folder()))
                        : new Wait(who + " has other founders, " + other.founders() + ", than this member, "
                                + own.founders() + "; configure the same list on both");
        };
    }

    private static String refusal(RaftLogConfig config, String who) {
        String self = config.own().id() + "@" + config.own().address();
        return "the folder " + config.folder() + " of member '" + config.self() + "' is empty, but " + who + " has"
                + " the log of cluster '" + config.cluster() + "' already, which started without this folder. A"
                + " member that lost its disk has forgotten how it voted, so it must not start the log again with"
                + " the others. Nothing was changed. Start it with --join, and replace it by itself: 'slipway"
                + " master add " + self + " --replace " + config.self() + "'. Or use its original folder. To start"
                + " the whole cluster again from nothing, empty the folders of all";
    }

    /** What this member waits for, as a message. */
    String status() {
        return "no member leads, because the log has not been started: " + status + ". Each founder must have"
                + " contact with all others once, so that none starts that has lost its disk";
    }

    @Override
    public void run() {
        try {
            do {
                Verdict verdict = judge(config, own, ask());
                if (!(verdict instanceof Wait waiting)) {
                    if (closed.getCount() > 0) {
                        decided.accept(verdict);
                    }
                    return;
                }
                if (!waiting.why.equals(status)) {
                    status = waiting.why;
                    LOG.info("waiting to start the log: {}", waiting.why);
                }
            } while (!closed.await(ASK_AGAIN_MS, TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            others.values().forEach(IdentityService.Client::close);
        }
    }

    private Map<RaftLogConfig.Member, Response> ask() {
        Map<RaftLogConfig.Member, Response> heard = new LinkedHashMap<>();
        others.forEach((member, line) -> {
            try {
                heard.put(member, new Answer(line.who(own, ASK_TIMEOUT_MS)));
            } catch (IOException e) {
                heard.put(member, new Silence(String.valueOf(e.getMessage())));
            }
        });
        return heard;
    }

    /** Stops asking. */
    void close() {
        closed.countDown();
    }
}
