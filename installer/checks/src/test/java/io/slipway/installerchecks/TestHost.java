package io.slipway.installerchecks;

import io.slipway.testing.Commands;
import io.slipway.testing.DockerEngine;
import io.slipway.testing.JavaOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A new host, with SSH access, root commands, and simulated failures. */
class TestHost {
    private static final Duration BOOT = Duration.ofSeconds(120);

    private final DockerEngine engine;
    private final String name;
    private final Path key;
    private volatile String address;

    TestHost(DockerEngine engine, String name, String address, Path key) {
        this.engine = engine;
        this.name = name;
        this.address = address;
        this.key = key;
    }

    String name() {
        return name;
    }

    String address() {
        return address;
    }

    /** Starts the host for the first time. */
    void create(String image) {
        List<String> arguments = new ArrayList<>(List.of("run", "-d", "--name", name, "--hostname", name));
        arguments.addAll(List.of("--network", "hosts", "--ip", address, "--stop-signal", "SIGRTMIN+3"));
        for (String capability : List.of("SYS_ADMIN", "NET_ADMIN", "SYS_PTRACE")) {
            arguments.addAll(List.of("--cap-add", capability));
        }
        for (String profile : List.of("seccomp=unconfined", "apparmor=unconfined")) {
            arguments.addAll(List.of("--security-opt", profile));
        }
        for (String folder : List.of("/run", "/run/lock", "/tmp:exec")) {
            arguments.addAll(List.of("--tmpfs", folder));
        }
        arguments.addAll(List.of("--device", "/dev/net/tun", "--volume", "/mnt/disk", "--cgroupns", "private", image));
        engine.docker(arguments.toArray(String[]::new));
        admit(key);
        // Docker would wait for two minutes, because systemd manages no interface here.
        root("ln -s /dev/null /etc/systemd/system/systemd-networkd-wait-online.service");
    }

    /** Only this public key is accepted. */
    private void admit(Path privateKey) {
        List<String> command = engine.command(
                "exec",
                "-i",
                name,
                "sh",
                "-c",
                "cd ~admin && install -d -o admin -g admin -m 700 .ssh && cat >.ssh/authorized_keys"
                        + " && chown admin: .ssh/authorized_keys");
        Commands.attempt(command, Commands.run("cat", privateKey + ".pub"), Map.of())
                .orFail();
    }

    /** Waits until sshd accepts the key and all services have started. */
    void awaitReachable() {
        Commands.await("host " + name + " to be up", BOOT, () -> {
            Commands.Outcome state = over(address, "systemctl is-system-running");
            return List.of("running", "degraded").contains(state.out().trim()) ? true : null;
        });
    }

    /** Runs a command over SSH as the normal user, without sudo. */
    Commands.Outcome ssh(String command) {
        return over(address, command);
    }

    private Commands.Outcome over(String to, String command) {
        List<String> all = new ArrayList<>(List.of("ssh", "-i", key.toString(), "-o", "LogLevel=ERROR"));
        for (String option : List.of(
                "StrictHostKeyChecking=no", "UserKnownHostsFile=/dev/null", "ConnectTimeout=5", "BatchMode=yes")) {
            all.addAll(List.of("-o", option));
        }
        all.addAll(List.of(HostSite.USER + "@" + to, command));
        return Commands.attempt(all, "", Map.of());
    }

    /** Runs a shell command as root, independently of SSH and sudo. It must succeed. */
    String root(String command) {
        return engine.docker("exec", name, "sh", "-c", command);
    }

    /** As {@link #root}, for a script of any length. */
    String script(String text) {
        return Commands.run(engine.command("exec", "-i", name, "sh"), text);
    }

    /** Copies a file or folder of this machine to the host. */
    void copy(Path from, String to) {
        engine.docker("cp", from.toString(), name + ":" + to);
    }

    /**
     * Everything that an installer could leave behind: files, users, units, processes, firewall rules and kernel
     * settings. Files that the system changes itself are excluded: logs, caches, temporary file systems, and what
     * systemd leaves in {@code /tmp} when a unit is stopped while it starts.
     */
    String traces() {
        return root("find / -xdev \\( -path /proc -o -path /sys -o -path /run -o -path /var/log -o -path /var/cache -o"
                + " -path /var/lib/systemd -o -path '/var/tmp/systemd-private-*' -o -path"
                + " '/tmp/systemd-private-*' -o -path /tmp/hsperfdata_root -o -name .sudo_as_admin_successful \\) -prune"
                + " -o -printf '%y %m %U:%G %p\\n"
                + "' | sort; ls /tmp | grep -vE '^(systemd-private-|namespace-dev-|hsperfdata_root)';"
                + " cat /etc/passwd /etc/group;"
                + " systemctl list-unit-files --no-legend --no-pager; nft list ruleset; ip -br link | cut -d @ -f 1; ip rule; ip -4 route show table all;"
                + " ps -A -o user=,args= | grep -iE"
                + " 'slipway|java' | grep -v grep; sysctl vm.swappiness vm.max_map_count fs.inotify.max_user_watches"
                + " 2>/dev/null; true");
    }

