package io.slipway.installer.preflight;

import io.slipway.installer.fleet.Fleet;
import io.slipway.installer.fleet.Outcome;
import io.slipway.installer.host.HostException;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.plan.BundledJava;
import io.slipway.runtime.text.Format;
import io.slipway.runtime.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Checks all hosts in parallel and reports all problems. It only changes the hosts temporarily, to run a probe. */
public final class Preflight {
    private final Fleet fleet;
    private final Inventory inventory;
    private final Clock clock;
    private final Consumer<String> progress;

    /** @param progress gets progress messages */
    public Preflight(Fleet fleet, Inventory inventory, Clock clock, Consumer<String> progress) {
        this.fleet = fleet;
        this.inventory = inventory;
        this.clock = clock;
        this.progress = progress;
    }

    /**
     * The result.
     *
     * @param facts of the reachable hosts
     * @param findings errors first
     */
    public record Report(Map<HostSpec, Facts> facts, List<Finding> findings) {
        /** The number of findings with this severity. */
        public long count(Severity severity) {
            return findings.stream().filter(one -> one.severity() == severity).count();
        }

        /** The same with further findings. */
        public Report with(List<Finding> more) {
            return new Report(
                    facts,
                    Stream.concat(findings.stream(), more.stream())
                            .sorted(Comparator.comparing(Finding::severity).reversed())
                            .toList());
        }

        /** Whether the cluster can be installed. */
        public boolean passed() {
            return count(Severity.ERROR) == 0;
        }
    }

    /**
     * Checks all hosts.
     *
     * @param cluster id of the cluster; empty for a new one
     * @param bundledJava the runtime in the release
     */
    public Report check(String cluster, Optional<BundledJava> bundledJava) {
        progress.accept("checking " + Format.count(inventory.hosts().size(), "host"));
        Map<HostSpec, Outcome<Facts>> outcomes = fleet.onAll(inventory.hosts(), (spec, host) -> {
            Probes.end(
                    host,
                    inventory.clusterName()); // ports of a probe that a killed installer has left behind would look
            // occupied
            return Facts.of(host, inventory, clock);
        });
        Map<HostSpec, Facts> facts = new LinkedHashMap<>();
        List<Finding> findings = new ArrayList<>();
        outcomes.forEach((spec, outcome) -> {
            outcome.failure().ifPresent(failure -> findings.add(finding(spec, failure)));
            outcome.value().ifPresent(known -> {
                facts.put(spec, known);
                findings.addAll(Checks.of(spec, known, inventory, cluster, bundledJava));
            });
        });
        findings.addAll(DuplicateHosts.among(facts));
        if (bundledJava.isEmpty()) {
            findings.addAll(new PackageJavaCheck(fleet, inventory, facts).findings());
        }
        progress.accept("checking the connections between the hosts");
        findings.addAll(new Reachability(fleet, inventory, facts).findings());
        findings.sort(Comparator.comparing(Finding::severity).reversed());
        return new Report(facts, List.copyOf(findings));
    }

    private static Finding finding(HostSpec spec, HostException failure) {
        String expected = switch (failure.kind()) {
            case UNREACHABLE, BROKEN, FAILED, DISK_FULL, SETTINGS -> "an SSH connection";
            case HOST_KEY -> "a known host key";
            case AUTHENTICATION -> "a login with a key";
            case SUDO -> "root or sudo";
            case TIMED_OUT -> "a response in time";
        };
        String check = failure.kind() == HostException.Kind.SUDO ? "sudo" : "ssh";
        return new Finding(spec.address(), check, Severity.ERROR, failure.found(), expected, failure.remedy());
    }
}
