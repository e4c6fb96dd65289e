package io.slipway.agent.session;

import io.slipway.http.BearerToken;
import io.slipway.http.HttpTransport;
import io.slipway.mesosapi.agent.AgentGateway;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.EventLoop;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Opens sessions with the leading one of several masters, over HTTP. It tries their addresses in turn, starting with
 * the master of the last session; a master that does not lead redirects to the leader. When none accepts the session,
 * it ends. Thread-safe.
 */
public final class HttpAgentGateway implements AgentGateway {
    private volatile List<Master> masters;
    private final Optional<BearerToken> token;
    private final Function<URI, HttpTransport> transports;
    private final EventLoop loop;
    private final Optional<TasksDoor> tasksDoor;
    private final Ids ids;
    private final AtomicLong pingIntervalMs = new AtomicLong(LeaderWatch.USUAL.toMillis());
    private final AtomicReference<@Nullable Master> standing = new AtomicReference<>();
    private final AtomicInteger next = new AtomicInteger();
    private final AtomicInteger asked;
    private final AtomicReference<@Nullable Master> first = new AtomicReference<>();

    /** A master's front door. */
    record Master(URI address, HttpTransport transport) {}

    /**
     * A gateway to the cluster of these masters.
     *
     * @param masters the addresses of their front doors, at least one
     * @param token the cluster's join token; empty when agents join with certificates
     * @param transports opens the transport to an address. Its time-out should be short: a master that hangs delays the
     *     attempt with the next one by it
     * @param loop runs the sessions; the agent's own, and the caller closes it
     * @param ids chooses the master that is first asked for the leader, so that not all agents ask the same one
     * @param tasksDoor the address at which tasks of this machine reach whichever master is available. Tasks get it
     *     instead of the address of the master that has sent them
     */
    public HttpAgentGateway(
            List<URI> masters,
            Optional<BearerToken> token,
            Function<URI, HttpTransport> transports,
            EventLoop loop,
            Ids ids,
            Optional<TasksDoor> tasksDoor) {
        if (masters.isEmpty()) {
            throw new IllegalArgumentException("no masters are configured; expected at least one address");
        }
        this.masters = masters.stream()
                .map(address -> new Master(address, transports.apply(address)))
                .toList();
        this.token = token;
        this.transports = transports;
        this.loop = loop;
        this.tasksDoor = tasksDoor;
        this.ids = ids;
        this.asked = new AtomicInteger(ids.random().nextInt(masters.size()));
    }

    @Override
    public Session open(Listener listener) {
        HttpSession session = new HttpSession(this, loop, token, listener);
        return new Session() {
            @Override
            public void send(FromAgent message) {
                onLoop(() -> session.send(message));
            }

            @Override
            public void confirm(Runnable then) {
                onLoop(() -> session.confirm(then));
            }

            @Override
            public void close() {
                onLoop(session::close);
            }
        };
    }

    private void onLoop(Runnable action) {
        if (loop.inLoop()) {
            action.run();
        } else {
            loop.execute(action);
        }
    }

    /** From now on these are the masters, at least one. The present session stays. */
    public void use(List<URI> addresses) {
        masters = addresses.stream().map(this::at).toList();
    }

    /** All masters, in the order in which to try them. */
    List<Master> inOrder() {
        List<Master> order = from(next.get());
        Master leader = first.getAndSet(null);
        if (leader != null) {
            order.remove(leader);
            order.add(0, leader);
        }
        return order;
    }

    private List<Master> from(int index) {
        List<Master> order = new ArrayList<>(masters);
        Collections.rotate(order, -index);
        return order;
    }

    /** The masters to ask for the leader during a session with {@code master}, each time starting with another one. */
    List<Master> others(Master master) {
        List<Master> others = from(Math.floorMod(asked.getAndIncrement(), masters.size()));
        others.removeIf(other -> other.address().equals(master.address()));
        return others;
    }

    /** The interval of pings as last measured. */
    AtomicLong pingIntervalMs() {
        return pingIntervalMs;
    }

    /** Makes the next session try {@code leader} first. */
    void tryFirst(URI leader) {
        first.set(at(leader));
    }

    /** The master at an address to which another one has redirected; it may be missing from the configured ones. */
    Master at(URI address) {
        return masters.stream()
                .filter(master -> master.address().equals(address))
                .findFirst()
                .orElseGet(() -> new Master(address, transports.apply(address)));
    }

    /**
     * {@code master} is tried now. If the caller gives up this attempt, the next one starts with the master after it.
     */
    void trying(Master master) {
        int index = masters.indexOf(master);
        if (index >= 0) {
            next.set((index + 1) % masters.size());
        }
    }

    /** The masters' front doors; the one with the current or last session is first. */
    public List<URI> doors() {
        Set<URI> doors = new LinkedHashSet<>();
        session().ifPresent(doors::add);
        from(next.get()).forEach(master -> doors.add(master.address()));
        return List.copyOf(doors);
    }

    /** The front door of the master with the current session; empty without one. */
    public Optional<URI> session() {
        return Optional.ofNullable(standing.get()).map(Master::address);
    }

    /** A session with {@code master} has ended. */
    void over(Master master) {
        standing.compareAndSet(master, null);
    }

    /** A message of the master as the agent gets it: tasks get the address on this machine instead of {@code door}. */
    ToAgent forThisMachine(ToAgent message, URI door) {
        return tasksDoor.map(here -> here.forTasks(message, door, ids)).orElse(message);
    }

    /** A message of the agent as the masters get it. */
    FromAgent forTheMasters(FromAgent message) {
        return tasksDoor.map(here -> here.forMasters(message)).orElse(message);
    }

    /** {@code master} has accepted a session. */
    void leads(Master master) {
        standing.set(master);
        int index = masters.indexOf(master);
        if (index >= 0) {
            next.set(index);
        }
    }
}
