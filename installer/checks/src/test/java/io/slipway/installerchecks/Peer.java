package io.slipway.installerchecks;

import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A task that runs the script {@code peer}, or that script on a machine outside the cluster.
 *
 * @param owner its top-level path
 */
record Peer(String owner, Form form, TestHost host) {
    static final String IMAGE = "peer:1";

    /** The team whose tasks are also servers. */
    static final String SHOP = "shop";

    /** The first of the declared ports, within a container and at a virtual IP. */
    static final int FIRST_PORT = 8000;

    enum Form {
        PROCESS,
        CONTAINER,
        HOSTNET,
        POD,
        JOB,
        MACHINE
    }

    /** The ports of a server; the declared ones in their order. */
    enum Port {
        PLAIN,
        ROUTED,
        METRICS,
        PUBLIC,
        UNDECLARED
    }

    String shortName() {
        return form.name().toLowerCase(Locale.ROOT) + "-" + host.name();
    }

    String id() {
        return "/" + owner + "/" + shortName();
    }

    boolean serves() {
        return owner.equals(SHOP) && form != Form.JOB;
    }

    boolean hasAddress() {
        return form == Form.CONTAINER || form == Form.POD || form == Form.JOB;
    }

    int undeclaredPort() {
        return 20_000 + form.ordinal();
    }

    /** Defines and starts it. */
    void start(UserDoor who) {
        String pinned = "'constraints':[['hostname','IS','" + host.address() + "']]";
        String app = "{'id':'%s','cpus':0.1,'mem':64,'cmd':'%s','labels':{%s},%s,"
                .formatted(id(), command(), labels(), pinned);
        String image = "'container':{'type':'DOCKER','docker':{'image':'" + IMAGE + "'}";
        String onHost = "'portDefinitions':" + ports(index -> "'port':0,'protocol':'udp,tcp'");
        switch (form) {
            case PROCESS -> TwoTeams.must(who, "POST", "/v2/apps", app + onHost + health() + "}");
            case HOSTNET -> TwoTeams.must(who, "POST", "/v2/apps", app + onHost + "," + image + "}}");
            case CONTAINER ->
                TwoTeams.must(
                        who,
                        "POST",
                        "/v2/apps",
                        app + "'networks':[{'mode':'container','name':'dcos'}]," + image + ",'portMappings':"
                                + ports(index -> mapped(index) + ",'protocol':'udp,tcp'") + "}" + health() + "}");
            case POD ->
                TwoTeams.must(who, "POST", "/v2/pods", """
        {'id':'%s','labels':{%s},'networks':[{'mode':'container/bridge'}],
         'scheduling':{'placement':{'constraints':[{'fieldName':'hostname','operator':'IS','value':'%s'}]}},
         'containers':[{'name':'peer','resources':{'cpus':0.1,'mem':64},'image':{'kind':'DOCKER','id':'%s'},
                        'exec':{'command':{'shell':'%s'}},'endpoints':%s}]}""".formatted(
                                id(),
                                labels(),
                                host.address(),
                                IMAGE,
                                command(),
                                ports(index -> mapped(index) + ",'protocol':['tcp','udp']")));
            case JOB -> {
                String job = owner + "." + shortName();
                TwoTeams.must(who, "POST", "/v1/jobs", """
        {'id':'%s','run':{'cpus':0.1,'mem':64,'cmd':'%s','docker':{'image':'%s'},'networks':[{'mode':'container/bridge'}],
         'restart':{'policy':'ON_FAILURE'},
         'placement':{'constraints':[{'attribute':'hostname','operator':'IS','value':'%s'}]}}}""".formatted(job, command(), IMAGE, host.address()));
                TwoTeams.must(who, "POST", "/v1/jobs/" + job + "/runs", "");
            }
            case MACHINE ->
                host.root("mkdir -p /srv/sandbox && systemd-run -E MESOS_SANDBOX=/srv/sandbox -E HOST=" + host.address()
                        + " perl /usr/local/bin/peer " + id());
        }
    }

    private String command() {
        String declared = hasAddress() ? " 8000 8001 8002 8003 " : " $PORT0 $PORT1 $PORT2 $PORT3 ";
        return "exec /usr/bin/perl /usr/local/bin/peer " + id() + (serves() ? declared + undeclaredPort() : "");
    }

    private String health() {
        return serves()
                ? ",'healthChecks':[{'protocol':'MESOS_TCP','delaySeconds':1,'intervalSeconds':10,'timeoutSeconds':9}]"
                : "";
    }

    /** The peers in edge and monitoring have the label and the Unix user of those packages. */
    private String labels() {
        return serves()
                ? "'HAPROXY_1_GROUP':'external','HAPROXY_1_MODE':'tcp','HAPROXY_1_PORT':'" + edgePort() + "'"
                : switch (owner) {
                    case "edge", "monitoring" -> "'SLIPWAY_CONFINED':'true','DCOS_PACKAGE_NAME':'" + owner + "'";
                    default -> "";
                };
    }

    /** Where edge listens for its routed port. */
    int edgePort() {
        return 10_050 + 10 * (host.name().charAt(0) - 'a') + form.ordinal();
    }

    private static String mapped(int index) {
        return "'hostPort':0,'containerPort':" + (FIRST_PORT + index);
    }

    private String ports(IntFunction<String> fields) {
        String vips = "'VIP_0':'%s:%d'".formatted(id(), FIRST_PORT)
                + (hasAddress() ? "" : ",'VIP_1':'group:%s:%d'".formatted(shortName(), FIRST_PORT));
        List<String> labels = List.of(vips, "", "'DCOS_METRICS_FORMAT':'prometheus'", "'SLIPWAY_PUBLIC':'true'");
        return IntStream.range(0, serves() ? labels.size() : 0)
                .mapToObj(index ->
                        "{'name':'p%d','labels':{%s},%s}".formatted(index, labels.get(index), fields.apply(index)))
                .collect(Collectors.joining(",", "[", "]"));
    }
}
