package io.slipway.installer.preflight;

import io.slipway.installer.inventory.Addresses;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.inventory.Ports;
import io.slipway.installer.plan.BundledJava;
import io.slipway.installer.plan.Firewall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The checks of a single host. Pure. */
final class Checks {
    private static final long MIB = 1024;
    private static final long GIB = 1024 * MIB;

    /** File systems that are not suitable for databases. */
    private static final Set<String> UNFIT = Set.of("nfs", "nfs4", "cifs", "smb2", "tmpfs", "ramfs", "fuseblk", "vfat");

    private final HostSpec host;
    private final Facts facts;
    private final Inventory inventory;
    private final String cluster;
    private final Optional<BundledJava> bundledJava;
    private final List<Finding> findings = new ArrayList<>();

    private Checks(HostSpec host, Facts facts, Inventory inventory, String cluster, Optional<BundledJava> bundledJava) {
        this.host = host;
        this.facts = facts;
        this.inventory = inventory;
        this.cluster = cluster;
        this.bundledJava = bundledJava;
    }

    /**
     * Checks one host.
     *
     * @param cluster id of the cluster; empty for a new one
     * @param bundledJava the runtime in the release
     */
    static List<Finding> of(
            HostSpec host, Facts facts, Inventory inventory, String cluster, Optional<BundledJava> bundledJava) {
        Checks checks = new Checks(host, facts, inventory, cluster, bundledJava);
        checks.system();
        checks.findings.addAll(ProgramChecks.of(inventory, host, facts));
        checks.java();
        checks.modes();
        checks.size();
        checks.disks();
        checks.groups();
        checks.clock();
        checks.ports();
        checks.software();
        checks.network();
        return List.copyOf(checks.findings);
    }

    private void add(Severity severity, String check, String found, String expected, String remedy) {
        findings.add(
                new Finding(host.address(), check, severity, found, expected, severity == Severity.OK ? "" : remedy));
    }

    private void check(boolean ok, Severity otherwise, String check, String found, String expected, String remedy) {
        add(ok ? Severity.OK : otherwise, check, found, expected, remedy);
    }

    private void system() {
        add(Severity.OK, "ssh, sudo", "root", "root", "");
        String kernel = facts.one("kernel").orElse("unknown");
        check(
                kernel.startsWith("Linux") && major(kernel.substring(6)) >= 4,
                Severity.ERROR,
                "kernel",
                kernel,
                "Linux 4 or newer",
                "install a newer operating system");
        String os = facts.one("os").orElse("unknown");
        boolean known =
                List.of("debian", "ubuntu", "rhel", "centos", "rocky", "almalinux", "fedora", "ol", "amzn").stream()
                        .anyMatch(os::startsWith);
        check(
                known,
                Severity.WARNING,
                "os",
                os,
                "Debian, Ubuntu or a RHEL-like system",
                "not tested; use a known system if there are problems");
        String arch = facts.one("arch").orElse("unknown");
        check(
                Set.of("x86_64", "aarch64", "amd64", "arm64").contains(arch),
                Severity.WARNING,
                "arch",
                arch,
                "x86_64 or aarch64",
                "install " + Facts.NEEDED_JAVA + " for it on the host");
        String init = facts.one("init").orElse("unknown");
        check(
                init.equals("systemd") && facts.number("systemd") >= 239,
                Severity.ERROR,
                "systemd",
                init + " " + facts.one("systemd").orElse(""),
                "systemd 239 or newer as init system",
                "use an operating system with systemd");
        List<String> missing = facts.all("missing");
        check(
                missing.isEmpty(),
                Severity.ERROR,
                "programs",
                missing.isEmpty() ? "all" : "no " + String.join(", ", missing),
                "tar, gzip, coreutils, util-linux, shadow",
                ProgramChecks.advice(
                        facts,
                        "tar gzip coreutils findutils sed util-linux passwd",
                        "tar gzip coreutils findutils sed util-linux shadow-utils"));
    }

