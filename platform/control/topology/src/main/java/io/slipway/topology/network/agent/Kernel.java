package io.slipway.topology.network.agent;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.json.Json;
import io.slipway.topology.network.kernel.Devices;
import io.slipway.topology.network.kernel.Ruleset;
import io.slipway.topology.network.kernel.Site;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Makes the kernel match a {@link Site}, and notices what others have removed. For one thread; blocks. */
final class Kernel {
    private static final int ROUNDS = 3;

    private final Machine machine;
    private final Consumer<Ruleset.Flow> refused;
    private final Consumer<String> repaired;
    private @Nullable Ruleset rules;
    private @Nullable Site devices;
    private boolean forwards;

    /** Creates one that tells {@code repaired} what was missing. */
    Kernel(Machine machine, Consumer<Ruleset.Flow> refused, Consumer<String> repaired) {
        this.machine = machine;
        this.refused = refused;
        this.repaired = repaired;
    }

    /** Applies what has changed; with {@code verify} also what was lost. The filter comes before the tunnel. */
    void apply(Site site, boolean verify) throws IOException {
        filter(Ruleset.of(site), verify);
        Site before = devices;
        boolean same = before != null
                && before.plan().settings().equals(site.plan().settings())
                && before.plan().peers().equals(site.plan().peers());
        if (verify || !same || (site.hasContainers() && !forwards)) {
            devices = null;
            tunnel(site, same);
            devices = site;
            forwards = site.hasContainers();
        }
    }

    private void filter(Ruleset wanted, boolean verify) throws IOException {
        if (verify || (rules != null && !rules.frame().equals(wanted.frame()))) {
            read();
        }
        try {
            nft(rules == null ? wanted.whole() : wanted.after(rules));
            rules = wanted;
        } catch (IOException e) {
            read(); // the transaction has changed nothing
            throw e;
        }
    }

    private void read() throws IOException {
        JsonNode listing =
                Json.parse(machine.shell("nft -j list table inet " + Ruleset.NAME + " 2>/dev/null || echo {}"));
        List<Ruleset.Flow> flows = Ruleset.refused(listing);
        flows.forEach(refused);
        if (rules != null && !rules.isIn(listing)) {
            rules = null;
            repaired.accept("the rules in the table " + Ruleset.NAME + " of nftables");
        } else if (!flows.isEmpty()) {
            nft(Ruleset.forget(listing));
        }
    }

    private void tunnel(Site site, boolean wasComplete) throws IOException {
        for (int round = 0; ; round++) {
            String listing = machine.shell(Devices.LISTING);
            List<String> commands = new ArrayList<>(Devices.changes(site, listing));
            if (wasComplete && round == 0 && !commands.isEmpty()) {
                repaired.accept("the tunnel or its routes");
            }
            commands.addAll(Devices.forContainers(site, listing));
            if (commands.isEmpty()) {
                return;
            } else if (round == ROUNDS) {
                throw new IOException("this command has no effect: "
                        + commands.get(0).lines().limit(2).collect(Collectors.joining(" ")));
            }
            machine.shell("set -e\n" + String.join("\n", commands));
        }
    }

    void remove() throws IOException {
        rules = null;
        devices = null;
        machine.shell(Devices.REMOVAL);
        nft(Ruleset.REMOVAL);
    }

    private void nft(String script) throws IOException {
        if (!script.isEmpty()) {
            machine.programs().run(script, "nft", "-f", "-");
        }
    }
}
