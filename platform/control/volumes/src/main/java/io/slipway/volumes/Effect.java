package io.slipway.volumes;

import io.slipway.client.Volumes;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.agent.BackupCalls;
import io.slipway.mesosapi.agent.VolumeCalls;
import io.slipway.scheduler.inplace.VolumeHolds;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.operations.VolumeOperations;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What a {@link TransferCore} has its {@link TransferShell} do. */
sealed interface Effect {
    /** An effect whose answer or failure the core waits for. One that has failed may still have taken effect. */
    sealed interface Question<T> extends Effect {}

    /** The agent that an effect is for. */
    record Agent(String id, String host) {
        static Agent of(VolumeLocation volume) {
            return new Agent(volume.agentId().value(), volume.hostname());
        }

        static Agent of(Volumes.Volume volume) {
            return new Agent(volume.agentId(), volume.host());
        }
    }

    /** An agent that reads or writes a volume. */
    record Session(Agent agent, String id) {}

    /**
     * What the client has done so far.
     *
     * @param silence for how long it has not used the session that waits for it
     * @param exitCode of that session once the client has read all, or 0 once it has sent all
     * @param failure why it could not read
     */
    record Client(
            boolean cancelled,
            Duration silence,
            @Nullable Integer exitCode,
            @Nullable String failure) {}

    /** Looks at the client after a pause. */
    record Watch(Duration pause) implements Question<Client> {}

    /** A decision of the scheduler, which is durable when it is answered. */
    record Decide<T>(String name, Function<VolumeOperations, T> operation) implements Question<T> {}

    record ReadFleet() implements Question<Fleet> {}

    /** @param agentId null for all */
    record Find(PathId path, @Nullable String agentId) implements Question<VolumeCatalog.Found> {}

    record FindInEngines(String name) implements Question<Volumes.EngineVolumes> {}

    record FindBackup(Volumes.FromBackup backup) implements Question<BackupCalls.Repository> {}

    /** @param verb {@code create}, {@code accept} or {@code delete} */
    record Change(Agent agent, String verb, VolumeCalls.Delete volume) implements Question<VolumeCalls.Delete> {}

    /** @param call the body for this verb of {@link VolumeCalls} */
    record Open(Agent agent, String verb, Object call) implements Question<Session> {}

    record Read(Session session, long from) implements Question<AgentVolumes.Output> {}

    /** No bytes end the input. The answer is false if the agent is behind. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Offer(Session session, byte[] bytes) implements Question<Boolean> {}

    /** Lets the agent put what it has unpacked in the place of the volume. */
    record Install(Session session) implements Question<VolumeCalls.Session> {}

    /** Ends a session. What it has not installed is dropped. */
    record Close(Session session) implements Effect {}

    /** Lets the client read from a session, or write to it. */
    record Share(Session session) implements Effect {}

    record Release(VolumeHolds.Hold hold) implements Effect {}

    /** Keeps other transfers and removals away from the volumes of these apps and groups. */
    record Include(Set<PathId> owners) implements Effect {}

    record Progress(String message) implements Effect {}

    record Copied(long bytes) implements Effect {}

    /** @param fields names and values in turn */
    record Event(String type, List<String> fields) implements Effect {}

    /** The last effect. */
    record End(boolean done, String message) implements Effect {}
}
