package io.slipway.installer.preflight;

import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The checks of a host's container engine. Pure. */
final class EngineChecks {
    private static final String FILE = "/etc/docker/daemon.json";

    private final HostSpec host;
    private final List<Finding> findings = new ArrayList<>();

    private EngineChecks(HostSpec host) {
        this.host = host;
    }

    static List<Finding> of(HostSpec host, Facts facts, Inventory inventory) {
        EngineChecks checks = new EngineChecks(host);
        Optional<Inventory.Docker> wanted = inventory.docker().filter(docker -> host.runsTasks());
        String offered = facts.one("docker-package").orElse("");
        if (wanted.isPresent() && (offered.equals("none") || offered.equals("unknown"))) {
            checks.noPackage(offered.equals("none"));
        } else {
            checks.check(
                    true,
                    "docker",
                    facts.one("docker").orElse(wanted.isPresent() ? "will be installed" : "none"),
                    "optional",
                    "");
        }
        boolean ownFile = facts.one("docker-file").isPresent();
        String[] settings = facts.one("docker-settings").orElse("").split(" ", 3);
        if (host.runsTasks() && settings.length == 3 && !settings[1].isEmpty()) {
            checks.settings(
                    settings,
                    wanted.isPresent() && !ownFile,
                    facts.one("cgroup").orElse("").equals("2"));
        }
        if (ownFile
                && wanted.filter(docker -> !docker.insecureRegistries().isEmpty())
                        .isPresent()) {
            checks.check(
                    false,
                    "docker registries",
                    FILE + " of another author",
                    "none, or the installer's",
                    "docker-insecure-registries has no effect here; add them to that file, or delete it");
        }
        return checks.findings;
    }

    private void noPackage(boolean certain) {
        findings.add(new Finding(
                host.address(),
                "docker",
                certain ? Severity.ERROR : Severity.WARNING,
                certain ? "no repository has it" : "dnf cannot list its packages",
                "the package docker-ce, moby-engine or docker",
                "add Docker's repository to the host, or install an engine yourself and remove 'docker: true'"));
    }

    /** @param managed whether the installer will write its settings */
    private void settings(String[] settings, boolean managed, boolean unifiedGroups) {
        check(
                settings[0].equals("true") || managed,
                "docker live-restore",
                settings[0],
                "true",
                "a restart of the engine would end all containers; set \"live-restore\": true in " + FILE);
        boolean logs = settings[2].contains("json-file");
        check(
                logs,
                "docker log driver",
                logs ? "json-file is available" : settings[2],
                "json-file",
                "the agent reads the output of containers with it; install an engine that has it");
        check(
                settings[1].equals("systemd") || (settings[1].equals("cgroupfs") && !unifiedGroups),
                "docker cgroup driver",
                settings[1],
                unifiedGroups ? "systemd" : "systemd or cgroupfs",
                "limits of containers may not hold; set \"exec-opts\": [\"native.cgroupdriver=systemd\"] in " + FILE);
    }

    private void check(boolean ok, String check, String found, String expected, String remedy) {
        findings.add(new Finding(
                host.address(), check, ok ? Severity.OK : Severity.WARNING, found, expected, ok ? "" : remedy));
    }
}
