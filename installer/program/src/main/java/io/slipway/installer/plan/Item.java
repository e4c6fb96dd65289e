package io.slipway.installer.plan;

import io.slipway.runtime.text.VrrpConfig;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;

/**
 * An item that should be on a host. It provides a shell command that prints the fingerprint of the current state
 * ({@code absent} if there is none), and one that creates the item; both use the functions in {@code steps.sh}.
 * Creating an existing item has no effect.
 */
public sealed interface Item {
    /** The fingerprint of a missing item. */
    String ABSENT = "absent";

    /** The kind of item. */
    enum Kind {
        /** The list of everything that was created on the host. It is written first. */
        RECORD,
        /** A user and its group. */
        USER,
        /** A folder. */
        FOLDER,
        /** An unpacked release. */
        RELEASE,
        /** A text file. */
        FILE,
        /** A symbolic link. */
        LINK,
        /** A container engine. */
        ENGINE,
        /** The name servers of a host. */
        RESOLVER,
        /** The floating address of the masters. */
        ADDRESS,
        /** A systemd unit. */
        SERVICE
    }

    /** The kind of item. */
    Kind kind();

    /** A path, user or unit. Unique on a host for each kind. */
    String name();

    /** The fingerprint of the desired state. */
    String fingerprint();

    /** A command that prints the current fingerprint. */
    String look();

    /** Commands that create the item. */
    String make();

    /** Whether it affects running daemons, and may only be changed when it is the host's turn. */
    default boolean activates() {
        return false;
    }

    /** Kind and name. */
    default String id() {
        return kind().name().toLowerCase(java.util.Locale.ROOT) + " " + name();
    }

    /**
     * A system user without login.
     *
     * @param home its home folder, which is a separate item
     */
    record User(String name, String home) implements Item {
        @Override
        public Kind kind() {
            return Kind.USER;
        }

        @Override
        public String fingerprint() {
            return "user";
        }

        @Override
        public String look() {
            return "look_user " + name;
        }

        @Override
        public String make() {
            return "make_user " + name + " " + home;
        }
    }

    /** A folder. */
    record Folder(String name, String owner, String mode) implements Item {
        @Override
        public Kind kind() {
            return Kind.FOLDER;
        }

        @Override
        public String fingerprint() {
            return owner + " " + mode;
        }

        @Override
        public String look() {
            return "look_folder " + name + " " + owner;
        }

        @Override
        public String make() {
            return "make_folder " + name + " " + owner + " " + mode;
        }
    }

    /**
     * A file.
     *
     * @param secret whether its content must not be shown
     * @param activates whether a daemon reads it on start
     */
    record TextFile(String name, String owner, String mode, String content, boolean secret, boolean activates)
            implements Item {
        @Override
        public Kind kind() {
            return Kind.FILE;
        }

        @Override
        public String fingerprint() {
            return owner + " " + mode + " " + sha256(content);
        }

        @Override
        public String look() {
            return "look_file " + name + " " + owner;
        }

        @Override
        public String make() {
            return "make_file " + name + " " + owner + " " + mode + " <<'END'\n" + base64(content) + "END";
        }

        @Override
        public String toString() {
            return id() + " " + owner + " " + mode;
        }
    }

    /** The keys of the log, encrypted by {@code systemd-creds} for this host. */
    record SealedFile(String name, String content) implements Item {
        @Override
        public Kind kind() {
            return Kind.FILE;
        }

        @Override
        public String fingerprint() {
            return "sealed " + sha256(content);
        }

        @Override
        public String look() {
            return "look_sealed " + name;
        }

        @Override
        public String make() {
            return "make_sealed " + name + " " + Layout.PROXY + " <<'END'\n" + base64(content) + "END";
        }

        @Override
        public String toString() {
            return id();
        }
    }

    /** A file that must not stay once the daemon has restarted. */
    record NoFile(String name) implements Item {
        @Override
        public Kind kind() {
            return Kind.FILE;
        }

        @Override
        public String fingerprint() {
            return ABSENT;
        }

        @Override
        public String look() {
            return "look_file " + name + " root";
        }

        @Override
        public String make() {
            return "rm -f \"$R" + name + "\"";
        }

        @Override
        public boolean activates() {
            return true;
        }
    }

    /**
     * An unpacked release.
     *
     * @param name its folder
     * @param archive SHA-256 of its archive, which has to be on the host
     */
    record Release(String name, String archive) implements Item {
        @Override
        public Kind kind() {
            return Kind.RELEASE;
        }

        @Override
        public String fingerprint() {
            return archive;
        }

        @Override
        public String look() {
            return "look_release " + name;
        }

        @Override
        public String make() {
            return "make_release " + name + " " + archive;
        }
    }

    /** The link to the current release. The previous target is kept in the link {@code previous} next to it. */
    record Link(String name, String target) implements Item {
        @Override
        public Kind kind() {
            return Kind.LINK;
        }

        @Override
        public String fingerprint() {
            return target;
        }

        @Override
        public String look() {
            return "look_link " + name;
        }

        @Override
        public String make() {
            return "make_link " + name + " " + target;
        }

        @Override
        public boolean activates() {
            return true;
        }
    }

    /**
     * Docker, installed and running.
     *
     * @param settings its {@code daemon.json}, unless somebody else has written one
     * @param proxy a file with the variables for its installation and its pulls; empty without a proxy
     */
    record Engine(String settings, String proxy) implements Item {
        @Override
        public Kind kind() {
            return Kind.ENGINE;
        }