    /** Fails unless its {@link #traces} are as before. They have thousands of lines, so it names only the changed ones. */
    void assertUnchanged(String before) {
        String now = traces();
        if (!now.equals(before)) {
            throw new AssertionError(
                    "host " + name + " has changed\nnew: " + onlyIn(now, before) + "\ngone: " + onlyIn(before, now));
        }
    }

    private static String onlyIn(String text, String other) {
        List<String> lines = new ArrayList<>(text.lines().toList());
        other.lines().forEach(lines::remove);
        return lines.isEmpty() ? "nothing" : String.join("\n  ", lines);
    }

    /** Its daemons do without the optimizing compiler, which takes most of the processor time of a short life. */
    void compileQuickly() {
        root("mkdir -p /etc/systemd/system/service.d && printf '[Service]\\nEnvironment=\"%s\"\\n'"
                + " 'SLIPWAY_JAVA_OPTS=" + JavaOptions.text() + "' >/etc/systemd/system/service.d/quick-compiler.conf");
    }

    /** Reserves a part of a core for this host. */
    void share(double cores) {
        engine.docker("update", "--cpus", String.valueOf(cores), name);
    }

    /** The CPU time that the host has used. */
    Duration processorTime() {
        return Duration.ofNanos(Long.parseLong(root("cat /sys/fs/cgroup/cpuacct/cpuacct.usage 2>/dev/null"
                        + " || sed -n 's/^usage_usec \\(.*\\)/\\1000/p' /sys/fs/cgroup/cpu.stat")
                .strip()));
    }

    /** Stops everything on the host immediately, like a power failure. */
    void powerOff() {
        engine.docker("kill", name);
    }

    /** Drops all packets from and to other hosts, which then see what they would see of a frozen machine. */
    void cutOff() {
        root("""
                nft -f - <<'END'
                table inet cut_off {
                  chain arriving { type filter hook prerouting priority -400; iifname != "lo" drop; }
                  chain leaving { type filter hook postrouting priority 400; oifname != "lo" drop; }
                }
                END
                """);
    }

    /** Ends {@link #cutOff}. */
    void reconnect() {
        root("nft delete table inet cut_off");
    }

    /** Lets {@code systemctl reboot} on the host work: its init process ends, and the engine starts it again. */
    void allowReboot() {
        root("systemd-detect-virt --container"); // only then systemd leaves devices and the kernel alone
        engine.docker("update", "--restart", "unless-stopped", name);
    }

    /** How often the host has rebooted. */
    int reboots() {
        return Integer.parseInt(
                engine.docker("inspect", "--format", "{{.RestartCount}}", name).strip());
    }

    /** Starts the host again with the same disk. */
    void powerOn() {
        engine.docker("start", name);
        awaitReachable();
    }

    /** Starts the host again with the same disk and another address. */
    void powerOnAt(String other) {
        engine.docker("network", "disconnect", "hosts", name);
        engine.docker("network", "connect", "--ip", other, "hosts", name);
        address = other;
        powerOn();
    }

    /** Changes the time that {@code date} reports by some seconds. Containers share the real clock. */
    void setClockOff(int seconds) {
        root("printf '#!/bin/sh\nLD_PRELOAD=%s FAKETIME=%+d exec /bin/date \"$@\"\n'"
                + " /usr/lib/*/faketime/libfaketime.so.1 " + seconds + " >/usr/local/bin/date"
                + " && chmod 755 /usr/local/bin/date");
    }

    /** From the next boot on, NetworkManager has its interface and writes {@code resolv.conf} with this server. */
    void useNetworkManager(String nameServer) {
        root("""
            set -e
            sed -i '$i umount /etc/resolv.conf; ip address flush dev eth0' /usr/local/sbin/boot-host
            umask 077
            nmcli --offline connection add type ethernet ifname eth0 con-name wired ipv6.method ignore ipv4.method manual \\
              ipv4.addresses %s/24 ipv4.gateway "$(ip route | sed -n 's/^default via \\([^ ]*\\).*/\\1/p')" ipv4.dns %s \\
              >/etc/NetworkManager/system-connections/wired.nmconnection
            systemctl enable NetworkManager
            """.formatted(address, nameServer));
    }
}
