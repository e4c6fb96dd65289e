package io.slipway.installer.steps;

import io.slipway.installer.host.HostException;
import io.slipway.installer.state.StateFolder;
import java.util.Locale;
import java.util.Optional;

/**
 * Checks which cluster a host belongs to before it is changed: installations of other clusters are never touched. Pure.
 *
 * @param clusterName from {@code cluster.yaml}
 * @param clusterId from the installer's state; empty if there is none
 */
public record Ownership(String clusterName, Optional<String> clusterId) {
    /** Reads the cluster's id from the installer's state. */
    public static Ownership of(String clusterName, StateFolder state) {
        return new Ownership(clusterName, state.clusterId());
    }

    /**
     * Checks whether this cluster can be installed on a host.
     *
     * @param installed id of the installed cluster; empty for none
     * @throws HostException if it is another cluster
     */
    public void checkDeployment(Optional<String> installed) {
        if (installed.isPresent() && !installed.equals(clusterId)) {
            throw foreign(installed.get(), clusterId.orElse("none, because nothing was deployed from this folder yet"));
        }
    }

    /**
     * Checks whether the installation on a host can be removed. Without a saved id, a cluster with the same name counts
     * as this one, so that hosts can be cleaned up when the state folder is lost.
     *
     * @param installed id of the installed cluster; empty for none
     * @throws HostException if it is another cluster
     */
    public void checkRemoval(Optional<String> installed) {
        boolean ours = installed.isEmpty()
                || clusterId.map(installed.get()::equals).orElseGet(() -> hasSameName(installed.get()));
        if (!ours) {
            throw foreign(installed.orElseThrow(), clusterId.orElse("one named " + clusterName));
        }
    }

    /** Whether the cluster with this id has the name of this one. */
    public boolean hasSameName(String id) {
        int dash = id.lastIndexOf('-');
        return dash > 0 && id.substring(0, dash).equals(clusterName.toLowerCase(Locale.ROOT));
    }

    private static HostException foreign(String installed, String expected) {
        int dash = installed.lastIndexOf('-');
        String name = dash > 0 ? installed.substring(0, dash) : installed;
        return new HostException(
                HostException.Kind.FAILED,
                "the host belongs to the cluster " + installed + "; expected " + expected + ". It was not changed",
                "remove it from cluster.yaml. To free it, run 'slipway install uninstall' where that cluster was"
                        + " installed from. If that folder is lost, run it in an empty folder with a cluster.yaml"
                        + " that has 'cluster-name: "
                        + name + "' and the hosts of that cluster");
    }
}