    private void modes() {
        for (String folder : new LinkedHashSet<>(facts.all("closed"))) {
            add(
                    Severity.WARNING,
                    "modes",
                    "other users cannot use " + folder,
                    "open to the users of masters and tasks",
                    facts.all("java").stream().anyMatch(java -> java.endsWith(" " + folder))
                            ? "run 'chmod -R o+rX " + folder + "', and 'chmod o+x' for the folders above it"
                            : "run 'chmod o+x " + folder + "'");
        }
    }

    private void java() {
        List<String> homes = facts.javaHomes();
        BundledJava machine = facts.machine();
        if (bundledJava.filter(java -> !java.runsOn(machine)).isPresent()) {
            add(
                    Severity.ERROR,
                    "java",
                    "included in the archive, for " + bundledJava.get().text(),
                    "Java for " + machine.text(),
                    BundledJava.REMEDY);
            return;
        }
        if (inventory.javaHome().isPresent()) {
            String wanted = inventory.javaHome().get();
            boolean there =
                    facts.all("java").stream().anyMatch(java -> java.endsWith(" " + wanted) && homes.contains(wanted));
            check(
                    there,
                    Severity.ERROR,
                    "java",
                    homes.isEmpty() ? "none" : String.join(", ", homes),
                    Facts.NEEDED_JAVA + " in " + wanted,
                    "install it there, or change java-home");
            return;
        }
        check(
                bundledJava.isPresent() || !homes.isEmpty(),
                Severity.ERROR,
                "java",
                bundledJava.isPresent()
                        ? "included in the archive"
                        : homes.isEmpty() ? "no " + Facts.NEEDED_JAVA : homes.get(0),
                Facts.NEEDED_JAVA,
                facts.javaRemedy());
    }

    private void size() {
        long cpus = facts.number("cpus");
        check(cpus >= 1, Severity.WARNING, "cpu", cpus + " cores", "1 or more", "add CPUs to the machine");
        long memory = facts.number("memory-kib") / MIB;
        long least = 700;
        check(
                memory >= least,
                Severity.ERROR,
                "memory",
                memory + " MiB",
                least + " MiB or more",
                "add memory to the machine");
        if (memory >= least) {
            long good = host.isMaster() ? 1900 : 1400;
            check(
                    memory >= good,
                    Severity.WARNING,
                    "memory for tasks",
                    memory + " MiB",
                    good + " MiB or more",
                    "only few tasks will fit; add memory");
        }
        long entropy = facts.number("entropy");
        check(
                entropy < 0 || entropy >= 200,
                Severity.WARNING,
                "entropy",
                entropy + " bits",
                "200 or more",
                "generating keys will be slow; install rng-tools or haveged");
    }

    private void disks() {
        for (String line : facts.all("disk")) {
            String[] words = line.split(" ", -1);
            if (words.length < 4) {
                continue;
            }
            String folder = words[0];
            long free = words[1].matches("[0-9]+") ? Long.parseLong(words[1]) : 0;
            long needed = folder.startsWith("/etc") ? MIB : folder.startsWith("/opt") ? 500 * MIB : GIB;
            check(
                    words[3].equals("yes"),
                    Severity.ERROR,
                    "write " + folder,
                    words[3].equals("yes") ? "writable" : "not writable",
                    "a writable folder",
                    "check whether the disk is full or mounted read-only: 'df', 'mount'");
            check(
                    free >= needed,
                    Severity.ERROR,
                    "disk " + folder,
                    free / MIB + " MiB free",
                    needed / MIB + " MiB or more",
                    "free some space, or mount a larger disk");
            check(
                    !UNFIT.contains(words[2]) || !folder.startsWith("/var"),
                    Severity.WARNING,
                    "file system " + folder,
                    words[2],
                    "ext4, xfs or another local file system",
                    "data may be lost or access slow; mount a local disk");
        }
    }

