package io.slipway.http.paths;

/** What a path that every role can read shows to a caller with a limited {@link Sight}. */
public enum Shows {
    /** The same as to everybody: at most names, sizes, states and addresses of workloads. */
    NO_DEFINITIONS,
    /** What the caller sees: the handler obeys {@link Sight#of}. */
    OWN,
    /** As {@link #OWN}, but everything to load balancers. */
    ROUTES,
    /** Everything to the tasks of apps that only operators define. Other requests are refused. */
    OPERATORS_TASKS,
    /** Tasks in a format of Mesos, from which the front door removes what the caller does not see. */
    MESOS_TASKS,
    /** The request is refused. The default. */
    NOTHING
}
