package io.slipway.universe.sparkmanager;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.spark.SparkContext;
import org.apache.spark.resource.ResourceProfile;
import org.apache.spark.rpc.RpcAddress;
import org.apache.spark.scheduler.ExecutorDecommissionInfo;
import org.apache.spark.scheduler.ExecutorExited;
import org.apache.spark.scheduler.ExecutorKilled$;
import org.apache.spark.scheduler.ExecutorLossReason;
import org.apache.spark.scheduler.ExecutorProcessLost;
import org.apache.spark.scheduler.TaskSchedulerImpl;
import org.apache.spark.scheduler.cluster.CoarseGrainedSchedulerBackend;
import org.apache.spark.scheduler.cluster.SchedulerBackendUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Option;
import scala.Tuple2;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Gets executors from the Spark service. Spark says how many it wants; one thread tells the service, another one waits
 * for news of the executors. While the service does not respond, running executors go on. If several executors in a row
 * end before they register, the application fails with the reason of the last one.
 *
 * <p>INVARIANT: {@code wanted}, {@code released} and {@code changed} are accessed only under the lock of {@code
 * wanted}.
 */
final class SlipwayBackend extends CoarseGrainedSchedulerBackend {
    private static final Logger LOG = LoggerFactory.getLogger(SlipwayBackend.class);
    private static final long RETRY_MS = 1000;
    private static final int START_FAILURES_MAX = 4;
    private static final long LOSS_REASON_SECONDS = 15;
    private static final int GONE = 410;

    private final SparkContext context;
    private final TaskSchedulerImpl scheduler;
    private final ServiceClient service;
    private final String id =
            "app-" + UUID.randomUUID().toString().replace("-", "").substring(0, 12);
    private final String path = "/v1/applications/" + id;
    private final Map<ResourceProfile, Integer> wanted = new HashMap<>();
    private final Set<String> released = new HashSet<>();
    private boolean changed = true;
    private volatile boolean stopping;
    private volatile boolean preemptible;
    private @Nullable ObjectNode description;
    private @Nullable Thread sender;
    private @Nullable Thread watcher;

    SlipwayBackend(SparkContext context, TaskSchedulerImpl scheduler, ServiceClient service) {
        super(scheduler, context.env().rpcEnv());
        this.context = context;
        this.scheduler = scheduler;
        this.service = service;
    }

    @Override
    public String applicationId() {
        return id;
    }

    /**
     * An executor that is ended without notice disconnects before the service tells why, and Spark would count that
     * against its tasks. So they wait for the reason, for a while.
     */
    @Override
    public DriverEndpoint createDriverEndpoint() {
        return new DriverEndpoint() {
            @Override
            public void onDisconnected(RpcAddress address) {
                Option<String> executor = addressToExecutorId().get(address);
                if (!preemptible || executor.isEmpty() || !isExecutorActive(executor.get())) {
                    super.onDisconnected(address);
                } else if (disableExecutor(executor.get())) {
                    CompletableFuture.delayedExecutor(LOSS_REASON_SECONDS, TimeUnit.SECONDS)
                            .execute(() -> removeIfLeft(executor.get()));
                }
            }
        };
    }

    private void removeIfLeft(String executor) {
        if (!stopping && getExecutorIds().contains(executor)) {
            removeExecutor(executor, new ExecutorProcessLost("it has disconnected", Option.empty(), true));
        }
    }

