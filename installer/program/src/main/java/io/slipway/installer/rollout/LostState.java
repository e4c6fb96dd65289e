package io.slipway.installer.rollout;

import io.slipway.client.ClientException;
import io.slipway.installer.credentials.CredentialsException;
import io.slipway.installer.credentials.FirstUser;
import io.slipway.installer.host.HostException;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.steps.Ownership;
import io.slipway.installer.steps.RestoreSteps;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tells whether the masters have lost the state of their cluster, so that no empty one is founded in its place. */
public final class LostState {
    /** The id that the masters gave their log when they began it. */
    private static final String IDENTITY = "log-id";

    private final MasterReplacement.Setting setting;

    /** @param setting what it works with */
    public LostState(MasterReplacement.Setting setting) {
        this.setting = setting;
    }

    /** Notes the identity of a cluster that runs. */
    public void remember() {
        if (setting.state().read(IDENTITY).isEmpty()) {
            identity(setting.inventory().masters().get(0))
                    .ifPresent(id -> setting.state().write(IDENTITY, id));
        }
    }

    /** Masters that cannot be reached are left to other checks. @throws RolloutException if the state is lost */
    public void check() {
        checkWithout(List.of());
    }

    /** As {@link #check}, before these masters join: they have had no state to lose. */
    public void checkWithout(List<HostSpec> joining) {
        List<HostSpec> members = setting.inventory().masters().stream()
                .filter(host -> !joining.contains(host))
                .toList();
        Map<HostSpec, RestoreSteps.Remains> masters = survey(members);
        long withState =
                masters.values().stream().filter(RestoreSteps.Remains::hasLog).count();
        if (masters.size() == members.size() && withState * 2 < masters.size() && hasRun()) {
            throw refusal(withState == 0 ? "none of the masters has its state" : "most masters have lost their state");
        }
        Optional<HostSpec> running = masters.entrySet().stream()
                .filter(one -> one.getValue().active())
                .map(Map.Entry::getKey)
                .findFirst();
        if (running.filter(this::hasAnotherLog).isPresent()) {
            throw refusal("master " + running.get().address() + " has lost its state and begun an empty one");
        }
    }

    private RolloutException refusal(String found) {
        return new RolloutException(
                "the cluster '" + setting.inventory().clusterName() + "' has run before, but " + found
                        + ". Nothing was changed, and tasks keep running.\n"
                        + "Restore a backup: slipway install restore FILE\n"
                        + "Or start anew, which deletes all tasks and volumes: 'slipway install uninstall',"
                        + " then 'slipway install'.");
    }

    /** Earlier installers noted no identity, and the installer's folder may be lost too: then the agents tell. */
    private boolean hasRun() {
        Ownership ownership = Ownership.of(setting.inventory().clusterName(), setting.state());
        return setting.state().read(IDENTITY).isPresent()
                || new FirstUser(setting.state(), setting.inventory().adminUser()).isCreated()
                || survey(setting.inventory().hosts()).values().stream()
                        .anyMatch(host -> host.hasAgent() && ownership.hasSameName(host.cluster()));
    }

    boolean hasAnotherLog(HostSpec master) {
        return setting.state()
                .read(IDENTITY)
                .flatMap(known -> identity(master).filter(id -> !id.equals(known)))
                .isPresent();
    }

    private Optional<String> identity(HostSpec master) {
        try {
            return setting.cluster().at(master).clusterId();
        } catch (HostException | ClientException | RolloutException | CredentialsException e) {
            setting.state().log(master.address(), "does not tell the id of its log: " + e.getMessage());
            return Optional.empty();
        }
    }

    /** Without hosts that cannot be reached. */
    Map<HostSpec, RestoreSteps.Remains> survey(Collection<HostSpec> hosts) {
        Map<HostSpec, RestoreSteps.Remains> found = new LinkedHashMap<>();
        setting.fleet()
                .onAll(
                        hosts,
                        (spec, host) ->
                                new RestoreSteps(host, setting.inventory().ssh().commandTimeout()).survey())
                .forEach((spec, outcome) -> outcome.value().ifPresent(remains -> found.put(spec, remains)));
        return found;
    }
}
