package io.slipway.installer.rollout;

import io.slipway.installer.fleet.Fleet;
import io.slipway.installer.host.Host;
import io.slipway.installer.host.HostException;
import io.slipway.installer.host.Hosts;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.inventory.InventoryReader;
import io.slipway.installer.plan.Secrets;
import io.slipway.installer.release.ReleaseArchive;
import io.slipway.installer.report.ProgressListener;
import io.slipway.installer.state.StateFolder;
import io.slipway.installer.testing.FolderMachine;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A cluster without TLS on simulated machines that are folders, with scripted masters. */
final class FolderCluster implements AutoCloseable {
    private static final String ID = "slipway-1";

    final ScriptedMaster master;
    final StateFolder state;
    final Fleet fleet;
    private final Map<String, FolderMachine> machines = new TreeMap<>();
    private final ReleaseArchive archive;
    private final Path starts;

    FolderCluster(Path folder, ScriptedMaster master, String... hosts) throws IOException {
        this.master = master;
        starts = Files.createFile(folder.resolve("starts"));
        archive = ReleaseArchive.pack(FolderMachine.distribution(folder, "one"), folder.resolve("archives"));
        state = StateFolder.of(folder.resolve("cluster.yaml"), "slipway", Clock.system())
                .locked();
        state.write("cluster-id", ID);
        for (String host : hosts) {
            machines.put(host, new FolderMachine(host, Files.createDirectory(folder.resolve(host)), starts));
        }
        fleet = new Fleet(
                new Hosts() {
                    @Override
                    public Host open(HostSpec spec) {
                        return Optional.ofNullable(machines.get(spec.address()))
                                .orElseThrow(() ->
                                        new HostException(HostException.Kind.UNREACHABLE, "no SSH connection", "look"));
                    }

                    @Override
                    public void close() {
                        // nothing to close
                    }
                },
                4);
    }

    static Inventory inventory(String yaml) {
        return InventoryReader.read(yaml).inventory().orElseThrow();
    }

    FolderMachine machine(String host) {
        return machines.get(host);
    }

    List<FolderMachine> machines() {
        return List.copyOf(machines.values());
    }

    Rollout rollout(Inventory inventory) {
        return rollout(inventory, archive);
    }

    Rollout rollout(Inventory inventory, ReleaseArchive release) {
        return new Rollout(new Rollout.Setting(
                fleet,
                inventory,
                state,
                release,
                nodes -> new Secrets(ID, "0123456789abcdef", Optional.empty()),
                false,
                master,
                Clock.system(),
                false,
                line -> {},
                ProgressListener.NONE));
    }

    /** Deploys a {@code cluster.yaml} to all hosts and returns the started daemons, in order. */
    List<String> deploy(String yaml) throws IOException {
        Files.writeString(starts, "");
        rollout(inventory(yaml)).deploy(() -> {});
        return starts();
    }

    /** The daemons that were started since the last deployment began. */
    List<String> starts() throws IOException {
        return Files.readAllLines(starts);
    }

    @Override
    public void close() {
        fleet.close();
        state.close();
    }
}
