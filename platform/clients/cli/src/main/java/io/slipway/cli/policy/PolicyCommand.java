package io.slipway.cli.policy;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "policy",
        description = {
            "Decides what the workloads of a path may ask for, such as root or host paths.",
            "Policies need a cluster with logins."
        },
        mixinStandardHelpOptions = true,
        subcommands = {
            PolicyList.class,
            PolicyShow.class,
            PolicyAllow.class,
            PolicyDeny.class,
            PolicyReset.class,
            PolicySet.class,
            PolicyReportCommand.class,
            PolicyEnforce.class
        })
public final class PolicyCommand {
    static final String PATH = "Path of a group, app or pod. The job shop.report has the path /shop/report.";
    static final String POWERS = "One of root, user=NAME, privileged, capability=NAME, host-path=PATH,"
            + " host-path-ro=PATH, volume=NAME, device=PATH, host-namespace=KIND, network=NAME, seccomp=PROFILE,"
            + " parameter=KEY, registry=PREFIX, unlimited=cpus|mem, priority=NUMBER, no-priority,"
            + " protected=PERCENT, process, build-images, preview-secret=NAME, preview-powers,"
            + " cluster-origin and unconfined. Without a value it means all values.";
}
