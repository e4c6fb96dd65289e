package io.slipway.agent.session;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.BearerToken;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.RecordIoDecoder;
import io.slipway.json.Json;
import io.slipway.mesosapi.agent.AgentGateway;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.mesosapi.json.LaterMessageException;
import io.slipway.mesosapi.json.MesosJson;
import io.slipway.runtime.loop.EventLoop;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One session with a master over HTTP. Owner: the loop it is given.
 *
 * <p>States: new; trying (REGISTER was sent to one of the masters); open (a master has answered 200); over.
 *
 * <ul>
 *   <li>New to trying: with the first message.
 *   <li>Trying to trying: after a refusal with the next master, after a redirect with its target; each master is tried
 *       once.
 *   <li>Trying to over: when no master is left.
 *   <li>Open to over: when the stream ends, is silent for too long or cannot be read, when another master leads, or
 *       when a message cannot be delivered. Messages arrive once and in order, so losing one ends the session. Messages
 *       that wait to be sent are then dropped: the next registration reports everything again.
 * </ul>
 */
final class HttpSession {
    static final String PATH = "/mesos/api/v1/agent";
    static final String STREAM_ID = "Mesos-Stream-Id";

    /** Five pings of a master, 15 s apart. */
    static final Duration SILENCE_MAX = Duration.ofSeconds(75);

    private static final Logger LOG = LoggerFactory.getLogger(HttpSession.class);
    private static final int RECORD_BYTES_MAX = 16 << 20;
    private static final int BATCH_MAX = 200;
    private static final int WAITING_MAX = 10_000;
    private static final int PROBLEM_BYTES_MAX = 2_000;
    static final int REDIRECT = 307;
    private static final int TRIED_MAX = 20;

    private final HttpAgentGateway gateway;
    private final EventLoop loop;
    private final Optional<BearerToken> token;
    private final AgentGateway.Listener listener;
    private final Deque<FromAgent> waiting = new ArrayDeque<>();
    private final List<Runnable> unconfirmed = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private final Deque<HttpAgentGateway.Master> untried = new ArrayDeque<>();
    private final Set<URI> tried = new HashSet<>();
    private HttpAgentGateway.@Nullable Master master;
    private volatile HttpTransport.@Nullable StreamHandle stream;
    private EventLoop.@Nullable Timer silence;
    private @Nullable LeaderWatch watch;
    private @Nullable URI ownDoor;
    private byte[] register = new byte[0];
    private String id = "";
    private long sequence;
    private long attempt;
    private boolean started;
    private boolean sending;
    private boolean refused;
    private boolean over;

    HttpSession(HttpAgentGateway gateway, EventLoop loop, Optional<BearerToken> token, AgentGateway.Listener listener) {
        this.gateway = gateway;
        this.loop = loop;
        this.token = token;
        this.listener = listener;
    }

    void send(FromAgent message) {
        if (over) {
            return;
        }
        if (!started) {
            started = true;
            register = Json.bytes(MesosJson.fromAgent(gateway.forTheMasters(message)));
            untried.addAll(gateway.inOrder());
            tryNext();
        } else if (waiting.size() >= WAITING_MAX) {
            end("the master accepts messages too slowly: " + WAITING_MAX + " are waiting");
        } else {
            waiting.add(message);
            flush();
        }
    }

    /**
     * Ends it without notifying the listener. The master gets a message, because it would detect a closed stream late.
     */
    void close() {
        HttpAgentGateway.Master to = master;
        if (!over && !id.isEmpty() && to != null) {
            ObjectNode body = Json.object().put("type", "MESSAGES").put("sequence", ++sequence);
            body.put("over", true);
            CompletableFuture<HttpResponse.Full> _ = to.transport().send(request(Json.bytes(body), id));
        }
        if (to != null) {
            gateway.over(to);
        }
        over = true;
        attempt++;
        waiting.clear();
        if (silence != null) {
            silence.cancel();
            silence = null;
        }
        if (watch != null) {
            watch.end();
            watch = null;
        }
        HttpTransport.StreamHandle open = stream;
        if (open != null) {
            open.close();
            stream = null;
        }
    }

    /** Runs {@code then} when the master has accepted a request that is sent after this call. */
    void confirm(Runnable then) {
        unconfirmed.add(then);
        send(new FromAgent.Pong());
    }

    private void end(String reason) {
        if (!over) {
            close();
            listener.onClosed(reason);
        }
    }

    private void tryNext() {
        HttpAgentGateway.Master candidate = untried.poll();
        if (candidate == null) {
            String all = String.join("; ", problems);
            if (refused) {
                listener.onMessage(new ToAgent.Refused(all));
            }
            end(all);
            return;
        }
        master = candidate;
        tried.add(candidate.address());
        gateway.trying(candidate);
        stream = candidate.transport().stream(request(register, ""), new Reader(++attempt));
    }

    /** The master being tried does not accept the session. */
    private void declined(int status, String why) {
        refused |= status == 401 || status == 403;
        problems.add(address() + ": " + why);
        stream = null;
        tryNext();
    }

    /** The master being tried redirects to the leader. */
    private void redirected(String location) {
        HttpAgentGateway.Master from = master;
        URI target =
                from == null ? null : LeaderWatch.door(from.address(), location).orElse(null);
        if (target == null) {
            declined(REDIRECT, "redirects to '" + location + "', which is not a valid address");
            return;
        }
        if (!tried.contains(target) && tried.size() < TRIED_MAX) {
            HttpAgentGateway.Master leader = gateway.at(target);
            untried.remove(leader);
            untried.addFirst(leader);
        }
        declined(REDIRECT, "says that " + target + " leads");
    }

