package io.slipway.installerchecks;

import java.util.List;

/**
 * A power, and the fields with which each kind of definition asks for it; empty if that kind has none.
 *
 * @param word as in {@code slipway policy allow}
 * @param pod fields of the pod, and after {@code |} of its container
 * @param task of Mesos
 */
record AskedPower(String word, String app, String pod, String job, String task) {
    private static final String IMAGE = "'image':'" + TwoTeams.IMAGE + "'";
    private static final String POD_IMAGE = "'image':{'kind':'DOCKER','id':'" + TwoTeams.IMAGE + "'}";
    private static final String COMMAND = "'command':{'value':'true'},";

    /** The only one that the baseline allows, so the test denies it. */
    static final String REGISTRY = "registry=registry.invalid/web";

    /** @param folder a host path */
    static List<AskedPower> all(String folder) {
        String limit = "'resourceLimits':{'mem':'unlimited'}";
        String seccomp = "{'seccomp':{'unconfined':true}}";
        return List.of(
                user("root", "root"),
                user("user=daemon", "daemon"),
                docker("privileged", IMAGE + ",'privileged':true", ""),
                parameter("capability=SYS_ADMIN", "cap-add", "SYS_ADMIN"),
                parameter("host-namespace=pid", "pid", "host"),
                parameter("device=/dev/null", "device", "/dev/null"),
                parameter("volume=bank-data", "volume", "bank-data:/x"),
                parameter("parameter=log-driver", "log-driver", "none"),
                hostPath("host-path=", folder, "RW"),
                hostPath("host-path-ro=", folder, "RO"),
                docker(
                        REGISTRY,
                        "'image':'registry.invalid/web'",
                        "|'image':{'kind':'DOCKER','id':'registry.invalid/web'}"),
                new AskedPower(
                        "seccomp=unconfined",
                        "'container':{'type':'MESOS','docker':{" + IMAGE + "},'linuxInfo':" + seccomp + "}",
                        "|" + POD_IMAGE + ",'linuxInfo':" + seccomp,
                        "",
                        COMMAND + container(IMAGE, ",'linux_info':" + seccomp)),
                new AskedPower(
                        "unlimited=mem", limit, "|" + limit, "", COMMAND + "'limits':{'mem':{'value':'Infinity'}}"),
                new AskedPower(
                        "priority=900",
                        "'priority':900",
                        "'scheduling':{'priority':900},|'labels':{}",
                        "'priority':900",
                        COMMAND + "'labels':{'labels':[{'key':'SLIPWAY_PRIORITY','value':'900'}]}"));
    }

    private static AskedPower user(String word, String name) {
        String user = "'user':'" + name + "'";
        return new AskedPower(word, user, "|" + user, user, "'command':{'value':'true'," + user + "}");
    }

    private static AskedPower parameter(String word, String key, String value) {
        return docker(word, IMAGE + ",'parameters':[{'key':'%s','value':'%s'}]".formatted(key, value), "");
    }

    private static AskedPower docker(String word, String fields, String pod) {
        return new AskedPower(
                word, container(fields, ""), pod, "'docker':{" + fields + "}", COMMAND + container(fields, ""));
    }

    private static AskedPower hostPath(String word, String folder, String mode) {
        String volumes = ",'volumes':[{'hostPath':'%s','containerPath':'/x','mode':'%s'}]".formatted(folder, mode);
        return new AskedPower(
                word + folder,
                container(IMAGE, volumes),
                "'volumes':[{'name':'v','host':'%s'}],|%s,'volumeMounts':[{'name':'v','mountPath':'/x','readOnly':%s}]"
                        .formatted(folder, POD_IMAGE, mode.equals("RO")),
                "'docker':{" + IMAGE + "}" + volumes,
                COMMAND + container(IMAGE, volumes.replace("Path'", "_path'")));
    }

    private static String container(String docker, String more) {
        return "'container':{'type':'DOCKER','docker':{" + docker + "}" + more + "}";
    }
}
