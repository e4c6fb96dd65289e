package io.slipway.master.agents;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.agent.FromAgent.Pressure;
import io.slipway.resources.Attributes;
import io.slipway.resources.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A registered agent.
 *
 * <p>States: connected; disconnected when its session ends; connected again when it reregisters. An agent that does not
 * answer for too long is removed from the {@link AgentTable}. Owned by the master's loop.
 */
public final class Agent {
    private static final long NONE = -1;

    private final AgentId id;
    private AgentInfo info;
    private long connection = NONE;
    private final Instant registeredAt;
    private @Nullable Instant reregisteredAt;
    private long lastMessageNanos;
    private long pingedNanos;
    private Duration spread = Duration.ZERO;
    private List<Pressure> pressures = List.of();
    private FromAgent.@Nullable Usage usage;

    /** @param info with its id */
    public Agent(AgentId id, AgentInfo info, Instant registeredAt) {
        this.id = id;
        this.info = info;
        this.registeredAt = registeredAt;
    }

    /** The agent has a new session, which replaces any previous one. */
    public void connect(long newConnection, AgentInfo newInfo, long nowNanos) {
        connection = newConnection;
        info = newInfo;
        lastMessageNanos = nowNanos;
        pingedNanos = nowNanos;
        pressures = List.of(); // the agent reports them again
        usage = null;
    }

    /** The agent reregistered. */
    public void reregistered(Instant now) {
        reregisteredAt = now;
    }

    /** The agent's session ended. */
    public void disconnect() {
        connection = NONE;
    }

    /** The agent sent a message. */
    public void messageReceived(long nowNanos) {
        lastMessageNanos = nowNanos;
    }

    /** A ping was sent to the agent. */
    public void pinged(long nowNanos) {
        pingedNanos = nowNanos;
    }

    /** The agent reported which resources of its machine are low. */
    public void pressures(List<Pressure> reported) {
        pressures = List.copyOf(reported);
    }

    /** The pressures that keep all tasks away from it. */
    public List<Pressure> pressures() {
        return pressures.isEmpty()
                ? pressures
                : pressures.stream().filter(Pressure::closesAgent).toList();
    }

    /** The attributes by which tasks are placed: those that it has registered, and a mark while its engine is down. */
    public Attributes attributes() {
        return pressures.isEmpty() || pressures.stream().allMatch(Pressure::closesAgent)
                ? info.attributes()
                : info.attributes().with(TaskInfo.ENGINE_DOWN_ATTRIBUTE, new Value.Text("true"));
    }

    /** The agent reported what its tasks use. */
    public void usage(FromAgent.Usage reported) {
        usage = reported;
    }

    /** What it last reported in this session; null if nothing. */
    public FromAgent.@Nullable Usage usage() {
        return usage;
    }

    /** The agent was sent the time over which to spread its reconnection. */
    public void spread(Duration window) {
        spread = window;
    }

    /** The time over which the agent spreads its reconnection, as last sent. */
    public Duration spread() {
        return spread;
    }

    public AgentId id() {
        return id;
    }

    /** The latest registration, with the agent's id. */
    public AgentInfo info() {
        return info;
    }

    public boolean isConnected() {
        return connection != NONE;
    }

    /** The number of the session; only valid while connected. */
    public long connection() {
        return connection;
    }

    public Instant registeredAt() {
        return registeredAt;
    }

    /** When it last reregistered; null if it never did. */
    public @Nullable Instant reregisteredAt() {
        return reregisteredAt;
    }

    /** When it last sent a message. */
    public long lastMessageNanos() {
        return lastMessageNanos;
    }

    /** When it was last pinged. */
    public long pingedNanos() {
        return pingedNanos;
    }

    /** Whether {@code other} has the same address. */
    public boolean isAt(AgentInfo other) {
        return isSameAddress(info, other);
    }

    /** Its host and port. */
    public static String address(AgentInfo info) {
        return info.hostname() + ":" + info.port();
    }

    /** Whether two agents have the same address. */
    public static boolean isSameAddress(AgentInfo one, AgentInfo other) {
        return one.hostname().equals(other.hostname()) && one.port() == other.port();
    }

    @Override
    public String toString() {
        return id + " (" + info.hostname() + ":" + info.port() + ")";
    }
}
