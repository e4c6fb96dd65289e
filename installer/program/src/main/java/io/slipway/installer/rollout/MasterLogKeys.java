package io.slipway.installer.rollout;

import io.slipway.backups.file.BackupException;
import io.slipway.backups.file.LogKeyring;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.plan.Node;
import io.slipway.installer.state.SavedLogKeys;
import io.slipway.installer.state.StateFolder;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The keys of the log that a rollout gives to the masters. Used by one thread. */
final class MasterLogKeys {
    private final Rollout.Setting setting;
    private final StepRunner work;
    private final SavedLogKeys saved;
    private final Set<HostSpec> asked = new HashSet<>();

    MasterLogKeys(Rollout.Setting setting, StepRunner work) {
        this.setting = setting;
        this.work = work;
        this.saved = new SavedLogKeys(setting.state());
    }

    /**
     * Creates the key of a new cluster. Keys that only masters have are saved first: a folder that lacks one must not
     * take it from them.
     */
    LogKeyring of(List<Node> nodes) {
        List<HostSpec> masters = nodes.stream()
                .map(Node::spec)
                .filter(HostSpec::isMaster)
                .filter(asked::add)
                .toList();
        setting.fleet()
                .onAll(masters, (spec, host) -> work.steps(host).logKeys())
                .forEach((spec, outcome) -> {
                    outcome.failure().ifPresent(failure -> work.fail(spec, failure));
                    outcome.value().ifPresent(text -> text.lines().forEach(line -> adopt(line, spec)));
                });
        if (saved.read().isEmpty() && setting.state().read(StateFolder.MASTERS).isEmpty()) {
            saved.addUnused(Optional.empty());
        }
        return saved.read();
    }

    private void adopt(String line, HostSpec master) {
        try {
            saved.adopt(LogKeyring.parse(line, master.address()));
        } catch (BackupException e) {
            setting.progress()
                    .accept("warning: the key file of the log on " + master.address() + " has a damaged line");
        }
    }
}