    /** @param door the master's front door by its own account; empty when it does not send it */
    private void opened(String streamId, Optional<URI> door) {
        HttpAgentGateway.Master by = master;
        if (by != null) {
            gateway.leads(by);
            ownDoor = door.orElse(by.address());
            watch = new LeaderWatch(
                    loop, token, ownDoor, gateway.pingIntervalMs(), gateway.others(by), this::anotherLeads);
        }
        id = streamId;
        restartSilenceTimer();
        flush();
    }

    private void anotherLeads(URI leader) {
        gateway.tryFirst(leader);
        end(address() + " has stopped sending pings, and " + leader + " leads now");
    }

    private void restartSilenceTimer() {
        if (silence != null) {
            silence.cancel();
        }
        silence = loop.schedule(
                SILENCE_MAX, () -> end(address() + " has been silent for " + SILENCE_MAX.toSeconds() + " s"));
    }

    private void flush() {
        HttpAgentGateway.Master to = master;
        if (sending || id.isEmpty() || waiting.isEmpty() || to == null) {
            return;
        }
        sending = true;
        ObjectNode body = Json.object().put("type", "MESSAGES").put("sequence", ++sequence);
        var messages = body.putArray("messages");
        for (int i = 0; i < BATCH_MAX && !waiting.isEmpty(); i++) {
            messages.add(MesosJson.fromAgent(waiting.remove()));
        }
        long mine = attempt;
        List<Runnable> confirmed = List.copyOf(unconfirmed);
        unconfirmed.clear();
        to.transport()
                .send(request(Json.bytes(body), id))
                .whenComplete((answer, failure) -> onLoop(mine, () -> {
                    sending = false;
                    if (failure != null) {
                        end(address() + ": a message could not be delivered: " + failure.getMessage());
                    } else if (answer.status() != 202) {
                        end(address() + ": a message was answered with " + words(answer.status(), answer.body()));
                    } else {
                        flush();
                        confirmed.forEach(Runnable::run);
                    }
                }));
    }

    /** Adds the token if there is one: an agent with a certificate needs none. */
    static Headers withToken(Optional<BearerToken> token, Headers headers) {
        return token.map(secret -> secret.addTo(headers)).orElse(headers);
    }

    private HttpRequest request(byte[] body, String streamId) {
        Headers headers =
                withToken(token, Headers.of("Content-Type", "application/json", "Accept", "application/json"));
        return HttpRequest.of("POST", PATH, streamId.isEmpty() ? headers : headers.with(STREAM_ID, streamId), body);
    }

    private String address() {
        return master == null ? "no master" : master.address().toString();
    }

    private static String words(int status, byte[] body) {
        String text = new String(body, StandardCharsets.UTF_8).strip();
        return status + (text.isEmpty() ? "" : " (" + text + ")");
    }

    /**
     * Drops results of earlier attempts. When the loop rejects work, a part of the stream is lost: the stream is
     * closed, and its silence ends the session.
     */
    private void onLoop(long mine, Runnable action) {
        try {
            loop.execute(() -> {
                if (mine == attempt && !over) {
                    action.run();
                }
            });
        } catch (RejectedExecutionException e) {
            HttpTransport.StreamHandle broken = stream;
            if (broken != null) {
                broken.close();
            }
        }
    }

    /** Reads one response; every method continues on the loop. */
    private final class Reader implements HttpTransport.StreamListener {
        private final long mine;
        private final RecordIoDecoder decoder = new RecordIoDecoder(RECORD_BYTES_MAX);
        private final ByteArrayOutputStream problem = new ByteArrayOutputStream();
        private int status;
        private String location = "";

        Reader(long mine) {
            this.mine = mine;
        }

        @Override
        public void onHeaders(int newStatus, Headers headers) {
            onLoop(mine, () -> {
                status = newStatus;
                location = headers.first("Location").orElse("");
                HttpAgentGateway.Master by = master;
                if (status == 200 && by != null) {
                    opened(
                            headers.first(STREAM_ID).orElse(""),
                            headers.first(LeaderWatch.LEADER).flatMap(text -> LeaderWatch.door(by.address(), text)));
                }
            });
        }

        @Override
        public void onBytes(byte[] piece) {
            onLoop(mine, () -> {
                if (status == 200) {
                    restartSilenceTimer();
                    read(piece);
                } else if (problem.size() < PROBLEM_BYTES_MAX) {
                    problem.writeBytes(piece);
                }
            });
        }

        private void read(byte[] piece) {
            try {
                for (byte[] record : decoder.feed(piece)) {
                    if (mine != attempt || over) {
                        return;
                    }
                    take(Json.parse(record));
                }
            } catch (IllegalArgumentException e) {
                end(address() + " sent an invalid message: " + e.getMessage());
            }
        }

        private void take(JsonNode record) {
            ToAgent message;
            try {
                message = MesosJson.toAgent(record);
            } catch (LaterMessageException e) {
                LOG.info("{} runs a later release; ignored a message: {}", address(), e.getMessage());
                return;
            }
            if (message instanceof ToAgent.Ping && watch != null && master != null) {
                watch.pinged(gateway.others(master));
            }
            listener.onMessage(ownDoor == null ? message : gateway.forThisMachine(message, ownDoor));
        }

        @Override
        public void onEnd(String failure) {
            onLoop(mine, () -> {
                if (status == 200) {
                    end(address() + " ended the session" + (failure.isEmpty() ? "" : ": " + failure));
                } else if (status == REDIRECT && !location.isEmpty()) {
                    redirected(location);
                } else if (status == 0) {
                    declined(0, failure.isEmpty() ? "no answer" : failure);
                } else {
                    declined(status, "answered " + words(status, problem.toByteArray()));
                }
            });
        }
    }
}
