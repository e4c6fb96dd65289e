package io.slipway.master.http;

import io.slipway.mesosapi.AgentFeature;
import io.slipway.mesosapi.Confinement;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an agent is registered with, whatever it claims.
 *
 * @param isPublic whether its resources are for the role {@code slave_public}; otherwise they are for all roles
 */
public record AgentTerms(Attributes attributes, boolean isPublic) {
    /** The attributes that agents detect. Only the machine knows them. */
    private static final Set<String> DETECTED = Stream.concat(
                    Stream.concat(
                            Stream.of(AgentFeature.values()).map(AgentFeature::attribute),
                            AgentFeature.OF_ALL.stream()),
                    Stream.of(
                            TaskInfo.JDK_ATTRIBUTE,
                            TaskInfo.JDK_FETCH_ATTRIBUTE,
                            TaskInfo.ENGINE_ATTRIBUTE,
                            Confinement.ATTRIBUTE,
                            AgentFeature.NETWORK_FOLDERS,
                            AgentInfo.ENFORCE_DISK_ATTRIBUTE,
                            "container-platform",
                            "container-vm"))
            .collect(Collectors.toUnmodifiableSet());

    /** Finds the terms of an agent by its hostname; empty if it may describe itself. */
    @FunctionalInterface
    public interface Source {
        /** No agent has any. */
        Source NONE = hostname -> CompletableFuture.completedFuture(Optional.empty());

        /** Fails with {@link io.slipway.replication.NotLeadingException} while they are not known. */
        CompletableFuture<Optional<AgentTerms>> of(String hostname);
    }

    AgentInfo imposeOn(AgentInfo claimed) {
        Map<String, Value> all = new TreeMap<>(claimed.attributes().values());
        all.keySet().retainAll(DETECTED);
        all.putAll(attributes.values());
        if (isPublic) {
            all.putIfAbsent("public_ip", new Value.Text("true"));
        }
        return new AgentInfo(
                claimed.id(),
                claimed.hostname(),
                claimed.port(),
                claimed.resources().withRole(isPublic ? "slave_public" : Resources.UNRESERVED),
                new Attributes(all),
                claimed.version());
    }
}