    private void groups() {
        String version = facts.one("cgroup").orElse("0");
        List<String> controllers = List.of(facts.one("controllers").orElse("").split(" ", -1));
        boolean all = controllers.stream().anyMatch(one -> one.startsWith("cpu")) && controllers.contains("memory");
        check(
                !host.runsTasks() || (!version.equals("0") && all),
                Severity.WARNING,
                "control groups",
                version.equals("0") ? "none" : "v" + version + (all ? "" : " without cpu or memory"),
                "v2 or v1 with cpu and memory",
                "tasks will run without limits; mount the cgroup file systems");
        String selinux = facts.one("selinux").orElse("none");
        check(
                !selinux.equals("Enforcing"),
                Severity.WARNING,
                "selinux",
                selinux,
                "permissive, disabled, or a policy for /opt/slipway",
                "if units do not start: restorecon -R /opt/slipway, or setenforce 0");
        add(Severity.OK, "apparmor", facts.one("apparmor").orElse("none"), "any", "");
        findings.addAll(EngineChecks.of(host, facts, inventory));
    }

    private void clock() {
        Duration skew = facts.skew().abs();
        String found =
                skew.isZero() ? "synchronised" : text(skew) + (facts.skew().isNegative() ? " behind" : " ahead");
        check(
                skew.compareTo(Duration.ofSeconds(30)) < 0,
                Severity.ERROR,
                "clock",
                found,
                "within 30 s of the installer's clock",
                "set the clock ('timedatectl set-ntp true') here or there; certificates and tokens depend on it");
        if (skew.compareTo(Duration.ofSeconds(30)) < 0 && skew.compareTo(Duration.ofSeconds(2)) > 0) {
            add(Severity.WARNING, "clock offset", found, "within 2 s", "set up chrony or systemd-timesyncd");
        }
        check(
                !facts.one("ntp").orElse("yes").equals("no"),
                Severity.WARNING,
                "time service",
                facts.one("ntp").orElse("unknown"),
                "synchronised",
                "set up chrony or systemd-timesyncd");
    }

    private static String text(Duration skew) {
        return skew.toSeconds() < 120 ? skew.toMillis() / 1000.0 + " s" : Math.round(skew.toSeconds() / 60.0) + " min";
    }

    /** The ports that this host needs, with their use. */
    static Map<Integer, String> needed(HostSpec host, Ports ports) {
        Map<Integer, String> needed = new java.util.TreeMap<>();
        if (host.isMaster()) {
            needed.put(ports.frontDoor(), "the API port");
            needed.put(ports.log(), "the log");
        }
        if (host.runsTasks()) {
            needed.put(ports.agent(), "the agent");
            needed.put(ports.task(), "the agent's tasks");
        }
        return needed;
    }

    private void ports() {
        boolean installed = isInThisCluster() && !facts.all("own-unit").isEmpty();
        findings.addAll(DnsPortCheck.of(host, facts, inventory, installed));
        if (installed) {
            add(Severity.OK, "ports", "in use by this cluster", "free", "");
            return;
        }
        Set<String> taken = new LinkedHashSet<>(facts.all("listen"));
        needed(host, inventory.ports()).forEach((port, use) -> {
            boolean free = !taken.contains(String.valueOf(port));
            check(
                    free,
                    Severity.ERROR,
                    "port " + port,
                    free ? "free" : "taken",
                    "free for " + use,
                    "find the process with 'ss -ltnp' and stop it, or change the port in cluster.yaml");
        });
    }

    private boolean isInThisCluster() {
        return !cluster.isEmpty() && facts.installed().filter(cluster::equals).isPresent();
    }

