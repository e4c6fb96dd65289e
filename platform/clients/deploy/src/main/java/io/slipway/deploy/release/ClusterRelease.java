package io.slipway.deploy.release;

import io.slipway.client.ClientException;
import io.slipway.client.Release;
import io.slipway.client.ReleasePolicy;
import io.slipway.client.SlipwayClient;
import io.slipway.definitions.file.Specification;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The release in the cluster. It continues if this process ends. All methods except {@link #interrupt} are called by
 * one thread.
 */
final class ClusterRelease {

    private final SlipwayClient client;
    private volatile @Nullable Release started;
    private volatile UnaryOperator<String> statusCommand = id -> "slipway app status " + id;

    ClusterRelease(SlipwayClient client) {
        this.client = client;
    }

    /**
     * Starts it.
     *
     * @param again whether to retry while no master responds
     * @throws ClientException if it is refused; nothing was changed then
     */
    Release start(Specification desired, ReleasePolicy policy, boolean force, BooleanSupplier again) {
        Release release = client.releases().begin(desired.apps(), policy, force, again);
        statusCommand = desired::statusCommand;
        started = release;
        return release;
    }

    /**
     * Called when the process is being terminated. Decides immediately what happens to the release, and returns a
     * description of it.
     *
     * @param rollBack whether to roll back, unless the cluster has decided that this release is not
     */
    String interrupt(boolean rollBack) {
        Release release = started;
        if (release == null) {
            return "it is unknown whether the release has started; check with 'slipway release list'";
        }
        Release present = client.releases().get(release.id());
        if (!rollBack || !present.autoRollback() || !present.state().equals(Release.DEPLOYING)) {
            return describe(present);
        }
        Release back = client.releases().abort(release.id(), true);
        return "release " + back.id()
                + (back.deployments().size() == 1
                        ? " is aborted, and requests go back to the previous version"
                        : " is being rolled back");
    }

    /** What has become of it, or will, for the log. */
    String describe(Release release) {
        String id = release.id();
        String state = switch (release.state()) {
            case Release.DEPLOYING ->
                "continues in the cluster; 'slipway release show " + id + "' shows it, 'slipway release abort " + id
                        + "' rolls it back";
            case Release.LIVE -> "is live";
            case Release.ROLLING_BACK -> "is being rolled back in the cluster";
            case Release.ROLLED_BACK -> "has been rolled back";
            default ->
                isUnderWay(release.deployments().getLast())
                        ? "has failed, but its deployment continues in the cluster; 'slipway deployment show " + id
                                + "' shows it, 'slipway deployment cancel " + id + "' rolls it back"
                        : "has ended, and nothing was rolled back; '"
                                + statusCommand.apply(release.apps().get(0)) + "' shows its state";
        };
        return "release " + id + " " + state;
    }

    /** True if unknown. */
    private boolean isUnderWay(String deployment) {
        try {
            return client.deployments().find(deployment).isPresent();
        } catch (ClientException e) {
            return true;
        }
    }
}
