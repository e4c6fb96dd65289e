package io.slipway.node.settings;

import io.slipway.agent.DetectedResources;
import io.slipway.node.process.Home;
import io.slipway.node.process.NodeException;
import io.slipway.resources.OfferedResources;
import io.slipway.resources.PortRange;
import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The resources of this machine, and how the agents of {@code slipway up} divide them. */
public final class MachineResources {
    /** The role that resources of a public agent are reserved for, as in DC/OS. */
    static final String PUBLIC_ROLE = "slave_public";

    private static final int PORTS_BEGIN = 31_000;
    private static final int PORTS_END = 32_000;
    private static final int PORTS_EACH = 500;

    private MachineResources() {}

    /**
     * The resources of this machine. Its disk is the one with the home.
     *
     * @throws NodeException when they cannot be determined
     */
    static Resources detect(Home home) {
        try {
            return DetectedResources.of(Files.createDirectories(home.resolve("agents")));
        } catch (IOException e) {
            throw new NodeException("cannot determine the resources of this machine: " + Home.describe(e), e);
        }
    }

    /** The address of agent {@code index}: on Linux, all of 127.0.0.0/8 is this machine. */
    static String address(int index) {
        return "127.0.0." + (index + 1);
    }

    /**
     * What agent {@code index} of {@code agents} offers. Cpus are shares, so each of several agents gets at least two,
     * and small machines can run several nodes of a service. Memory and disk are divided. The port ranges are disjoint,
     * because all agents use the ports of the machine. The last of several agents is public.
     *
     * @param machine cpus, mem and disk of the whole machine
     * @param given what each agent offers instead of its share
     */
    static Resources offered(Resources machine, Optional<OfferedResources> given, int index, int agents) {
        double all = machine.amount(Resources.CPUS);
        double cpus = agents == 1 ? Math.max(1, all) : Math.max(2, Math.floor(all / agents));
        Resources share = Resources.of(
                        cpus,
                        Math.floor(machine.amount(Resources.MEM) / agents),
                        Math.floor(machine.amount(Resources.DISK) / agents))
                .plus(Resources.ports(ports(index)));
        Resources offered = given.map(some -> some.on(share)).orElse(share);
        return agents > 1 && index == agents - 1 ? offered.withRole(PUBLIC_ROLE) : offered;
    }

    private static Value.Ranges ports(int index) {
        return index == 0
                ? Value.Ranges.of(PORTS_BEGIN, PORTS_END)
                : Value.Ranges.of(PORTS_BEGIN - (long) index * PORTS_EACH, PORTS_BEGIN - (index - 1L) * PORTS_EACH - 1);
    }

    /** A readable line, such as {@code 2 cpus, 22.5 GiB memory, 70 GiB disk, ports 31000-32000}. */
    public static String describe(Resources resources) {
        List<String> parts = new ArrayList<>();
        parts.add(new Value.Scalar(resources.milli(Resources.CPUS)) + " cpus");
        parts.add(gib(resources.amount(Resources.MEM)) + " memory");
        parts.add(gib(resources.amount(Resources.DISK)) + " disk");
        for (Resource resource : resources) {
            if (resource.value() instanceof Value.Ranges ranges) {
                for (PortRange range : ranges.ranges()) {
                    parts.add("ports " + range.begin() + "-" + range.end());
                }
            }
        }
        return String.join(", ", parts) + (resources.roles().contains(PUBLIC_ROLE) ? ", public" : "");
    }

    private static String gib(double mib) {
        return mib >= 1024 ? String.format(java.util.Locale.ROOT, "%.1f GiB", mib / 1024) : Math.round(mib) + " MiB";
    }
}
