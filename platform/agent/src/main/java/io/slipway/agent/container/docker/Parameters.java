package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.mesosapi.ContainerInfo.Parameter;
import io.slipway.mesosapi.DockerParameters;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Applies options of {@code docker run} to the request that creates a container. Mesos passes them to that program, so
 * specs use its names and notations. Pure.
 *
 * @see <a href="https://docs.docker.com/reference/cli/docker/container/run/">docker run</a>
 */
final class Parameters {
    /** Where options for the container's network are collected, until it is known which network that is. */
    static final String ENDPOINT = "Endpoint";

    private static final Pattern SIZE = Pattern.compile("(-1|[0-9]+(?:\\.[0-9]+)?) ?([kmgt]?)i?b?");
    private static final Pattern PUBLISH = Pattern.compile("(?:(?:(.+):)?([0-9]*):)?([0-9]+)(?:/(tcp|udp|sctp))?");
    static final Map<String, BiConsumer<ObjectNode, String>> OPTIONS = options();

    private Parameters() {}

    /** @throws IllegalArgumentException for an unknown option or an invalid value; the message is for users */
    static void apply(List<Parameter> parameters, ObjectNode request) {
        for (Parameter parameter : parameters) {
            BiConsumer<ObjectNode, String> option = OPTIONS.get(parameter.key());
            if (option == null) {
                throw new IllegalArgumentException(DockerParameters.unsupported(parameter.key()));
            }
            try {
                option.accept(request, parameter.value());
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        "docker parameter '" + parameter.key() + "' is '" + parameter.value() + "', " + e.getMessage(),
                        e);
            }
        }
    }

    private static Map<String, BiConsumer<ObjectNode, String>> options() {
        Table table = new Table();
        table.texts("", "hostname h=Hostname, domainname=Domainname, user u=User, workdir w=WorkingDir");
        table.texts("", "stop-signal=StopSignal, mac-address=MacAddress");
        table.texts("/HostConfig", "net network=NetworkMode, ipc=IpcMode, pid=PidMode, uts=UTSMode, userns=UsernsMode");
        table.texts("/HostConfig", "volume-driver=VolumeDriver, runtime=Runtime, cgroup-parent=CgroupParent");
        table.texts("/HostConfig", "cpuset-cpus=CpusetCpus, cpuset-mems=CpusetMems, cgroupns=CgroupnsMode");
        table.texts("/HostConfig/LogConfig", "log-driver=Type");
        table.texts("/" + ENDPOINT + "/IPAMConfig", "ip=IPv4Address, ip6=IPv6Address");
        table.lists("", "env e=Env");
        table.lists("/HostConfig", "add-host=ExtraHosts, dns=Dns, dns-search=DnsSearch, dns-option dns-opt=DnsOptions");
        table.lists("/HostConfig", "cap-add=CapAdd, cap-drop=CapDrop, security-opt=SecurityOpt, group-add=GroupAdd");
        table.lists("/HostConfig", "volume v=Binds, volumes-from=VolumesFrom, link=Links");
        table.lists("/" + ENDPOINT, "net-alias network-alias=Aliases");
        table.flags("", "tty t=Tty, interactive i=OpenStdin");
        table.flags("/HostConfig", "init=Init, privileged=Privileged, read-only=ReadonlyRootfs");
        table.flags("/HostConfig", "oom-kill-disable=OomKillDisable, publish-all P=PublishAllPorts");
        table.numbers("", "stop-timeout=StopTimeout");
        table.numbers("/HostConfig", "cpu-shares c=CpuShares, cpu-quota=CpuQuota, cpu-period=CpuPeriod");
        table.numbers("/HostConfig", "pids-limit=PidsLimit, oom-score-adj=OomScoreAdj, blkio-weight=BlkioWeight");
        table.numbers("/HostConfig", "memory-swappiness=MemorySwappiness");
        table.sizes("shm-size=ShmSize, memory m=Memory, memory-swap=MemorySwap, memory-reservation=MemoryReservation");
        table.pairs("label l", "/Labels", "=");
        table.pairs("log-opt", "/HostConfig/LogConfig/Config", "=");
        table.pairs("sysctl", "/HostConfig/Sysctls", "=");
        table.pairs("storage-opt", "/HostConfig/StorageOpt", "=");
        table.pairs("tmpfs", "/HostConfig/Tmpfs", ":");
        table.add(
                "entrypoint", (request, value) -> request.putArray("Entrypoint").add(value));
        table.add("cpus", Parameters::cpus);
        table.add("ulimit", Parameters::ulimit);
        table.add("device", Parameters::device);
        table.add("publish p", Parameters::publish);
        table.add(
                "expose",
                (request, value) ->
                        request.withObject("/ExposedPorts").putObject(value.contains("/") ? value : value + "/tcp"));
        table.add("rm", (request, value) -> {}); // containers are always removed
        return Map.copyOf(table.options);
    }

    private static void cpus(ObjectNode request, String value) {
        if (!value.matches("[0-9]*\\.?[0-9]+")) {
            throw new IllegalArgumentException("expected a number such as 1.5");
        }
        ContainerRequest.capCpu(
                request.withObject("/HostConfig"),
                new BigDecimal(value).movePointRight(3).longValue());
    }

    private static void ulimit(ObjectNode request, String value) {
        if (!value.matches("[a-z]+=-?[0-9]+(:-?[0-9]+)?")) {
            throw new IllegalArgumentException("expected NAME=SOFT[:HARD] such as nofile=1024:4096");
        }
        String[] parts = value.split("[=:]");
        request.withArray("/HostConfig/Ulimits")
                .addObject()
                .put("Name", parts[0])
                .put("Soft", number(parts[1]))
                .put("Hard", number(parts[parts.length - 1]));
    }

    private static void device(ObjectNode request, String value) {
        if (!value.matches("/[^:]+(:/[^:]+)?(:[rwm]+)?")) {
            throw new IllegalArgumentException("expected HOST_PATH[:CONTAINER_PATH][:rwm]");
        }
        String[] parts = value.split(":");
        String last = parts[parts.length - 1];
        request.withArray("/HostConfig/Devices")
                .addObject()
                .put("PathOnHost", parts[0])
                .put("PathInContainer", parts.length > 1 && parts[1].startsWith("/") ? parts[1] : parts[0])
                .put("CgroupPermissions", last.startsWith("/") ? "rwm" : last);
    }

    private static void publish(ObjectNode request, String value) {
        Matcher port = PUBLISH.matcher(value);
        if (!port.matches()) {
            throw new IllegalArgumentException("expected [[ADDRESS:]HOST_PORT:]CONTAINER_PORT[/udp]");
        }
        ContainerRequest.publish(
                request,
                port.group(3) + "/" + (port.group(4) == null ? "tcp" : port.group(4)),
                port.group(1) == null ? "" : port.group(1),
                port.group(2) == null ? "" : port.group(2));
    }

    private static long number(String value) {
        if (!value.matches("-?[0-9]{1,18}")) {
            throw new IllegalArgumentException("expected a whole number");
        }
        return Long.parseLong(value);
    }

    private static long bytes(String value) {
        Matcher size = SIZE.matcher(value.toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            throw new IllegalArgumentException("expected a size such as 512m");
        }
        long unit = size.group(2).isEmpty() ? 1 : 1024L << (10 * "kmgt".indexOf(size.group(2)));
        return new BigDecimal(size.group(1)).multiply(BigDecimal.valueOf(unit)).longValue();
    }

    private static boolean flag(String value) {
        if (!value.matches("(?i)|true|t|1|false|f|0")) {
            throw new IllegalArgumentException("expected true or false");
        }
        return !value.matches("(?i)false|f|0");
    }

    /** Sets one field of an object. */
    @FunctionalInterface
    private interface Setter {
        void set(ObjectNode object, String field, String value);
    }

    /** Options are written {@code name alias=Field, other=Field}; {@code at} is the JSON pointer of their object. */
    private static final class Table {
        private final Map<String, BiConsumer<ObjectNode, String>> options = new HashMap<>();

        void add(String names, BiConsumer<ObjectNode, String> option) {
            for (String name : names.split(" ")) {
                options.put(name, option);
            }
        }

        private void fields(String at, String all, Setter setter) {
            for (String one : all.split(", ")) {
                String[] parts = one.split("=");
                add(
                        parts[0],
                        (request, value) ->
                                setter.set(at.isEmpty() ? request : request.withObject(at), parts[1], value));
            }
        }

        void texts(String at, String all) {
            fields(at, all, (object, field, value) -> object.put(field, value));
        }

        void lists(String at, String all) {
            fields(
                    at,
                    all,
                    (object, field, value) -> object.withArrayProperty(field).add(value));
        }

        void flags(String at, String all) {
            fields(at, all, (object, field, value) -> object.put(field, flag(value)));
        }

        void numbers(String at, String all) {
            fields(at, all, (object, field, value) -> object.put(field, number(value)));
        }

        void sizes(String all) {
            fields("/HostConfig", all, (object, field, value) -> object.put(field, bytes(value)));
        }

        void pairs(String names, String at, String separator) {
            add(names, (request, value) -> {
                String[] pair = value.split(separator, 2);
                request.withObject(at).put(pair[0], pair.length > 1 ? pair[1] : "");
            });
        }
    }
}