    @Override
    public void start() {
        super.start();
        int initial = SchedulerBackendUtils.getInitialTargetExecutorNumber(
                conf(), SchedulerBackendUtils.DEFAULT_NUMBER_EXECUTORS());
        synchronized (wanted) {
            wanted.put(context.resourceProfileManager().defaultResourceProfile(), initial);
        }
        description = ApplicationJson.description(context);
        if (conf().getAllWithPrefix("spark.executor.resource.").length > 0) {
            LOG.warn("The cluster ignores spark.executor.resource.*: only CPUs and memory are reserved;"
                    + " choose machines with spark.slipway.executor.attributes");
        }
        try {
            send();
        } catch (IOException e) {
            throw new IllegalStateException(e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the application was registered", e);
        }
        description.remove("sparkVersion"); // an update of the service must not end a running application
        sender = start("slipway-requests", this::sendChanges);
        watcher = start("slipway-executors", this::watch);
    }

    private static Thread start(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    /** Tells the service everything that the application wants. */
    private void send() throws IOException, InterruptedException {
        JsonNode request;
        synchronized (wanted) {
            request = ApplicationJson.request(Objects.requireNonNull(description), conf(), wanted, released);
            changed = false;
        }
        try {
            service.send("PUT", path, request);
        } catch (IOException | RuntimeException e) {
            synchronized (wanted) {
                changed = true;
            }
            throw e;
        }
    }

    private void sendChanges() {
        while (!stopping) {
            try {
                synchronized (wanted) {
                    while (!changed) {
                        wanted.wait();
                    }
                }
                send();
            } catch (IOException e) {
                retry(e);
            } catch (ServiceException e) {
                fail(e.status() == GONE ? "the application was ended by a user" : e.getMessage());
                return;
            } catch (InterruptedException e) {
                return; // stop() ends this thread
            }
        }
    }

    private void watch() {
        ExecutorChanges changes = new ExecutorChanges();
        long version = -1;
        String reason = "";
        int failures = 0;
        while (!stopping) {
            try {
                JsonNode state = service.send("GET", path + "?version=" + version, null);
                version = state.path("version").asLong();
                preemptible = state.path("revocable").asBoolean()
                        || state.path("priority").isInt();
                if (!state.path("ended").isNull()) {
                    requestAgain();
                    continue;
                }
                String now = state.path("reason").asText("");
                if (!now.equals(reason) && !now.isEmpty()) {
                    LOG.warn("Waiting for executors: {}", now);
                }
                reason = now;
                failures = totalRegisteredExecutors().get() > 0 ? 0 : failures;
                for (ExecutorChanges.Change change : changes.next(state.path("executors"))) {
                    failures += apply(change) ? 1 : 0;
                    if (failures >= START_FAILURES_MAX) {
                        fail(failures + " executors in a row have failed to start, the last one: " + change.message());
                        return;
                    }
                }
            } catch (IOException e) {
                retry(e);
            } catch (ServiceException e) {
                requestAgain(); // the service has lost its state
            } catch (InterruptedException e) {
                return; // stop() ends this thread
            }
        }
    }

    /** Waits before the next attempt. */
    private void retry(IOException failure) {
        LOG.warn("{}; running executors go on", failure.getMessage());
        pause();
    }

    private void pause() {
        try {
            Thread.sleep(RETRY_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The service regards the application as ended; if a user has not ended it, it goes on. */
    private void requestAgain() {
        synchronized (wanted) {
            // If the service has lost its state, it must not use the number of an executor again.
            Objects.requireNonNull(description).put("lastExecutor", currentExecutorIdCounter());
            changed = true;
            wanted.notifyAll();
        }
        pause();
    }

    /** Returns whether an executor has failed to start. */
    private boolean apply(ExecutorChanges.Change change) {
        if (!change.ended()) {
            LOG.info("Executor {} is decommissioned: {}", change.id(), change.message());
            ExecutorDecommissionInfo why = new ExecutorDecommissionInfo(change.message(), Option.empty());
            @SuppressWarnings({"unchecked", "rawtypes"}) // an array of a generic type
            Tuple2<String, ExecutorDecommissionInfo>[] all = new Tuple2[] {new Tuple2<>(change.id(), why)};
            decommissionExecutors(all, false, false);
            return false;
        }
        boolean known = isExecutorActive(change.id());
        Integer code = change.exitCode();
        ExecutorLossReason why = change.released()
                ? ExecutorKilled$.MODULE$
                : code == null
                        ? new ExecutorProcessLost(change.message(), Option.empty(), false)
                        : new ExecutorExited(code, code != 0, change.message());
        removeExecutor(change.id(), why);
        synchronized (wanted) {
            released.remove(change.id());
        }
        return !known && !change.released() && code != null && code != 0;
    }

    private void fail(@Nullable String reason) {
        if (stopping) {
            return;
        }
        String message = String.valueOf(reason);
        LOG.error("The application has failed: {}", message);
        try {
            scheduler.error(message);
        } finally {
            context.stopInNewThread();
        }
    }

    @Override
    public boolean sufficientResourcesRegistered() {
        int target;
        synchronized (wanted) {
            target = wanted.values().stream().mapToInt(Integer::intValue).sum();
        }
        return totalRegisteredExecutors().get() >= target * minRegisteredRatio();
    }

    @Override
    public Future<Object> doRequestTotalExecutors(scala.collection.immutable.Map<ResourceProfile, Object> totals) {
        synchronized (wanted) {
            CollectionConverters.asJava(totals).forEach((profile, count) -> wanted.put(profile, (Integer) count));
            changed = true;
            wanted.notifyAll();
        }
        return Future.successful(true);
    }

    @Override
    public Future<Object> doKillExecutors(scala.collection.immutable.Seq<String> ids) {
        List<String> all = CollectionConverters.asJava(ids);
        synchronized (wanted) {
            released.addAll(all);
            changed = true;
            wanted.notifyAll();
        }
        return Future.successful(true);
    }

    @Override
    public void stop() {
        stopping = true;
        for (Thread thread : new Thread[] {sender, watcher}) {
            if (thread != null) {
                thread.interrupt();
            }
        }
        super.stop();
        try {
            service.send("DELETE", path, null);
        } catch (IOException | ServiceException e) {
            LOG.warn("The service ends the executors later, because it was not told: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
