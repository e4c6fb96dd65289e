package io.slipway.installer.plan;

import io.slipway.installer.inventory.Ports;
import java.util.Map;

/** Unit files and settings for systemd. Pure. */
final class Units {
    private Units() {}

    private static final int FIRST_FREE_PORT = 1024;

    /** Not in master.conf, because the file only exists for the running unit. */
    private static final String SEALED_KEY = "LoadCredentialEncrypted=log-key:" + Layout.SEALED_LOG_KEY
            + "\nEnvironment=SLIPWAY_LOG_KEY_FILE=/run/credentials/" + Layout.unit("master") + "/log-key\n";

    /** A master only gets access to its own folder and the network. */
    static String master(Node node, Ports ports, boolean dns, boolean proxied, boolean sealedKey) {
        boolean privileged = dns || Math.min(ports.frontDoor(), ports.log()) < FIRST_FREE_PORT;
        String capabilities = privileged ? "CAP_NET_BIND_SERVICE" : "";
        return head("master", node, proxied) + (sealedKey ? SEALED_KEY : "") + """
            User=slipway
            Group=slipway
            UMask=0077
            LimitNOFILE=65536
            NoNewPrivileges=yes
            CapabilityBoundingSet=%1$s
            AmbientCapabilities=%1$s
            ProtectSystem=strict
            ReadWritePaths=/var/lib/slipway/master -/etc/slipway/tls/master
            ReadWritePaths=-/var/backups
            StateDirectory=slipway-master-jdk
            Environment=SLIPWAY_JDK_COPIES=/var/lib/slipway-master-jdk
            ProtectHome=yes
            PrivateTmp=yes
            PrivateDevices=yes
            ProtectKernelTunables=yes
            ProtectKernelModules=yes
            ProtectControlGroups=yes
            RestrictSUIDSGID=yes
            RestrictRealtime=yes
            RestrictNamespaces=yes
            RestrictAddressFamilies=AF_INET AF_INET6 AF_UNIX
            LockPersonality=yes
            SystemCallArchitectures=native
            """.formatted(capabilities) + tail();
    }

    /** The tasks of an agent survive it, in their own control groups, and need root to start. */
    static String agent(Node node, boolean proxied) {
        return head("agent", node, proxied) + """
            KillMode=process
            Delegate=yes
            TasksMax=infinity
            LimitNOFILE=1048576
            LimitNPROC=infinity
            """ + tail();
    }

    /** It stops before the master, so another takes the address at once. */
    static String address() {
        return """
                # Written by slipway install; changes are lost.
                [Unit]
                Description=Floating address of the Slipway masters
                BindsTo=slipway-master.service
                After=slipway-master.service
                StartLimitIntervalSec=0

                [Service]
                RuntimeDirectory=slipway-address
                ExecStart=keepalived --dont-fork --vrrp --use-file=/etc/slipway/address.conf \\
                  --pid=/run/slipway-address/main.pid --vrrp_pid=/run/slipway-address/vrrp.pid
                ExecReload=/bin/sh -c 'kill -HUP $MAINPID'
                KillMode=mixed
                Restart=always
                RestartSec=2

                [Install]
                WantedBy=slipway-master.service
                """;
    }

    /** Not after network-online.target: it may wait for interfaces that never come up, and daemons retry anyway. */
    private static String head(String role, Node node, boolean proxied) {
        StringBuilder text = new StringBuilder();
        text.append("# Written by slipway install; changes are lost. Put yours into /etc/systemd/system/slipway-")
                .append(role)
                .append(".service.d/.\n[Unit]\nDescription=Slipway ")
                .append(role)
                .append("\nAfter=network.target time-sync.target\n")
                .append("StartLimitIntervalSec=0\n\n[Service]\nType=notify\nNotifyAccess=all\n");
        if (!node.javaHome().isEmpty()) {
            text.append("Environment=JAVA_HOME=").append(node.javaHome()).append('\n');
        }
        if (proxied) {
            text.append("EnvironmentFile=").append(Layout.PROXY).append('\n');
        }
        text.append("ExecStart=/opt/slipway/current/bin/slipway ")
                .append(role)
                .append(" --config /etc/slipway/")
                .append(role)
                .append(".conf\n");
        return text.toString();
    }

    private static String tail() {
        return """
            Restart=always
            RestartSec=2
            RestartPreventExitStatus=2
            TimeoutStartSec=180
            TimeoutStopSec=150
            LogRateLimitIntervalSec=30s
            LogRateLimitBurst=20000

            [Install]
            WantedBy=multi-user.target
            """;
    }

    /** Environment variables in systemd's format, with quoted values. */
    static String environment(Map<String, String> variables) {
        StringBuilder text =
                new StringBuilder("# Written by slipway install; changes are lost. Change cluster.yaml.\n");
        variables.forEach((name, value) -> text.append(name)
                .append("=\"")
                .append(value.replaceAll("[\"\\\\`$]", "\\\\$0"))
                .append("\"\n"));
        return text.toString();
    }

    /** Limits the size of the journal. */
    static String journal() {
        return "# Written by slipway install.\n[Journal]\nSystemMaxUse=1G\nSystemKeepFree=1G\n";
    }
}