        @Override
        public String name() {
            return "docker";
        }

        @Override
        public String fingerprint() {
            return "running";
        }

        @Override
        public String look() {
            return "look_engine " + sha256(settings) + " " + sha256(proxy);
        }

        @Override
        public String make() {
            return "make_engine '" + base64(proxy) + "' <<'END'\n" + base64(settings) + "END";
        }

        @Override
        public String toString() {
            return id();
        }
    }

    /**
     * A program from the packages of the host's system, without a service that its package would start.
     *
     * @param steps what the names of its shell functions end with
     */
    record Program(String name, String steps) implements Item {
        /** With a runtime for the steps of its builds. */
        public static final Program BUILDAH = new Program("buildah", "buildah");

        public static final Program REGISTRY = new Program("docker-registry", "registry");
        public static final Program HAPROXY = new Program("haproxy", "haproxy");

        @Override
        public Kind kind() {
            return Kind.ENGINE;
        }

        @Override
        public String fingerprint() {
            return "installed";
        }

        @Override
        public String look() {
            return "look_" + steps;
        }

        @Override
        public String make() {
            return "make_" + steps + " " + Layout.PROXY;
        }
    }

    /**
     * The name servers that a host asks first.
     *
     * @param servers none for those that it had before
     */
    record Resolver(List<String> servers) implements Item {
        /** Makes a defensive copy. */
        public Resolver {
            servers = List.copyOf(servers);
        }

        @Override
        public Kind kind() {
            return Kind.RESOLVER;
        }

        @Override
        public String name() {
            return "/etc/resolv.conf";
        }

        @Override
        public String fingerprint() {
            return servers.isEmpty() ? ABSENT : String.join(" ", servers);
        }

        @Override
        public String look() {
            return "look_resolver";
        }

        @Override
        public String make() {
            return servers.isEmpty() ? "restore_resolver" : "make_resolver " + fingerprint();
        }
    }

    /**
     * keepalived on a master, with a unit that starts and stops with the master's.
     *
     * @param name the floating address
     * @param own the address of this master
     * @param peers those of the others
     * @param door the URL at which this master answers
     */
    record Address(String name, String own, List<String> peers, String door) implements Item {
        /** For a master of a cluster that has none. */
        public static final Address NONE = new Address("of the masters", "", List.of(), "");

        @Override
        public Kind kind() {
            return Kind.ADDRESS;
        }

        @Override
        public String fingerprint() {
            return equals(NONE) ? ABSENT : sha256(config() + Units.address());
        }

        @Override
        public String look() {
            return "look_address";
        }

        @Override
        public String make() {
            return equals(NONE)
                    ? "remove_address"
                    : "make_address " + Layout.PROXY + " '" + base64(Units.address()) + "' " + name + " " + own + " "
                            + String.join(" ", peers) + " <<'END'\n" + base64("# " + fingerprint() + "\n" + config())
                            + "END";
        }

        /** Any answer counts. A master that hangs gives the address up. */
        private String config() {
            return """
                    vrrp_script answers {
                      script "/usr/bin/curl --silent --insecure --noproxy * --max-time 3 --output /dev/null %s/ping"
                      user nobody
                      interval 4
                      fall 2
                      init_fail
                    }
                    """.formatted(door)
                    + new VrrpConfig(List.of(name), "@DEVICE@", own, peers)
                            .text("enable_script_security", "track_script {\n    answers\n  }");
        }
    }

    /**
     * An enabled and running unit.
     *
     * @param inputs digest of everything that the daemon reads on start: it is restarted when this changes
     */
    record Service(String name, String inputs) implements Item {
        @Override
        public Kind kind() {
            return Kind.SERVICE;
        }

        @Override
        public String fingerprint() {
            return "active enabled " + inputs;
        }

        @Override
        public String look() {
            return "look_service " + name;
        }

        @Override
        public String make() {
            return "make_service " + name + " " + inputs;
        }

        @Override
        public boolean activates() {
            return true;
        }
    }

    /**
     * The list of everything that was created on the host; written before the items are created.
     *
     * @param content JSON
     */
    record MadeList(String name, String content) implements Item {
        @Override
        public Kind kind() {
            return Kind.RECORD;
        }

        @Override
        public String fingerprint() {
            return "root 600 " + sha256(content);
        }

        @Override
        public String look() {
            return "look_file " + name + " root";
        }

        @Override
        public String make() {
            return "make_folder " + name.substring(0, name.lastIndexOf('/')) + " root 755\nmake_file " + name
                    + " root 600 <<'END'\n" + base64(content) + "END";
        }
    }

    /** The SHA-256 of a text in hexadecimal. */
    static String sha256(String text) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            return HexFormat.of().formatHex(digest.digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** A digest of several items. */
    static String digest(List<Item> items) {
        StringBuilder all = new StringBuilder();
        items.forEach(item ->
                all.append(item.id()).append(' ').append(item.fingerprint()).append('\n'));
        return sha256(all.toString()).substring(0, 16);
    }

    /** Encodes a text for {@code base64 -d}. */
    static String base64(String content) {
        String lines =
                Base64.getMimeEncoder(76, new byte[] {'\n'}).encodeToString(content.getBytes(StandardCharsets.UTF_8));
        return lines.isEmpty() ? "" : lines + "\n";
    }
}