    private void software() {
        boolean other = facts.installed().isPresent() && !isInThisCluster();
        check(
                !other,
                Severity.ERROR,
                "earlier cluster",
                facts.installed().orElse("none"),
                cluster.isEmpty() ? "none" : "none, or " + cluster,
                "uninstall it with its own cluster.yaml: slipway install uninstall"
                        + (cluster.isEmpty()
                                ? "; if its masters or folder are lost: slipway install restore FILE"
                                : ""));
        for (String unit : facts.all("unit")) {
            boolean firewall = Set.of("firewalld", "ufw").contains(unit);
            add(
                    firewall || unit.equals("kubelet") ? Severity.WARNING : Severity.ERROR,
                    firewall ? "firewall" : "software",
                    unit + " runs",
                    firewall ? "none, or one that allows the ports of the cluster" : "no other cluster manager",
                    firewall
                            ? new Firewall(inventory, host, List.of()).advice()
                            : "stop it: systemctl disable --now " + unit);
        }
        exposure();
        for (String folder : facts.all("leftover")) {
            add(Severity.WARNING, "software", folder + " exists", "no DC/OS", "uninstall DC/OS first");
        }
    }

    private void network() {
        findings.addAll(ResolvedCheck.of(host, facts, inventory));
        String own = facts.one("own-name").orElse("");
        check(
                !own.isEmpty(),
                Severity.WARNING,
                "own name",
                facts.one("hostname").orElse("none") + " is " + (own.isEmpty() ? "unknown" : own),
                "an address",
                "add it to /etc/hosts or DNS");
        for (String line : facts.all("resolved")) {
            String[] words = line.split(" ", -1);
            boolean known = words.length > 1 && !words[1].isEmpty();
            if (!known) {
                add(
                        Severity.ERROR,
                        "dns",
                        words[0] + " has no IPv4 address",
                        "an IPv4 address",
                        "add it to DNS or /etc/hosts there");
            } else if (words[0].equals(host.address()) && words[1].startsWith("127.") && isUsedByOthers()) {
                boolean binds = host.isMaster() && inventory.masters().size() > 1; // the log port uses this address
                add(
                        binds ? Severity.ERROR : Severity.WARNING,
                        "address",
                        words[0] + " is " + words[1] + " there",
                        "the address by which other hosts reach it",
                        "correct that line in /etc/hosts there, use the host's address in cluster.yaml, or set"
                                + " ip-detect");
            }
        }
        if (inventory.ipDetect().isPresent()) {
            check(
                    facts.detected().isPresent(),
                    Severity.ERROR,
                    "ip-detect",
                    facts.one("detected").orElse("nothing"),
                    "one IPv4 address",
                    Facts.FIX_DETECT);
        }
        for (String line : facts.all("mtu")) {
            String mtu = line.substring(line.indexOf(' ') + 1);
            if (mtu.matches("[0-9]+") && Integer.parseInt(mtu) < 1280) {
                add(Severity.WARNING, "mtu", line, "1280 or more", "increase the MTU of the interface");
            }
        }
    }

    /** Whether other hosts use the address that the host resolves. */
    private boolean isUsedByOthers() {
        return inventory.hosts().size() > 1 && inventory.ipDetect().isEmpty();
    }

    private static int major(String version) {
        String digits = version.replaceAll("[^0-9].*", "");
        return digits.isEmpty() ? 0 : Integer.parseInt(digits);
    }

    /** A firewall in front of the host cannot be seen from here, so this is only a warning. */
    private void exposure() {
        Stream.of(facts.one("addresses").orElse("").split(" "))
                .filter(Addresses::isPublic)
                .findFirst()
                .filter(any -> Collections.disjoint(facts.all("unit"), Set.of("firewalld", "ufw")))
                .ifPresent(address -> add(
                        Severity.WARNING,
                        "firewall",
                        "none, and the public address " + address,
                        "one that keeps the internet from the ports of tasks",
                        "unless one is in front of the host, switch ufw or firewalld on, and run the script of"
                                + " 'slipway install firewall " + host.address() + " --network CIDR'"));
    }
}
