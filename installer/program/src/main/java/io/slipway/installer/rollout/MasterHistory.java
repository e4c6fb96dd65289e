package io.slipway.installer.rollout;

import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Role;
import io.slipway.installer.state.StateFolder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The history of the masters: which joined later, and on which hosts former masters may have left files. */
public final class MasterHistory {
    private static final String JOINED = "masters-joined";
    private static final String FORMER = "masters-former";
    private static final String NONE = "-";

    private final StateFolder state;

    /** @param state of the cluster */
    public MasterHistory(StateFolder state) {
        this.state = state;
    }

    /**
     * A host that was a master.
     *
     * @param gone whether its machine was lost
     */
    public record Former(HostSpec host, boolean gone) {}

    /** The masters that joined after the installation, as named in {@code cluster.yaml}. */
    public Set<String> joined() {
        return state.read(JOINED).stream().flatMap(String::lines).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Records that a master joins. */
    void addJoined(HostSpec master) {
        Set<String> all = new TreeSet<>(joined());
        if (all.add(master.address())) {
            state.write(JOINED, String.join("\n", all));
        }
    }

    /** After a restore, all masters but the first one join. */
    void restored(List<HostSpec> joining) {
        state.write(JOINED, joining.stream().map(HostSpec::address).sorted().collect(Collectors.joining("\n")));
    }

    /** Hosts that may still have files of a master. */
    public List<Former> former() {
        return state.read(FORMER).stream()
                .flatMap(String::lines)
                .map(line -> line.split(" ", -1))
                .filter(words -> words.length == 4)
                .map(words -> new Former(
                        new HostSpec(
                                words[0],
                                Set.of(Role.MASTER),
                                Optional.of(words[1]).filter(user -> !user.equals(NONE)),
                                words[2].equals(NONE)
                                        ? OptionalInt.empty()
                                        : OptionalInt.of(Integer.parseInt(words[2])),
                                java.util.Map.of(),
                                Optional.empty(),
                                0),
                        Boolean.parseBoolean(words[3])))
                .toList();
    }

    /** Records that a host will no longer be a master. */
    public void addFormer(HostSpec master, boolean gone) {
        List<Former> all = new ArrayList<>(others(master));
        all.add(new Former(master, gone));
        write(all);
    }

    /** Records that a host has been cleaned up, or is a master again. */
    public void removeFormer(HostSpec host) {
        write(others(host));
    }

    private List<Former> others(HostSpec host) {
        return former().stream()
                .filter(one -> !one.host().address().equals(host.address()))
                .toList();
    }

    private void write(List<Former> all) {
        if (!all.isEmpty() || state.read(FORMER).isPresent()) {
            state.write(
                    FORMER,
                    all.stream()
                            .map(one -> one.host().address() + " "
                                    + one.host().sshUser().orElse(NONE) + " "
                                    + (one.host().sshPort().isPresent()
                                            ? String.valueOf(
                                                    one.host().sshPort().getAsInt())
                                            : NONE)
                                    + " " + one.gone())
                            .collect(Collectors.joining("\n")));
        }
    }
}
