package io.slipway.access.policy;

import io.slipway.resources.Resources;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Collects the powers that a workload asks for. Definitions and tasks are read with the same methods. */
final class Wishes {
    /** A limit above this multiple of what is booked counts as none. */
    private static final int BURST_MAX = 4;

    private static final Map<String, String> ALIASES = Map.ofEntries(
            Map.entry("h", "hostname"),
            Map.entry("u", "user"),
            Map.entry("w", "workdir"),
            Map.entry("e", "env"),
            Map.entry("l", "label"),
            Map.entry("t", "tty"),
            Map.entry("i", "interactive"),
            Map.entry("v", "volume"),
            Map.entry("c", "cpu-shares"),
            Map.entry("m", "memory"),
            Map.entry("p", "publish"),
            Map.entry("P", "publish-all"),
            Map.entry("net", "network"),
            Map.entry("net-alias", "network-alias"),
            Map.entry("dns-opt", "dns-option"));

    private final Set<Wish> all = new LinkedHashSet<>();

    List<Wish> list() {
        return List.copyOf(all);
    }

    void add(String field, Power power, String value) {
        all.add(new Wish(field, new Permit(power, value)));
    }

    void addIf(boolean wanted, String field, Power power) {
        if (wanted) {
            add(field, power, "");
        }
    }

    /** @param image null for a process */
    void image(String field, @Nullable String image) {
        if (image == null) {
            add(field, Power.PROCESS, "");
        } else {
            add(field, Power.REGISTRY, repository(image));
        }
    }

    /** The full name without tag and digest, as engines complete it. */
    private static String repository(String image) {
        String name = image.replaceFirst("@.*", "").replaceFirst(":[^/]*$", "");
        String full = name.matches("(localhost|[^/]*[.:A-Z][^/]*)/.*") ? name : "docker.io/" + name;
        return full.replaceFirst("^(index|registry-1)\\.docker\\.io/", "docker.io/")
                .replaceFirst("^docker\\.io/([^/]+)$", "docker.io/library/$1");
    }

    /** The user of a process. That of a container is the image's own affair. */
    void user(String field, @Nullable String user) {
        if (user != null && Permit.isRoot(user)) {
            add(field, Power.ROOT, "");
        } else if (user != null && !user.isEmpty()) {
            add(field, Power.USER, user);
        }
    }

    void priority(String field, OptionalInt priority) {
        priority.ifPresentOrElse(
                level -> add(field, Power.PRIORITY, String.valueOf(level)), () -> add(field, Power.NO_PRIORITY, ""));
    }

    /** @param booked by the task, or by its whole group */
    void limit(String field, String resource, @Nullable Double limit, Resources booked) {
        if (limit != null && (limit > BURST_MAX * booked.amount(resource) || limit < 0.001)) {
            add(field, Power.UNLIMITED, resource);
        }
    }

    /** Agents take less than 1 MiB for no limit. */
    void memory(String field, double megabytes, @Nullable Double limit) {
        if ((limit == null ? megabytes : limit) < 1) {
            add(field, Power.UNLIMITED, Resources.MEM);
        }
    }

    void seccomp(String field, boolean unconfined, @Nullable String profile) {
        if (unconfined || profile != null) {
            add(field, Power.SECCOMP, unconfined ? "unconfined" : String.valueOf(profile));
        }
    }

    /** @param name as the engine gets it, for which some names are namespaces */
    void network(String field, String name) {
        if (name.equals("host") || name.contains(":")) {
            namespace(field, "network", name);
        } else if (name.matches("[0-9a-f]+")) {
            add(field, Power.HOST_NAMESPACE, "network"); // it may be the beginning of the id of the host's network
            add(field, Power.NETWORK, name);
        } else if (!name.matches("|bridge|default|none")) {
            add(field, Power.NETWORK, name);
        }
    }

    private void namespace(String field, String kind, String mode) {
        if (!mode.matches("|private|shareable|none")) {
            add(field, Power.HOST_NAMESPACE, mode.contains(":") ? "container" : kind);
        }
    }

    /** @param named whether a relative path is the name of a volume, and not in the sandbox */
    void hostPath(String field, String path, boolean readOnly, boolean named) {
        if (path.startsWith("/") || Permit.leavesFolder(path)) {
            add(
                    field,
                    readOnly && !path.contains(":") ? Power.HOST_PATH_RO : Power.HOST_PATH,
                    path.split(":", 2)[0].startsWith("/") ? path.split(":", 2)[0] : "/");
        } else if (named) {
            add(field, Power.VOLUME, path);
        }
    }

    /** With options, the engine's own driver mounts any folder or device, and other drivers may too. */
    void engineVolume(String field, String name, String driver, Set<String> options) {
        add(field, Power.VOLUME, name);
        for (String option : new TreeSet<>(options)) {
            if (driver.equals("local") && !option.equals("size")) {
                add(field, Power.HOST_PATH, "/");
            } else if (!option.equals("size")) {
                add(field, Power.PARAMETER, "volume-opt:" + option);
            }
        }
    }

    /** A parameter with the effect of a field needs the same power as the field. */
    void parameter(String field, String alias, String value) {
        String key = ALIASES.getOrDefault(alias, alias);
        switch (key) {
            case "privileged" -> addIf(!value.matches("(?i)false|f|0"), field, Power.PRIVILEGED);
            case "cap-add" -> add(field, Power.CAPABILITY, value);
            case "device" -> add(field, Power.DEVICE, value.split(":", 2)[0]);
            case "pid", "ipc", "uts", "userns", "cgroupns" -> namespace(field, key, value);
            case "network" -> network(field, value);
            case "volume" -> bind(field, value.split(":", -1));
            case "sysctl", "ulimit" -> add(field, Power.PARAMETER, key + ":" + value.split("=", 2)[0]);
            case "publish" ->
                add(
                        field,
                        Power.PARAMETER,
                        value.matches("0[.]0[.]0[.]0:[0-9]+:[0-9]+/[a-z]+") ? key + ":" + value.split(":", 3)[1] : key);
            case "security-opt" -> securityOption(field, value.replace('=', ':'));
            default -> add(field, Power.PARAMETER, key);
        }
    }

    /** Options other than {@code ro} can relabel the folder or share its mounts. */
    private void bind(String field, String[] parts) {
        if (parts.length > 1) {
            hostPath(field, parts[0], parts.length == 3 && parts[2].equals("ro"), true);
        }
    }

    private void securityOption(String field, String option) {
        if (option.startsWith("seccomp:")) {
            seccomp(field, true, null); // a profile in the value can allow everything
        } else if (option.startsWith("no-new-privileges") && !option.matches("no-new-privileges(:true)?")) {
            add(field, Power.PARAMETER, "security-opt:new-privileges");
        } else {
            add(field, Power.PARAMETER, "security-opt:" + option);
        }
    }
}
